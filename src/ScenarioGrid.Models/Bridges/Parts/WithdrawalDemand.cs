using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Models.Bridges.Parts;

/// <summary>Requests for withdrawals from a bridge, which are either synthetic or replayed from a record.</summary>
/// <remarks>
/// <para>Synthetic requests have one size and arrive in Poisson numbers. The multiple m is above 1 in a run.</para>
/// <code>
/// without a record = synthetic requests at the rate m * outflow
/// with a record    = recorded requests * min(m, 1) * outflow / mean of the record
///                    + synthetic requests at the rate max(m - 1, 0) * outflow
/// </code>
/// <para>
/// Each path starts on a random day of the record, and continues with the first day after the last. The days keep their
/// order, because long queues build over several. A run adds to a recorded peak, and does not multiply it.
/// </para>
/// </remarks>
public sealed class WithdrawalDemand(EscrowParameters p) : Part
{
    private const int StartDraw = 7700;

    private readonly TransferRecord? _large =
        p.Limits.HasGovernor ? p.Transfers?.Filter(row => row.Amount * p.RecordScale >= p.LargeTransfer) : null;

    /// <summary>Time in the record at which the path starts.</summary>
    public Lane<Second> RecordStart { get; } = Lane.State<Second>();

    /// <summary>Mean share of the requested value that a governor holds.</summary>
    public double LargeShare => _large?.Total / p.Transfers?.Total ?? p.LargeShare.Value;

    /// <summary>Returns the longest tick at which a replay resolves the waits at an outflow limit.</summary>
    public IEnumerable<TickLimit> GetTickLimits() =>
        p.Transfers is not null && (p.Limits.HasBucket || p.Limits.HasGovernor)
            ? [new(3600, "a tick hides up to its own length of the wait of a recorded transfer")]
            : [];

    /// <summary>Chooses the day on which each path starts.</summary>
    public void Start(in Tick tick, int i)
    {
        if (p.Transfers is { } record)
        {
            RecordStart[i] = Vec.Floor(tick.PathUniform(StartDraw, i) * record.Days) * TransferRecord.DaySeconds;
        }
    }

    /// <summary>Returns the value requested in a tick, and the share of it that a governor holds.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="multiple">Demand as a multiple of its normal level.</param>
    /// <param name="uniform">The variate for the number of synthetic requests.</param>
    public (Vec Value, Vec LargeShare) Draw(in Tick tick, int i, Vec multiple, Vec uniform)
    {
        var normalCount = p.Outflow * tick.Seconds / p.TransferSize;
        if (p.Transfers is not { } record)
        {
            return (Counts.Poisson(normalCount * multiple, uniform) * p.TransferSize, LargeShare);
        }

        var scale = Vec.Min(multiple, 1) * p.RecordScale;
        var added = Counts.Poisson(normalCount * Vec.Max(multiple - 1, 0), uniform) * p.TransferSize;
        var value = scale * Replay(tick, i, record) + added;
        var large = _large is null ? Vec.Zero : scale * Replay(tick, i, _large) + added * LargeShare;
        return (value, Vec.Min(large, value) / Vec.Max(value, 1e-300));
    }

    private Vec Replay(in Tick tick, int i, TransferRecord record)
    {
        var starts = RecordStart[i];
        Span<double> amounts = stackalloc double[Vec.Width];
        for (var path = 0; path < amounts.Length; path++)
        {
            amounts[path] = record.SumBefore(starts[path] + tick.End) - record.SumBefore(starts[path] + tick.Start);
        }

        return Vec.Max(Vec.Load(amounts, 0), 0);
    }
}
