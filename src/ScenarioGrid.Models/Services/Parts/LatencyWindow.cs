namespace ScenarioGrid.Models.Services.Parts;

/// <summary>Moments of the latencies of recent requests, with weights that decay exponentially over time.</summary>
/// <remarks>
/// A quantile of the few requests in one tick would fall as the tick shrinks, because it would miss the variation of
/// the queues over time.
/// </remarks>
public sealed class LatencyWindow : Part
{
    /// <summary>Total weight of the requests in the window.</summary>
    public Lane<Count> Weight { get; } = Lane.State<Count>();

    /// <summary>Weighted mean of the latencies.</summary>
    public Lane<Second> MeanLatency { get; } = Lane.State<Second>();

    /// <summary>Weighted mean of the squared latencies.</summary>
    public Lane<Number> MeanSquare { get; } = Lane.State<Number>();

    /// <summary>Adds the requests of a tick, and returns the moments of the window.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="latencies">Moments of the latencies in the tick.</param>
    /// <param name="requests">Number of requests that these moments describe.</param>
    /// <param name="decay">Factor by which the weights of earlier requests fall in the tick.</param>
    public LatencyMoments Add(int i, in LatencyMoments latencies, Vec requests, double decay)
    {
        var added = Vec.Where(latencies.Count > 0, Vec.Max(requests, 1e-9));
        Weight[i] = Weight[i] * decay + added;
        var share = added / Vec.Max(Weight[i], 1e-300);
        MeanLatency[i] += share * (latencies.Mean - MeanLatency[i]);
        MeanSquare[i] += share * (latencies.SumOfSquares / Vec.Max(latencies.Count, 1) - MeanSquare[i]);
        return new LatencyMoments { Count = 1, Sum = MeanLatency[i], SumOfSquares = MeanSquare[i] };
    }
}
