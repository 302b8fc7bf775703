using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.TimeSteps;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The continuation of a case beyond the campaign's horizon, until pending losses have occurred.</summary>
/// <remarks>
/// The ticks up to the campaign's horizon keep their random numbers. Scheduled shocks and attacks then go on, while
/// diffusion and random jumps nearly stop.
/// </remarks>
/// <param name="Horizon">The new horizon in seconds. It is a whole number of base ticks.</param>
/// <param name="HasUnfinishedStress">True if a shock, an attack or the response to it outlasts the horizon.</param>
public sealed record Continuation(double Horizon, bool HasUnfinishedStress)
{
    /// <summary>The added base ticks after which the ticks grow, unless the scenario has more (assumed).</summary>
    private const int MaxDetailedTicks = 1000;

    /// <summary>The number of longer ticks that cover the rest of a long wait (assumed).</summary>
    private const int MaxLongTicks = 500;

    /// <summary>That number with <see cref="HasFineTicks"/>. A year then has ticks of under an hour.</summary>
    private const int MaxFineTicks = 10_000;

    /// <summary>The base ticks that follow a long wait, because a response takes several ticks (assumed).</summary>
    private const int ClosingTicks = 100;

    /// <summary>The factor that lets each stage of a long wait end a long tick late (assumed).</summary>
    private const double LongWaitMargin = 1.01;

    private static readonly CaseMemo<Continuation> Usual = new();

    /// <summary>The time in seconds until which markets keep moving, if that is later than the horizon.</summary>
    public double EndOfConditions { get; init; }

    /// <summary>The markets that move for longer still, or null.</summary>
    public LaterMoves? Moves { get; init; }

    /// <summary>True to cover a long wait with many more ticks, which only a few paths can afford.</summary>
    public bool HasFineTicks { get; init; }

    /// <summary>True to omit every shock and attack, and to calm the markets from the start.</summary>
    /// <remarks>The control shows what grows merely because time passes, on the same random numbers.</remarks>
    public bool IsControl { get; init; }

    /// <summary>The indices of the measures that every sum leaves out.</summary>
    public IReadOnlyList<int> OmittedTerms { get; init; } = [];

    private int LongTicks => HasFineTicks ? MaxFineTicks : MaxLongTicks;

    /// <summary>Creates the continuation that covers the stresses of a case and the delays of its components.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="request">A case that was simulated without an error, including any tactic.</param>
    public static Continuation Create(Campaign campaign, CaseRequest request) =>
        Usual.GetOrAdd(campaign, request, () => Create(campaign, request, RuleWait.Usual));

    /// <summary>Creates the continuation that follows rules for up to a year, as far as their work allows.</summary>
    /// <inheritdoc cref="Create(Campaign, CaseRequest)"/>
    public static Continuation CreateLongest(Campaign campaign, CaseRequest request)
    {
        // Instances exchange values once in a tick, so a long tick can hide a short event in a rule from the others.
        var rules = campaign.Instances.Where(instance => instance.Kind.Program is not null).ToList();
        var read = rules.SelectMany(rule => rule.Kind.Program!.Reads, (_, link) => link.Instance).ToHashSet();
        var actsOnOthers = rules.Exists(rule => rule.Kind.Program!.Driven.Length > 0 || read.Contains(rule.Name));
        return Create(campaign, request, RuleWait.Longest) with { HasFineTicks = actsOnOthers };
    }

    private static Continuation Create(Campaign campaign, CaseRequest request, RuleWait ruleWait)
    {
        var single = CaseSimulator.CreateCampaign(campaign, request);
        var grid = single.Grid;
        var timing = new LossTiming(single, ruleWait);
        var endOfStress = timing.GetEndOfStress();
        var delay = timing.GetResponseDelay();

        var wait = Math.Max(0, endOfStress - grid.Horizon) + delay;
        if (wait > Math.Max(grid.Horizon, MaxDetailedTicks * grid.BaseTick))
        {
            wait *= LongWaitMargin;
        }

        var unit = grid.Horizon < TimeSpan.SecondsPerHour ? TimeSpan.SecondsPerMinute : TimeSpan.SecondsPerHour;
        var end = Math.Ceiling((grid.Horizon + wait) / unit) * unit;
        var baseTicks = Math.Min(Math.Ceiling(end / grid.BaseTick - 1e-9), int.MaxValue);
        return new Continuation(baseTicks * grid.BaseTick, endOfStress + delay > grid.Horizon)
        {
            EndOfConditions = timing.GetEndOfConditions(),
        };
    }

    /// <summary>Formats a horizon so that it can be copied into a campaign file without rounding.</summary>
    public static string FormatHorizon(double seconds) => seconds switch
    {
        _ when TickLengths.Divides(TimeSpan.SecondsPerHour, seconds) =>
            FormattableString.Invariant($"{seconds / TimeSpan.SecondsPerHour:0} h"),
        _ when TickLengths.Divides(TimeSpan.SecondsPerMinute, seconds) =>
            FormattableString.Invariant($"{seconds / TimeSpan.SecondsPerMinute:0} min"),
        _ => TickLengths.FormatSetting(seconds),
    };

    /// <summary>Estimates the ticks of the continued case, without those that are shortened around stresses.</summary>
    public int EstimateTicks(TimeGrid grid)
    {
        var added = Math.Round((Horizon - grid.Horizon) / grid.BaseTick);
        return grid.Count + (int)Math.Clamp(added, 0, Math.Max(grid.Count, MaxDetailedTicks) + LongTicks);
    }

    /// <summary>Returns the campaign with the new horizon.</summary>
    internal Campaign ApplyTo(Campaign campaign, SimulationStore store) => campaign with
    {
        Grid = ExtendGrid(campaign, store),
        CalmFrom = IsControl ? 0 : Math.Max(campaign.Grid.Horizon, EndOfConditions),
        OmitsStress = IsControl,
        Measures = [.. campaign.Measures.Select(OmitTerms)],
    };

    private TimeGrid ExtendGrid(Campaign campaign, SimulationStore store)
    {
        var grid = campaign.Grid;
        var ownTicks = (int)Math.Round(grid.Horizon / grid.BaseTick);
        var allTicks = (int)Math.Round(Horizon / grid.BaseTick);
        var detailedTicks = Math.Min(allTicks, ownTicks + Math.Max(ownTicks, MaxDetailedTicks));

        var detailed = TimeGrid.Uniform(grid.BaseTick, detailedTicks);
        if (HasUnfinishedStress && detailedTicks > ownTicks)
        {
            detailed = StoredGrids.Refine(campaign with { Grid = detailed }, store);
        }

        var closingTicks = Math.Min(allTicks - detailedTicks, ClosingTicks);
        return grid.Extend(detailed)
            .ExtendCoarsely(allTicks - detailedTicks - closingTicks, LongTicks)
            .ExtendCoarsely(closingTicks, ClosingTicks);
    }

    private MeasureSpec OmitTerms(MeasureSpec measure)
    {
        var factors = measure.Terms.Zip(measure.Factors, (term, factor) => OmittedTerms.Contains(term) ? 0 : factor);
        return measure.IsSum ? measure with { Factors = [.. factors] } : measure;
    }
}
