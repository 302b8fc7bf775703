using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>
/// One path of a cell, prepared for a web page: its event timeline and time series of its prices, losses and states,
/// such as down or paused.
/// </summary>
/// <remarks>The series are sampled at a few hundred times, which are closer under stress, and at every event.</remarks>
public sealed class PathSeries
{
    /// <summary>Maximum number of sample times, excluding those of events.</summary>
    private const int MaxSamples = 384;

    /// <summary>Samples a replayed path.</summary>
    public PathSeries(PathRecording recording, PathChoice choice)
    {
        var plan = recording.Plan;
        var timeline = new PathTimeline(recording);
        Cell = recording.Cell;
        Choice = choice;
        Timeline = timeline.Entries;
        Fault = timeline.Fault?.Message;
        var settings = plan.GetTracedSettings(Cell);
        System = plan.WiringVariants.ResolveSlots(settings);
        Horizon = plan.Campaign.Grid.Horizon;
        var recordedTicks = timeline.Prices.Concat(timeline.Losses).Select(t => t.Track.RecordedTicks)
            .DefaultIfEmpty(plan.Campaign.Ticks).Max();
        var grid = plan.Campaign.Grid;
        int[] ticks = recordedTicks == 0 ? [] : SelectSampleTicks(grid, recordedTicks, timeline.Entries);
        Seconds = [.. ticks.Select(tick => grid[tick].End)];
        Clocks = [.. Seconds.Select(timeline.FormatTime)];
        SampledTrack Sample(PortTrack t) =>
            new(t.Instance, t.Port, ticks.Length == 0 ? [] : t.Track.GetValuesAfter(ticks));
        Prices = [.. timeline.Prices.Select(Sample)];
        var peaks = timeline.PeakBadDebts.ToDictionary(peak => peak.Instance, Sample);
        var losses = timeline.Losses.Select(Sample).Where(loss => loss.Last > 0).OrderByDescending(loss => loss.Last);
        Losses = [.. losses.Select(loss => Backdate(loss, peaks.GetValueOrDefault(loss.Instance)))];
        var bearers = InstanceLoss.FindBearers(plan, Cell).ToHashSet();
        IncurredLosses = [.. Losses.Where(l => l.Last >= InstanceLoss.MinLoss && bearers.Contains(l.Instance))];
        Assessed = [.. timeline.Assessed.Select(Sample).Where(track => track.Values.Distinct().Count() > 1)];
        var attacks = Enumerable.Range(0, System.Count).Where(instance => System[instance].Kind.IsAttack);
        StartedAttacks = [.. attacks.Except(timeline.IdleAttacks)];
        var spacing = Horizon / MaxSamples;
        States = [.. timeline.States
            .Select(s => new SampledState(s.Instance, s.Label, s.IsOutage, MergeIntervals(s.Spans, spacing)))];
    }

    /// <summary>Number of the cell.</summary>
    public long Cell { get; }

    public PathChoice Choice { get; }

    public IReadOnlyList<TimelineEntry> Timeline { get; }

    /// <summary>The violated invariant that ended the path, or null.</summary>
    public string? Fault { get; }

    /// <summary>The instances, wired as they are in this cell.</summary>
    public IReadOnlyList<InstanceSpec> System { get; }

    /// <summary>Length of a path in seconds.</summary>
    public double Horizon { get; }

    /// <summary>The sample times, in seconds from the start.</summary>
    public IReadOnlyList<double> Seconds { get; }

    /// <summary>The sample times, formatted.</summary>
    public IReadOnlyList<string> Clocks { get; }

    public IReadOnlyList<SampledTrack> Prices { get; }

    /// <summary>The cumulative losses above zero, largest first, dated by when they were incurred.</summary>
    /// <remarks>A lender reports the bad debt of open loans only in the last tick. Here it follows the peak bad debt,
    /// up to its final value, so it appears when the collateral first falls short.</remarks>
    public IReadOnlyList<SampledTrack> Losses { get; }

    /// <summary>The losses that count in this cell.</summary>
    public IReadOnlyList<SampledTrack> IncurredLosses { get; }

    /// <summary>The other values that a limit or an objective reads in this case, such as a delay.</summary>
    public IReadOnlyList<SampledTrack> Assessed { get; }

    public IReadOnlyList<SampledState> States { get; }

    /// <summary>The indices of the attacks, except for those that were never attempted on this path.</summary>
    public IReadOnlyList<int> StartedAttacks { get; }

    /// <summary>The mean loss of each instance over all paths of the case, or null if it is not available.</summary>
    public IReadOnlyList<InstanceLoss>? MeanLosses { get; init; }

    /// <summary>The prices that moved most, largest move first. If none moved much, it has only the first.</summary>
    public IEnumerable<SampledTrack> MovedPrices
    {
        get
        {
            static double GetMove(SampledTrack price) => 1 - price.Values.Min() / price.Values.Max();
            var largestFirst = Prices.Where(price => price.Values.Count > 0).OrderByDescending(GetMove);
            return largestFirst.Where((price, rank) => rank == 0 || GetMove(price) >= PathTimeline.MinPriceMove);
        }
    }

    private static SampledTrack Backdate(SampledTrack loss, SampledTrack? peak) =>
        peak is not null && loss.Port.Name == WellKnownNames.Ports.BadDebt
            ? loss with { Values = [.. peak.Values.Select(value => Math.Min(value, loss.Last))] }
            : loss;

    /// <summary>Returns the ticks to show, including those on both sides of each event.</summary>
    private static int[] SelectSampleTicks(TimeGrid grid, int ticks, IEnumerable<TimelineEntry> entries)
    {
        var eventTicks = entries.Select(entry => entry.Seconds).OfType<double>().Select(grid.IndexAt)
            .SelectMany(tick => new[] { tick - 1, tick })
            .Select(tick => Math.Clamp(tick, 0, ticks - 1));
        return [.. TickSampling.Select(grid, ticks, MaxSamples).Union(eventTicks).Order()];
    }

    /// <summary>Merges intervals whose gap is too short to be visible.</summary>
    private static List<(double From, double Until)> MergeIntervals(
        IEnumerable<(double From, double Until)> spans, double spacing)
    {
        var joined = new List<(double From, double Until)>();
        foreach (var next in spans)
        {
            if (joined.Count > 0 && next.From - joined[^1].Until < spacing)
            {
                joined[^1] = (joined[^1].From, next.Until);
            }
            else
            {
                joined.Add(next);
            }
        }

        return joined;
    }
}

/// <summary>The values of one port of an instance at the sample times.</summary>
public sealed record SampledTrack(int Instance, PortInfo Port, IReadOnlyList<double> Values)
{
    public double Last => Values.Count == 0 ? 0 : Values[^1];
}

/// <summary>The intervals, in seconds, during which an instance was in an abnormal state.</summary>
/// <remarks><c>IsClosed</c> is true for an outage, and false if the instance is only under stress.</remarks>
public sealed record SampledState(
    int Instance, string Label, bool IsClosed, IReadOnlyList<(double From, double Until)> Spans);
