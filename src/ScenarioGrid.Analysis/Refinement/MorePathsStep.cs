using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>Sequential sampling of the undecided cases that could alter the decision or the status.</summary>
/// <remarks>
/// <para>
/// Each call doubles the paths of those cases, within the <see cref="PathBudget"/>. The first paths of a case are the
/// same as in the sweep, so its batch residuals remain paired with those of other cells.
/// </para>
/// <para>
/// A limit that was undecided is tested again because of its own result. Its interval is therefore widened in every
/// later test, including the last (<see cref="Estimate.WidenForRepeatedTest"/>). The result stores the wider interval,
/// so every reader of the result obtains the same verdict.
/// </para>
/// </remarks>
internal sealed class MorePathsStep : IDecisionStep
{
    private readonly OrderedDictionary<CaseAddress, Retest> _retests = [];
    private readonly Dictionary<int, int?> _pathsToPass = [];
    private PathBudget? _budget;

    /// <inheritdoc/>
    public string Name => "more paths";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        if (state.Campaign.Limits.Count == 0)
        {
            return null;
        }

        _budget ??= PathBudget.Create(state.Campaign, state.Results);
        var results = state.Results.ToDictionary(result => result.Cell);
        var (first, second) = DecidingCases.Find(state.Campaign, state.Frontier);
        var used = state.Evidence.ExtraPaths?.Used ?? 0;
        var undecided = 0;
        foreach (var cases in new[] { first, second })
        {
            var open = cases.Select(address => Plan(state.Campaign, address, results[address.Cell]))
                .OfType<Retest>().ToList();
            var batch = TakeAffordable(open, _budget.Total - used);
            if (batch.Count > 0)
            {
                var use = new ExtraPathUse(_budget.Total, used + batch.Sum(test => (long)test.Paths), 0);
                return state.Evidence.WithResults(Run(state, results, batch, runner)) with { ExtraPaths = use };
            }

            undecided += open.Count;
        }

