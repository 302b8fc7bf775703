using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The test of whether a proposal lowers the risk, so that it is adopted even if a limit is breached.
/// </summary>
/// <remarks>
/// Every change must be declared tighter, little may become liquidatable at once, and no limited measure may be worse
/// in any case: at the horizon, at its peak, or once the stress has run its course. No annual loss may rise.
/// At least one change must have an effect, and the limits must cover every named case and every loss.
/// </remarks>
internal sealed class RiskReductionStep : IDecisionStep
{
    public const string StepName = "risk reduction";

    /// <summary>The share of a protocol's positions that may become liquidatable at once (assumed).</summary>
    internal const double MaxLiquidatableShare = 0.001;

    /// <summary>The multiple of today's amount above which a first cap restrains nothing (assumed).</summary>
    private const double MaxGrowthUnderFirstCap = 2;

    /// <summary>The paths that show whether a case needs a closer look beyond the horizon (assumed).</summary>
    private const int ScreeningPaths = 32;

    /// <inheritdoc/>
    public string Name => StepName;

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        if (state.Frontier.Recommendation is not { IsProposal: true, Current: { } current, Cell: var proposal }
            || proposal.Change is not { LowersRisk: null, HasNoEffect: false } check)
        {
            return null;
        }

        var changes = SettingChange.FindAll(state.Campaign, current.Settings, proposal.Settings);
        changes.RemoveAll(change => check.Untested.Contains(new(change.Index, UntestedReason.NoEffect)));
        var cases = new PairedCases(state, proposal, runner);
        var isCovered = new CaseCoverage(new ScenarioPlan(state.Campaign), proposal.Settings).FindGap() is null;
        var lowersRisk = isCovered && IsEligible(state, current, proposal, changes)
            && !FigureShift.ListForProposal(cases, changes[0]).Any(shift => shift.RaisesAnnualLoss())
            && changes.Exists(change => new ChangeEffect(cases.Campaign, change, cases).HasEffect())
            && LowersRisk(state, proposal, changes, cases);
        var missing = lowersRisk ? FindMissingLimits(state, proposal, runner) : [];
        lowersRisk &= missing is not null;
        var onlyExisting = lowersRisk && !proposal.MeetsLimits && changes.TrueForAll(change => change.IsOfLender)
            && !HasNewLoans(cases.Campaign, proposal, cases);
        check = check with { LowersRisk = lowersRisk, HasOnlyExistingLoans = onlyExisting };
        return state.Evidence with { ChangeChecks = [check with { MissingLimits = missing ?? [] }] };
    }

    /// <summary>Returns true if a material share of any protocol's positions becomes liquidatable at once.</summary>
    internal static bool LiquidatesAtOnce(DecisionState state, EvaluatedCell proposal) => state.Evidence.ChangeCosts
        .Any(cost => cost.Cell == proposal.Index && cost.Liquidatable > MaxLiquidatableShare * cost.Total);

    /// <summary>Returns the losses that no comparison of limits can see, or null if a simulation fails.</summary>
    private static List<Finding>? FindMissingLimits(DecisionState state, EvaluatedCell proposal, ICaseRunner runner)
    {
        var cases = RequiredCase.FindAll(state.Campaign, proposal, state.GetResult(proposal.Index));
        var losses = new UnlimitedLosses(new CellInspector(state, proposal, runner)).Find(cases);
        return losses?.ConvertAll(loss => loss.Finding);
    }

    private static bool IsEligible(
        DecisionState state, EvaluatedCell current, EvaluatedCell proposal, List<SettingChange> changes)
    {
        var onlyTightens = changes.Count > 0
            && changes.TrueForAll(change => change.Tightens && change.Axis.IsDecision(state.Campaign.Instances));
        if (!onlyTightens || LiquidatesAtOnce(state, proposal)
            || (current.MeetsLimits && proposal.Verdict == Verdict.Fail))
        {
            return false;
        }

        // A first cap must be a safe one, unless today's loans already breach a limit and it stays close to them.
        return changes.Where(AddsCap).All(cap => current.Verdict == Verdict.Fail && !IsLoose(state.Campaign, cap));
    }

    private static bool AddsCap(SettingChange change) => change.IsCap && change.Current[change.Index] is Quantity.None;

    private static bool IsLoose(Campaign campaign, SettingChange cap)
    {
        if (cap.Setting is not { } setting)
        {
            double GetDebt(double[] settings) => DeclaredExposure.GetLargest(campaign, settings, [cap.Instance]);
            return GetDebt(cap.Proposed) > MaxGrowthUnderFirstCap * GetDebt(cap.Current);
        }

        var reserves = BookReserves.Get(cap.GetBook(cap.Proposed)!);
        var used = setting.Term switch
        {
            BookTerm.SupplyCap => reserves[setting.Asset!].Supplied,
            BookTerm.BorrowCap => reserves[setting.Asset!].Borrowed,
            _ => reserves.Modes.First(mode => mode.Name == setting.Mode).Debt,
        };
        return setting.GetValue(reserves.Book) > MaxGrowthUnderFirstCap * used;
    }

    private static bool LowersRisk(
        DecisionState state, EvaluatedCell proposal, List<SettingChange> changes, PairedCases cases)
    {
        // Without a cap, the current configuration admits at least the loans that fill the proposed one.
        double[] baseline = [.. changes[0].Current];
        changes.FindAll(AddsCap).ForEach(change => baseline[change.Index] = proposal.Settings[change.Index]);

        var campaign = state.Campaign;
        static CaseRequest Narrow(CaseRequest request) => request with { MeasuresOnlyCriteria = true };
        bool IsNoWorse(CaseRequest request) =>
            cases.Run(Narrow(request), baseline, proposal.Settings) is [{ Error: null } before, { Error: null } after]
            && !LimitShift.Compare(campaign, before, after, stressCase: null).Any(shift => shift.IsWorse);

        var stored = changes.Exists(AddsCap) ? null : CompareStored(state, proposal);
        if (stored?.Exists(shift => shift.IsWorse) == true)
        {
            return false;
        }

        // A tighter term can do its harm later, as when a lower outflow limit lets a queue grow.
        double[][] pair = [baseline, proposal.Settings];
        var later = cases.Stated.Concat(cases.Tactics).Select(inCase => cases.Continue(inCase, pair));
        static CaseRequest Screen(CaseRequest all) => all with { Paths = Math.Min(ScreeningPaths, all.Paths) };
        CaseRequest[] atHorizon = stored is null ? [.. cases.Stated, .. cases.Tactics] : cases.Tactics;
        using var guess = cases.Anticipate(atHorizon.Concat(later.Select(Screen)).Select(Narrow), pair);
        return atHorizon.All(IsNoWorse) && later.All(inCase => IsNoWorse(Screen(inCase)) || IsNoWorse(inCase));
    }

    /// <summary>Compares the results of the sweep, or returns null if their stress cases differ.</summary>
    private static List<LimitShift>? CompareStored(DecisionState state, EvaluatedCell proposal)
    {
        var campaign = state.Campaign;
        var before = state.GetResult(campaign.Current!.Value);
        var after = state.GetResult(proposal.Index);
        var addresses = CaseAddress.FindAll(after).ToList();
        var areSame = before.StressCases.Count == after.StressCases.Count && addresses.TrueForAll(
            a => a.GetUncertainties(campaign, before).SequenceEqual(a.GetUncertainties(campaign, after)));
        return areSame
            ? [.. addresses.SelectMany(address => LimitShift.Compare(campaign, before, after, address.StressCase))]
            : null;
    }

    /// <summary>Returns true if the proposal's results may include an attacker's loans or filled caps.</summary>
    private static bool HasNewLoans(Campaign campaign, EvaluatedCell proposal, PairedCases cases)
    {
        if (campaign.Instances.Any(instance => instance.Kind.IsAttack))
        {
            return true;
        }

        var switches = campaign.Instances.SelectMany(i => i.FilledCaps, (i, key) => new InputOverride(i.Name, key, 0));
        var filled = cases.Run(cases.Pilot, proposal.Settings)[0];
        var today = cases.Run(cases.Pilot with { Overrides = [.. switches], KeepsTimeGrid = true }, proposal.Settings);
        return (filled.Error ?? today[0].Error) is not null
            || Enumerable.Range(0, campaign.Measures.Count).Any(measure => cases.Differs(filled, today[0], measure));
    }
}
