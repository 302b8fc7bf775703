using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>One path of a cell as pages show it: its story, and prices, losses and states at a few hundred
/// times.</summary>
/// <remarks>The times are evenly apart, and every line of the story has its own besides.</remarks>
public sealed class PathSeries
{
    /// <summary>Times that are evenly apart at most.</summary>
    private const int TimesMost = 384;

    /// <summary>Steps of paths that somebody waits for: some seconds.</summary>
    private const double StepsMost = 1e7;

    private PathSeries(ScenarioPlan plan, long cell, PathChoice choice, PathTimeline story)
    {
        Cell = cell;
        Choice = choice;
        Story = story.Told;
        Fault = story.Fault?.Message;
        var settings = plan.Cells.Settings(cell);
        System = plan.WiringVariants.ResolveSlots(settings);
        Horizon = plan.Campaign.Ticks * plan.Campaign.TickSeconds;
        var made = story.Prices.Concat(story.Losses).Select(t => t.Track.RecordedTicks)
            .DefaultIfEmpty(plan.Campaign.Ticks).Max();
        int[] ticks = made == 0 ? [] : Times(made, story.Told.Select(t => t.Seconds / plan.Campaign.TickSeconds));
        Seconds = [.. ticks.Select(t => t * plan.Campaign.TickSeconds)];
        Clocks = [.. Seconds.Select(story.Clock)];
        FilmTrack Shown(StoryTrack t) =>
            new(t.Instance, t.Port, ticks.Length == 0 ? [] : t.Track.GetValuesAfter(ticks));
        Prices = [.. story.Prices.Select(Shown)];
        Losses = [.. story.Losses.Select(Shown).Where(t => t.Last > 0).OrderByDescending(t => t.Last)];
        var apart = Horizon / TimesMost;
        States = [.. story.States.Select(s => new FilmState(s.Instance, s.Words, s.IsClosed, Joined(
            s.Spans.Select(p => (p.From * plan.Campaign.TickSeconds, p.Until * plan.Campaign.TickSeconds)), apart)))];
    }

    /// <summary>Number of the cell.</summary>
    public long Cell { get; }

    public PathChoice Choice { get; }

    public IReadOnlyList<StoryLine> Story { get; }

    /// <summary>The broken invariant that ended the path, or null.</summary>
    public string? Fault { get; }

    /// <summary>The instances, with whoever the cell puts into their slots.</summary>
    public IReadOnlyList<InstanceSpec> System { get; }

    /// <summary>Length of a path in seconds.</summary>
    public double Horizon { get; }

    /// <summary>The times, from the start.</summary>
    public IReadOnlyList<double> Seconds { get; }

    /// <summary>The times as they are read.</summary>
    public IReadOnlyList<string> Clocks { get; }

    public IReadOnlyList<FilmTrack> Prices { get; }

    /// <summary>Money lost until each time, the largest first; what lost none is left out.</summary>
    public IReadOnlyList<FilmTrack> Losses { get; }

    public IReadOnlyList<FilmState> States { get; }

    /// <summary>For each instance what it loses in the cell on the mean over all paths; null where no result tells
    /// it.</summary>
    public IReadOnlyList<double>? MeanLosses { get; private init; }

    /// <summary>The price that most others of the system go by; null without a market.</summary>
    public FilmTrack? MainPrice => Prices.MaxBy(
        p => System.Sum(i => i.Slots.Values.Count(names => names.Contains(System[p.Instance].Name))));

    /// <summary>Replays a path of a run; it must exist.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="path">See <see cref="PathChoice.Of"/>.</param>
    /// <exception cref="RunFolderException">It would take too long.</exception>
    public static PathSeries Of(RunFolder folder, long cell, string path)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var campaign = folder.Campaign;
        var known = PathTable.Ranking(folder, cell);
        var paths = (int)Math.Min(campaign.Paths, StepsMost / campaign.Ticks);
        if (paths < Math.Min(campaign.Paths, PathTrace.BlockPaths))
        {
            throw new RunFolderException("this would take too long for a page; "
                + $"use: scenariogrid trace {folder.Id} --cell {cell} --path {path}");
        }

        var plan = new ScenarioPlan(campaign, folder.Manifest.BlockPaths);
        var choice = PathChoice.Of(plan, cell, path, known, paths)
            ?? throw new ArgumentException($"there is no path '{path}'", nameof(path));
        return new PathSeries(plan, cell, choice, PathTimeline.Of(plan, cell, choice.Path))
        {
            MeanLosses = Means(folder, cell),
        };
    }

    private static double[]? Means(RunFolder folder, long cell)
    {
        var campaign = folder.Campaign;
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        if (mean < 0 || folder.IsLarge
            || folder.Results.FirstOrDefault(r => r.Cell == cell) is not { Error: null } result)
        {
            return null;
        }

        var losses = new double[campaign.Instances.Count];
        foreach (var (m, measure) in campaign.Measures.Index().Where(m =>
            m.Item is { IsSum: false, Slot: null, Port: { IsLoss: true, IsList: false } }))
        {
            losses[measure.Instance] += Math.Max(0, result.At(m, mean, campaign.Statistics.Count).Value);
        }

        return losses;
    }

    private static int[] Times(int ticks, IEnumerable<double?> events)
    {
        var apart = (ticks + TimesMost - 1) / TimesMost;
        return [.. Enumerable.Range(1, (ticks - 1) / apart).Select(i => i * apart)
            .Concat(events.OfType<double>().Select(e => Math.Clamp((int)Math.Ceiling(e), 1, ticks)))
            .Append(1).Append(ticks).Distinct().Order()];
    }

    /// <summary>Times that nobody could tell apart become one.</summary>
    private static List<(double From, double Until)> Joined(
        IEnumerable<(double From, double Until)> spans, double apart)
    {
        var joined = new List<(double From, double Until)>();
        foreach (var next in spans)
        {
            if (joined.Count > 0 && next.From - joined[^1].Until < apart)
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

/// <summary>A number of an instance at the times of a film.</summary>
public sealed record FilmTrack(int Instance, PortInfo Port, IReadOnlyList<double> Values)
{
    public double Last => Values.Count == 0 ? 0 : Values[^1];
}

/// <summary>When an instance was not as usual, in seconds.</summary>
public sealed record FilmState(
    int Instance, string Words, bool IsClosed, IReadOnlyList<(double From, double Until)> Spans);

/// <summary>The cells of a run that have a name, and what can be asked of the others.</summary>
/// <param name="Campaign">The campaign.</param>
/// <param name="Grid">Its cells.</param>
/// <param name="Recommendation">What the results that are there recommend; null without any.</param>
public sealed record RunDesigns(Campaign Campaign, CellGrid Grid, Recommendation? Recommendation)
{
    /// <summary>The cell that is looked at first.</summary>
    public long First => Recommendation?.Cell.Index ?? Campaign.Current ?? 0;

    /// <summary>The path that is looked at first.</summary>
    public string FirstPath => PathChoice.IsRanked(Campaign) ? PathChoice.Worst : "0";

    /// <summary>Reads them from a run.</summary>
    public static RunDesigns Of(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        return new RunDesigns(folder.Campaign, folder.Grid, folder.IsLarge ? null
            : Frontier.Recommend(folder.Campaign, folder.Grid, folder.Results).Recommendation);
    }
}
