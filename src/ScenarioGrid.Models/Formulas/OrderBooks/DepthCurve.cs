using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>One side of a market as a function of the amount that takers have consumed, given by depth bands.</summary>
/// <remarks>
/// <para>Amounts are dollar values at the mid price. For an amount x that ends u dollars into a band:</para>
/// <code>
/// rate(x)   = start rate - slope * u
/// output(x) = output of the earlier bands + u * (start rate - slope * u / 2)
/// </code>
/// <para>Source: the integral of a piecewise linear marginal price.</para>
/// </remarks>
internal sealed class DepthCurve
{
    private readonly double[] _starts;
    private readonly double[] _outputs;
    private readonly double[] _sizes;
    private readonly double[] _slopes;

    /// <summary>The start rate of each band, negated so that the values ascend.</summary>
    private readonly double[] _negatedRates;

    /// <param name="bands">At least one band, best rate first.</param>
    public DepthCurve(IReadOnlyList<DepthBand> bands)
    {
        _sizes = [.. bands.Select(band => band.Size)];
        _slopes = [.. bands.Select(band => (band.StartRate - band.EndRate) / band.Size)];
        _negatedRates = [.. bands.Select(band => -band.StartRate)];
        _starts = new double[bands.Count];
        _outputs = new double[bands.Count];
        foreach (var (index, band) in bands.Index())
        {
            _starts[index] = Capacity;
            _outputs[index] = MaxOutput;
            Capacity += band.Size;
            MaxOutput += band.Size * (0.5 * (band.StartRate + band.EndRate));
        }
    }

    /// <summary>The input that consumes all bands.</summary>
    public double Capacity { get; }

    /// <summary>The output for consuming all bands.</summary>
    public double MaxOutput { get; }

    /// <summary>The rate for the first dollar.</summary>
    public double BestRate => -_negatedRates[0];

    /// <summary>Returns the total output and the marginal rate for an input from 0 to the capacity.</summary>
    public (Vec Output, Vec Rate) At(Vec input)
    {
        var (first, last) = BinWindow.Find(_starts, input);
        Vec start = _starts[first];
        Vec output = _outputs[first];
        Vec rate = -_negatedRates[first];
        Vec slope = _slopes[first];
        for (var band = first + 1; band <= last; band++)
        {
            var isReached = input >= _starts[band];
            start = Vec.Select(isReached, _starts[band], start);
            output = Vec.Select(isReached, _outputs[band], output);
            rate = Vec.Select(isReached, -_negatedRates[band], rate);
            slope = Vec.Select(isReached, _slopes[band], slope);
        }

        var within = input - start;
        return (output + within * (rate - 0.5 * slope * within), rate - slope * within);
    }

    /// <summary>Returns the input that consumes all depth at the given rate or a better one.</summary>
    public Vec InputUntil(Vec rate)
    {
        var (first, last) = BinWindow.Find(_negatedRates, -rate);
        Vec input = 0;
        for (var band = first; band <= last; band++)
        {
            var fall = -_negatedRates[band] - rate;
            Vec within = _slopes[band] > 0 ? Vec.Min(fall / _slopes[band], _sizes[band]) : _sizes[band];
            input = Vec.Select(fall >= 0, _starts[band] + within, input);
        }

        return input;
    }

    /// <summary>Returns the output for an input that follows the amount already consumed.</summary>
    public Vec OutputAfter(Vec consumed, Vec input)
    {
        var before = At(consumed);
        var after = At(consumed + input);

        // The limits keep the average rate of a tiny order exact despite the cancellation in the difference.
        return Vec.Clamp(after.Output - before.Output, input * after.Rate, input * before.Rate);
    }
}
