using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>What happened on one path in a few lines, in the order of time: shocks, attacks, losses, closed parts of
/// the system, and prices.</summary>
/// <remarks>What is told is read from the ports: what is a loss (<see cref="LossAttribute"/>) or an event, what is 0 or
/// 1, what the campaign judges. That one thing follows another does not say that it is its cause.</remarks>
public sealed class PathTimeline
{
    /// <summary>Most things that are told besides the end.</summary>
    public const int HappeningsMax = 15;

    /// <summary>Times in a state that are told one by one.</summary>
    private const int SpansMax = 2;

    /// <summary>Least share by which a price that is worth a line rises or falls.</summary>
    private const double MoveLeast = 0.05;

    /// <summary>Least loss that is worth a line, in dollars.</summary>
    private const double LossLeast = 1;

    private const string Price = "price";
    private const string Profit = "profit";
    private const string IsUp = "isUp";
    private const string ShareOfTime = "share of time ";

    private readonly ScenarioPlan _plan;
    private readonly Campaign _campaign;
    private readonly long _cell;
    private readonly int _path;
    private readonly List<Source> _sources;

    private PathTimeline(ScenarioPlan plan, long cell, int path)
    {
        _plan = plan;
        _campaign = plan.Campaign;
        _cell = cell;
        _path = path;
        _sources =
        [
            .. from instance in _campaign.Instances.Index()
               let component = instance.Item.Kind.Create(instance.Item.Values)
               from port in instance.Item.Kind.Ports.Index()
               where port.Item is { IsList: false, Rows: 1 } && (port.Item.Kind == LaneKind.StressInput
                   || (port.Item.Kind is LaneKind.Output or LaneKind.Push && IsTelling(instance.Index, port.Item)))
               select new Source(instance.Index, port.Index, port.Item, ((Lane)port.Item.Read(component)).Initial,
                   new PathTrack(_campaign.Ticks, port.Item.Aggregation == Aggregation.Total)),
        ];
    }

    /// <summary>What is more important when not everything can be told.</summary>
    private enum Rank
    {
        Loss,
        Stress,
        State,
    }

    /// <summary>The lines, each with its time; the last says what the judged measures came to.</summary>
    public IReadOnlyList<string> Lines
    {
        get
        {
            var width = Told.Max(t => t.Time.Length);
            return [.. Told.Select(t => width > 0 ? $"{t.Time.PadRight(width)}  {t.Text}" : t.Text)];
        }
    }

    /// <summary>The same in parts.</summary>
    public IReadOnlyList<StoryLine> Told { get; private set; } = [];

    /// <summary>Prices of the markets over the path.</summary>
    public IEnumerable<StoryTrack> Prices => TracksOf((i, p) => IsPrice(i, p));

    /// <summary>Money lost over the path.</summary>
    public IEnumerable<StoryTrack> Losses => TracksOf((_, p) => p.IsLoss);

    /// <summary>When an instance was not as usual: down, paused, or under a stress that turns a dial of it.</summary>
    public IEnumerable<StoryState> States =>
        from source in _sources
        where source.Port.Kind == LaneKind.StressInput || (IsState(source.Port) && source.Track.IsBinary)
        let spans = source.Track.FindIntervals(v => v != Usual(source))
        where spans.Count > 0
        select new StoryState(source.Instance, State(source), IsClosed(source.Port), spans);

    /// <summary>The broken invariant that ended the path, or null.</summary>
    public ScenarioFaultException? Fault { get; private set; }

    /// <summary>Replays a path and tells it.</summary>
    /// <param name="plan">The campaign.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="path">Number of the path.</param>
    /// <param name="stop">Ends the replay.</param>
    public static PathTimeline Of(ScenarioPlan plan, long cell, int path, CancellationToken stop = default)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var story = new PathTimeline(plan, cell, path);
        double[]? measures = null;
        try
        {
            measures = PathTrace.Replay(plan, cell, path, (instances, lane, _) =>
            {
                stop.ThrowIfCancellationRequested();
                story._sources.ForEach(s => s.Track.Add(instances[s.Instance].Lanes[s.Index][0].Span[lane]));
            });
        }
        catch (ScenarioFaultException fault)
        {
            story.Fault = fault;
        }

