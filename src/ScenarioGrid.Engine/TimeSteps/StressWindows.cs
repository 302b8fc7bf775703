using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The windows of short ticks around the shocks and attacks of a campaign.</summary>
/// <remarks>
/// Every rule for a shock adds a number of ticks that is bounded by a constant or by the shock's total variation,
/// however short a block is. The constants are assumed. They trade accuracy for run time.
/// </remarks>
internal sealed class StressWindows
{
    /// <summary>The number of short ticks before a jump, so that flows and orders in transit belong to them.</summary>
    private const int LeadTicks = 2;

    /// <summary>After a jump, the tick doubles each time that this many ticks have passed.</summary>
    private const int TicksPerDoubling = 8;

    /// <summary>The largest factor by which a component's limit shortens the ticks while a shock builds up.</summary>
    private const int MaxBuildUpRefinement = 3;

    /// <summary>The smallest number of ticks within a component's response time.</summary>
    private const int MinTicksPerResponse = 10;

    /// <summary>The largest number of ticks that a component's limit asks for in one response or plateau.</summary>
    private const int MaxTicksPerPeriod = 60;

    /// <summary>The smallest number of ticks within an attack.</summary>
    private const int MinTicksPerAttack = 50;

    /// <summary>
    /// The required tick of a shock is at least the time from its onset to a critical time, divided by this number. The
    /// steepest case in the library is the end of a ramp in the logarithm of a multiplier.
    /// </summary>
    private const int MaxRequiredTicksSinceOnset = 100;

    private readonly double _baseTick;
    private readonly double _shortestTick;
    private readonly double _stressLimit;
    private readonly TickWindow[] _responses;
    private readonly HashSet<TickWindow> _preferred = [];
    private readonly HashSet<TickWindow> _required = [];

    /// <param name="needs">The limits and response times of the components.</param>
    /// <param name="baseTick">The tick outside the windows.</param>
    /// <param name="shortestTick">The tick at a jump.</param>
    public StressWindows(ComponentNeeds needs, double baseTick, double shortestTick)
    {
        _baseTick = baseTick;
        _shortestTick = shortestTick;
        _stressLimit = needs.LongestStressTick;

        // Protocols see a shock only as their oracles report it, so their response starts that much later.
        var oracleDelay = needs.Components.Where(IsOracle).Select(oracle => oracle.ResponseTime).Append(0).Max();
        var responses =
            from component in needs.Components
            let delay = IsOracle(component) || component.StressLimit is null ? 0 : oracleDelay
            from time in (double[])[component.ShortestResponseTime, component.ResponseTime + delay]
            where time > 0 && double.IsFinite(time)
            select new TickWindow(
                0, time, Math.Clamp(component.LongestStressTick, time / MaxTicksPerPeriod, time / MinTicksPerResponse));
        _responses = [.. responses.Distinct()];
    }

    /// <summary>The windows that make the results accurate. They may be coarsened to save ticks.</summary>
    public IReadOnlyCollection<TickWindow> Preferred => _preferred;

    /// <summary>The windows that preserve the length and the peak of every shock.</summary>
    public IReadOnlyCollection<TickWindow> Required => _required;

    /// <summary>Adds the windows of a shock.</summary>
    public void Add(ShockVariant shock)
    {
        WorkBudget.Check();
        var profile = shock.Profile;
        var onsets = shock.Onsets with { Latest = shock.Onsets.Latest + shock.BreakpointSpread };
        foreach (var jump in profile.FindJumps())
        {
            AddJump(jump == 0 ? shock.Onsets : onsets, jump);
        }

        var phases = profile.FindPhases(_shortestTick);
        foreach (var (index, (window, isBuildingUp)) in phases.Index())
        {
            var shortest = isBuildingUp ? window.LongestTick / MaxBuildUpRefinement : window.LongestTick;
            var tick = Math.Max(_shortestTick, Math.Clamp(_stressLimit, shortest, window.LongestTick));
            Prefer(onsets, new TickWindow(window.Start - (index == 0 ? LeadTicks * tick : 0), window.End, tick));
            if (isBuildingUp)
            {
                AddResponse(onsets, window.End, tick);
            }
        }

        foreach (var (start, end) in profile.Periods)
        {
            Prefer(onsets, new TickWindow(start, end, Math.Max(_stressLimit, profile.Length / MaxTicksPerPeriod)));
        }

        foreach (var time in profile.CriticalTimes)
        {
            Require(shock, time);
        }
    }

    /// <summary>Adds the windows of an attack.</summary>
    public void Add(InstanceNeeds attack, OnsetRange onsets, double horizon)
    {
        AddJump(onsets, 0);
        foreach (var duration in (double[])[attack.ShortestResponseTime, attack.ResponseTime])
        {
            var end = Math.Min(Math.Min(duration, attack.ResponseTime), horizon);
            var tick = Math.Max(_shortestTick, Math.Min(attack.LongestStressTick, end / MinTicksPerAttack));
            Prefer(onsets, new TickWindow(0, end, tick));
            AddResponse(onsets, end, tick);
        }

        // An attack begins only if a tick starts between its onset and the horizon.
        var remaining = Math.Max(horizon - onsets.Latest, _shortestTick);
        AddWindow(_required, new TickWindow(onsets.Latest, onsets.Latest + _shortestTick, remaining));
    }

    private static bool IsOracle(InstanceNeeds needs) => needs.Instance.Kind.Family == Family.Oracles;

    private void AddJump(OnsetRange onsets, double time)
    {
        Prefer(onsets, new TickWindow(time - LeadTicks * _shortestTick, time, _shortestTick));
        AddResponse(onsets, time, _shortestTick);
    }

    /// <summary>Adds the windows that follow a change which was simulated with the given tick.</summary>
    private void AddResponse(OnsetRange onsets, double time, double firstTick)
    {
        for (var tick = firstTick; tick < _baseTick; tick *= 2)
        {
            Prefer(onsets, new TickWindow(time, time + TicksPerDoubling * tick, tick));
        }

        foreach (var response in _responses)
        {
            Prefer(onsets, new TickWindow(time, time + response.End, Math.Max(response.LongestTick, firstTick)));
        }
    }

    /// <summary>Adds the windows around a critical time, and around the same time in the omitted variants.</summary>
    private void Require(ShockVariant shock, double time)
    {
        var required = shock.Profile.RequiredTick;
        var margin = required / 100;
        var last = time > 0 ? time + shock.CriticalSpread : 0;
        AddWindow(_required, shock.Onsets.Place(new TickWindow(time - margin, time + margin, required)));
        for (var start = time; start < last; start *= 2)
        {
            var tick = Math.Max(required, start / MaxRequiredTicksSinceOnset);
            AddWindow(_required, shock.Onsets.Place(new TickWindow(start, Math.Min(2 * start, last) + margin, tick)));
        }
    }

    private void Prefer(OnsetRange onsets, TickWindow window) => AddWindow(_preferred, onsets.Place(window));

    private void AddWindow(HashSet<TickWindow> windows, TickWindow window)
    {
        if (!TickLengths.Fits(_baseTick, window.LongestTick))
        {
            windows.Add(window);
        }
    }
}
