using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The checks of rules that need the whole campaign: their signals, their work and their limits.</summary>
internal static class RuleChecks
{
    /// <summary>The steps of one rule within the horizon.</summary>
    private const double MaxSteps = 1e7;

    /// <param name="campaign">The campaign.</param>
    /// <param name="system">The scenario.</param>
    /// <param name="limitLines">The line of each limit.</param>
    /// <param name="problems">The destination of the errors.</param>
    public static void Check(
        Campaign campaign, BoundScenario system, IReadOnlyList<SpecScalar> limitLines, DiagnosticBag problems)
    {
        var workPerTick = 0.0;
        foreach (var rule in campaign.Instances.Where(instance => instance.Kind.Program is not null))
        {
            var step = FindShortestStep(campaign, rule);
            workPerTick += rule.Kind.Program!.Size * campaign.Grid.BaseTick / step;
            if ((CheckSignal(campaign, rule) ?? CheckWork(campaign.Grid.Horizon / step, workPerTick)) is { } problem)
            {
                problems.Add(system.Locations[rule.Name], RuleBinder.Code, $"{rule.Name} {problem}");
                break;
            }
        }

        var dependOnChance = FindChanceDependent(campaign);
        foreach (var (limit, line) in campaign.Limits.Zip(limitLines).Where(pair => !pair.First.IsExact))
        {
            var terms = WorstValues.GetSignedTerms(campaign, limit);
            var found = terms.Select(
                term => CheckLimit(campaign, limit, campaign.Measures[term.Term], term.AdverseSign, dependOnChance));
            if (found.OfType<string>().FirstOrDefault() is { } problem && !problems.HasErrorAt(line))
            {
                problems.Add(line, RuleBinder.Code, problem);
            }
        }
    }

    private static string? CheckSignal(Campaign campaign, InstanceSpec rule)
    {
        // An alternative gets the signals of the rule that it replaces.
        bool MayReplace(Axis axis, string target) => axis.Target == AxisTarget.Substitute && axis.Owner == target
            && axis.ExtraLabels.Values.Concat(axis.LevelLabels ?? []).Contains(rule.Name);
        var axes = campaign.Sweep.Axes.Concat(campaign.StressCases.Axes);
        var isSent = campaign.Shocks.SelectMany(shock => shock.Targets)
            .Any(target => target == rule.Name || axes.Any(axis => MayReplace(axis, target)));
        return (rule.Kind.Program!.ReadsSignal, isSent) switch
        {
            (true, false) => "reads signal, but no shock sends it one; under stress, add "
                + $"{{at: 1h, shock: signal, rule: {rule.Name}}}",
            (false, true) =>
                "gets a signal from a shock, but no formula reads signal; use it, or remove the shock",
            _ => null,
        };
    }

    private static double FindShortestStep(Campaign campaign, InstanceSpec rule)
    {
        var axes = campaign.Sweep.Axes.Concat(campaign.StressCases.Axes).Concat(campaign.Assumptions);
        var varied = axes.SelectMany(axis => axis.Members, (axis, member) => (Axis: axis, Member: member))
            .Where(pair => pair.Member.Owner == rule.Name && pair.Member.Field == RuleProgram.Every)
            .Select(pair => pair.Member.Factor * pair.Axis.Bounds.Low);
        return varied.Append(rule.Values[rule.Kind.IndexOf(RuleProgram.Every)]).Min();
    }

    private static string? CheckWork(double steps, double workPerTick)
    {
        if (steps > MaxSteps)
        {
            return FormattableString.Invariant($"would take {steps:N0} steps, but may take {MaxSteps:N0}; ")
                + "raise 'every', or shorten the horizon";
        }

        return workPerTick > RuleProgram.MaxWorkPerTick
            ? "brings the rules to more steps than one tick can hold; raise 'every', or shorten the tick"
            : null;
    }

    /// <summary>Refuses a limit that would escape the checks which only a declared loss gets.</summary>
    private static string? CheckLimit(
        Campaign campaign, LimitSpec limit, MeasureSpec measure, int adverseSign, HashSet<string> dependOnChance)
    {
        var rule = campaign.Instances[measure.Instance];
        if (measure.Port.IsLoss || rule.Kind.Program is null)
        {
            return null;
        }

        var name = measure.BaseName;
        var missesRareEvents = !limit.Estimator.BoundsUnobservedEvents && !limit.Estimator.IsExtreme(limit.IsUpper);
        var bestMoment = adverseSign > 0 ? Aggregation.Min : Aggregation.Max;
        return measure.Port switch
        {
            _ when adverseSign > 0 && measure.Port.Unit == Usd.Info =>
                $"an upper limit in USD must name a loss; move {name} from measures to losses, and state the exposure",
            { Aggregation: Aggregation.Final } =>
                $"the final value of {name} can hide a worse one; limit its min, max or mean, or make it a loss",
            var port when port.Aggregation == bestMoment =>
                $"{name} is measured at its best moment; measure it as {(adverseSign > 0 ? "max" : "min")}",
            _ when missesRareEvents && dependOnChance.Contains(rule.Name) =>
                $"the {limit.Statistic} of {name} can miss a rare event; limit a percentile, or make it a loss",
            _ => null,
        };
    }

    /// <summary>Returns the rules that draw random numbers, and all instances that they affect however indirectly.
    /// </summary>
    /// <remarks>Noise counts too, because a threshold turns it into a rare event.</remarks>
    private static HashSet<string> FindChanceDependent(Campaign campaign)
    {
        var targets = campaign.Instances.SelectMany(ListEffects).ToLookup(edge => edge.Source, edge => edge.Target);
        var random = campaign.Instances.Where(instance => instance.Kind.Program?.Draws > 0);
        return Graph.Reach(random.Select(rule => rule.Name), name => targets[name]);
    }

    /// <summary>Returns the effects on an instance of those that it uses, and its effects on those that it drives.
    /// </summary>
    private static IEnumerable<(string Source, string Target)> ListEffects(InstanceSpec instance)
    {
        // The slots of a rule name all instances that it reads.
        var used = instance.Slots.Values.SelectMany(names => names);
        var driven = instance.Kind.Program?.Driven.Select(link => link.Instance) ?? [];
        return used.Select(name => (name, instance.Name)).Concat(driven.Select(name => (instance.Name, name)));
    }
}