        var final = used == 0 && undecided == 0 ? null : new ExtraPathUse(_budget.Total, used, undecided);
        return final == state.Evidence.ExtraPaths ? null : state.Evidence with { ExtraPaths = final };
    }

    /// <summary>Gives each case as many paths as the same case has in any of the other cells.</summary>
    /// <returns>The revised evidence, or null if the numbers are already equal.</returns>
    public DecisionEvidence? Equalise(DecisionState state, IEnumerable<CaseAddress> cases, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var results = state.Results.ToDictionary(result => result.Cell);
        int CountPaths(CaseAddress address) => Math.Max(
            address.CountPaths(campaign, results[address.Cell]), _retests.GetValueOrDefault(address)?.Paths ?? 0);
        int[] GetRepeatedLimits(CaseAddress address) =>
            (Plan(campaign, address, results[address.Cell]) ?? _retests.GetValueOrDefault(address))?.Limits ?? [];
        var tests =
            from sameCase in cases.GroupBy(address => address.StressCase)
            let paths = sameCase.Max(CountPaths)
            from address in sameCase
            where CountPaths(address) < paths
            select new Retest(address, paths, GetRepeatedLimits(address));
        var batch = tests.ToList();
        return batch.Count == 0 ? null : state.Evidence.WithResults(Run(state, results, batch, runner));
    }

    /// <summary>Plans the next test of a case, or returns null if the case is decided.</summary>
    private Retest? Plan(Campaign campaign, CaseAddress address, CellResult result)
    {
        var criteria = result.Error is null ? address.GetCriteria(campaign, result) : [];
        var limits = criteria.Length == 0 ? [] : StressCaseVerdict.Evaluate(campaign, criteria);
        var earlier = _retests.GetValueOrDefault(address);
        int[] open = [.. Enumerable.Range(0, limits.Length).Where(i => limits[i].Verdict == Verdict.Undecided)];
        if (open.Length == 0 || limits.Any(limit => limit.Verdict == Verdict.Fail))
        {
            return null;
        }

        // A conditional measure can have fewer values than there are paths.
        var done = address.StressCase is null ? result.Paths : Estimate.CountPaths(criteria);
        var paths = Math.Max(2L * Math.Max(done, earlier?.Paths ?? 0), 2 * campaign.InitialPaths);

        // An estimate that breaches a limit can fail with any number of paths. To pass, every limit needs enough.
        var canFail = open.Any(limit => limits[limit].Margin < 0);
        var needed = canFail ? 0 : open.Max(limit =>
            GetPathsToPass(campaign, limit, criteria, isWidened: earlier?.Limits.Contains(limit) == true));
        while (paths < needed)
        {
            paths *= 2;
        }

        var count = (int)Math.Min(paths, int.MaxValue);
        return new Retest(address, count, [.. open.Union(earlier?.Limits ?? [])])
        {
            OnlyServesPass = !canFail && campaign.StressCases.MaxFailures == 0,
        };
    }

    /// <summary>Returns the smallest number of paths with which a limit can pass a repeated test.</summary>
    private int GetPathsToPass(Campaign campaign, int index, Estimate[] criteria, bool isWidened)
    {
        var limit = campaign.Limits[index];
        var statistic = StatisticCatalog.Find(limit.Statistic)!;
        var estimate = criteria[campaign.Objectives.Count + index];
        if (!estimate.HasData)
        {
            return int.MaxValue;
        }

        if (campaign.RareEvent is not null)
        {
            return 0;
        }

        if (!_pathsToPass.TryGetValue(index, out var paths))
        {
            paths = RequiredSampleSize.Compute(
                statistic, limit.Comparison, limit.Limit, isRepeatedTest: true);
            _pathsToPass[index] = paths;
        }

        // Further paths can move the estimate as far as its favourable bound.
        var repeated = isWidened ? estimate : statistic.WidenForRepeatedTest(estimate);
        var growth = limit.GetGrowthForAllowance(repeated, limit.IsUpper ? estimate.Low : estimate.High);
        return (int)Math.Clamp(growth * estimate.Paths, paths ?? int.MaxValue, int.MaxValue);
    }

    /// <summary>Returns the tests, in order of priority, that fit into the remaining budget.</summary>
    private List<Retest> TakeAffordable(List<Retest> tests, long remaining)
    {
        var batch = new List<Retest>();
        foreach (var group in tests.GroupBy(test => test.OnlyServesPass ? test.Address.Cell : (object)test.Address))
        {
            // A cell passes only if all of its required cases do, so it is useless to decide only some of them.
            var paths = group.Sum(test => (long)test.Paths);
            if (paths <= remaining && group.All(test => test.Paths <= _budget!.MaxPathsPerCase))
            {
                batch.AddRange(group);
                remaining -= paths;
            }
        }

        return batch;
    }

    /// <summary>Simulates a batch of tests and returns the revised results of their cells.</summary>
    private CellResult[] Run(
        DecisionState state, Dictionary<long, CellResult> results, List<Retest> batch, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var simulated = runner.Run([.. batch.Select(
            test => test.Address.CreateMinimalRequest(campaign, state.Grid, results[test.Address.Cell], test.Paths))]);
        var revised = new List<CellResult>();
        foreach (var ofCell in batch.Zip(simulated).GroupBy(pair => pair.First.Address.Cell))
        {
            var result = results[ofCell.Key];
            foreach (var (test, outcome) in ofCell)
            {
                _retests[test.Address] = test;
                result = result.Error is null ? Revise(campaign, result, test, outcome) : result;
            }

            revised.Add(StressCaseCompletion.RemoveOutdatedWorstCase(campaign, results[ofCell.Key], result));
        }

        return StressCaseCompletion.Complete(campaign, state.Grid, revised, runner);
    }

    /// <summary>Replaces one case of a cell's result.</summary>
    /// <remarks>As in the sweep, a fault becomes the cell's result.</remarks>
    private static CellResult Revise(Campaign campaign, CellResult result, Retest test, CellResult outcome)
    {
        var index = test.Address.StressCase;
        if (outcome.Error is not null)
        {
            return outcome with { Cell = result.Cell };
        }

        var widened = RepeatedTest.Widen(campaign, outcome, test.Limits);
        if (index is null)
        {
            return widened with { Cell = result.Cell, StressCases = result.StressCases };
        }

        var criteria = widened.GetBaseCriteria(campaign);
        return result with { StressCases = [.. result.StressCases.Select((old, i) => i == index ? criteria : old)] };
    }

    /// <summary>A further test of one case.</summary>
    /// <param name="Address">The case.</param>
    /// <param name="Paths">The number of paths. It exceeds every budget if more paths cannot decide the case.</param>
    /// <param name="Limits">The indices of the limits that are tested repeatedly.</param>
    private sealed record Retest(CaseAddress Address, int Paths, int[] Limits)
    {
        /// <summary>True if the cell must pass this case, and no estimate suggests that it fails.</summary>
        public bool OnlyServesPass { get; init; }
    }
}
