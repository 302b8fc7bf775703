using System.Globalization;
using System.Reflection;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>The event timeline of one path: its shocks, attacks, losses, outages and large price moves.</summary>
/// <remarks>
/// Events are derived from the ports that are losses (<see cref="LossAttribute"/>), event indicators or binary states,
/// and from the measures of the objectives and limits. A state here is a status of an instance, such as down or paused.
/// The order of events does not imply causation.
/// </remarks>
public sealed class PathTimeline
{
    /// <summary>Maximum number of events in a timeline, excluding the final values.</summary>
    public const int MaxEvents = 15;

    /// <summary>Maximum number of intervals in one state that are listed individually.</summary>
    private const int MaxIntervalsListed = 2;

    /// <summary>Smallest relative price move that is listed.</summary>
    internal const double MinPriceMove = 0.05;

    /// <summary>Smallest loss that is listed, in USD.</summary>
    private const double MinLoss = 1;

    private const string Profit = WellKnownNames.Ports.Profit;
    private const string IsUp = WellKnownNames.Ports.IsUp;
    private const string ShareOfTime = "share of time ";

    private readonly Campaign _campaign;
    private readonly PathRecording _recording;

    /// <summary>Builds the timeline of a replayed path.</summary>
    public PathTimeline(PathRecording recording)
    {
        _campaign = recording.Plan.Campaign;
        _recording = recording;
        Entries = BuildEntries();
    }

    /// <summary>The priority of an event when there are too many to list, highest first.</summary>
    private enum Rank
    {
        Loss,
        Stress,
        State,
    }

    /// <summary>The entries as text with aligned times. The last ones give the path's final results.</summary>
    public IReadOnlyList<string> Lines
    {
        get
        {
            var width = Entries.Max(t => t.Time.Length);
            return [.. Entries.Select(t => width > 0 ? $"{t.Time.PadRight(width)}  {t.Text}" : t.Text)];
        }
    }

    /// <summary>The entries of the timeline.</summary>
    public IReadOnlyList<TimelineEntry> Entries { get; }

    /// <summary>The market prices over time.</summary>
    public IEnumerable<PortTrack> Prices => GetTracks(_recording.IsPrice);

    /// <summary>The losses over time.</summary>
    public IEnumerable<PortTrack> Losses => GetTracks((_, p) => p.IsLoss);

    /// <summary>The values over time that a limit or an objective reads, apart from prices and losses.</summary>
    public IEnumerable<PortTrack> Assessed => GetTracks((instance, port) => _recording.IsAssessed(instance, port)
        && port is { IsLoss: false, IsEvent: false } && !_recording.IsPrice(instance, port));

    /// <summary>The peak bad debt of each lender over time.</summary>
    public IEnumerable<PortTrack> PeakBadDebts => GetTracks((_, p) => p.Name == WellKnownNames.Ports.PeakBadDebt);

    /// <summary>The indices of the attacks that report no attempt on this path.</summary>
    internal IEnumerable<int> IdleAttacks => GetTracks((_, port) => port.Name == WellKnownNames.Ports.Attempted)
        .Where(attempted => attempted.Track.FindIntervals(v => v > 0).Count == 0)
        .Select(attempted => attempted.Instance);

    /// <summary>The intervals during which an instance was down, paused or under a shock.</summary>
    public IEnumerable<StateIntervals> States =>
        from source in _recording.Ports
        where source.Port.Kind == LaneKind.StressInput
            || (PathRecording.IsState(source.Port) && source.Track.IsBinary)
        let spans = source.Track.FindIntervals(v => v != GetNormalValue(source))
        where spans.Count > 0
        select new StateIntervals(source.Instance, State(source), IsOutage(source.Port), spans);

    /// <summary>The violated invariant that ended the path, or null.</summary>
    public ScenarioFaultException? Fault => _recording.Fault;

    private bool ShowsSeconds => _campaign.Grid.Horizon < 7200;

