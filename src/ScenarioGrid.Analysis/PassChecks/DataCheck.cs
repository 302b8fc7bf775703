using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Inputs;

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
        if (!campaign.Instances.Any(spec => spec.Kind.HasRequiredData || ReplaysTransfers(spec.Kind)))
        {
            return cases.Select(required => required.Hold(Check));
        }

        var plan = new ScenarioPlan(campaign);
        var getWired = inspector.AnalyseByWiring(wired => wired);
        return cases.Select(required => Examine(getWired(required), plan, required));
    }

    private static bool ReplaysTransfers(ComponentKind kind) => kind.Data.Any(data => data is TransferRecord);

    private CaseCheck Examine(Campaign campaign, ScenarioPlan plan, RequiredCase required)
    {
        var system = new ExactAnalysis(plan, required.Request.Settings);
        foreach (var (limit, term) in campaign.Limits.SelectMany(campaign.GetTerms, (limit, term) => (limit, term)))
        {
            var measure = campaign.Measures[term];
            var owner = system.Instances[measure.Instance];
            var missing = system.Instances.Where(self => self.Kind.HasRequiredData)
                .Select(self => (self.Parameters as IRequiredData)?.FindMissingData(self, owner, measure.Port));
            if (missing.OfType<string>().FirstOrDefault() is { } key)
            {
                var reason = new Finding(FindingCode.DataMissing, FindingSeverity.Error) { Subject = key };
                return required.Withhold(Check, CaseOutcome.NotTested, reason);
            }

            // Every replay starts at midnight, so a shorter scenario never meets the transfers of the later hours.
            var sources = owner.Kind.Slots.SelectMany(slot => owner.GetTargets(slot.Name)).Append(owner);
            if (campaign.Grid.Horizon < TransferRecord.DaySeconds && !measure.Port.HasExposure && !owner.Kind.IsAttack
                && sources.Any(source => ReplaysTransfers(source.Kind)))
            {
                var reason = new Finding(FindingCode.ReplayTooShort, FindingSeverity.Error) { Subject = limit.Text };
                return required.Withhold(Check, CaseOutcome.NotTested, reason);
            }
        }

        return required.Hold(Check);
    }
}
