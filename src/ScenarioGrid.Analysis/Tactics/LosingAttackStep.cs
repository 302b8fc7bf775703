using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>Tests limits again without an attack whose tactic in the file loses more than the attacker accepts.
/// </summary>
/// <remarks>
/// An attacker's own estimate can be too high, so the sweep may carry out a tactic that a search would disregard. The
/// step puts such a case in the position that it would have with a harmless tactic in the file. The
/// <see cref="TacticStep"/> then challenges the attack in that case.
/// </remarks>
internal sealed class LosingAttackStep : IDecisionStep
{
    /// <summary>The number of cells that are examined besides those that reports name (assumed).</summary>
    private const int MaxOtherCells = 256;

    /// <summary>An event that n paths did not show has a probability below 3 / n at 95 % confidence.</summary>
    private const double RuleOfThree = 3;

    /// <summary>The paths that have been used to examine each case.</summary>
    private readonly Dictionary<(CaseAddress Address, string Levels), int> _examined = [];

    private readonly HashSet<long> _otherCells = [];

    /// <inheritdoc/>
    public string Name => "losing attacks";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        if (campaign.Limits.Count == 0 || !campaign.Instances.Any(spec => MayBeExcluded(campaign, spec)))
        {
            return null;
        }

        // More paths can show that an attack pays after all. The limits of that result already include the attack.
        bool HasLapsed(ExcludedAttack entry) => entry.StressCase is null && -entry.MaxLoss <= ExcludingRunner
            .GetProfit(campaign, state.Evidence.Results.First(result => result.Cell == entry.Cell), entry.Attack).Value;
        var excluded = state.Evidence.ExcludedAttacks;
        if (excluded.Any(HasLapsed))
        {
            return state.Evidence with { ExcludedAttacks = [.. excluded.Where(entry => !HasLapsed(entry))] };
        }

        // The combined worst case depends on the results of the others, so it comes last.
        while (SelectCases(state).GroupBy(open => open.IsCombined).MinBy(group => group.Key) is { } batch)
        {
            var isStopped = batch.ToLookup(open => open.CellResult.IsStopped);
            OpenCase[] cases = [.. isStopped.Contains(true) ? isStopped[true] : isStopped[false]];
            foreach (var open in cases)
            {
                _examined[open.Key] = open.Request.Paths;
            }

            var evidence = isStopped.Contains(true)
                ? CompleteLosingCells(state, cases, runner)
                : Exclude(state, FindLosingAttacks(state, cases, runner), runner);
            if (evidence is not null)
            {
                return evidence;
            }
        }

