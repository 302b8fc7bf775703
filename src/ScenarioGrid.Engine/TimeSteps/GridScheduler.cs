using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The choice of a campaign's time grid. It depends only on the campaign, never on simulated values.</summary>
internal sealed class GridScheduler
{
    /// <summary>The number of ticks that the windows may add, unless the campaign sets the shortest tick.</summary>
    public const int TickBudget = 20_000;

    /// <summary>The largest number of ticks in a path.</summary>
    public const int MaxTicks = 10_000_000;

    /// <summary>The default tick divides the horizon into at least this many ticks, or into single blocks.</summary>
    private const int MinDefaultTicks = 200;

    /// <summary>The largest number of default ticks that a limit under stress asks for in calm periods.</summary>
    private const int MaxCalmTicks = 5000;

    /// <summary>The default tick as a multiple of the limit under stress, for random market moves.</summary>
    private const int CalmTickMultiple = 10;

    private readonly double _horizon;
    private readonly List<(InstanceNeeds Attack, OnsetRange Onsets)> _attacks;

    /// <param name="campaign">The campaign, with a provisional grid that has the right horizon.</param>
    /// <param name="ownCase">The only case whose components count, or null if those of all settings do.</param>
    public GridScheduler(Campaign campaign, ProbedCase? ownCase = null)
    {
        _horizon = campaign.Grid.Horizon;
        ReplaysPrices = campaign.Instances.Any(instance => instance.Kind.Replay is not null);
        var blockPaths = ownCase?.BlockPaths ?? Vec.MaxWidth;
        var plan = new ScenarioPlan(campaign with { Measures = [] }, blockPaths)
        {
            HasProvisionalGrid = true,
        };
        var values = new SettingValues(plan);
        var variants = new StressVariants(plan, values);
        Wiring = plan.WiringVariants.Declared;
        Needs = new ComponentNeeds(plan, values, ownCase?.Settings);
        Shocks = [.. campaign.Shocks.SelectMany(variants.GetVariants)];
        ScannedShocks = variants.ScannedShocks;
        _attacks = [.. Needs.Instances.Where(needs => needs.Instance.Kind.IsAttack)
            .SelectMany(attack => variants.GetOnsets(attack.Instance), (attack, onsets) => (attack, onsets))];
    }

    public ComponentNeeds Needs { get; }

    /// <summary>The wiring as declared in the campaign file.</summary>
    public Wiring Wiring { get; }

    /// <summary>The variants of all shocks.</summary>
    public IReadOnlyList<ShockVariant> Shocks { get; }

    /// <summary>The names of the shocks that declare no breakpoints.</summary>
    public IReadOnlyCollection<string> ScannedShocks { get; }

    /// <summary>True if any cell or stress case has a shock or an attack.</summary>
    public bool HasStress => Shocks.Count + _attacks.Count > 0;

    /// <summary>True if recorded prices are replayed. They are a stress that lasts for the whole horizon.</summary>
    public bool ReplaysPrices { get; }

    /// <summary>Returns a changed campaign with the grid that loading it from a file would give.</summary>
    /// <param name="campaign">The changed campaign.</param>
    /// <param name="ownCase">The only case whose components count, or null if those of all settings do.</param>
    /// <param name="probed">The instances that were built for that case, or null.</param>
    /// <returns>Null if that grid would have more than <see cref="MaxTicks"/> ticks.</returns>
    public static Campaign? Reschedule(Campaign campaign, ProbedCase? ownCase, out ProbedInstances? probed)
    {
        probed = null;
        if (campaign.ProvisionalGrid is not { } provisional)
        {
            return campaign;
        }

        var scheduler = new GridScheduler(campaign with { Grid = provisional }, ownCase);
        probed = scheduler.Needs.Probed;
        var tick = campaign.DeclaredTick ?? scheduler.ChooseTick(campaign.StressTick);
        return scheduler.Schedule(tick, campaign.StressTick) is { } scheduled
            ? campaign with { Grid = scheduled.Grid, BlockSeconds = scheduler.Needs.BlockSeconds }
            : null;
    }

    /// <summary>Returns a tick that divides the horizon and does not exceed a limit, if that is affordable.</summary>
    public double FindTick(double limit) => TickLengths.FindDivisor(_horizon, Math.Max(limit, 5 * _horizon / MaxTicks));

