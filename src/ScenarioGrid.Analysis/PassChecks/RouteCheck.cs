using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that every attack route is closed, staged or accepted.</summary>
/// <remarks>Nothing is simulated. <see cref="RouteReview"/> has the rule.</remarks>
internal sealed class RouteCheck : IPassCheck
{
    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Routes;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var routes = new OpenRoutes(inspector.Campaign, cases);
        var missing = routes.SuggestLimits();
        if (routes.FindUnsettled(missing) is { } open)
        {
            return [open.Case.Withhold(Check, CaseOutcome.Conditional, open.Finding) with { MissingLimits = missing }];
        }

        return missing.Count > 0
            ? [cases[0].AskForLimits(Check, missing)]
            : cases.Select(required => required.Hold(Check));
    }
}
