using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The test of whether a passing configuration still meets its limits when the assumed inputs vary.</summary>
internal sealed class AssumptionChecker(DecisionState state, EvaluatedCell cell, ICaseRunner runner)
{
    /// <summary>The difference in relative headroom within which either of two cases may be the tighter.</summary>
    private const double SimilarMargin = 0.25;

    private const PassCheck Check = PassCheck.Assumptions;

    private readonly Campaign _campaign = state.Campaign;
    private readonly ScenarioPlan _plan = new(state.Campaign);

    /// <summary>The inputs that keep their stated values, as if they had been measured.</summary>
    public IReadOnlyList<AssumedRange> Known { get; init; } = [];

    /// <summary>Returns the figures of the tightest limit, and the rows for the table of check results.</summary>
    public (AssumptionCheck Figures, CellCheck Rows) Run()
    {
        var all = RequiredCase.FindAll(_campaign, cell, state.GetResult(cell.Index));

        // A case that is judged by medians applies only at the stated values.
        var usesMedians = all.ToLookup(c => c.Id != CaseId.Base && _campaign.UsesMedians(c.Request.Settings));
        var cases = usesMedians[false].ToList();

        // Of equally tight cases, the first is tested. That is the last stress case, which combines the others.
        var ordered = Enumerable.Reverse(cases).OrderBy(c => (c.Tactic is not null, c.Id == CaseId.Base, c.Margin));
        var drawn = ordered.Where(required => MayBeTightest(required, cases)).Select(CreateCase).ToList();
        var figures = TestLimits(drawn);

        var deciding = (drawn.Find(entry => entry.Has(figures.Case)) ?? drawn[0]).Required.Id;
        var outcome = figures.Holds ? CaseOutcome.Holds : CaseOutcome.Conditional;
        var rows = cases.ConvertAll(c => c.Id == deciding ? new(c.Id, Check, outcome) : c.Cover(Check, deciding));
        rows.AddRange(usesMedians[true].Select(required => required.Hold(Check)));
        return (figures, new CellCheck(cell.Index, Check, RequiredCase.Complete(all, Check, rows)));
    }

    /// <summary>Tests each limit in its tightest case, and stops at the first that does not hold.</summary>
    private AssumptionCheck TestLimits(List<DrawnCase> required)
    {
        var candidates = _campaign.Limits.Select((_, limit) => FindCandidates(required, limit)).ToList();
        List<JointDraws> all = [.. candidates.SelectMany(tests => tests).Select(test => test.Draws).Distinct()];
        if (all.TrueForAll(draws => draws.Case.Assumptions.Length == 0))
        {
            return new AssumptionCheck(cell.Index, Holds: true);
        }

        // A percentile of a loss is often 0 in several cases. The first draws then show which is the tightest.
        using var certain = AnticipateDraws(candidates.Where(cases => cases.Count == 1).Select(cases => cases[0]));
        JointDraws.Extend(all, runner);
        if (FindError(all) is { } failed)
        {
            return failed;
        }

        // These few draws can add a case, but cannot excuse one that is tighter at the stated values.
        var tests = candidates.Select(cases => cases.MaxBy(test => (-test.StatedMargin, test.Sample.Harm))!)
            .Union(candidates.Select(cases => cases.MaxBy(test => (test.Sample.Harm, -test.StatedMargin))!)).ToList();
        var refutation = FindBreach(tests);
        using var chosen = refutation is null ? AnticipateDraws(tests) : null;
        refutation ??= CheckListedValues(tests);
        while (refutation is null && tests.FindAll(test => !test.IsDecided) is { Count: > 0 } open)
        {
            JointDraws.Extend([.. open.Select(test => test.Draws).Distinct()], runner);
            refutation = FindError(all) ?? FindBreach(tests);
        }

        return refutation ?? DescribeTightest(tests)!;
    }

