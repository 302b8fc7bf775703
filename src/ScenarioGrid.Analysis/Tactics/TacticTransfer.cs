using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>A tactic that was found elsewhere, to be tried against a target.</summary>
/// <param name="Target">The attack, configuration and case.</param>
/// <param name="Positions">The tactic, relative to the ranges that the configuration allows.</param>
internal sealed record TacticTransfer(AttackTarget Target, IReadOnlyList<TacticPosition> Positions)
{
    /// <summary>Creates the tactic that starts at once and sets everything else to its largest value.</summary>
    public static TacticTransfer CreateLongest(AttackTarget target) =>
        new(target, target.Space.Export(TacticDesign.GetLongest(target.Space)));

    /// <summary>
    /// Tries each tactic with the gate on and off, and returns the result that is worse for the defender.
    /// </summary>
    /// <remarks>
    /// Only a tactic that breaches a limit on the first paths gets more. Any other counts as passed, because a
    /// configuration that is then chosen gets a search of its own.
    /// </remarks>
    public static List<AttackCaseResult> Run(IReadOnlyList<TacticTransfer> transfers, ICaseRunner cases)
    {
        var confirmation = new TacticConfirmation(new TrialRunner(cases));

        // The first call simulates everything in one batch. Later calls find their trials in the runner's cache.
        confirmation.Screen(transfers.SelectMany(transfer => transfer.GetVariants()));
        return [.. transfers.Select(transfer => transfer.Judge(confirmation))];
    }

    /// <summary>Returns true if the result is that of this tactic in this cell and case.</summary>
    public static bool Matches(AttackCaseResult result, AttackCaseResult tactic) =>
        result.Attack == tactic.Attack && result.StressCase == tactic.StressCase
        && result.Positions.SequenceEqual(tactic.Positions);

    /// <summary>Returns true if a result of the target's cell is that of this tactic.</summary>
    public bool HasResult(AttackCaseResult result) =>
        result.Attack == Target.Attack.Name && result.StressCase == Target.StressCase
        && result.Positions.SequenceEqual(Positions);

    private IEnumerable<(AttackTarget, Tactic)> GetVariants() =>
        TacticConfirmation.WithBothGates(Target.Space.Import(Positions)).Select(tactic => (Target, tactic));

    private AttackCaseResult Judge(TacticConfirmation confirmation)
    {
        const AttackCaseOrigin Origin = AttackCaseOrigin.OtherConfiguration;
        var screened = confirmation.Screen(GetVariants());
        var decided = confirmation.Decide(screened.Where(trial => trial.IsSuspected || trial.HasError));
        var result = (TacticSearch.FindBestResponse(decided) ?? decided.FirstOrDefault())?.ToResult(Origin);
        if (result is null)
        {
            var harmless = (TacticSearch.FindBestResponse(screened) ?? screened.FirstOrDefault())?.ToResult(Origin)
                ?? new(Target.Cell, Target.Attack.Name, Target.StressCase, [], [], Estimate.Exact(0, 0), Verdict.Pass);
            result = harmless with { Verdict = Verdict.Pass, Origin = Origin };
        }

        return result with { Positions = Positions };
    }
}
