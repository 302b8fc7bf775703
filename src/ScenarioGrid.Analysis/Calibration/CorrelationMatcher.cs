using MathNet.Numerics.LinearAlgebra;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The search for the correlations of draws with which simulated returns have the observed ones.</summary>
/// <remarks>Jumps and changes of volatility that markets do not share make returns less correlated than their normal
/// draws. Each iteration simulates the components with the same seed, adds the remaining difference to the
/// correlations, and restores a valid matrix by raising its small eigenvalues.</remarks>
/// <param name="catalog">The component kinds.</param>
/// <param name="samples">The returns of the markets, over the same bars.</param>
/// <param name="stop">Cancels the search.</param>
internal sealed class CorrelationMatcher(
    ComponentCatalog catalog, IReadOnlyList<ReturnSample> samples, CancellationToken stop)
{
    private const int MaxIterations = 10;
    private const double Tolerance = 0.0005;
    private const int Digits = 4;
    private const int SimulatedBarsPerLane = 32_768;
    private const int MaxTicks = 2048;

    private readonly (int First, int Second)[] _pairs =
        [.. Enumerable.Range(0, samples.Count).SelectMany(j => Enumerable.Range(0, j).Select(i => (i, j))).Order()];

    /// <summary>
    /// Computes the correlation over the bars that two series have in common, and its standard error from the influence
    /// function, summed over blocks of bars. Both are NaN if a series is constant in these bars.
    /// </summary>
    public static (double Value, double StandardError) Correlate(double[] first, double[] second)
    {
        var bars = Enumerable.Range(0, first.Length).Where(bar => double.IsFinite(first[bar] + second[bar])).ToArray();
        double[] Standardise(double[] series)
        {
            var values = Array.ConvertAll(bars, bar => series[bar]);
            var moments = Moments.Compute(values);
            var deviation = Math.Sqrt(moments.SquaredDeviations / values.Length);
            return Array.ConvertAll(values, value => (value - moments.Mean) / deviation);
        }

        var x = Standardise(first);
        var y = Standardise(second);
        var correlation = Enumerable.Range(0, bars.Length).Sum(i => x[i] * y[i]) / bars.Length;
        var influences = new double[ReturnSample.Blocks];
        for (var i = 0; i < bars.Length; i++)
        {
            var block = (long)i * ReturnSample.Blocks / bars.Length;
            influences[block] += x[i] * y[i] - correlation * (x[i] * x[i] + y[i] * y[i]) / 2;
        }

        return (correlation, Math.Sqrt(influences.Sum(influence => influence * influence)) / bars.Length);
    }

    /// <summary>Returns the correlation of each pair of markets.</summary>
    /// <param name="markets">The fitted markets, in the order of the samples.</param>
    public List<FittedCorrelation> Match(IReadOnlyList<FittedMarket> markets)
    {
        var observed = Array.ConvertAll(_pairs, p => Correlate(samples[p.First].Returns, samples[p.Second].Returns));
        var wanted = Array.ConvertAll(observed, correlation => correlation.Value);
        List<FittedCorrelation> result = [];
        for (var iteration = 0; iteration < MaxIterations && _pairs.Length > 0; iteration++)
        {
            var values = MakeValid(wanted);
            if (iteration > 0 && values.Zip(result).All(pair => Math.Abs(pair.First - pair.Second.Value) < Tolerance))
            {
                break;
            }

            var simulated = Simulate(markets, values);
            FittedCorrelation Describe((int First, int Second) pair, int i) => new(
                markets[pair.First].Name, markets[pair.Second].Name, values[i],
                observed[i].Value, observed[i].StandardError, simulated[i]);
            result = [.. _pairs.Select(Describe)];
            wanted = [.. result.Select(pair => Math.Clamp(pair.Value + pair.Observed - pair.Simulated, -1, 1))];
        }

        return result;
    }

    /// <summary>Returns rounded correlations near the given ones that form a positive definite matrix.</summary>
    private double[] MakeValid(double[] correlations)
    {
        var matrix = Matrix<double>.Build.DenseIdentity(samples.Count);
        foreach (var ((first, second), correlation) in _pairs.Zip(correlations))
        {
            matrix[first, second] = correlation;
            matrix[second, first] = correlation;
        }

        // Rounding changes an eigenvalue by less than half of this.
        var minEigenvalue = 1e-4 * samples.Count;
        var decomposition = matrix.Evd(Symmetricity.Symmetric);
        var eigenvalues = Matrix<double>.Build.DenseOfDiagonalVector(
            decomposition.D.Diagonal().PointwiseMaximum(minEigenvalue));
        var valid = decomposition.EigenVectors * eigenvalues * decomposition.EigenVectors.Transpose();
        double Rescale(int i, int j) => valid[i, j] / Math.Sqrt(valid[i, i] * valid[j, j]);
        return Array.ConvertAll(_pairs, pair => Math.Round(Rescale(pair.First, pair.Second), Digits));
    }

    /// <summary>Simulates the markets with one tick per bar, and returns the correlation of each pair.</summary>
    private double[] Simulate(IReadOnlyList<FittedMarket> markets, double[] correlations)
    {
        // A path lasts a year at most, so that the price stays far from the limits of a market.
        var ticks = (int)Math.Clamp(1 / samples[0].BarYears, 1, MaxTicks);
        var paths = SimulatedBarsPerLane / ticks * PathTrace.BlockPaths;
        var campaign = CampaignLoader.Parse(WriteCampaign(markets, correlations, ticks, paths), catalog);
        var returns = SimulatedReturns.Record(campaign, [.. markets.Select((_, index) => $"m{index}")], stop);
        return Array.ConvertAll(_pairs, pair => Moments.Correlation(returns[pair.First], returns[pair.Second]));
    }

    private string WriteCampaign(IReadOnlyList<FittedMarket> markets, double[] correlations, int ticks, int paths)
    {
        var tick = samples[0].BarSeconds;
        var instances = markets.Select((market, index) => $"m{index}: {{kind: {market.Kind}, "
            + string.Join(", ", market.Parameters.Select(p => $"{p.Info.Name}: {p.Text}")) + "}");
        var pairs = _pairs.Zip(correlations, (pair, value) =>
            $"{{between: [m{pair.First}, m{pair.Second}], correlation: {QuantityFormat.Number(value)}}}");
        return FormattableString.Invariant($$"""
            version: {{CampaignFile.Version}}
            campaign: correlations
            paths: {{paths}}
            scenario:
              horizon: {{ticks * tick}} s
              tick: {{tick}} s
              instances: { {{string.Join(", ", instances)}} }
              correlations: [{{string.Join(", ", pairs)}}]
            """);
    }
}
