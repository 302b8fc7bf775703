using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.TimeSteps;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of the horizon and the tick lengths. It schedules the time grid and checks it.</summary>
internal sealed class GridBinder
{
    private const string TickKey = "tick";
    private const string StressTickKey = "stressTick";

    private readonly SpecMap? _scenario;
    private readonly DiagnosticBag _problems;
    private readonly double? _stressTick;

    /// <summary>Reads the keys. After an error, the horizon is one second and the tick is not set.</summary>
    public GridBinder(SpecMap? scenario, KeyReader keys, ValueReader values)
    {
        double? ReadTick(string key) => scenario is not null && scenario.TryGet(key, out var node)
            ? values.ReadDuration(node, key, TickLengths.Shortest, TickLengths.Longest)
            : null;

        _scenario = scenario;
        _problems = values.Problems;
        var horizon = scenario is not null && keys.Required(scenario, "horizon") is { } horizonNode
            ? values.ReadDuration(horizonNode, "horizon", 1e-3, 100 * Kernel.Components.Tick.SecondsPerYear)
            : null;
        var tick = ReadTick(TickKey);
        _stressTick = ReadTick(StressTickKey);
        if (_stressTick > (tick ?? horizon))
        {
            var bound = $"{(tick is null ? "horizon" : TickKey)} of {TickLengths.Format(tick ?? horizon!.Value)}";
            _problems.Add(Locate(StressTickKey), "RANGE",
                $"stressTick is the shortest tick, so it must not exceed the {bound}; shorten it");
        }

        Tick = horizon is null ? null : tick;
        ProvisionalGrid = CreateUniformGrid(horizon ?? 1);
    }

    /// <summary>The tick that the campaign sets, in seconds, or null.</summary>
    public double? Tick { get; }

    /// <summary>A uniform grid over the horizon, for use until the components' needs are known.</summary>
    public TimeGrid ProvisionalGrid { get; }

    /// <summary>The latest onset at which a stress is certain to take effect, in seconds.</summary>
    public double LatestOnset => ProvisionalGrid.Horizon
        - (_stressTick ?? Math.Min(ProvisionalGrid.BaseTick, ComponentNeeds.DefaultBlockSeconds));

    /// <summary>Returns the campaign with its scheduled grid, and reports ticks that are too long.</summary>
    public Campaign Schedule(Campaign campaign, BoundScenario system)
    {
        var scheduler = new GridScheduler(campaign);
        var tick = Tick ?? scheduler.ChooseTick(_stressTick);
        if (scheduler.Schedule(tick, _stressTick) is not { } scheduled)
        {
            _problems.Add(Locate(StressTickKey), "TICK", FormattableString.Invariant(
                $"the shocks and attacks need more than {GridScheduler.MaxTicks:N0} ticks; ")
                + "lengthen stressTick or the shortest shock, or narrow the range of the onsets");
            return campaign;
        }

        CheckShocks(scheduler, scheduled, system);
        CheckLimits(scheduler, scheduled);
        var added = scheduled.Grid.Count - Math.Round(scheduled.Grid.Horizon / tick);
        if (scheduled.IsOverBudget)
        {
            _problems.Warn(Locate(TickKey), "TICK_BUDGET", FormattableString.Invariant(
                $"ticks of one block around the shocks and attacks would add more than {GridScheduler.TickBudget:N0} ")
                + $"ticks, so they are {TickLengths.Format(scheduled.StressTick)} long; narrow the range of the "
                + "onsets and durations, or set stressTick to choose the length yourself");
        }
        else if (_stressTick is null && added > 2 * GridScheduler.TickBudget)
        {
            _problems.Warn(Locate(TickKey), "TICK_BUDGET", FormattableString.Invariant(
                $"short shocks with a wide range of onsets add {added:N0} ticks; narrow the range to save time"));
        }

        return campaign with
        {
            Grid = scheduled.Grid,
            BlockSeconds = scheduler.Needs.BlockSeconds,
            StressTick = _stressTick,
            DeclaredTick = Tick,
            ProvisionalGrid = ProvisionalGrid,
            LoadedWiring = scheduler.Wiring,
        };
    }

    private TimeGrid CreateUniformGrid(double horizon)
    {
        if (Tick is not { } tick)
        {
            var count = (int)Math.Min(Math.Ceiling(horizon / ComponentNeeds.DefaultBlockSeconds), 1 << 20);
            return TimeGrid.Uniform(horizon / count, count);
        }

        var ticks = horizon / tick;
        if (!TickLengths.Divides(tick, horizon) || ticks is < 1 or > GridScheduler.MaxTicks)
        {
            _problems.Add(Locate("horizon"), "HORIZON", FormattableString.Invariant(
                $"horizon must be a whole number of ticks, 1 to {GridScheduler.MaxTicks}; it is {ticks:0.####}"));
        }

        return TimeGrid.Uniform(tick, (int)Math.Clamp(Math.Round(ticks), 1, GridScheduler.MaxTicks));
    }

