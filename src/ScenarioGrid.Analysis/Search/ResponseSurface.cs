using MathNet.Numerics.LinearAlgebra;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>A smooth interpolation of one figure between the cells that have it.</summary>
/// <remarks>
/// It is the mean of a Gaussian process with a Matern 3/2 kernel (Rasmussen and Williams, Gaussian Processes for
/// Machine Learning, 2006, section 4.2). Its length scale is that of the whole sweep. It then acts like a cubic spline
/// at every smaller scale, so it has no parameter to fit.
/// </remarks>
internal sealed class ResponseSurface
{
    /// <summary>The variance of the noise, relative to the figure's. It keeps the equations well conditioned.</summary>
    private const double Nugget = 1e-9;

    private readonly int[] _known;
    private readonly double[] _weights;
    private readonly double _mean;

    /// <param name="correlations">The <see cref="GetCorrelation"/> of every pair of cells.</param>
    /// <param name="values">The figure in each cell, or NaN if it has none.</param>
    public ResponseSurface(double[][] correlations, double[] values)
    {
        _known = [.. Enumerable.Range(0, values.Length).Where(cell => double.IsFinite(values[cell]))];
        if (_known.Length == 0)
        {
            _weights = [];
            return;
        }

        _mean = _known.Aggregate(0.0, (sum, cell) => sum + values[cell]) / _known.Length;
        var matrix = Matrix<double>.Build.Dense(
            _known.Length, _known.Length, (i, j) => correlations[_known[i]][_known[j]] + (i == j ? Nugget : 0));
        var deviations = Vector<double>.Build.Dense(_known.Length, i => values[_known[i]] - _mean);
        _weights = [.. matrix.LU().Solve(deviations)];
    }

    /// <summary>Returns the correlation of two cells at a <see cref="SearchSpace.GetDistance"/>.</summary>
    public static double GetCorrelation(double distance) => (1 + distance) * LaneMath.Exp(-distance);

    /// <summary>Predicts the figure of a cell from its correlations with the cells of the constructor.</summary>
    public double Predict(double[] correlations)
    {
        var value = _mean;
        for (var i = 0; i < _known.Length; i++)
        {
            value += _weights[i] * correlations[_known[i]];
        }

        return value;
    }
}
