using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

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
        if (rated.Count == 0 || campaign.Shocks.Count == 0)
        {
            return cases.Select(required => required.Hold(Check));
        }

        var plan = new ScenarioPlan(campaign);
        var shocks = cases.SelectMany(required => plan.GetShocks(required.Request.Settings))
            .Where(shock => shock.Timing.Severity > 0).ToList();
        return cases.Select(required =>
        {
            var figures = new CaseFigures(plan, required.Request.Settings);
            var reasons = rated.Where(instance => !figures.LimitsAnnualLoss(instance))
                .Select(instance => FindOverlooked(instance, figures.Analysis.GetRoutes(instance), shocks));
            return reasons.OfType<Finding>().FirstOrDefault() is { } reason
                ? required.Withhold(Check, CaseOutcome.Conditional, reason)
                : required.Hold(Check);
        });
    }

    private static Finding? FindOverlooked(
        string instance, IReadOnlyList<AttackRoute> routes, List<ShockSchedule.Entry> shocks)
    {
        var staged = routes.Where(route => shocks.Exists(shock => Stages(shock, route))).ToList();
        if (staged.Count == 0)
        {
            return null;
        }

        // What is unknown counts against the pass. An economic route has no rate to compare.
        var stagedRate = staged.Max(route => route.AnnualRate) ?? 0;
        var stagedTakes = staged.Max(route => route.Takes) ?? 0;
        bool IsLikelier(AttackRoute route) => route.AnnualRate is { } rate ? rate > stagedRate : !route.IsEconomic;
        bool IsLarger(AttackRoute route) => route.Takes is not { } takes || takes > LargerRatio * stagedTakes;
        if (routes.Except(staged).Where(IsLikelier).Where(IsLarger).MaxBy(route => route.AnnualLoss) is not { } worst)
        {
            return null;
        }

        return new Finding(FindingCode.RouteNotStaged, FindingSeverity.Error) { Subject = $"{instance}.{worst.Name}" }
            .With("rate", worst.AnnualRate).With("takes", worst.Takes)
            .With("stagedRate", stagedRate).With("stagedTakes", stagedTakes);
    }

    private static bool Stages(ShockSchedule.Entry shock, AttackRoute route)
    {
        if (route.Trigger is not { } trigger || trigger.Instance != shock.Target || trigger.Port != shock.StressInput)
        {
            return false;
        }

        var severity = shock.Timing.Severity;
        var times = (shock.Shock.GetBreakpoints(severity) ?? []).Where(double.IsFinite).Append(0);
        return times.Max(seconds => shock.Shock.ValueAt(seconds, severity)) >= trigger.MinValue;
    }
}
