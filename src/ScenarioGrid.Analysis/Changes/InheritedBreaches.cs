using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The test of whether a harmless proposal only inherits a breach from the current configuration.</summary>
/// <remarks>
/// <list type="number">
/// <item>Every change is tighter, neutral, or a filled cap whose loans have a limit on their loss rate.</item>
/// <item>The limit is an upper limit in dollars, which the current configuration's estimate breaches.</item>
/// <item>In every required case, on the same paths, the proposal adds at most 2 % of the limit.</item>
/// <item>If the proposal admits loans, that also holds when the assumed inputs vary.</item>
/// <item>Little becomes liquidatable at once, and no annual loss rises.</item>
/// </list>
/// A probability, a share or a payment from a fund is never inherited, because it can stay level while the loss grows.
/// </remarks>
internal static class InheritedBreaches
{
    /// <summary>The share of a limit that a proposal may add (assumed).</summary>
    private const double MaxAddedShare = 0.02;

    /// <summary>The largest share of paths that a limit on a loss rate may ignore, with room for rounding.</summary>
    private const double MaxToleratedShare = 0.0501;

    /// <summary>An amount in dollars that only an unbounded figure reaches.</summary>
    private const double UnboundedAmount = 1e20;

    /// <summary>The paths that show whether a case needs a closer look beyond the horizon (assumed).</summary>
    private const int ScreeningPaths = 32;

    /// <summary>Returns the limits that may be inherited, as far as the known results show.</summary>
    public static int[] FindCandidates(DecisionState state, ICaseRunner runner)
    {
        if (state.Frontier.Recommendation is not { IsProposal: true, Current: { } current, Cell: var proposal }
            || proposal is not { MeetsLimits: false, Change: { LowersRisk: false, HasNoEffect: false } })
        {
            return [];
        }

        var campaign = state.Campaign;
        var changes = SettingChange.FindAll(campaign, current.Settings, proposal.Settings);
        if (changes.Count == 0 || !changes.TrueForAll(change => IsHarmless(campaign, change))
            || RiskReductionStep.LiquidatesAtOnce(state, proposal)
            || FigureShift.ListForProposal(new(state, proposal, runner), changes[0]).Any(s => s.RaisesAnnualLoss()))
        {
            return [];
        }

        var today = RequiredCase.FindAll(campaign, current, state.GetResult(current.Index));
        var proposed = RequiredCase.FindAll(campaign, proposal, state.GetResult(proposal.Index));
        bool IsBreachedByBoth(int limit) => today.Exists(required => required.Limits[limit].Margin < 0)
            && proposed.Exists(required => required.Limits[limit].Verdict != Verdict.Pass);
        bool IsWorsened(int limit) => proposed.Exists(after =>
            FindTwin(today, after) is { } before && !AddsLittle(campaign, limit, before.Criteria, after.Criteria));
        bool IsCandidate(int limit) =>
            ShowsAddedLoss(campaign, campaign.Limits[limit]) && IsBreachedByBoth(limit) && !IsWorsened(limit);
        return [.. Enumerable.Range(0, campaign.Limits.Count).Where(IsCandidate)];
    }

    /// <summary>Returns true if the proposal adds little to some limits, in every case and beyond the horizon.
    /// </summary>
    /// <param name="state">The state in which the other limits have been tested, so that all cases are known.</param>
    /// <param name="limits">The indices of the limits.</param>
    /// <param name="runner">The executor of further cases.</param>
    public static bool AreConfirmed(DecisionState state, int[] limits, ICaseRunner runner)
    {
        if (state.Frontier.Recommendation is not { IsProposal: true, Current: { } current, Cell: var proposal })
        {
            return false;
        }

        var campaign = state.Campaign;
        var cases = new PairedCases(state, proposal, runner);
        bool AllAddLittle(Estimate[] before, Estimate[] after) =>
            Array.TrueForAll(limits, limit => AddsLittle(campaign, limit, before, after));
        bool Holds(CaseRequest request) =>
            cases.Run(request with { MeasuresOnlyCriteria = true }, current.Settings, proposal.Settings)
                is [{ Error: null } before, { Error: null } after]
            && AllAddLittle(before.GetBaseCriteria(campaign), after.GetBaseCriteria(campaign));
        bool HoldsLater(RequiredCase required)
        {
            var continued = cases.Continue(required.Request, current.Settings, proposal.Settings);
            var paths = Math.Min(ScreeningPaths, continued.Paths);
            return Holds(continued with { Paths = paths }) || Holds(continued);
        }

        var today = RequiredCase.FindAll(campaign, current, state.GetResult(current.Index));
        var proposed = RequiredCase.FindAll(campaign, proposal, state.GetResult(proposal.Index));
        bool HoldsAsStated(RequiredCase after) =>
            FindTwin(today, after) is { } before ? AllAddLittle(before.Criteria, after.Criteria) : Holds(after.Request);
        bool HoldsWhenVaried(int limit) =>
            new VariedComparison(campaign, limit, CreateTightestCase(campaign, proposal, proposed, limit), runner)
                .AddsAtMost(MaxAddedShare * campaign.Limits[limit].Limit, current.Settings);

        var simulated = Array.FindAll(limits, limit => !campaign.Limits[limit].IsExact);
        var admitsLoans = SettingChange.FindAll(campaign, current.Settings, proposal.Settings).Exists(AdmitsLoans);
        return proposed.TrueForAll(HoldsAsStated)
            && (simulated.Length == 0 || proposed.TrueForAll(HoldsLater))
            && (!admitsLoans || Array.TrueForAll(simulated, HoldsWhenVaried));
    }

