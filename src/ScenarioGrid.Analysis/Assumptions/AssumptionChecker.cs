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
    private readonly ScenarioPlan _plan = new(state.Campaign);
    private readonly CellResult _result = state.GetResult(cell.Index);

    /// <summary>Tests each limit in its tightest case, and stops at the first that does not hold.</summary>
    public AssumptionCheck Run()
    {
        var required = ListRequiredCases();
        var candidates = _campaign.Limits.Select((_, limit) => FindCandidates(required, limit)).ToList();
        List<JointDraws> all = [.. candidates.SelectMany(tests => tests).Select(test => test.Draws).Distinct()];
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

        // These few draws can add a case, but cannot excuse one that is tighter at the stated values.
        var tests = candidates.Select(cases => cases.MaxBy(test => (-test.StatedMargin, test.Sample.Harm))!)
            .Union(candidates.Select(cases => cases.MaxBy(test => (test.Sample.Harm, -test.StatedMargin))!)).ToList();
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

                var samples = limits.Select(limit => (limit, Sample: new LimitSample(_campaign, limit, result)));
                var (worst, sample) = samples.MaxBy(entry => (!entry.Sample.Holds, entry.Sample.Harm));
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
    private List<Test> FindCandidates(List<RequiredCase> cases, int limit)
    {
        double GetMargin(RequiredCase entry) => entry.Limits[limit].Margin;
        var smallest = cases.Min(GetMargin);
        var similar = cases.FindAll(entry => GetMargin(entry) <= smallest + SimilarMargin);
        var distinct = similar.Where(
            entry => !similar.Exists(other => other.Includes(entry) && GetMargin(other) <= GetMargin(entry)));
        return [.. distinct.SelectMany(entry => ListDraws(entry, limit), (e, d) => new Test(d, limit, GetMargin(e)))];
    }

    /// <summary>Returns the draws that test a limit. The horizon must not hide their losses.</summary>
    private JointDraws[] ListDraws(RequiredCase entry, int limit)
    {
        var measure = _campaign.Limits[limit].Measure;
        var terms = _campaign.Measures[measure].GetMeasuredTerms(measure).ToList();
        var pending = terms.Count((entry.Continued?.Case.Stated.Continuation!.Losses ?? []).Contains);
        if (pending == 0)
        {
            return [entry.Draws];
        }

        // A continuation omits the terms of a sum that merely grow with time.
        return pending == terms.Count ? [entry.Continued!] : [entry.Draws, entry.Continued!];
    }

    private RequiredCase CreateCase(string? name, CaseRequest request, LimitVerdict[] limits)
    {
        JointDraws Vary(CaseRequest stated) => new(new VariedCase(_plan, name, stated));
        var continued = PendingLosses.FinishShocks(_campaign, _result, request);
        return new RequiredCase(Vary(request), continued is null ? null : Vary(continued), limits);
    }

    /// <summary>Lists the cases on which the pass rests, and the attackers' best tactics in them.</summary>
    private List<RequiredCase> ListRequiredCases()
    {
        var fewest = _campaign.Limits.Max(limit => Math.Max(_campaign.InitialPaths, limit.GetFewestPathsToPass() ?? 0));
        RequiredCase Create(int? index)
        {
            var address = new CaseAddress(cell.Index, index);
            var stress = index is { } position ? _campaign.StressCases.All[position] : null;

            // A case that needed extra paths has rare losses. An estimate needs fewer of them than a confidence bound.
            var paths = Math.Max(fewest, address.CountPaths(_campaign, _result) / 4);
            var request = address.CreateRequest(_campaign, state.Grid, _result, paths);
            var limits = StressCaseVerdict.Evaluate(_campaign, address.GetCriteria(_campaign, _result));
            var stresses = _campaign.StressCases;
            var levels = stress is null ? [.. stresses.BaseValues] : address.GetUncertainties(_campaign, _result);
            var changes = levels.Index().Where(level => level.Item != stresses.BaseValues[level.Index]);
            return CreateCase(stress?.Name, request, limits) with
            {
                AdverseLevels = StressCaseSettings.HasKnownDirections(stresses, levels) ? [.. changes] : null,
            };
        }

        // A case that is judged by medians applies only at the stated values. Allowed failures excuse the tightest.
        var excused = _campaign.StressCases.MaxFailures - cell.StressCases.Count(stress => !stress.IsAccepted);
        var stressed = cell.StressCases.Index().Where(stress => stress.Item is { IsAccepted: true, UsesMedians: false })
            .OrderBy(stress => (stress.Item.Limits.Min(limit => limit.Margin), -stress.Index));
        List<RequiredCase> cases = [.. stressed.Skip(excused).Select(stress => Create(stress.Index)), Create(null)];
        return [.. cases, .. cases.SelectMany(ListTactics)];
    }

    /// <summary>Returns the case under each searched tactic that leaves less headroom than the file's.</summary>
    private IEnumerable<RequiredCase> ListTactics(RequiredCase original)
    {
        var varied = original.Draws.Case;
        var searches = state.Evidence.TacticSearches.Where(s => s.Cell == cell.Index && s.StressCase == varied.Name);
        foreach (var best in searches.Select(search => search.Best).Where(best => best is { Criteria.Length: > 0 }))
        {
            var limits = StressCaseVerdict.Evaluate(_campaign, best!.Criteria);
            if (StressCaseVerdict.Passes(limits)
                && limits.Zip(original.Limits).Any(pair => pair.First.Margin < pair.Second.Margin))
            {
                var request = varied.Stated with { Overrides = best.Tactic, SeedOffset = best.SeedOffset };
                yield return CreateCase(varied.Name, request, limits);
            }
        }
    }

    /// <summary>A case, the same with its shocks run to their end, and its verdicts at the stated values.</summary>
    private sealed record RequiredCase(JointDraws Draws, JointDraws? Continued, LimitVerdict[] Limits)
    {
        /// <summary>The departures from the base case, or null unless all are known to be adverse.</summary>
        public HashSet<(int Uncertainty, double Level)>? AdverseLevels { get; init; }

        /// <summary>Returns true if this case has all the stresses of another, and more.</summary>
        public bool Includes(RequiredCase other) =>
            other.AdverseLevels is { } fewer && AdverseLevels?.IsProperSupersetOf(fewer) == true;
    }

    /// <summary>One limit in one case.</summary>
    private sealed record Test(JointDraws Draws, int Limit, double StatedMargin)
    {
        public LimitSample Sample => Draws.GetSample(Limit);

        public bool IsDecided => Draws.IsDecided(Limit);
    }
}
