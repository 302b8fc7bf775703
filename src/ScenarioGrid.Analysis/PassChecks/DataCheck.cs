using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that every limited measure has its <see cref="IRequiredData"/>. Nothing is simulated.</summary>
internal sealed class DataCheck : IPassCheck
{
    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Data;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var campaign = inspector.Campaign;
        if (!campaign.Instances.Any(spec => spec.Kind.HasRequiredData))
        {
            return cases.Select(required => required.Hold(Check));
        }

        var plan = new ScenarioPlan(campaign);
        var getWired = inspector.AnalyseByWiring(wired => wired);
        return cases.Select(required => Examine(getWired(required), plan, required));
    }

    private CaseCheck Examine(Campaign campaign, ScenarioPlan plan, RequiredCase required)
    {
        var system = new ExactAnalysis(plan, required.Request.Settings);
        foreach (var term in campaign.Limits.SelectMany(limit => campaign.GetTerms(limit)))
        {
            var measure = campaign.Measures[term];
            var owner = system.Instances[measure.Instance];
            if ((owner.Parameters as IRequiredData)?.FindMissingData(owner, measure.Port.Name) is { } key)
            {
                var reason = new Finding(FindingCode.DataMissing, FindingSeverity.Error) { Subject = key };
                return required.Withhold(Check, CaseOutcome.NotTested, reason);
            }
        }

        return required.Hold(Check);
    }
}
