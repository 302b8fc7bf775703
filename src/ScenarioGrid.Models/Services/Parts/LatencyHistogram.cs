using ScenarioGrid.Models.Formulas.Queueing;

namespace ScenarioGrid.Models.Services.Parts;

/// <summary>Distribution of the latencies of all requests so far, and of those in a moving window.</summary>
/// <remarks>
/// <para>
/// The latencies of one tick have a gamma distribution. Each row counts the requests that are slower than its bound.
/// The first bound is 0, and the others grow by 10 % from a quarter of the service time. Quantiles are interpolated.
/// </para>
/// <para>
/// A hedged request is sent again after a time d, which is a quantile of the recent latencies. It is slower than t if
/// the first copy is slower than t, and the second slower than t - d. Source: Dean and Barroso, "The tail at scale"
/// (2013).
/// </para>
/// </remarks>
public sealed class LatencyHistogram : Part
{
    private const int Rows = 256;
    private const double Growth = 1.1;

    /// <summary>Normal quantile beyond which the tail is negligible.</summary>
    private const double MaxScore = 5;

    /// <summary>Number of requests below which a row counts as empty.</summary>
    private const double MinCount = 1e-12;

    private readonly double[] _bounds = new double[Rows];
    private readonly double[] _cubeRoots = new double[Rows];
    private readonly double? _hedgeScore;

    public LatencyHistogram(ServingParameters p)
    {
        _hedgeScore = p.Hedge > 0 ? -Gaussian.Inverse(p.Hedge.Value) : null;
        for (var row = 1; row < Rows; row++)
        {
            _bounds[row] = row == 1 ? 0.25 / p.ServiceRate : _bounds[row - 1] * Growth;
            _cubeRoots[row] = LaneMath.Pow(_bounds[row], 1.0 / 3);
        }
    }

    /// <summary>Number of requests so far that were slower than each bound.</summary>
    public Lane<Count> Slower { get; } = Lane.State<Count>(0, Rows);

    /// <summary>The same numbers, with weights that decay exponentially over time.</summary>
    public Lane<Count> RecentlySlower { get; } = Lane.State<Count>(0, Rows);

    /// <summary>Mean of the recent latencies without hedging.</summary>
    public Lane<Second> MeanLatency { get; } = Lane.State<Second>();

    /// <summary>Mean square of the recent latencies without hedging.</summary>
    public Lane<Number> MeanSquare { get; } = Lane.State<Number>();

    /// <summary>Adds the requests of a tick.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="latencies">Moments of the latencies in the tick.</param>
    /// <param name="requests">Number of requests that these moments describe.</param>
    /// <param name="decay">Factor by which the weights in the moving window fall in the tick.</param>
    public void Add(int i, in LatencyMoments latencies, Vec requests, double decay)
    {
        var added = Vec.Where(latencies.Count > 0, requests);
        AddToRow(i, 0, added, decay);
        var share = added / Vec.Max(RecentlySlower[0, i], MinCount);
        MeanLatency[i] += share * (latencies.Mean - MeanLatency[i]);
        MeanSquare[i] += share * (latencies.SumOfSquares / Vec.Max(latencies.Count, 1) - MeanSquare[i]);
        var variance = MeanSquare[i] - MeanLatency[i] * MeanLatency[i];
        var hedgeTime = _hedgeScore is { } z ? GammaTime.Quantile(MeanLatency[i], variance, z) : double.MaxValue;

        var (slope, offset) = GammaTime.GetNormalScore(latencies.Mean, latencies.Variance);
        for (var row = 1; row < Rows && (RecentlySlower[row - 1, i] + RecentlySlower[row, i] > 0).Any; row++)
        {
            var score = Vec.Clamp(slope * _cubeRoots[row] + offset, -MaxScore, MaxScore);
            var isReached = score < MaxScore;
            var slower = isReached.Any ? Vec.Where(isReached, added * Gaussian.Cdf(-score)) : 0;
            var isHedged = isReached & (hedgeTime < _bounds[row]);
            if (isHedged.Any)
            {
                slower *= Vec.Select(isHedged, GammaTime.Tail(MeanLatency[i], variance, _bounds[row] - hedgeTime), 1);
            }

            AddToRow(i, row, slower, decay);
        }
    }

    /// <summary>Returns the latency that the given share of all requests exceeded, or 0 without requests.</summary>
    public Vec GetQuantile(int i, double tailShare) => Interpolate(Slower, i, tailShare);

    /// <summary>Returns the latency that the given share of the recent requests exceeded.</summary>
    public Vec GetRecentQuantile(int i, double tailShare) => Interpolate(RecentlySlower, i, tailShare);

    private void AddToRow(int i, int row, Vec requests, double decay)
    {
        var recent = RecentlySlower[row, i] * decay + requests;
        RecentlySlower[row, i] = Vec.Where(recent > MinCount, recent);
        Slower[row, i] += Vec.Where(requests > MinCount, requests);
    }

    private Vec Interpolate(Lane<Count> slower, int i, double tailShare)
    {
        var target = slower[0, i] * tailShare;
        Vec latency = 0;
        for (var row = 0; row < Rows - 1 && (slower[row, i] > target).Any; row++)
        {
            var inRow = Vec.Max(slower[row, i] - slower[row + 1, i], 1e-100);
            latency += Vec.Clamp((slower[row, i] - target) / inRow, 0, 1) * (_bounds[row + 1] - _bounds[row]);
        }

        return latency;
    }
}
