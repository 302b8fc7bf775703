namespace ScenarioGrid.Testing.Convergence;

/// <summary>The moments of a statistic over the paths.</summary>
internal sealed class Sample
{
    public Sample(double[] values)
    {
        Count = values.Length;
        Mean = Count == 0 ? 0 : values.Average();
        IsRandom = values.Any(value => value != values[0]);
        if (!IsRandom)
        {
            return;
        }

        var squares = values.Select(value => (value - Mean) * (value - Mean)).ToArray();
        var meanSquare = squares.Average();
        Variance = meanSquare * Count / (Count - 1);
        Kurtosis = meanSquare > 0 ? squares.Average(square => square / meanSquare * (square / meanSquare)) : 1;
    }

    public int Count { get; }

    /// <summary>True if the paths differ.</summary>
    public bool IsRandom { get; }

    public double Mean { get; }

    public double Variance { get; }

    /// <summary>The fourth central moment divided by the squared variance, or 1 if the paths are equal.</summary>
    public double Kurtosis { get; } = 1;

    /// <summary>The squared standard error of the mean.</summary>
    public double VarianceOfMean => Variance / Count;

    /// <summary>The squared standard error of the logarithm of the variance, by the delta method.</summary>
    public double VarianceOfLogVariance => IsRandom ? (Kurtosis - (Count - 3.0) / (Count - 1)) / Count : 0;
}
