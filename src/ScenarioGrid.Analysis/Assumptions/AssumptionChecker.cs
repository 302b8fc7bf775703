using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The test of whether a passing configuration still meets its limits when the assumed inputs vary.</summary>
internal sealed class AssumptionChecker(DecisionState state, EvaluatedCell cell, ICaseRunner runner)
{
    /// <summary>The difference in relative headroom within which either of two cases may be the tighter.</summary>
    private const double SimilarMargin = 0.25;

    private readonly Campaign _campaign = state.Campaign;

    /// <summary>Tests each limit in its tightest case, and stops at the first that does not hold.</summary>
    public AssumptionCheck Run()
    {
        var required = ListRequiredCases();
        var candidates = _campaign.Limits.Select((_, limit) => FindCandidates(required, limit)).ToList();
        List<JointDraws> all = [.. candidates.SelectMany(draws => draws).Distinct()];
        if (all.TrueForAll(draws => draws.Case.Assumptions.Length == 0))
        {
            return new AssumptionCheck(cell.Index, Holds: true);
        }

        // A percentile of a loss is often 0 in several cases. The first draws then show which is the tightest.
        JointDraws.Extend(all, runner);
        if (FindError(all) is { } failed)
        {
            return failed;
        }

        var tests = candidates
            .Select((cases, limit) => new Test(cases.MaxBy(draws => draws.GetSample(limit).Harm)!, limit)).ToList();
        var refutation = FindBreach(tests) ?? CheckListedValues(tests);
        while (refutation is null && tests.FindAll(test => !test.IsDecided) is { Count: > 0 } open)
        {
            JointDraws.Extend([.. open.Select(test => test.Draws).Distinct()], runner);
            refutation = FindError(all) ?? FindBreach(tests);
        }

        return refutation ?? DescribeTightest(tests)!;
    }

    private AssumptionCheck? FindError(List<JointDraws> all) =>
        all.Find(draws => draws.Error is not null) is { } failed ? DescribeError(failed, failed.Error!) : null;

    private AssumptionCheck DescribeError(JointDraws draws, string error) =>
        new(cell.Index, Holds: false) { StressCase = draws.Case.Name, Error = error };

    private AssumptionCheck? FindBreach(List<Test> tests) =>
        DescribeTightest(tests.Where(test => !test.Sample.Holds && test.IsDecided));

    private AssumptionCheck? DescribeTightest(IEnumerable<Test> tests) =>
        tests.MaxBy(test => test.Sample.Harm) is { } worst
            ? worst.Draws.Describe(cell.Index, worst.Limit, worst.Sample)
            : null;

    private AssumptionCheck? CheckListedValues(List<Test> tests)
    {
        foreach (var limits in tests.GroupBy(test => test.Draws, test => test.Limit))
        {
            var draws = limits.Key;
            foreach (var (values, result) in new AdverseCorner(draws.Case, runner).Run(limits))
            {
                if (result.Error is not null)
                {
                    return DescribeError(draws, result.Error);
                }

                var samples = _campaign.Limits.Select((_, limit) => new LimitSample(_campaign, limit, result));
                var (worst, sample) = samples.Index().MaxBy(entry => (!entry.Item.Holds, entry.Item.Harm));
                if (!sample.Holds)
                {
                    var check = draws.Describe(cell.Index, worst, sample);
                    return check with { ListedValues = [.. draws.Case.Set(values)] };
                }
            }
        }

        return null;
    }

    /// <summary>Returns the cases that may be the tightest for a limit.</summary>
    private static List<JointDraws> FindCandidates(List<RequiredCase> cases, int limit)
    {
        var tightest = cases.MinBy(entry => (entry.Limits[limit].Margin, !entry.IsCombined))!;
        var similar = cases.FindAll(e => e.Limits[limit].Margin <= tightest.Limits[limit].Margin + SimilarMargin);
        var hasCombined = similar.Exists(entry => entry.IsCombined);
        return [.. similar.Where(e => e == tightest || !(hasCombined && e.IsPartOfCombined)).Select(e => e.Draws)];
    }

    /// <summary>Lists the cases on which the pass rests, and the attackers' best tactics in them.</summary>
    private List<RequiredCase> ListRequiredCases()
    {
        var plan = new ScenarioPlan(_campaign);
        var result = state.Results.First(result => result.Cell == cell.Index);
        var fewest = _campaign.Limits.Max(limit => Math.Max(_campaign.InitialPaths, limit.GetFewestPathsToPass() ?? 0));
        RequiredCase Create(int? index)
        {
            var address = new CaseAddress(cell.Index, index);
            var stress = index is { } position ? _campaign.StressCases.All[position] : null;

            // A case that needed extra paths has rare losses. An estimate needs fewer of them than a confidence bound.
            var paths = Math.Max(fewest, address.CountPaths(_campaign, result) / 4);
            var request = address.CreateRequest(_campaign, state.Grid, result, paths);
            var varied = new VariedCase(plan, stress?.Name, request);
            var limits = StressCaseVerdict.Evaluate(_campaign, address.GetCriteria(_campaign, result));
            return new RequiredCase(new JointDraws(varied), limits)
            {
                IsCombined = stress is { Settings: null },
                IsPartOfCombined = stress is null or { Uncertainty: >= 0 },
            };
        }

        // A case that is judged by medians applies only at the stated values. Allowed failures excuse the tightest.
        var excused = _campaign.StressCases.MaxFailures - cell.StressCases.Count(stress => !stress.IsAccepted);
        var stressed = cell.StressCases.Index().Where(stress => stress.Item is { IsAccepted: true, UsesMedians: false })
            .OrderBy(stress => (stress.Item.Limits.Min(limit => limit.Margin), -stress.Index));
        List<RequiredCase> cases = [.. stressed.Skip(excused).Select(stress => Create(stress.Index)), Create(null)];
        return [.. cases, .. cases.SelectMany(entry => ListTactics(plan, entry))];
    }

    /// <summary>Returns the case under each searched tactic that leaves less headroom than the file's.</summary>
    private IEnumerable<RequiredCase> ListTactics(ScenarioPlan plan, RequiredCase original)
    {
        var varied = original.Draws.Case;
        var searches = state.Evidence.TacticSearches.Where(s => s.Cell == cell.Index && s.StressCase == varied.Name);
        foreach (var best in searches.Select(search => search.Best).Where(best => best is { Criteria.Length: > 0 }))
        {
            var limits = StressCaseVerdict.Evaluate(_campaign, best!.Criteria);
            if (limits.All(limit => limit.Verdict == Verdict.Pass)
                && limits.Zip(original.Limits).Any(pair => pair.First.Margin < pair.Second.Margin))
            {
                var request = varied.Stated with { Overrides = best.Tactic, SeedOffset = best.SeedOffset };
                yield return new RequiredCase(new JointDraws(new VariedCase(plan, varied.Name, request)), limits);
            }
        }
    }

    /// <summary>A case with its verdicts at the stated values.</summary>
    private sealed record RequiredCase(JointDraws Draws, LimitVerdict[] Limits)
    {
        /// <summary>True if every uncertainty has its worst level.</summary>
        public bool IsCombined { get; init; }

        /// <summary>True if at most one uncertainty departs from the base case.</summary>
        public bool IsPartOfCombined { get; init; }
    }

    /// <summary>One limit in its tightest case.</summary>
    private sealed record Test(JointDraws Draws, int Limit)
    {
        public LimitSample Sample => Draws.GetSample(Limit);

        public bool IsDecided => Draws.IsDecided(Limit);
    }
}
