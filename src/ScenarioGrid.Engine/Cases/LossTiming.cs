using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The times until which one case can cause losses, from what its kinds declare. All are in seconds.</summary>
internal sealed class LossTiming
{
    /// <summary>The share of the horizon after which a market condition counts as tested (assumed).</summary>
    /// <remarks>Its end is not awaited, because the risk of a volatile market grows with any horizon.</remarks>
    private const double ConditionShare = 0.5;

    private readonly Campaign _campaign;
    private readonly Campaign _wired;
    private readonly ScenarioPlan _plan;
    private readonly double[] _settings;
    private readonly InstanceDelays[] _instances;
    private readonly ILookup<string, InstanceSpec> _users;

    /// <summary>The names of the instances that have a limit on their service, and of those in their slots.</summary>
    private readonly HashSet<string> _limitedServices;

    private readonly ILookup<string, (Axis Axis, Axis Member)> _assumptions;

    /// <param name="single">A campaign whose only cell is the case.</param>
    /// <param name="ruleWait">The wait for rules, or null for the usual one.</param>
    public LossTiming(Campaign single, RuleWait? ruleWait = null)
    {
        _campaign = single;
        _plan = new ScenarioPlan(single with { Measures = [] }, Vec.MaxWidth);
        _settings = _plan.Cells.Settings(0);
        _wired = _plan.WiringVariants.ResolveCampaign(single, _settings);
        _users = StressReach.FindUsers(_wired.Instances);
        _limitedServices = FindLimitedServices();
        _assumptions = single.Assumptions.SelectMany(axis => axis.Members, (axis, member) => (axis, member))
            .ToLookup(assumed => GetOwner(assumed.member));
        var instances = ScenarioFactory.CreateInstances(_plan);
        ScenarioFactory.StartBlock(_plan, _settings, instances, blockIndex: 0, last: null);
        InstanceDelays AddWait(InstanceDelays delays, Instance instance) => delays.Spec.Kind.Program is null
            ? delays
            : delays with { Response = (ruleWait ?? RuleWait.Usual).GetSeconds(instance, delays.Response, instances) };
        _instances = [.. _wired.Instances.Zip(instances, ReadDelays).Zip(instances, AddWait)];
    }

    private IEnumerable<ShockSchedule.Entry> Shocks =>
        _plan.GetShocks(_settings).Where(shock => shock.Timing.Severity > 0);

    /// <summary>Returns the time by which every market condition has lasted long enough, or 0.</summary>
    public double GetEndOfConditions() => Shocks.Where(IsCondition).Select(GetEnd).DefaultIfEmpty().Max();

    /// <summary>Returns the time that the system needs to respond to a change.</summary>
    public double GetResponseDelay()
    {
        var system = FindInfluential().Where(instance => !instance.Spec.Kind.IsAttack);
        return 2 * _campaign.Grid.BaseTick + Combine(system, instance => instance.Response);
    }

    /// <summary>Returns the time by which all shocks, attacks and thefts have ended, or negative infinity.</summary>
    public double GetEndOfStress()
    {
        var end = double.NegativeInfinity;
        foreach (var shock in Shocks)
        {
            end = Math.Max(end, GetEnd(shock));
        }

        var schedule = _plan.GetSchedule(_settings);
        foreach (var attack in _instances.Where(instance => instance.Spec.Kind.IsAttack))
        {
            if (schedule.Of(attack.Spec.Name) is { Severity: > 0 } timing)
            {
                var targets = _instances.IntersectBy(StressReach.ListUsed(attack.Spec), target => target.Spec.Name);
                var theft = Combine(FindVictims(targets), victim => victim.AfterAttack);
                end = Math.Max(end, timing.Onset + attack.Response + attack.AfterAttack + theft);
            }
        }

        return end;
    }

    /// <summary>Adds up delays. Instances of one kind respond side by side, and others wait for each other.</summary>
    private static double Combine(IEnumerable<InstanceDelays> instances, Func<InstanceDelays, double> getDelay) =>
        instances.GroupBy(instance => instance.Spec.Kind.Name).Sum(kind => kind.Max(getDelay));

    /// <summary>Returns the end of a shock and of any theft that it enables, on the path where it is latest.</summary>
    private double GetEnd(ShockSchedule.Entry shock)
    {
        var horizon = _campaign.Grid.Horizon;

        // A shock without declared breakpoints is assumed to last for as long as the scenario.
        var breakpoints = shock.Shock.GetBreakpoints(shock.Timing.Severity) ?? [horizon];
        var length = shock.Timing.Scale * breakpoints.Where(double.IsFinite).Append(0).Max();
        if (IsCondition(shock))
        {
            var needed = ConditionShare * horizon;
            var isPermanent = length == 0;
            return shock.Timing.Onset + (isPermanent ? needed : Math.Min(length, needed));
        }

        var onset = shock.Jitters.Any(delay => delay.IsWait)
            ? horizon
            : shock.Timing.Onset + shock.Jitters.Sum(delay => delay.Seconds);
        var lastChange = onset + length;
        return lastChange + Combine(FindVictims([GetTarget(shock)]), victim => victim.AfterAttack);
    }