    /// <summary>Returns the tick of a campaign that sets none.</summary>
    /// <param name="stressTick">The campaign's shortest tick, or null if it sets none.</param>
    public double ChooseTick(double? stressTick)
    {
        var calm = Math.Max(CalmTickMultiple * Needs.LongestStressTick, _horizon / MaxCalmTicks);
        var preferred = Math.Min(Math.Min(calm, _horizon / MinDefaultTicks), TimeSpan.SecondsPerDay);
        var limits = Needs.Components.Select(needs => (ReplaysPrices ? needs.StressLimit : needs.Limit)?.LongestTick);
        var longest = limits.Append(Math.Max(preferred, Needs.SlowestBlockSeconds)).Min()!.Value;
        var tick = FindTick(longest);
        return tick < stressTick ? _horizon / Math.Max(1, Math.Floor(_horizon / stressTick.Value + 1e-9)) : tick;
    }

    /// <summary>Creates the grid, or returns null if it would have more than <see cref="MaxTicks"/> ticks.</summary>
    /// <param name="tick">The tick outside the windows. It must divide the horizon.</param>
    /// <param name="stressTick">The shortest tick, or null to choose it.</param>
    public ScheduledGrid? Schedule(double tick, double? stressTick)
    {
        var shortest = TickLengths.FindPart(tick, stressTick ?? ChooseStressTick());
        var windows = new StressWindows(Needs, tick, shortest);
        foreach (var shock in Shocks)
        {
            windows.Add(shock);
        }

        _attacks.ForEach(item => windows.Add(item.Attack, item.Onsets, _horizon));
        var builder = new Builder(
            tick, (int)Math.Round(_horizon / tick), new TickCeiling(windows.Preferred, _horizon),
            new TickCeiling(windows.Required, _horizon));
        var jumpTick = stressTick is null ? builder.FitBudget(shortest) : shortest;
        var scheduled = builder.Build(jumpTick, shortest);
        if (stressTick is null && scheduled is not null && Shocks.Any(shock => scheduled.Distorts(shock) is not null))
        {
            // A shock that lasts only a few blocks needs ticks shorter than a block.
            var required = Math.Max(Shocks.Min(shock => shock.Profile.RequiredTick), TickLengths.Shortest);
            scheduled = builder.Build(jumpTick, TickLengths.FindPart(shortest, required));
        }

        return scheduled is null ? null : scheduled with { IsOverBudget = jumpTick > shortest };
    }

    /// <summary>Returns one block. A faster chain beside a slower one counts only if an instance needs it.</summary>
    private double ChooseStressTick() => Math.Max(
        TickLengths.Shortest,
        Needs.Instances.Select(needs => needs.LongestStressTick).Append(Needs.SlowestBlockSeconds).Min());

    private sealed class Builder(double tick, int count, TickCeiling preferred, TickCeiling required)
    {
        /// <summary>Returns the shortest tick at which the preferred windows stay within the budget.</summary>
        public double FitBudget(double shortest)
        {
            TimeGrid Create(double floor) => TimeGrid.Create(
                tick, count, shortest, (start, end) => Math.Max(floor, preferred.GetLongestTick(start, end)));

            var floor = shortest;
            while (preferred.EstimateAddedTicks(tick, floor) > TickBudget || Create(floor).Count - count > TickBudget)
            {
                floor *= 2;
            }

            return floor == shortest ? shortest : Create(floor).ShortestTick;
        }

        public ScheduledGrid? Build(double jumpTick, double finestTick)
        {
            double GetLongestTick(double start, double end) => Math.Min(
                Math.Max(jumpTick, preferred.GetLongestTick(start, end)), required.GetLongestTick(start, end));

            var added = Math.Max(
                preferred.EstimateAddedTicks(tick, jumpTick), required.EstimateAddedTicks(tick, finestTick));
            var grid = count + added > MaxTicks ? null : TimeGrid.Create(tick, count, finestTick, GetLongestTick);
            return grid is { Count: <= MaxTicks } ? new ScheduledGrid(grid, jumpTick, finestTick) : null;
        }
    }
}

/// <summary>A time grid with the choices that led to it.</summary>
/// <param name="Grid">The grid.</param>
/// <param name="StressTick">The tick at jumps and in the fastest phases of shocks and attacks, in seconds.</param>
/// <param name="FinestTick">The length down to which ticks are split to preserve a shock, in seconds.</param>
internal sealed record ScheduledGrid(TimeGrid Grid, double StressTick, double FinestTick)
{
    /// <summary>True if the stress tick was lengthened to stay within the budget of ticks.</summary>
    public bool IsOverBudget { get; init; }

    /// <summary>Returns how the grid distorts a shock, as a phrase that follows "would", or null.</summary>
    public string? Distorts(ShockVariant shock) => shock.FindDistortion(Grid, FinestTick);
}
