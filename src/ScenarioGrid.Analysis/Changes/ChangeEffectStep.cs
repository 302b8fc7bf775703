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
        var axes = changes.GroupBy(change => change.Index).ToList();
        var untested = axes.Select(members => FindGap(members, changes, cases, cell)).OfType<UntestedChange>().ToList();
        var withoutEffect = untested.Count(change => change is { Reason: UntestedReason.NoEffect, Member: null });
        return new ChangeCheck(cell.Index, untested) { HasNoEffect = withoutEffect >= Math.Max(axes.Count, 1) };
    }

    /// <summary>Returns the gap of an axis. One untested member leaves its whole group untested.</summary>
    private static UntestedChange? FindGap(
        IGrouping<int, SettingChange> members, List<SettingChange> all, PairedCases cases, EvaluatedCell cell)
    {
        var withoutEffect = new List<SettingChange>();
        foreach (var change in members)
        {
            switch (new ChangeEffect(cases.Campaign, change, cases) { MeetsLimits = cell.MeetsLimits }.FindGap(all))
            {
                case { Reason: UntestedReason.NoEffect }:
                    withoutEffect.Add(change);
                    break;
                case { } gap:
                    return members.Count() == 1 ? gap : gap with { Member = change.Axis.Owner };
            }
        }

        if (withoutEffect.Count == members.Count())
        {
            return new UntestedChange(members.Key, UntestedReason.NoEffect);
        }

        return withoutEffect is [var first, ..] ? new(members.Key, UntestedReason.NoEffect, first.Axis.Owner) : null;
    }
}