    private List<InstanceDelays> FindVictims(IEnumerable<InstanceDelays> targets)
    {
        var victims = StressReach.FindVictims(_users, targets.Select(target => target.Spec));
        return victims.ConvertAll(victim => GetInstance(victim.Name));
    }

    /// <summary>Returns the limited instances, and all that they use or that act on them, however indirectly.</summary>
    private IEnumerable<InstanceDelays> FindInfluential()
    {
        var owners = _wired.Limits.SelectMany(_wired.GetTerms).Select(term => _wired.Measures[term].Instance);
        var actors = _wired.Instances.SelectMany(ListActedOn, (actor, name) => (Actor: actor.Name, Name: name))
            .ToLookup(action => action.Name, action => action.Actor);

        // A rule may have a later loss that still lacks a limit.
        var rules = _wired.Instances.Where(instance => instance.Kind.Program is not null);
        var found = Graph.Reach(
            owners.Select(owner => _wired.Instances[owner]).Concat(rules).Select(instance => instance.Name),
            name => StressReach.ListUsed(GetInstance(name).Spec).Concat(actors[name]));
        return _instances.Where(instance => _campaign.Limits.Count == 0 || found.Contains(instance.Spec.Name));
    }

    private static IEnumerable<string> ListActedOn(InstanceSpec actor) => actor.Kind.Slots
        .Where(slot => slot.Ports.Any(port => port.Kind == LaneKind.Push || port.IsExclusiveReader))
        .SelectMany(slot => actor.Slots.GetValueOrDefault(slot.Name, []));

    private InstanceDelays GetInstance(string name) => _instances[_plan.WiringVariants.Declared.IndexOf(name)];

    private InstanceDelays GetTarget(ShockSchedule.Entry shock) => GetInstance(shock.Target);

    private string GetOwner(Axis axis) => axis.Target == AxisTarget.SlotParameter
        ? _plan.WiringVariants.ResolveInstance(axis.Owner, _settings)
        : axis.Owner;

    private bool IsCondition(ShockSchedule.Entry shock) =>
        GetTarget(shock).Spec.Kind.FindPort(shock.StressInput) is { IsMarketCondition: true };

    private HashSet<string> FindLimitedServices()
    {
        var limited = _wired.Limits.SelectMany(_wired.GetTerms).Select(term => _wired.Measures[term]);
        var services = limited.Where(measure => measure.Port is { HasExposure: false, IsCreditLoss: false });
        var owners = services.Select(measure => _wired.Instances[measure.Instance]);
        return [.. owners.SelectMany(owner => StressReach.ListUsed(owner).Append(owner.Name))];
    }

    /// <summary>Returns true if a limit or a token depends on an instance's service.</summary>
    /// <remarks>A run on a token after a pause moves its price.</remarks>
    private bool HasRelevantService(InstanceSpec spec) =>
        _limitedServices.Contains(spec.Name) || _users[spec.Name].Any(user => user.Kind.Family == Family.Markets);

    private InstanceDelays ReadDelays(InstanceSpec spec, Instance instance)
    {
        var responseTime = instance.Component.GetResponseTime(_campaign.BlockSeconds);
        var response = double.IsFinite(responseTime) ? responseTime : 0;
        var afterAttack = 0.0;
        foreach (var (parameter, delay) in spec.Kind.Parameters.Zip(GetLongestDelays(spec, instance)))
        {
            if (parameter.LossDelay is { AffectsOnlyService: true } && !HasRelevantService(spec))
            {
                continue;
            }

            if (parameter.LossDelay is { FollowsAttack: true })
            {
                afterAttack += delay;
            }
            else
            {
                response += delay;
            }
        }

        return new InstanceDelays(spec, response, afterAttack);
    }

    /// <summary>Returns each parameter's longest delay under the listed assumptions, which share the horizon.</summary>
    private double[] GetLongestDelays(InstanceSpec spec, Instance instance)
    {
        var parameters = spec.Kind.Parameters;
        double[] delays = [.. parameters.Zip(instance.ParameterValues, (p, value) => p.GetLossDelay(value))];
        foreach (var (axis, member) in _assumptions[spec.Name])
        {
            if (_plan.FindParameter(member, spec, _settings) is >= 0 and var index)
            {
                var atLow = parameters[index].GetLossDelay(member.Factor * axis.Bounds.Low);
                var atHigh = parameters[index].GetLossDelay(member.Factor * axis.Bounds.High);
                delays[index] = Math.Max(delays[index], Math.Max(atLow, atHigh));
            }
        }

        return delays;
    }

    /// <summary>The delay of an instance after any change, and the further delay after an attack on it.</summary>
    private sealed record InstanceDelays(InstanceSpec Spec, double Response, double AfterAttack);
}