    /// <summary>Returns the node of a key, or else that of the tick or the horizon.</summary>
    private SpecNode Locate(string key) =>
        _scenario!.TryGet(key, out var node) || _scenario.TryGet(TickKey, out node)
        || _scenario.TryGet("horizon", out node) ? node : _scenario;

    /// <summary>Reports the shocks that the grid skips or distorts, or might.</summary>
    private void CheckShocks(GridScheduler scheduler, ScheduledGrid scheduled, BoundScenario system)
    {
        foreach (var shock in scheduler.Shocks.GroupBy(variant => variant.Name))
        {
            var place = system.StressLocations[shock.Key];
            var distorted = shock.FirstOrDefault(variant => scheduled.Distorts(variant) is not null);
            if (distorted is null)
            {
                continue;
            }

            var required = scheduler.Shocks.Min(variant => variant.Profile.RequiredTick);
            var fitting = TickLengths.FindDivisor(scheduled.Grid.BaseTick, required);
            var remedy = required < TickLengths.Shortest
                ? "lengthen the shortest shock"
                : $"set stressTick to {TickLengths.FormatSetting(fitting)} or less, or remove stressTick";
            var message = $"ticks of {TickLengths.Format(scheduled.FinestTick)} are too long for {shock.Key} and would "
                + scheduled.Distorts(distorted);
            _problems.Add(place, "TICK", $"{message}; {remedy}");
        }

        var spacingOfScan = scheduled.Grid.Horizon / BreakpointScan.Intervals;
        foreach (var name in scheduler.ScannedShocks.Where(_ => spacingOfScan > scheduled.StressTick))
        {
            _problems.Warn(system.StressLocations[name], "BREAKPOINTS", $"{name} declares no breakpoints, so a part of "
                + $"it that lasts less than {TickLengths.Format(spacingOfScan)} may be skipped; override "
                + $"{nameof(Shock)}.{nameof(Shock.GetBreakpoints)} in its plug-in");
        }
    }

    /// <summary>Reports once each instance for which the tick or the stress tick is too long.</summary>
    private void CheckLimits(GridScheduler scheduler, ScheduledGrid scheduled)
    {
        var grid = scheduled.Grid;
        foreach (var needs in scheduler.Needs.Instances)
        {
            var isReplayed = scheduler.ReplaysPrices && !needs.Instance.Kind.IsAttack;
            if (needs.RequiredLimit is { } required && !required.Allows(grid.LongestTick))
            {
                var fitting = TickLengths.FormatSetting(TickLengths.FindDivisor(grid.Horizon, required.LongestTick));
                var isAffordable = grid.Horizon / required.LongestTick <= GridScheduler.MaxTicks;
                var remedy = isAffordable ? $"set tick to {fitting}" : $"shorten the horizon and set tick to {fitting}";
                var need = Describe(needs.Instance.Name, required, when: "");
                _problems.Add(Locate(TickKey), "TICK", $"{need}; {remedy}");
            }
            else if ((isReplayed ? needs.StressLimit : needs.Limit) is { } limit
                && !TickLengths.Fits(grid.LongestTick, limit.LongestTick))
            {
                var when = limit.AppliesOnlyUnderStress ? " while recorded prices are replayed" : "";
                Warn(needs, limit, when, TickKey, scheduler.FindTick(limit.LongestTick));
            }
            else if (scheduler.HasStress && needs.StressLimit is { } stressLimit
                && !TickLengths.Fits(scheduled.StressTick, stressLimit.LongestTick))
            {
                var fitting = TickLengths.FindDivisor(grid.BaseTick, stressLimit.LongestTick);
                Warn(needs, stressLimit, " under stress", StressTickKey, fitting);
            }
        }
    }

    private void Warn(InstanceNeeds needs, TickLimit limit, string when, string key, double fitting) =>
        _problems.WarnAbout(Locate(key), "TICK", needs.Instance.Name,
            name => $"{Describe(name, limit, when)}; set {key} to {TickLengths.FormatSetting(fitting)}");

    private static string Describe(string instance, TickLimit limit, string when) =>
        $"{instance} needs ticks of at most {TickLengths.Format(limit.LongestTick)}{when}, because {limit.Reason}";
}
