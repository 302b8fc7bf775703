using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>Sequential sampling of the undecided cases that could alter the decision or the status.</summary>
/// <remarks>
/// <para>
/// Each call appends paths to those cases, within the <see cref="PathBudget"/>. The first paths of a case are the same
/// as in the sweep, so its batch residuals remain paired with those of other cells.
/// </para>
/// <para>
/// A limit that was undecided is tested again because of its own result, so all its later tests are stages of a
/// <see cref="SequentialTest"/>. The result stores the interval of that test, and every reader of the result obtains
/// the same verdict. Stages at which a limit cannot pass are skipped.
/// </para>
/// </remarks>
/// <param name="findAlternatives">Returns further cells whose verdict could alter the status, or is null.</param>
internal sealed class MorePathsStep(Func<DecisionState, IEnumerable<EvaluatedCell>>? findAlternatives = null)
    : IDecisionStep
{
    /// <summary>The number of paths of a case that no stage can decide.</summary>
    private const int Hopeless = int.MaxValue;

    private readonly OrderedDictionary<CaseAddress, Retest> _retests = [];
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
        var used = state.Evidence.ExtraPaths?.Used ?? 0;
        var undecided = 0;
        foreach (var cases in DecidingCases.Find(state.Campaign, state.Frontier, findAlternatives?.Invoke(state) ?? []))
        {
            var open = cases.Select(address => Plan(state, address, results[address.Cell])).OfType<Retest>().ToList();
            var batch = TakeAffordable(open, _budget.Total - used);
            if (batch.Count > 0)
            {
                var use = new ExtraPathUse(_budget.Total, used + batch.Sum(test => (long)test.Cost), 0);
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
        _budget ??= PathBudget.Create(campaign, state.Results);
        var results = state.Results.ToDictionary(result => result.Cell);
        var tests =
            from address in cases
            group Continue(campaign, address, results[address.Cell]) by address.StressCase into sameCase
            let paths = sameCase.Max(test => test.Paths)
            from test in sameCase
            where test.Paths < paths
            select test with { Paths = paths };
        var batch = tests.ToList();
        return batch.Count == 0 ? null : state.Evidence.WithResults(Run(state, results, batch, runner));
    }

    private static LimitVerdict[] EvaluateLimits(Campaign campaign, CaseAddress address, CellResult result)
    {
        var criteria = result.Error is null ? address.GetCriteria(campaign, result) : [];
        return criteria.Length == 0 ? [] : StressCaseVerdict.Evaluate(campaign, criteria);
    }

    private static int[] FindUndecided(LimitVerdict[] limits) =>
        [.. Enumerable.Range(0, limits.Length).Where(index => limits[index].Verdict == Verdict.Undecided)];

    /// <summary>Returns the test of a case at its present paths, including the limits that are now undecided.</summary>
    private Retest Continue(Campaign campaign, CaseAddress address, CellResult result)
    {
        var earlier = _retests.GetValueOrDefault(address);

        // A conditional measure can have fewer values than there are paths.
        var paths = Math.Max(address.CountPaths(campaign, result), earlier?.Paths ?? 0);
        var stages = earlier?.Test.Stages ?? _budget!.CreateStages(paths);
        var limits = FindUndecided(EvaluateLimits(campaign, address, result)).Union(earlier?.Test.Limits ?? []);
        return new Retest(address, paths, new SequentialTest(stages, [.. limits]));
    }

    /// <summary>Plans the next test of a case, or returns null if the case is decided.</summary>
    private Retest? Plan(DecisionState state, CaseAddress address, CellResult result)
    {
        var campaign = state.Campaign;
        var limits = EvaluateLimits(campaign, address, result);
        var open = FindUndecided(limits);
        if (open.Length == 0 || limits.Any(limit => limit.Verdict == Verdict.Fail))
        {
            return null;
        }

        // An estimate that breaches a limit can fail with any number of paths. To pass, every limit needs enough.
        var present = Continue(campaign, address, result);
        var canFail = open.Any(limit => limits[limit].Margin < 0);
        var needed = canFail ? present.DoubledPaths : open.Max(limit => GetPathsToPass(state, present, result, limit));
        var paths = present.Test.Stages.FirstOrDefault(stage => stage >= needed && stage > present.Paths, Hopeless);
        return present with
        {
            Paths = paths,
            Cost = paths == Hopeless ? paths : paths - present.Paths,
            CanFail = canFail,
        };
    }

    /// <summary>Returns the smallest number of paths with which it is worth testing whether a limit passes.</summary>
    private double GetPathsToPass(DecisionState state, Retest present, CellResult result, int index)
    {
        var campaign = state.Campaign;
        var estimate = present.Address.GetCriteria(campaign, result)[campaign.Objectives.Count + index];
        if (!estimate.HasData)
        {
            return Hopeless;
        }

        var earlier = _retests.GetValueOrDefault(present.Address);
        var settings = present.Address.CreateRequest(campaign, state.Grid, result, present.Paths).Settings;
        if (CountedLimit.From(campaign, index, campaign.UsesMedians(settings)) is { } counted)
        {
            // Another step may have revised the case since its breaches were counted.
            var breaches = earlier?.Counts.ElementAtOrDefault(index) is { } last && last.Estimate == estimate
                ? last.Breaches
                : 0;
            var definedShare = (double)estimate.Paths / present.Paths;
            return present.Test.FindPassingStage(counted.ToleratedShare, present.Paths, breaches, definedShare)
                ?? Hopeless;
        }

        // Further paths can move the estimate as far as its favourable bound.
        var limit = campaign.Limits[index];
        var isWidened = earlier?.Test.Limits.Contains(index) == true;
        var repeated = isWidened ? estimate : TailMean.WidenForRepeatedTest(estimate);
        var growth = limit.GetGrowthForAllowance(repeated, limit.IsUpper ? estimate.Low : estimate.High);
        var fewest = limit.GetFewestPathsToPass() ?? Hopeless;
        return Math.Max(growth * estimate.Paths, Math.Max(fewest, present.DoubledPaths));
    }

    /// <summary>Returns the tests, in order of priority, that fit into the remaining budget.</summary>
    private static List<Retest> TakeAffordable(List<Retest> tests, long remaining)
    {
        // If one required case is likely to fail, the paths for the other cases of its cell would be wasted.
        var postponed = tests.Where(test => test.CanFail).Select(test => test.Address.Cell).ToHashSet();
        var due = tests.Where(test => test.CanFail || !postponed.Contains(test.Address.Cell));
        var batch = new List<Retest>();
        foreach (var group in due.GroupBy(test => test.CanFail ? (object)test.Address : test.Address.Cell))
        {
            // A cell passes only if all of its required cases do, so it is useless to decide only some of them.
            var cost = group.Sum(test => (long)test.Cost);
            if (cost <= remaining && group.All(test => test.Paths != Hopeless))
            {
                batch.AddRange(group);
                remaining -= cost;
            }
        }

        return batch;
    }

    /// <summary>Simulates a batch of tests and returns the revised results of their cells.</summary>
    private CellResult[] Run(
        DecisionState state, Dictionary<long, CellResult> results, List<Retest> batch, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        CaseRequest[] requests = [.. batch.Select(test => CreateRequest(state, results[test.Address.Cell], test))];
        var simulated = runner.Run(requests);
        foreach (var (index, test) in batch.Index())
        {
            _retests[test.Address] = test with { Counts = CountBreaches(campaign, requests[index], simulated[index]) };
        }

        var revised = new List<CellResult>();
        foreach (var ofCell in batch.Zip(simulated).GroupBy(pair => pair.First.Address.Cell))
        {
            var result = results[ofCell.Key];
            foreach (var (test, outcome) in ofCell)
            {
                result = result.Error is null ? Revise(campaign, result, test, outcome) : result;
            }

            revised.Add(StressCaseCompletion.RemoveOutdatedWorstCase(campaign, results[ofCell.Key], result));
        }

        return StressCaseCompletion.Complete(campaign, state.Grid, revised, runner);
    }

    private static CaseRequest CreateRequest(DecisionState state, CellResult result, Retest test) =>
        test.Address.CreateMinimalRequest(state.Campaign, state.Grid, result, test.Paths) with
        {
            Retest = test.Test,
            KnownPaths = test.Address.CountPaths(state.Campaign, result),
            KeepsPathValues = true,
        };

    private static BreachCount?[] CountBreaches(Campaign campaign, CaseRequest request, CellResult outcome)
    {
        BreachCount? Count(double[] values, int index) =>
            CountedLimit.From(campaign, index, campaign.UsesMedians(request.Settings)) is { } limit
                ? new(outcome.GetBaseCriteria(campaign)[campaign.Objectives.Count + index], limit.CountBreaches(values))
                : null;
        return [.. outcome.PathValues.Select(Count)];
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

        if (index is null)
        {
            return outcome with { Cell = result.Cell, StressCases = result.StressCases, PathValues = [] };
        }

        var criteria = outcome.GetBaseCriteria(campaign);
        return result with { StressCases = [.. result.StressCases.Select((old, i) => i == index ? criteria : old)] };
    }

    /// <summary>The number of paths that breach a limit, with the estimate from the same paths.</summary>
    private sealed record BreachCount(Estimate Estimate, int Breaches);

    /// <summary>A test of one case.</summary>
    /// <param name="Address">The case.</param>
    /// <param name="Paths">The number of paths, or <see cref="Hopeless"/>.</param>
    /// <param name="Test">The stages of the case and the limits that are tested repeatedly.</param>
    private sealed record Retest(CaseAddress Address, int Paths, SequentialTest Test)
    {
        /// <summary>The paths that the test adds.</summary>
        public int Cost { get; init; }

        /// <summary>True if an estimate breaches its limit.</summary>
        public bool CanFail { get; init; }

        /// <summary>The breaches of each counted limit, once the test has been simulated.</summary>
        public BreachCount?[] Counts { get; init; } = [];

        /// <summary>The paths of the next test where no count of breaches determines it.</summary>
        public int DoubledPaths => Math.Min(2 * Paths, Test.Stages[^1]);
    }
}
