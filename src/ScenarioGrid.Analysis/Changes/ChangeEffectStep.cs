using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The check that the run tests each change of the proposal, or the largest safe cap.</summary>
internal sealed class ChangeEffectStep : IDecisionStep
{
    /// <inheritdoc/>
    public string Name => "effect of the change";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var checks = state.Evidence.ChangeChecks;
        var choice = state.Frontier.Recommendation;
        if (choice is not ({ IsProposal: true } or { Reason: DecisionReason.LargestSafeCap })
            || checks.Any(check => check.Cell == choice.Cell.Index))
        {
            return null;
        }

        return state.Evidence with { ChangeChecks = [.. checks, Check(state, choice, runner)] };
    }

    private static ChangeCheck Check(DecisionState state, Recommendation choice, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var cell = choice.Cell;
        var baseline = choice.IsProposal
            ? choice.Current ?? cell
            : new CapLadder(state.Frontier.Cells, campaign.SweptCap!.Value).Steps[0];
        var changes = SettingChange.FindAll(campaign, baseline.Settings, cell.Settings);
        if (changes.Count == 0 && choice.IsProposal)
        {
            var nothing = new UntestedChange(Axis: null, UntestedReason.NoEffect);
            return new ChangeCheck(cell.Index, [nothing]) { HasNoEffect = choice.Current is not null };
        }

        var cases = new PairedCases(state, cell, runner);
        var untested = changes.Select(change => new ChangeEffect(campaign, change, cases).FindGap(changes))
            .OfType<UntestedChange>().ToList();
        var withoutEffect = untested.Count(change => change.Reason == UntestedReason.NoEffect);
        return new ChangeCheck(cell.Index, untested) { HasNoEffect = withoutEffect >= Math.Max(changes.Count, 1) };
    }
}
