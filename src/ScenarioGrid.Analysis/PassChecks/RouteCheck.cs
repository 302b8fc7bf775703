using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that no attack route is both likelier and larger than those that shocks stage.</summary>
/// <remarks>A limit on an instance's annual loss covers all its routes. Nothing is simulated.</remarks>
internal sealed class RouteCheck : IPassCheck
{
    /// <summary>The ratio from which a route counts as larger than another (assumed).</summary>
    private const double LargerRatio = 1.1;

    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Routes;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases) =>
        Run(inspector.Campaign, cases);

    /// <summary>Checks the cases of one cell. A route that one of them stages counts as staged in all.</summary>
    public IEnumerable<CaseCheck> Run(Campaign campaign, List<RequiredCase> cases)
    {
        var rated = campaign.Instances.Where(spec => spec.Kind is { HasAttackRoutes: true, HasExactFigures: true })
            .Select(spec => spec.Name).ToList();
        if (rated.Count == 0)
        {
            return cases.Select(required => required.Hold(Check));
        }

        var plan = new ScenarioPlan(campaign);
        var shocks = cases.SelectMany(required => plan.GetShocks(required.Request.Settings))
            .Where(shock => shock.Timing.Severity > 0).ToList();
        return cases.Select(required =>
        {
            var figures = new CaseFigures(plan, required.Request.Settings);
            var wired = plan.WiringVariants.ResolveCampaign(campaign, required.Request.Settings);

            // Another case may aim the same shock at another instance, through a slot or a substitute.
            var own = plan.GetShocks(required.Request.Settings);
            var aims = own.Select(shock => (shock.Target, shock.StressInput)).ToHashSet();
            var aimed = shocks.FindAll(shock => aims.Contains((shock.Target, shock.StressInput)));
            var reasons = rated.Where(instance => !figures.LimitsAnnualLoss(instance))
                .Select(instance => FindOverlooked(wired, instance, figures.Analysis.GetRoutes(instance), aimed));
            return reasons.OfType<Finding>().FirstOrDefault() is { } reason
                ? required.Withhold(Check, CaseOutcome.Conditional, reason)
                : required.Hold(Check);
        });
    }

    private static Finding? FindOverlooked(
        Campaign campaign, string instance, IReadOnlyList<AttackRoute> routes, List<ShockSchedule.Entry> shocks)
    {
        var targeted = routes.Where(route => shocks.Exists(shock => Targets(shock, route))).ToList();
        if (targeted.Count == 0)
        {
            return null;
        }

        var staged = targeted.FindAll(route => shocks.Exists(shock => Stages(shock, route)));
        var tested = staged.Count > 0 ? staged : targeted;
        var stagedRate = tested.Max(route => route.AttemptRate ?? route.AnnualRate) ?? 0;

        // A theft that is stopped, or never starts, does not show that its amount can be borne.
        var completed = staged.Where(route => route.AttemptRate is null);
        var stagedTakes = completed.Max(route => route.Takes) ?? GetToleratedLoss(campaign, instance);

        // What is unknown counts against the pass. An economic route has no rate to compare.
        bool IsLikelier(AttackRoute route) => route.AnnualRate is { } rate ? rate > stagedRate : !route.IsEconomic;
        bool IsLarger(AttackRoute route) => route.Takes is not { } takes || takes > LargerRatio * stagedTakes;
        if (routes.Except(tested).Where(IsLikelier).Where(IsLarger).MaxBy(route => route.AnnualLoss) is not { } worst)
        {
            return null;
        }

        return new Finding(FindingCode.RouteNotStaged, FindingSeverity.Error) { Subject = $"{instance}.{worst.Name}" }
            .With("rate", worst.AnnualRate).With("takes", worst.Takes)
            .With("stagedRate", stagedRate).With("stagedTakes", stagedTakes);
    }

    /// <summary>Returns the tightest limit in USD on a loss of an instance, or 0 without one.</summary>
    private static double GetToleratedLoss(Campaign campaign, string instance)
    {
        bool IsOwnLoss(MeasureSpec measure) => !measure.IsSum && measure.Port.IsLoss && measure.Port.Unit == Usd.Info
            && campaign.Instances[measure.Instance].Name == instance;
        var limits = campaign.Limits.Where(limit => limit.IsUpper && IsOwnLoss(campaign.Measures[limit.Measure]));
        return limits.Select(limit => limit.Limit).DefaultIfEmpty().Min();
    }

    private static bool Targets(ShockSchedule.Entry shock, AttackRoute route) =>
        route.Trigger?.Instance == shock.Target && route.Trigger.Port == shock.StressInput;

    /// <summary>Returns true if a shock opens a route on every path, which one with a random wait does not.</summary>
    private static bool Stages(ShockSchedule.Entry shock, AttackRoute route)
    {
        if (route.Trigger is not { } trigger || !Targets(shock, route) || shock.Jitters.Any(delay => delay.IsWait))
        {
            return false;
        }

        var severity = shock.Timing.Severity;
        var times = (shock.Shock.GetBreakpoints(severity) ?? []).Where(double.IsFinite).Append(0);
        return times.Max(seconds => shock.Shock.ValueAt(seconds, severity)) >= trigger.MinValue;
    }
}
