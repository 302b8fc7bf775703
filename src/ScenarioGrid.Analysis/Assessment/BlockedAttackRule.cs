using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds attacks that never started or could not succeed, and the reason.</summary>
/// <remarks>A limit that no attacker tried to break is no evidence of safety. The reported configuration is checked for
/// every reason, and the current configuration for the reasons that lead to
/// <see cref="StatusReason.AttackBlocked"/>.</remarks>
internal sealed class BlockedAttackRule : IFindingRule
{
    public IEnumerable<Finding> Apply(AssessmentContext context)
    {
        if (context.Reported is not { } reported)
        {
            yield break;
        }

        foreach (var attack in context.Campaign.Instances.Where(instance => instance.Kind.IsAttack))
        {
            var isInfeasibleOnlyInCurrent = context.Current?.InfeasibleAttacks.Contains(attack.Name) == true
                && !reported.InfeasibleAttacks.Contains(attack.Name);
            if (isInfeasibleOnlyInCurrent && Examine(context, attack, context.Current!) is { } inCurrent)
            {
                yield return inCurrent;
            }

            if (Examine(context, attack, reported) is { } inReported)
            {
                yield return inReported;
            }
        }
    }

    /// <summary>Returns true if another tactic overcomes whatever stops the one in the file.</summary>
    private static bool HasWorkingTactic(EvaluatedCell cell, InstanceSpec attack)
    {
        var results = cell.AttackCases.Where(result => result.Attack == attack.Name && result.StressCase is null);
        var isTested = !cell.InfeasibleAttacks.Contains(attack.Name);
        return results.Any(result =>
            result.Verdict == Verdict.Fail || (isTested && (result.ReplacesLateTactic || result.Profit.Value > 0)));
    }

    private static Finding? Examine(AssessmentContext context, InstanceSpec attack, EvaluatedCell evaluated)
    {
        var cell = evaluated.Index;
        double? GetValue(long? inCell, string port, string statistic) =>
            context.GetValue(inCell, $"{attack.Name}.{port}", statistic);

        var blocker = (AttackBlocker)(int)(GetValue(cell, WellKnownNames.Ports.BlockedBy, "p50") ?? 0);
        var attemptRate = GetValue(cell, WellKnownNames.Ports.Attempted, "mean") ?? 0;
        if ((attemptRate > 0 && blocker < AttackBlocker.Unreachable) || HasWorkingTactic(evaluated, attack))
        {
            return null;
        }

        // An attack that finds its opportunity in a stress case has been tested there.
        if (blocker == AttackBlocker.NoOpportunity
            && evaluated.AttackCases.Any(result => result.Attack == attack.Name && result.Profit.Value > 0))
        {
            return null;
        }

        var current = context.Campaign.Current;
        var finding = new Finding(GetCode(blocker), GetSeverity(blocker)) { Subject = attack.Name, Cell = cell };
        var cost = GetValue(cell, WellKnownNames.Ports.ExpectedCost, "p50");
        var potentialGain = GetValue(cell, WellKnownNames.Ports.PotentialGain, "p50");
        return finding
            .With("attemptRate", attemptRate)
            .With("cost", cost)
            .With("potentialGain", potentialGain)
            .With("currentCost", GetValue(current, WellKnownNames.Ports.ExpectedCost, "p50"))
            .With("currentSuccessRate", GetValue(current, WellKnownNames.Ports.Success, "mean"));
    }

    private static FindingCode GetCode(AttackBlocker blocker) => blocker switch
    {
        AttackBlocker.InsufficientBudget => FindingCode.AttackOverBudget,
        AttackBlocker.Cost => FindingCode.AttackUnprofitable,
        AttackBlocker.Unreachable => FindingCode.AttackOutOfReach,
        AttackBlocker.Arbitrage => FindingCode.AttackHiddenByArbitrage,
        AttackBlocker.Horizon => FindingCode.AttackExceedsHorizon,
        _ => FindingCode.AttackWithoutOpportunity,
    };

    /// <summary>Returns Info if the configuration itself deters the attack, and Warning for any other reason.</summary>
    private static FindingSeverity GetSeverity(AttackBlocker blocker) =>
        blocker is AttackBlocker.Cost or AttackBlocker.Unreachable ? FindingSeverity.Info : FindingSeverity.Warning;
}