    private List<TimelineEntry> BuildEntries()
    {
        var stress = PathStress.Describe(_recording.Plan, _recording.Cell, _recording.Path)
            .Where(s => s.Onset < _recording.SimulatedSeconds)
            .Select(s => new PathEvent(s.Onset, [], s.Text, Rank.Stress, Weight: 1));
        var merged = MergeStates(stress.Concat(_recording.Ports.SelectMany(FindEvents)));
        var selected = merged.OrderBy(e => e.Rank).ThenByDescending(e => e.Weight).Take(MaxEvents);
        var entries = selected.OrderBy(e => e.Seconds).ThenByDescending(e => e.Rank == Rank.Stress)
            .Select(e => new TimelineEntry(e.Seconds, FormatTime(e.Seconds), e.Describe()))
            .ToList();
        if (entries.Count == 0)
        {
            entries.Add(new TimelineEntry(null, "", "No shock, attack, loss, outage or large price move occurred."));
        }

        if (merged.Count > MaxEvents)
        {
            entries.Add(new TimelineEntry(null, "", $"{merged.Count - MaxEvents} smaller events are omitted"));
        }

        entries.AddRange((_recording.Measures is { } measures ? PathOutcome.GetLines(_recording.Plan, measures) : [])
            .Select((text, i) => new TimelineEntry(null, i == 0 ? "end" : "", text)));
        return entries;
    }

    /// <summary>
    /// Merges the events of instances that enter the same state at the same time and for equally long.
    /// </summary>
    private List<PathEvent> MergeStates(IEnumerable<PathEvent> all)
    {
        var merged = new List<PathEvent>();
        foreach (var next in all)
        {
            bool StartsTogether(PathEvent e) =>
                Math.Abs(e.Seconds - next.Seconds) <= GetResolution(Math.Min(e.Seconds, next.Seconds));
            bool LastsAsLong(PathEvent e) =>
                Math.Abs(e.Weight - next.Weight) <= GetResolution(e.Seconds + Math.Min(e.Weight, next.Weight));
            var sameIndex = merged.FindIndex(
                e => next.Rank == Rank.State && e.State == next.State && StartsTogether(e) && LastsAsLong(e));
            if (sameIndex < 0)
            {
                merged.Add(next);
            }
            else
            {
                var same = merged[sameIndex];
                merged[sameIndex] = same with { Instances = [.. same.Instances, .. next.Instances] };
            }
        }

        return merged;
    }

    /// <summary>Returns the length of the tick at a time, or the unit of the clock if that is longer.</summary>
    private double GetResolution(double seconds) =>
        Math.Max(_campaign.Grid[_campaign.Grid.IndexAt(seconds)].Seconds, ShowsSeconds ? 1 : 60);

    private IEnumerable<PathEvent> FindEvents(RecordedPort source) => source.Port switch
    {
        { Kind: LaneKind.StressInput } => [],
        { Name: WellKnownNames.Ports.PeakBadDebt } when !_recording.IsAssessed(source.Instance, source.Port) => [],
        var port when _recording.IsPrice(source.Instance, port) => FindPriceMove(source),
        _ when _campaign.Instances[source.Instance].Kind.IsAttack => FindAttack(source),
        { IsEvent: true } => FindOccurrence(source),
        { IsLossOrForcedTransfer: true } or { Aggregation: Aggregation.Total or Aggregation.Final } =>
            FindGrowth(source),
        var port when PathRecording.IsState(port) && source.Track.IsBinary =>
            FindIntervals(source, v => v != GetNormalValue(source), State(source)),
        _ => FindViolations(source),
    };

    private IEnumerable<PathEvent> FindPriceMove(RecordedPort source)
    {
        var (before, after, from, until) = source.Track.FindLargestMove();
        var change = after / before - 1;
        if (Math.Abs(change) >= MinPriceMove)
        {
            var percent = (change > 0 ? "+" : "") + Figures.Format(change, Fraction.Info);
            var text = $"price of {Name(source)} {(change < 0 ? "falls" : "rises")} from {Text(before, source)} to "
                + $"{Text(after, source)} by {FormatTime(until)} ({percent})";
            yield return new PathEvent(from, [], text, Rank.Stress, 1 + Math.Abs(change));
        }
    }