    /// <summary>Returns the case with the largest loss, with its stresses run to their end.</summary>
    private static VariedCase CreateTightestCase(
        Campaign campaign, EvaluatedCell proposal, List<RequiredCase> cases, int limit)
    {
        // A case that is judged by medians applies only at the stated values. Of equal cases, the last counts.
        var tightest = cases.Where(required => !campaign.UsesMedians(required.Request.Settings))
            .OrderBy(required => required.Criteria[campaign.Objectives.Count + limit].Value).LastOrDefault(cases[0]);
        var stated = tightest.Request with { Paths = campaign.Paths };
        var continued = ContinuedCase.Create(campaign, proposal, stated);
        var request = continued?.ReplacesStated(campaign.Limits[limit]) == true ? continued.Request : stated;
        return new VariedCase(new ScenarioPlan(campaign), tightest.Id.StressCase, request);
    }

    private static bool ShowsAddedLoss(Campaign campaign, LimitSpec limit) =>
        limit.IsUpper && campaign.GetUnit(limit.Measure, limit.Statistic) == Usd.Info
        && campaign.GetTerms(limit).All(term => campaign.Measures[term].Port.PaidFrom is null);

    /// <summary>Returns the case of the current configuration that has the same stresses and paths, or null.</summary>
    private static RequiredCase? FindTwin(List<RequiredCase> today, RequiredCase proposed)
    {
        var twin = proposed.Tactic is null ? today.Find(required => required.Id == proposed.Id) : null;
        return twin is not null && twin.Request.Paths == proposed.Request.Paths
            && twin.Uncertainties.SequenceEqual(proposed.Uncertainties) ? twin : null;
    }

    /// <remarks>An unbounded figure cannot show that it grows, so it never counts as unchanged.</remarks>
    private static bool AddsLittle(Campaign campaign, int limit, Estimate[] before, Estimate[] after)
    {
        var row = campaign.Objectives.Count + limit;
        var added = after[row].Value - before[row].Value;
        return after[row].Value < UnboundedAmount && added <= MaxAddedShare * campaign.Limits[limit].Limit;
    }

    private static bool IsHarmless(Campaign campaign, SettingChange change)
    {
        if (!change.Axis.IsDecision(campaign.Instances))
        {
            return false;
        }

        return AdmitsLoans(change)
            ? campaign.IsFilledCap(change.Axis) && ListLossRateKeys(change).All(key => HasLimit(campaign, change, key))
            : change.Tightens || change.IsNeutral;
    }

    /// <remarks>A first cap counts as tighter, but it is filled like a higher one.</remarks>
    private static bool AdmitsLoans(SettingChange change)
    {
        var isCap = change.IsCap || change is { IsBound: true, IsTakenUp: true };
        return isCap && (change.Loosens || change.Current[change.Index] is Quantity.None);
    }

    /// <summary>Returns the keys of the loss rates that cover the loans under a cap. Null stands for all loans.
    /// </summary>
    private static IEnumerable<string?> ListLossRateKeys(SettingChange cap)
    {
        if (cap.Setting is not { } setting || cap.GetBook(cap.Proposed) is not { } book)
        {
            return [cap.Parameter?.PortKey];
        }

        var assets = setting.Asset is { } asset
            ? [book.IndexOfAsset(asset)]
            : book.Modes.First(mode => mode.Name == setting.Mode).Collateral;
        var keys = book.GetMeasureKeys();
        return assets.Select(index => keys[index]);
    }

    private static bool HasLimit(Campaign campaign, SettingChange cap, string? key)
    {
        bool IsLossRate(MeasureSpec measure) => measure is { IsSum: false, IsExact: false, Port.IsLossRate: true }
            && cap.IsInstanceOf(measure) && measure.Port.Key == key;
        return campaign.Limits.Any(limit => limit.IsUpper && limit.GetToleratedShare() <= MaxToleratedShare
            && IsLossRate(campaign.Measures[limit.Measure]));
    }
}
