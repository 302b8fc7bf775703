using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that no likely or profitable attack route takes more than the limits allow.</summary>
/// <remarks>Nothing is simulated. <see cref="RouteReview"/> has the rule.</remarks>
internal sealed class RouteCheck : IPassCheck
{
    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Routes;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases) =>
        Run(inspector.Campaign, cases);

    /// <summary>Checks the cases of one cell.</summary>
    /// <remarks>A route that one of them stages counts as staged in those in which it takes no more.</remarks>
    public IEnumerable<CaseCheck> Run(Campaign campaign, List<RequiredCase> cases)
    {
        if (!campaign.Instances.Any(spec => spec.Kind.HasAttackRoutes))
        {
            return cases.Select(required => required.Hold(Check));
        }

        var plan = new ScenarioPlan(campaign);
        var settings = cases.ConvertAll(required => required.Request.Settings);
        var plans = campaign.NamedCases.Select((_, index) => plan.InCase(index)).ToList();
        var occurring = plans.ConvertAll(inCase => FindStresses(inCase, settings));
        var reviews = settings.ConvertAll(own =>
        {
            // Another case may aim the same shock at another instance, through a slot or a substitute.
            var aims = plan.GetShocks(own).Select(shock => (shock.Target, shock.StressInput)).ToHashSet();
            bool IsAimed(ShockSchedule.Entry shock) => aims.Contains((shock.Target, shock.StressInput));
            var aimed = occurring.ConvertAll(all => all with { Shocks = all.Shocks.FindAll(IsAimed) });
            return new RouteReview(plan, own, aimed);
        });
        return cases.Zip(reviews, (required, review) => review.FindOpenRoute(reviews) is { } reason
            ? required.Withhold(Check, CaseOutcome.Conditional, reason)
            : required.Hold(Check));
    }

    private static RouteReview.Stresses FindStresses(ScenarioPlan plan, List<double[]> settings)
    {
        var shocks = settings.SelectMany(plan.GetShocks).Where(shock => shock.Timing.Severity > 0);
        var schedules = settings.ConvertAll(plan.GetSchedule);
        var attacks = plan.Campaign.Instances.Where(spec => spec.Kind.IsAttack).Select(spec => spec.Name)
            .Where(attack => schedules.Exists(schedule => schedule.Of(attack).Severity > 0));
        return new RouteReview.Stresses([.. shocks], [.. attacks]);
    }
}