    /// <summary>Finds the start of an attack and its final profit or loss.</summary>
    private IEnumerable<PathEvent> FindAttack(RecordedPort source)
    {
        if (source.Port.Name != WellKnownNames.Ports.Attempted
            || source.Track.FindIntervals(v => v > 0) is not [var (from, _), ..])
        {
            yield break;
        }

        var result = "";
        var profit = _recording.Ports.FirstOrDefault(p => p.Instance == source.Instance && p.Port.Name == Profit);
        if (profit?.Track.FindGrowth() is { Amount: not 0 } growth)
        {
            result = $"; by {FormatTime(growth.Until)} it has {(growth.Amount > 0 ? "won" : "lost")} "
                + Text(Math.Abs(growth.Amount), profit);
        }

        yield return new PathEvent(from, [], $"attack '{Name(source)}' begins{result}", Rank.Loss, double.MaxValue);
    }

    private IEnumerable<PathEvent> FindOccurrence(RecordedPort source) =>
        source.Track.FindIntervals(v => v > 0).Take(1).Select(s =>
        new PathEvent(s.From, [Name(source)], source.Port.DisplayName, Rank.Loss, double.MaxValue));

    /// <summary>
    /// Finds a loss, or a flow (an amount per tick, such as a traded volume) that is concentrated in a quarter of the
    /// horizon. Continuous flows appear only in the final results.
    /// </summary>
    private IEnumerable<PathEvent> FindGrowth(RecordedPort source)
    {
        var (amount, _, _) = source.Track.FindGrowth();
        var (_, from, until) = GetDatingTrack(source).FindGrowth();
        var isListed = source.Port.IsLossOrForcedTransfer
            ? amount >= MinLoss
            : amount != 0 && from > 0 && until - from < _campaign.Grid.Horizon / 4;
        if (isListed)
        {
            var isGradual = until - from > GetResolution(from);
            var text = $"{source.Port.DisplayName} {Text(amount, source)}"
                + (isGradual && until < _recording.SimulatedSeconds ? $", most of it by {FormatTime(until)}" : "");
            yield return new PathEvent(from, [Name(source)], text, Rank.Loss, Math.Abs(amount));
        }
    }

    /// <summary>Returns the track that shows when an amount was incurred.</summary>
    /// <remarks>Bad debt is booked later, at a liquidation or at the end. Its peak rises with the shortfall.</remarks>
    private PathTrack GetDatingTrack(RecordedPort source) => source.Port.Name == WellKnownNames.Ports.BadDebt
        ? PeakBadDebts.FirstOrDefault(peak => peak.Instance == source.Instance)?.Track ?? source.Track
        : source.Track;

    /// <summary>Finds the intervals during which a measure was beyond its limit.</summary>
    private IEnumerable<PathEvent> FindViolations(RecordedPort source)
    {
        string Describe(LimitSpec limit) =>
            $"{source.Port.DisplayName} {(limit.IsUpper ? "above" : "below")} {Text(limit.Limit, source)}";

        return _campaign.Limits
            .Where(t => AppliesTo(t, source) && t.Estimator.IsComparableWithPaths)
            .DistinctBy(t => (t.Comparison, t.Limit))
            .SelectMany(t => FindIntervals(source, v => !PathOutcome.Meets(t, v), Describe(t)));
    }

    private IEnumerable<PathEvent> FindIntervals(RecordedPort source, Func<double, bool> predicate, string state)
    {
        var spans = source.Track.FindIntervals(predicate);
        PathEvent CreateEvent(double from, double seconds, string detail) =>
            new(from, [Name(source)], $"{state} {detail}", Rank.State, seconds, state);
        string Duration(double seconds) => Figures.Format(seconds, Second.Info);
        if (spans.Count <= MaxIntervalsListed)
        {
            string Length(double start, double end) =>
                end >= _recording.SimulatedSeconds ? "until the end of the simulation" : $"for {Duration(end - start)}";
            return spans.Select(s => CreateEvent(s.From, s.Until - s.From, Length(s.From, s.Until)));
        }

        var (total, from, until) = source.Track.GetTimeWhere(predicate).FindGrowth();
        return [CreateEvent(from, total, string.Create(CultureInfo.InvariantCulture,
            $"{spans.Count} times, {Duration(total)} in all, most of it by {FormatTime(until)}"))];
    }