        return null;
    }

    /// <summary>Completes the cells that racing may have stopped because of a losing attack.</summary>
    /// <remarks>The few paths of a stopped cell cannot justify an exclusion.</remarks>
    private DecisionEvidence? CompleteLosingCells(DecisionState state, OpenCase[] cases, ICaseRunner runner)
    {
        var stressCases = Array.FindAll(cases, open => open.Address.StressCase is not null);
        var losing = stressCases.Zip(Run(runner, stressCases.Select(open => open.Request)))
            .Where(pair => HasLoss(state.Campaign, pair.Second))
            .Select(pair => pair.First)
            .Concat(cases.Except(stressCases))
            .Select(open => open.Address.Cell)
            .ToHashSet();
        foreach (var key in _examined.Keys.Where(key => losing.Contains(key.Address.Cell)).ToList())
        {
            _examined.Remove(key);
        }

        return StoppedCellsStep.Complete(state, losing, runner);
    }

    /// <summary>Returns true for a rational attack that is searched, and whose severity affects nothing else.</summary>
    private static bool MayBeExcluded(Campaign campaign, InstanceSpec spec)
    {
        var gate = spec.Kind.IndexOf(WellKnownNames.Parameters.Rational);
        var times = campaign.Shocks.Select(shock => shock.Time)
            .Concat(campaign.Crises.Select(crisis => crisis.Time))
            .Concat(campaign.Instances.Select(instance => instance.Time));
        return spec.Kind.IsAttack && spec.Kind.Tactics.Count > spec.PinnedTactics.Count
            && (gate < 0 || spec.Values[gate] != 0)
            && !times.Any(time => time is { IsNested: true } && time.After == spec.Name);
    }

    /// <summary>Returns the cases to examine: those of the named cells, and those of the best other cells.</summary>
    private List<OpenCase> SelectCases(DecisionState state)
    {
        var frontier = state.Frontier;
        long?[] advised =
        [
            state.Campaign.Current, frontier.FindReported(state.Campaign.Current)?.Index,
            frontier.Recommendation?.NextStep?.Index, state.Campaign.Proposal,
        ];
        var results = state.Results.ToDictionary(result => result.Cell);
        var excluded = state.Evidence.ExcludedAttacks.ToLookup(entry => entry.Cell);
        var goal = DecisionRule.Create(state.Campaign, state.Grid).Goal;
        var selected = new List<OpenCase>();
        foreach (var cell in frontier.Cells.OrderBy(goal.GetCost))
        {
            var isAdvised = advised.Contains(cell.Index);
            var isNamed = isAdvised || cell.Name is not null;
            if (!isNamed && _otherCells.Count == MaxOtherCells && !_otherCells.Contains(cell.Index))
            {
                continue;
            }

            var cases = GetOpenCases(state, results[cell.Index], isAdvised)
                .Where(open => _examined.GetValueOrDefault(open.Key) < open.Request.Paths)
                .Where(open => !excluded[cell.Index].Any(entry => entry.AppliesTo(open.Request.Settings)))
                .ToList();
            selected.AddRange(cases);
            if (!isNamed && cases.Count > 0)
            {
                _otherCells.Add(cell.Index);
            }
        }

        return selected;
    }

    /// <summary>Returns the cases of a cell that do not pass, possibly because of a losing attack.</summary>
    /// <remarks>
    /// The sweep stores the attackers' profits only for the base case, so a stress case must be simulated again. That
    /// begins with a few paths, except for a breach that decides the verdict of an advised cell.
    /// </remarks>
    private static IEnumerable<OpenCase> GetOpenCases(DecisionState state, CellResult result, bool isAdvised)
    {
        var campaign = state.Campaign;
        var baseCase = result.EvaluateBaseLimits(campaign);
        var stressCases = baseCase.Any(limit => limit.Verdict == Verdict.Fail) ? 0 : result.StressCases.Count;
        for (var index = -1; index < stressCases; index++)
        {
            var address = new CaseAddress(result.Cell, index < 0 ? null : index);
            var criteria = address.GetCriteria(campaign, result);
            var limits = criteria.Length == 0 ? [] : StressCaseVerdict.Evaluate(campaign, criteria);
            var mustPass = index < 0 || isAdvised;
            if (!limits.Any(limit => limit.Verdict != Verdict.Pass && (mustPass || limit.Margin < 0))
                || (index < 0 && !HasLoss(campaign, result)))
            {
                continue;
            }

            var paths = index < 0 ? result.Paths : Estimate.CountPaths(criteria);
            var request = address.CreateRequest(campaign, state.Grid, result, Math.Max(1, paths));
            var decidesVerdict = mustPass && limits.Any(limit => limit.Margin < 0);
            var isScreened = index >= 0 && !decidesVerdict && paths > SearchSize.MinPaths;
            yield return new OpenCase(address, request, result)
            {
                Request = isScreened ? request with { Paths = SearchSize.MinPaths } : request,
                IsCombined = index >= 0 && campaign.StressCases.All[index].Settings is null,
            };
        }
    }

    private static bool HasLoss(Campaign campaign, CellResult result) => campaign.Instances.Any(spec =>
        spec.Kind.IsAttack && ExcludingRunner.GetProfit(campaign, result, spec.Name).Value < 0);

    /// <summary>Returns the cases in which attacks lose significantly on all paths of the sweep.</summary>
    private static List<LosingCase> FindLosingAttacks(DecisionState state, OpenCase[] cases, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var screened = Array.FindAll(cases, open => open.Request != open.FullRequest);
        var suspects = screened.Zip(Run(runner, screened.Select(open => open.Request)))
            .Where(pair => HasLoss(campaign, pair.Second))
            .Select(pair => pair.First);
        var unscreened = cases.Where(open => open.Address.StressCase is not null && open.Request == open.FullRequest);
        OpenCase[] stressCases = [.. unscreened, .. suspects];
        var simulated = stressCases.Zip(Run(runner, stressCases.Select(open => open.FullRequest)));
        var all = cases.Where(open => open.Address.StressCase is null).Select(open => (open, open.CellResult))
            .Concat(simulated);
        return [.. all.Select(pair => Examine(campaign, pair.Item1, pair.Item2)).Where(c => c.Attacks.Length > 0)];
    }

    private static LosingCase Examine(Campaign campaign, OpenCase open, CellResult withAttacks)
    {
        var attacks = new List<ExcludedAttack>();
        var settings = open.FullRequest.Settings;
        var stressCase = open.Address.StressCase is { } position ? campaign.StressCases.All[position].Name : null;
        foreach (var (index, spec) in campaign.Instances.Index().Where(entry => MayBeExcluded(campaign, entry.Item)))
        {
            var profit = ExcludingRunner.GetProfit(campaign, withAttacks, spec.Name);
            if (profit.High < 0 && new TacticSpace(campaign, settings, index) is { Dimensions.Count: > 0 } space
                && GetHighestProfit(campaign, settings, withAttacks, spec.Name) < -space.MaxLoss)
            {
                attacks.Add(
                    new ExcludedAttack(open.Address.Cell, spec.Name, stressCase, settings, profit, space.MaxLoss));
            }
        }

        return new LosingCase(open, withAttacks, [.. attacks]);
    }

    /// <summary>Returns an upper bound on an attacker's mean profit in USD.</summary>
    /// <remarks>
    /// It is stricter than the bound of a search, because an exclusion can only lead to a pass. An attack can lose on
    /// every simulated path and still pay through a rare, large theft, which no interval of the sample shows.
    /// </remarks>
    private static double GetHighestProfit(Campaign campaign, double[] settings, CellResult result, string attack)
    {
        var instances = Enumerable.Range(0, campaign.Instances.Count);
        var exposure = DeclaredExposure.GetLargest(campaign, settings, instances);
        var gain = ExcludingRunner.GetMean(campaign, result, $"{attack}.{WellKnownNames.Ports.PotentialGain}").Value;
        var profit = ExcludingRunner.GetProfit(campaign, result, attack);
        return profit.WidenForRepeatedTest().High + RuleOfThree * double.MaxNumber(exposure, gain) / profit.Paths;
    }

    /// <summary>Simulates the cases without their losing attacks, and revises the results that improve.</summary>
    private static DecisionEvidence? Exclude(DecisionState state, List<LosingCase> cases, ICaseRunner runner)
    {
        var campaign = state.Campaign;

        // A case with more than the initial paths has been tested before.
        var stages = PathBudget.Create(campaign, state.Results).CreateStages(campaign.Paths);
        var retest = new SequentialTest(stages, [.. Enumerable.Range(0, campaign.Limits.Count)]);
        var requests = cases.Select(losing => ExcludedAttack.Remove(losing.Case.FullRequest, losing.Attacks));
        var simulated = Run(runner, requests.Select(r => r.Paths > stages[0] ? r with { Retest = retest } : r));
        var accepted = cases.Zip(simulated).Where(pair => IsJustified(campaign, pair.First, pair.Second)).ToList();
        if (accepted.Count == 0)
        {
            return null;
        }

        var revised = new List<CellResult>();
        foreach (var ofCell in accepted.GroupBy(pair => pair.First.Case.Address.Cell))
        {
            var before = ofCell.First().First.Case.CellResult;
            var after = ofCell.Aggregate(before, (result, pair) => Revise(campaign, result, pair.First, pair.Second));
            revised.Add(StressCaseCompletion.RemoveOutdatedWorstCase(campaign, before, after));
        }

        ExcludedAttack[] added = [.. accepted.SelectMany(pair => pair.First.Attacks)];
        var completed =
            StressCaseCompletion.Complete(campaign, state.Grid, revised, new ExcludingRunner(campaign, added, runner));
        var evidence = state.Evidence;
        return evidence.WithResults(completed) with { ExcludedAttacks = [.. evidence.ExcludedAttacks, .. added] };
    }

    /// <summary>Returns true if a limit does better without the attacks, and no other attack repays their loss.
    /// </summary>
    /// <remarks>One attacker may carry out several attacks, and lose on one in order to gain on another.</remarks>
    private static bool IsJustified(Campaign campaign, LosingCase losing, CellResult without)
    {
        if (without.Error is not null)
        {
            return false;
        }

        double GetGain(string attack) => ExcludingRunner.GetProfit(campaign, losing.WithAttacks, attack).Value
            - ExcludingRunner.GetProfit(campaign, without, attack).Value;
        var gainOfOthers = campaign.Instances.Where(spec => spec.Kind.IsAttack).Sum(s => Math.Max(0, GetGain(s.Name)));
        var open = losing.Case;
        var before = StressCaseVerdict.Evaluate(campaign, open.Address.GetCriteria(campaign, open.CellResult));
        var after = without.EvaluateBaseLimits(campaign);
        static int Rank(LimitVerdict limit) => limit.Verdict switch
        {
            Verdict.Pass => 0,
            Verdict.Undecided => limit.Margin < 0 ? 2 : 1,
            _ => 3,
        };
        bool StillLoses(ExcludedAttack entry) => -entry.MaxLoss
            > GetHighestProfit(campaign, entry.Settings, losing.WithAttacks, entry.Attack) + gainOfOthers;
        return losing.Attacks.All(StillLoses)
            && before.Zip(after).Any(limit => Rank(limit.Second) < Rank(limit.First));
    }

    private static CellResult Revise(Campaign campaign, CellResult result, LosingCase losing, CellResult without)
    {
        if (losing.Case.Address.StressCase is not { } index)
        {
            return ExcludingRunner.ReplaceLimits(campaign, result, without, losing.Attacks);
        }

        var replaced = ExcludingRunner.ReplaceLimits(campaign, losing.WithAttacks, without, losing.Attacks);
        var criteria = replaced.GetBaseCriteria(campaign);
        return result with { StressCases = [.. result.StressCases.Select((old, i) => i == index ? criteria : old)] };
    }

    private static IReadOnlyList<CellResult> Run(ICaseRunner runner, IEnumerable<CaseRequest> requests) =>
        requests.ToArray() is { Length: > 0 } batch ? runner.Run(batch) : [];

    /// <summary>A case that does not pass.</summary>
    /// <param name="Address">The case.</param>
    /// <param name="FullRequest">The request that repeats the sweep.</param>
    /// <param name="CellResult">The present result of the cell.</param>
    private sealed record OpenCase(CaseAddress Address, CaseRequest FullRequest, CellResult CellResult)
    {
        /// <summary>The first simulation, which may have fewer paths.</summary>
        public required CaseRequest Request { get; init; }

        public bool IsCombined { get; init; }

        /// <summary>The identity of the case. The levels of the combined worst case can change.</summary>
        public (CaseAddress Address, string Levels) Key =>
            (Address, string.Join(' ', FullRequest.Settings.Select(BitConverter.DoubleToInt64Bits)));
    }

    private sealed record LosingCase(OpenCase Case, CellResult WithAttacks, ExcludedAttack[] Attacks);
}
