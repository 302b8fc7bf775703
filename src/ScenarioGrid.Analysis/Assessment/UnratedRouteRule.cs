using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The rule that names the routes which a limited annual loss leaves out, because they have no rate.</summary>
internal sealed class UnratedRouteRule : IFindingRule
{
    /// <inheritdoc/>
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        var campaign = context.Campaign;
        if (context.Reported is not { } cell || !campaign.Measures.Any(m => m.Figure?.Name == ExactFigure.AnnualLoss))
        {
            yield break;
        }

        var figures = new CaseFigures(new ScenarioPlan(campaign), cell.Settings);
        var system = figures.Analysis.Instances;
        foreach (var instance in system.Where(instance => figures.LimitsAnnualLoss(instance.Name)))
        {
            var finding = new Finding(FindingCode.RouteNotRated, FindingSeverity.Warning) { Parent = instance.Name };
            var routes = figures.Analysis.GetRoutes(instance.Name);
            foreach (var route in routes.Where(route => route is { IsEconomic: true, AnnualRate: null, Takes: not 0 }))
            {
                yield return finding.With("takes", route.Takes) with { Subject = route.Name, Cell = cell.Index };
            }
        }
    }
}
