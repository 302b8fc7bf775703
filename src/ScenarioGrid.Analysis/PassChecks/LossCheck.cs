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

        // The new limits will bind the routes to their losses, and one edit must settle that too.
        var campaign = inspector.Campaign.WithAllMeasures();
        var amended = campaign with { Limits = [.. campaign.Limits, .. losses.Select(loss => loss.Limit)] };
        var annualLosses = new OpenRoutes(amended, cases).SuggestLimits();
        return [losses[0].Case.AskForLimits(Check, [.. losses.Select(loss => loss.Finding), .. annualLosses])];
    }
}
