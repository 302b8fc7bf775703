using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that the set-up of a case blocks none of its attacks.</summary>
internal sealed class AttackCheck : IPassCheck
{
    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Attacks;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        if (!inspector.Campaign.Instances.Any(instance => instance.Kind.IsAttack))
        {
            return cases.Select(required => required.Hold(Check));
        }

        var stressed = cases.Where(required => required.IsStatedStress);
        inspector.Run(stressed.Select(required => inspector.CreateRequest(required, CellInspector.ScreeningPaths)));
        return inspector.ExamineCases(cases, Examine);
    }

    private CaseCheck Examine(CellInspector inspector, RequiredCase required)
    {
        // One tactic that takes effect tests the attack. The check of the horizon continues all the others.
        if (required.Tactic is not null)
        {
            return required.Cover(Check, new CaseId(required.Id.StressCase));
        }

        if (required.Id == CaseId.Base)
        {
            return Judge(required, inspector.Cell.InfeasibleAttacks);
        }

        var result = inspector.Run(inspector.CreateRequest(required, CellInspector.ScreeningPaths))[0];
        if (result.Error is null && FindBlocked(inspector, required, result).Count > 0)
        {
            result = inspector.Run(inspector.CreateRequest(required, required.Request.Paths))[0];
        }

        if (result.Error is not null)
        {
            return CellInspector.ReportError(required, Check);
        }

        var blocked = FindBlocked(inspector, required, result);
        var isTooLate = inspector.Campaign.Instances.Any(
            attack => blocked.Contains(attack.Name) && AttackFeasibility.IsTooLate(inspector.Campaign, result, attack));
        return Judge(required, blocked, isTooLate ? inspector.GetContinuation(required).Horizon : null);
    }

    private static List<string> FindBlocked(CellInspector inspector, RequiredCase required, CellResult result)
    {
        var campaign = inspector.Campaign;
        var tactics = inspector.Cell.AttackCases.Where(tactic => tactic.StressCase == required.Id.StressCase);
        bool IsReplaced(InstanceSpec attack) => AttackFeasibility.IsTooLate(campaign, result, attack)
            && tactics.Any(tactic => tactic.Attack == attack.Name && tactic.IsFeasible);

        var attacks = campaign.Instances.Where(instance => instance.Kind.IsAttack && !IsReplaced(instance));
        var blocked = attacks.Where(a => AttackFeasibility.IsInfeasible(campaign, result, a, isStressCase: true));
        return [.. blocked.Select(attack => attack.Name)];
    }

    private CaseCheck Judge(RequiredCase required, IReadOnlyList<string> blocked, double? neededHorizon = null)
    {
        if (blocked.Count == 0)
        {
            return required.Hold(Check);
        }

        var reason = new Finding(FindingCode.AttackNotTested, FindingSeverity.Error) { Subject = blocked[0] };
        return required.Withhold(Check, CaseOutcome.NotTested, reason.With("horizon", neededHorizon));
    }
}