    private Guess? AnticipateDraws(IEnumerable<Test> tests) => runner.CreateGuess()?.Start(
        Chance.Likely,
        tests.GroupBy(test => test.Draws, test => test.Limit).SelectMany(same => same.Key.ListNeededDraws(same)));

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
            foreach (var (values, result) in new AdverseCorner(draws.Case).Run(limits, runner))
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
    private List<Test> FindCandidates(List<DrawnCase> cases, int limit)
    {
        double GetMargin(DrawnCase entry) => entry.Required.Limits[limit].Margin;
        var smallest = cases.Min(GetMargin);
        var similar = cases.FindAll(entry => GetMargin(entry) <= smallest + SimilarMargin);
        var distinct = similar.Where(
            entry => !similar.Exists(other => other.Includes(entry) && GetMargin(other) <= GetMargin(entry)));
        return [.. distinct.SelectMany(entry => ListDraws(entry, limit), (e, d) => new Test(d, limit, GetMargin(e)))];
    }

    /// <summary>Returns the draws that test a limit. The horizon must not hide their losses.</summary>
    private JointDraws[] ListDraws(DrawnCase entry, int limit)
    {
        var spec = _campaign.Limits[limit];
        if (entry is not { Continued: { } continued, ContinuedDraws: { } draws } || !continued.Tests(spec))
        {
            return [entry.Draws];
        }

        return continued.ReplacesStated(spec) ? [draws] : [entry.Draws, draws];
    }

    /// <summary>Returns false for a tactic that the attacker would not choose, or that is milder than the file's.
    /// </summary>
    private bool MayBeTightest(RequiredCase required, List<RequiredCase> cases)
    {
        if (required.Tactic is not { } tactic)
        {
            return true;
        }

        var stated = cases.First(other => other.Id.StressCase == required.Id.StressCase);
        var isTighter = required.Limits.Zip(stated.Limits).Any(pair => pair.First.Margin < pair.Second.Margin);
        return isTighter && state.Evidence.IsBestTactic(tactic);
    }

    private DrawnCase CreateCase(RequiredCase required)
    {
        // A case that needed extra paths has rare losses. An estimate needs fewer of them than a confidence bound.
        var fewest = _campaign.Limits.Max(limit => Math.Max(_campaign.Paths, limit.GetFewestPathsToPass() ?? 0));
        var paths = Math.Max(fewest, required.Request.Paths / 4);

        // An assumed input can raise the peak of a loss that has gone again by the horizon.
        var request = required.Request with { Paths = paths, MeasuresPeaks = true };
        JointDraws Vary(CaseRequest stated) =>
            new(new VariedCase(_plan, required.Id.StressCase, stated) { Known = Known });
        var continued = ContinuedCase.Create(_campaign, cell, request);
        return new DrawnCase(required, Vary(request), continued, continued is null ? null : Vary(continued.Request))
        {
            AdverseLevels = required.Tactic is null ? FindAdverseLevels(required) : null,
        };
    }

    private HashSet<(int Uncertainty, double Level)>? FindAdverseLevels(RequiredCase required)
    {
        var stresses = _campaign.StressCases;
        var levels = required.IsStatedStress
            ? required.Request.Settings[cell.Settings.Length..]
            : [.. stresses.BaseValues];
        var changes = levels.Index().Where(level => level.Item != stresses.BaseValues[level.Index]);
        return StressCaseSettings.HasKnownDirections(stresses, levels) ? [.. changes] : null;
    }

    /// <summary>The draws of a case, and those of the same case with its stresses run to their end.</summary>
    private sealed record DrawnCase(
        RequiredCase Required, JointDraws Draws, ContinuedCase? Continued, JointDraws? ContinuedDraws)
    {
        /// <summary>The departures from the base case, or null unless all are known to be adverse.</summary>
        public HashSet<(int Uncertainty, double Level)>? AdverseLevels { get; init; }

        /// <summary>Returns true if the draws of this case start from a request.</summary>
        public bool Has(CaseRequest? stated) =>
            stated is not null && (stated == Draws.Case.Stated || stated == Continued?.Request);

        /// <summary>Returns true if this case has all the stresses of another, and more.</summary>
        public bool Includes(DrawnCase other) =>
            other.AdverseLevels is { } fewer && AdverseLevels?.IsProperSupersetOf(fewer) == true;
    }

    /// <summary>One limit in one case.</summary>
    private sealed record Test(JointDraws Draws, int Limit, double StatedMargin)
    {
        public LimitSample Sample => Draws.GetSample(Limit);

        public bool IsDecided => Draws.IsDecided(Limit);
    }
}
