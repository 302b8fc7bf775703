using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that every theft or bad debt that a case shows has a limit in that case.</summary>
internal sealed class LossCheck : IPassCheck
{
    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Losses;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        if (new UnlimitedLosses(inspector).Find(cases) is not { } losses)
        {
            return [CellInspector.ReportError(cases[0], Check)];
        }

        if (losses.Count == 0)
        {
            return cases.Select(required => required.Hold(Check));
        }

        // One edit should settle the routes too.
        var routes = new OpenRoutes(inspector.Campaign, cases).SuggestLimits();
        return [losses[0].Case.AskForLimits(Check, [.. losses.Select(loss => loss.Finding), .. routes])];
    }
}
