using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The check that a limit on a final loss also holds at the peak of that loss.</summary>
/// <remarks>
/// Open accounts are valued at the end of a run. After a recovery, a lender whose keepers failed to act can therefore
/// show less bad debt than one whose keepers acted. A target for the end has no peak. The peaks include the credit that
/// anyone could take at a profit. See <see cref="FreeCreditReview"/>.
/// </remarks>
internal sealed class PeakCheck : IPassCheck
{
    /// <summary>The share of the headroom that must remain on some paths, or else all paths decide (assumed).</summary>
    private const double SafeShare = 0.5;

    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Peak;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var campaign = inspector.Campaign;
        var getLimits = inspector.AnalyseByWiring(FindLimitsWithPeaks);
        var limits = cases.ToDictionary(required => required.Id, required => Array.FindAll(
            getLimits(required), i => !WorstValues.IsTarget(campaign, campaign.Limits[i], required.Request.Settings)));
        inspector.Run(cases.Where(c => limits[c.Id].Length > 0).Select(c => CreateScreening(inspector, c)));
        var getWired = inspector.AnalyseByWiring(wired => wired);
        var reviewed = cases.ConvertAll(required => (Case: required, Wired: getWired(required)));
        return inspector.ExamineCases(
            reviewed, (own, item) => Examine(own, item.Case, item.Wired, limits[item.Case.Id]));
    }

    private static int[] FindLimitsWithPeaks(Campaign campaign)
    {
        bool HasPeak(int limit) => FreeCreditReview.CanBreach(campaign, campaign.Limits[limit]);
        return [.. Enumerable.Range(0, campaign.Limits.Count).Where(HasPeak)];
    }

    private static CaseRequest CreateScreening(CellInspector inspector, RequiredCase required) =>
        inspector.CreateRequest(required, inspector.GetTailPaths(required));

    private CaseCheck Examine(CellInspector inspector, RequiredCase required, Campaign wired, int[] limits)
    {
        var credit = new FreeCreditReview(inspector, required, wired);
        var atPeak = ExaminePeaks(inspector, required, limits, credit);
        if (atPeak.Outcome != CaseOutcome.Holds || required.Tactic is not null)
        {
            return atPeak;
        }

        return credit.FindUnlimited() is [_, ..] missing ? required.AskForLimits(Check, missing) : atPeak;
    }

    private CaseCheck ExaminePeaks(
        CellInspector inspector, RequiredCase required, int[] limits, FreeCreditReview credit)
    {
        if (limits.Length == 0)
        {
            return required.Hold(Check);
        }

        var campaign = inspector.Campaign;
        var screened = inspector.Run(CreateScreening(inspector, required))[0];
        bool IsSafe(int limit) =>
            screened.EvaluateBaseLimits(campaign)[limit].Margin >= SafeShare * required.Limits[limit].Margin;
        if (screened.Error is null && limits.All(IsSafe))
        {
            return required.Hold(Check);
        }

        var request = inspector.CreateRequest(required, required.Request.Paths);
        var result = inspector.Run(request)[0];
        if (result.Error is not null)
        {
            return CellInspector.ReportError(required, Check);
        }

        var atPeak = result.EvaluateBaseLimits(campaign);
        var tightest = limits.MinBy(limit => atPeak[limit].Margin);
        if (atPeak[tightest].Margin >= 0 || inspector.IsRefusedByAttacker(required, result))
        {
            return required.Hold(Check);
        }

        var reason = new Finding(FindingCode.PeakExceedsLimit, FindingSeverity.Error);
        if (required.Tactic is null && credit.FindLargest(campaign.Limits[tightest]) is { } theft)
        {
            var simulated = inspector.Run(request with { OmitsFreeCredit = true })[0];
            var isToBlame = simulated.Error is not null || simulated.EvaluateBaseLimits(campaign)[tightest].Margin >= 0;
            reason = isToBlame ? theft : reason;
            result = isToBlame ? result : simulated;
        }

        var row = campaign.Objectives.Count + tightest;
        reason = reason.With("limit", campaign.Limits[tightest].Limit)
            .With("value", required.Criteria[row].Value)
            .With("peak", result.GetBaseCriteria(campaign)[row].Value);
        return required.Withhold(Check, CaseOutcome.Conditional, reason with { Subject = atPeak[tightest].Text });
    }
}