    private bool AppliesTo(LimitSpec limit, RecordedPort source) =>
        _recording.IsMeasured(limit.Measure, source.Instance, source.Port);

    private IEnumerable<PortTrack> GetTracks(Func<int, PortInfo, bool> predicate) => _recording.Ports
        .Where(s => predicate(s.Instance, s.Port)).Select(s => new PortTrack(s.Instance, s.Port, s.Track));

    /// <summary>
    /// Returns true if a port describes an outage, which is the case for availability flags and shares.
    /// </summary>
    private static bool IsOutage(PortInfo port) => port.Unit.IsCompatibleWith(Fraction.Info);

    private static double GetNormalValue(RecordedPort source) => source.Port.Name == IsUp ? 1 : source.Initial;

    /// <summary>Returns the label of a port's abnormal state, such as "paused" for "share of time paused".</summary>
    private string State(RecordedPort source)
    {
        if (source.Port.Kind == LaneKind.StressInput)
        {
            var settings = _recording.Plan.GetTracedSettings(_recording.Cell);
            return _campaign.Shocks.FirstOrDefault(s => s.StressInput == source.Port.Name
                && s.Targets.Any(t => _recording.Plan.WiringVariants.ResolveInstance(t, settings) == Name(source)))
                ?.Kind.Name.Replace('-', ' ') ?? source.Port.DisplayName;
        }

        if (source.Port.Property.GetCustomAttribute<DisplayNameAttribute>()?.Zero is { } text)
        {
            return text;
        }

        var label = source.Port.DisplayName.Replace(ShareOfTime, "", StringComparison.Ordinal);
        label = label.StartsWith("is ", StringComparison.Ordinal) ? label["is ".Length..] : label;
        if (source.Port.Name == IsUp)
        {
            return "down";
        }

        return GetNormalValue(source) > 0 ? $"not {label}" : label;
    }

    private string Name(RecordedPort source) => _campaign.Instances[source.Instance].Name;

    private static string Text(double value, RecordedPort source) => Figures.Format(value, source.Port.Unit);

    /// <summary>Formats a time, as in "1d 02:10". Seconds are included if the horizon is under two hours.</summary>
    public string FormatTime(double seconds)
    {
        var time = TimeSpan.FromSeconds(Math.Round(seconds));
        return time.ToString(
            (_campaign.Grid.Horizon >= 86_400 ? @"d\d\ " : "") + (ShowsSeconds ? @"hh\:mm\:ss" : @"hh\:mm"),
            CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// An event. Among events of the same rank, those with a higher weight have priority. The weight of a change of
    /// state is its duration in seconds.
    /// </summary>
    private sealed record PathEvent(
        double Seconds, string[] Instances, string Description, Rank Rank, double Weight, string State = "")
    {
        public string Describe() => Instances.Length > 0 ? $"{Prose.List(Instances)}: {Description}" : Description;
    }
}

/// <summary>An entry of an event timeline.</summary>
/// <param name="Seconds">The time of the event, or null for an entry about the whole path.</param>
/// <param name="Time">The formatted time.</param>
/// <param name="Text">The description of the event.</param>
public sealed record TimelineEntry(double? Seconds, string Time, string Text);

/// <summary>The values of one port of an instance over a path.</summary>
public sealed record PortTrack(int Instance, PortInfo Port, PathTrack Track);

/// <summary>The intervals during which an instance was in an abnormal state.</summary>
/// <param name="Instance">The index of the instance.</param>
/// <param name="Label">The label of the state, such as "down", "paused" or "gas demand".</param>
/// <param name="IsOutage">True for an outage, and false if the instance is only under stress.</param>
/// <param name="Spans">The start and the end of each interval, in seconds.</param>
public sealed record StateIntervals(
    int Instance, string Label, bool IsOutage, IReadOnlyList<(double From, double Until)> Spans);
