using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Models.Parts.Custody;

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
/// order, because long queues build over several. A run adds to a recorded peak, and does not multiply it. A token
/// bucket meets each recorded transfer at its own time within the tick. It starts with the deficit that the earlier
/// days of the record have left, so a short horizon cannot hide a queue that builds over weeks.
/// </para>
/// </remarks>
public sealed class WithdrawalDemand(EscrowParameters p) : Part
{
    private const int StartDraw = 7700;

    /// <summary>The most arrivals that a bucket follows in a tick. More rows arrive in groups.</summary>
    private const int MaxArrivals = 64;

    private readonly TransferRecord? _large = p.FindLargeTransfers();

    private readonly double[]? _openingDeficits = p.Limits.HasBucket && p.Transfers is { } transfers
        ? FindOpeningDeficits(transfers, p.RecordScale, p.NettingLimits.RefillRate)
        : null;

    /// <summary>Time in the record at which the path starts.</summary>
    public Lane<Second> RecordStart { get; } = Lane.State<Second>();

    /// <summary>Mean share of the requested value that a governor holds.</summary>
    public double LargeShare => _large?.Total / p.Transfers?.Total ?? p.LargeShare.Value;

    /// <summary>Returns the longest ticks that resolve the waits at an outflow limit.</summary>
    public IEnumerable<TickLimit> GetTickLimits()
    {
        if (p.Transfers is not null && p.Limits.Limit != Limiter.None)
        {
            yield return new(3600, "a longer tick hides the queue of a recorded burst");
        }

        if (p.Limits.HasQuota)
        {
            yield return new(p.Limits.QuotaPeriod / 6, "a queue builds and is paid within each period of the quota");
        }
    }

    /// <summary>Chooses the day on which each path starts.</summary>
    public void Start(in Tick tick, int i)
    {
        if (p.Transfers is { } record)
        {
            RecordStart[i] = Vec.Floor(tick.PathUniform(StartDraw, i) * record.Days) * TransferRecord.DaySeconds;
        }
    }

    /// <summary>Returns the value missing from the bucket at the start of a path, plus the queue.</summary>
    public Vec GetOpeningDeficit(int i)
    {
        Span<double> deficits = stackalloc double[Vec.Width];
        for (var path = 0; path < deficits.Length; path++)
        {
            deficits[path] = _openingDeficits?[(int)(RecordStart[i][path] / TransferRecord.DaySeconds)] ?? 0;
        }

        return Vec.Load(deficits, 0);
    }

    /// <summary>Returns the requests of a tick.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="multiple">Demand as a multiple of its normal level.</param>
    /// <param name="uniform">The variate for the number of synthetic requests.</param>
    public Requests Draw(in Tick tick, int i, Vec multiple, Vec uniform)
    {
        var normalCount = p.Outflow * tick.Seconds / p.TransferSize;
        if (p.Transfers is not { } record)
        {
            return new Requests(Counts.Poisson(normalCount * multiple, uniform) * p.TransferSize, LargeShare, 0);
        }

        var scale = Vec.Min(multiple, 1) * p.RecordScale;
        var added = Counts.Poisson(normalCount * Vec.Max(multiple - 1, 0), uniform) * p.TransferSize;
        var recorded = scale * Replay(tick, i, record);
        var value = recorded + added;
        var large = _large is null ? Vec.Zero : scale * Replay(tick, i, _large) + added * LargeShare;
        var divisor = Vec.Max(value, 1e-300);
        return new Requests(value, Vec.Min(large, value) / divisor, recorded / divisor);
    }

    /// <summary>Follows a token bucket through the recorded times of a tick, by Lindley's recursion.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="openingDeficit">Value missing from the bucket at the start, plus the queue.</param>
    /// <param name="recorded">Value that reaches the bucket at the recorded times.</param>
    /// <param name="other">Value that reaches it at an even rate.</param>
    /// <returns>The refill that a full bucket lost before the last transfer, and the largest deficit.</returns>
    public (Vec LostRefill, Vec PeakDeficit) FollowBucket(
        in Tick tick, int i, Vec openingDeficit, Vec recorded, Vec other)
    {
        Span<double> lost = stackalloc double[Vec.Width];
        Span<double> peak = stackalloc double[Vec.Width];
        lost.Clear();
        peak.Clear();
        for (var path = 0; path < Vec.Width; path++)
        {
            if (recorded[path] <= 0 || p.Transfers is not { } record)
            {
                continue;
            }

            var time = RecordStart[i][path] + tick.Start;
            var first = record.CountBefore(time);
            var end = record.CountBefore(RecordStart[i][path] + tick.End);
            var groupSize = (end - first + MaxArrivals - 1) / MaxArrivals;
            var scale = recorded[path] / (record.SumFirst(end) - record.SumFirst(first));
            var netRate = p.Limits.BucketRate - other[path] / tick.Seconds;
            var deficit = openingDeficit[path];
            for (var row = first; row < end; row += groupSize)
            {
                var arrival = record.GetTime(row);
                var amount = record.SumFirst(Math.Min(row + groupSize, end)) - record.SumFirst(row);
                deficit -= netRate * (arrival - time);
                lost[path] += Math.Max(-deficit, 0);
                deficit = Math.Max(deficit, 0) + scale * amount;
                peak[path] = Math.Max(peak[path], deficit);
                time = arrival;
            }
        }

        return (Vec.Load(lost, 0), Vec.Load(peak, 0));
    }

    /// <summary>Returns the deficit at the start of each day, for a bucket that is full on the first.</summary>
    private static double[] FindOpeningDeficits(TransferRecord record, double scale, double refillRate)
    {
        var deficits = new double[record.Days];
        var deficit = 0.0;
        var time = 0.0;
        var row = 0;
        for (var day = 1; day < deficits.Length; day++)
        {
            var midnight = day * TransferRecord.DaySeconds;
            for (; row < record.Transfers.Count && record.Transfers[row].Time < midnight; row++)
            {
                var (arrival, amount) = record.Transfers[row];
                deficit = Math.Max(deficit - refillRate * (arrival - time), 0) + scale * amount;
                time = arrival;
            }

            deficits[day] = Math.Max(deficit - refillRate * (midnight - time), 0);
        }

        return deficits;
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

    /// <summary>The requests of one tick.</summary>
    /// <param name="Value">Value requested.</param>
    /// <param name="LargeShare">Share of it that a governor holds.</param>
    /// <param name="RecordedShare">Share of it that comes from the record.</param>
    public readonly record struct Requests(Vec Value, Vec LargeShare, Vec RecordedShare);
}