        story.Tell(measures);
        return story;
    }

    private bool IsTelling(int instance, PortInfo port) => port.IsLossOrForcedTransfer || port.IsEvent || IsState(port)
        || IsPrice(instance, port) || (port.Name == Profit && _campaign.Instances[instance].Kind.IsAttack)
        || PathOutcome.Judged(_campaign).SelectMany(m => _campaign.Measures[m].GetMeasuredTerms(m))
            .Any(m => IsMeasured(m, instance, port));

    /// <summary>True where the port is what a measure looks at in this cell.</summary>
    private bool IsMeasured(int measure, int instance, PortInfo port) => _campaign.Measures[measure] is
        { Terms.Count: 0 } spec && spec.Port.Name == port.Name
        && _plan.WiringVariants.ResolveMeasure(spec, _plan.Cells.Settings(_cell)).Instance == instance;

    private bool IsPrice(int instance, PortInfo port) =>
        port.Name == Price && _campaign.Instances[instance].Kind.Stage == Stage.Market;

    private static bool IsState(PortInfo port) => port is { Low: 0, High: 1, MeanOver: null }
        && port.Unit.IsCompatibleWith(Fraction.Info)
        && (port.Aggregation == Aggregation.Mean || port.Name == IsUp);

    private void Tell(double[]? measures)
    {
        var stress = PathStress.Of(_plan, _cell, _path).Where(s => s.Onset < Ended)
            .Select(s => new Happening(s.Onset, [], $"stress begins: {s.Text}", Rank.Stress, 1));
        var merged = Merged(stress.Concat(_sources.SelectMany(Of)));
        var told = merged.OrderBy(h => h.Rank).ThenByDescending(h => h.Weight).Take(HappeningsMax)
            .OrderBy(h => h.Seconds).ThenByDescending(h => h.Rank == Rank.Stress)
            .Select(h => new StoryLine(
                h.Seconds, Clock(h.Seconds), (h.Who.Length > 0 ? Prose.List(h.Who) + ": " : "") + h.What))
            .ToList();
        if (told.Count == 0)
        {
            told.Add(new StoryLine(null, "", "No shock, attack, loss, closure or large move of a price came."));
        }

        if (merged.Count > HappeningsMax)
        {
            told.Add(new StoryLine(null, "", $"{merged.Count - HappeningsMax} lesser things are left out"));
        }

        told.AddRange((measures is null ? [] : PathOutcome.Lines(_campaign, measures))
            .Select((text, i) => new StoryLine(null, i == 0 ? "end" : "", text)));
        Told = told;
    }

    /// <summary>Parts of the system that are in the same state at the same time, or a tick later, are one
    /// line.</summary>
    private List<Happening> Merged(IEnumerable<Happening> all)
    {
        var merged = new List<Happening>();
        foreach (var next in all)
        {
            var same = merged.FindIndex(h => next.Rank == Rank.State && h.State == next.State
                && Math.Abs(h.Seconds - next.Seconds) <= _campaign.TickSeconds
                && Math.Abs(h.Weight - next.Weight) <= _campaign.TickSeconds);
            if (same < 0)
            {
                merged.Add(next);
            }
            else
            {
                merged[same] = merged[same] with { Who = [.. merged[same].Who, .. next.Who] };
            }
        }

        return merged;
    }

    /// <summary>Seconds of the path that were made.</summary>
    private double Ended => Seconds(Fault is { TickIndex: >= 0 and var last } ? last + 1 : _campaign.Ticks);

    private IEnumerable<Happening> Of(Source source)
    {
        var port = source.Port;
        return port.Kind == LaneKind.StressInput ? []
            : IsPrice(source.Instance, port) ? Moved(source)
            : _campaign.Instances[source.Instance].Kind.IsAttack ? Attacked(source)
            : port.IsEvent ? Happened(source)
            : port.IsLossOrForcedTransfer || port.Aggregation is Aggregation.Total or Aggregation.Final ? Grown(source)
            : IsState(port) && source.Track.IsBinary ? In(source, v => v != Usual(source), State(source))
            : Beyond(source);
    }

    private IEnumerable<Happening> Moved(Source source)
    {
        var (before, after, from, until) = source.Track.FindLargestMove();
        var change = after / before - 1;
        if (Math.Abs(change) >= MoveLeast)
        {
            yield return new Happening(Seconds(from), [],
                $"price of {Name(source)} {(change < 0 ? "falls" : "rises")} from {Text(before, source)} to "
                + $"{Text(after, source)} by {Clock(Seconds(until))} ({(change > 0 ? "+" : "")}"
                + $"{QuantityFormatter.Text(change, Fraction.Info)})", Rank.Stress, 1 + Math.Abs(change));
        }
    }

    /// <summary>Where an attack begins, and what it has won or lost in the end.</summary>
    private IEnumerable<Happening> Attacked(Source source)
    {
        if (source.Port.Name != "engaged" || source.Track.FindIntervals(v => v > 0) is not [var (from, _), ..])
        {
            yield break;
        }

        var result = "";
        if (_sources.Find(t => t.Instance == source.Instance && t.Port.Name == Profit) is { } profit
            && profit.Track.FindGrowth() is { Amount: not 0 } made)
        {
            result = $"; by {Clock(Seconds(made.Until))} it has {(made.Amount > 0 ? "won" : "lost")} "
                + Text(Math.Abs(made.Amount), profit);
        }

        yield return new Happening(
            Seconds(from), [], $"attack '{Name(source)}' begins{result}", Rank.Loss, double.MaxValue);
    }

    private IEnumerable<Happening> Happened(Source source) => source.Track.FindIntervals(v => v > 0).Take(1).Select(s =>
        new Happening(Seconds(s.From), [Name(source)], source.Port.DisplayName, Rank.Loss, double.MaxValue));

    /// <summary>A loss, or a judged flow that came within a quarter of the time: what flows all the time is told at the
    /// end.</summary>
    private IEnumerable<Happening> Grown(Source source)
    {
        var (amount, from, until) = source.Track.FindGrowth();
        if (source.Port.IsLossOrForcedTransfer
            ? amount >= LossLeast : amount != 0 && from > 0 && until - from < _campaign.Ticks / 4)
        {
            yield return new Happening(
                Seconds(from), [Name(source)], $"{source.Port.DisplayName} {Text(amount, source)}"
                + (until - from > 1 ? $", most of it by {Clock(Seconds(until))}" : ""), Rank.Loss, Math.Abs(amount));
        }
    }

    /// <summary>The times in which a judged measure was beyond a limit.</summary>
    private IEnumerable<Happening> Beyond(Source source) => _campaign.Limits
        .Where(t => IsOf(t, source) && PathOutcome.IsOfValues(t)).DistinctBy(t => (t.Sign, t.Limit))
        .SelectMany(t => In(source, v => !PathOutcome.Keeps(t, v),
            $"{source.Port.DisplayName} {(t.Sign[0] == '<' ? "above" : "below")} {Text(t.Limit, source)}"));

    private IEnumerable<Happening> In(Source source, Func<double, bool> isAsked, string state)
    {
        var spans = source.Track.FindIntervals(isAsked);
        Happening At(int from, int ticks, string how) => new(Seconds(from), [Name(source)], $"{state} {how}",
            Rank.State, Seconds(ticks), state);
        string Time(int ticks) => QuantityFormatter.Text(Seconds(ticks), Second.Info);
        if (spans.Count <= SpansMax)
        {
            return spans.Select(s => At(s.From, s.Until - s.From, $"for {Time(s.Until - s.From)}"));
        }

        var (all, from, until) = source.Track.Where(isAsked).FindGrowth();
        return [At(from, (int)all, string.Create(CultureInfo.InvariantCulture,
            $"{spans.Count} times, {Time((int)all)} in all, most of it by {Clock(Seconds(until))}"))];
    }

    private bool IsOf(LimitSpec threshold, Source source) =>
        IsMeasured(threshold.Measure, source.Instance, source.Port);

    private IEnumerable<StoryTrack> TracksOf(Func<int, PortInfo, bool> isMeant) => _sources
        .Where(s => isMeant(s.Instance, s.Port)).Select(s => new StoryTrack(s.Instance, s.Port, s.Track));

    /// <summary>True for what is closed by it: a port that says whether it is up, and every share of what is
    /// down.</summary>
    private static bool IsClosed(PortInfo port) => port.Unit.IsCompatibleWith(Fraction.Info);

    private static double Usual(Source source) => source.Port.Name == IsUp ? 1 : source.Neutral;

    /// <summary>"paused" of what is called the share of time paused.</summary>
    private string State(Source source)
    {
        if (source.Port.Kind == LaneKind.StressInput)
        {
            return _campaign.Shocks.FirstOrDefault(s => s.Kind.Shock!.StressInput == source.Port.Name
                && _plan.WiringVariants.ResolveInstance(s.Target, _plan.Cells.Settings(_cell)) == Name(source))
                ?.Kind.Name.Replace('-', ' ') ?? source.Port.DisplayName;
        }

        var words = source.Port.DisplayName.Replace(ShareOfTime, "", StringComparison.Ordinal);
        words = words.StartsWith("is ", StringComparison.Ordinal) ? words[3..] : words;
        return source.Port.Name == IsUp ? "down" : Usual(source) > 0 ? $"not {words}" : words;
    }

    private string Name(Source source) => _campaign.Instances[source.Instance].Name;

    private static string Text(double value, Source source) => QuantityFormatter.Text(value, source.Port.Unit);

    private double Seconds(int ticks) => ticks * _campaign.TickSeconds;

    /// <summary>"1d 02:10"; seconds where the ticks are that short and the path no longer than hours.</summary>
    public string Clock(double seconds)
    {
        var horizon = Seconds(_campaign.Ticks);
        var time = TimeSpan.FromSeconds(Math.Round(seconds));
        return time.ToString(
            (horizon >= 86_400 ? @"d\d\ " : "") + (horizon < 7200 ? @"hh\:mm\:ss" : @"hh\:mm"),
            CultureInfo.InvariantCulture);
    }

    /// <summary>A port that tells something.</summary>
    private sealed record Source(int Instance, int Index, PortInfo Port, double Neutral, PathTrack Track);

    /// <summary>A line of the story; of a state also its name and how long it was.</summary>
    private sealed record Happening(
        double Seconds, string[] Who, string What, Rank Rank, double Weight, string State = "");
}

/// <summary>A line of a story.</summary>
/// <param name="Seconds">When it is; null for what is told of the whole path.</param>
/// <param name="Time">The same as it is read.</param>
/// <param name="Text">What happened.</param>
public sealed record StoryLine(double? Seconds, string Time, string Text);

/// <summary>A number of an instance over the path.</summary>
public sealed record StoryTrack(int Instance, PortInfo Port, PathTrack Track);

/// <summary>When an instance was in a state that is not its usual one.</summary>
/// <param name="Instance">Which one.</param>
/// <param name="Words">"down", "paused", "gas demand".</param>
/// <param name="IsClosed">True where something is closed, false where only a stress is on.</param>
/// <param name="Spans">First tick of each time, and the first after it.</param>
public sealed record StoryState(
    int Instance, string Words, bool IsClosed, IReadOnlyList<(int From, int Until)> Spans);
