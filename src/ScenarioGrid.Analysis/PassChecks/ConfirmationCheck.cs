using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The test of a chosen configuration on paths that had no part in the choice.</summary>
/// <remarks>
/// Among many alternatives that breach a limit, one is likely to pass by chance. The limits whose pass could be such a
/// chance must pass again. An undecided test is repeated with more paths, so that sound candidates are rarely lost.
/// The first test has as many paths as the case had, and the second three times as many. A third, with nine times as
/// many, needs estimates that hold and a case that had no extra paths.
/// </remarks>
internal sealed class ConfirmationCheck : IPassCheck
{
    private const uint SeedOffset = 0xC0F1_0000;

    /// <summary>The factor by which the paths grow from one test to the next.</summary>
    private const int Growth = 3;

    /// <inheritdoc/>
    public PassCheck Check => PassCheck.Confirmation;

    /// <inheritdoc/>
    public IEnumerable<CaseCheck> Run(CellInspector inspector, List<RequiredCase> cases)
    {
        var campaign = inspector.Campaign;
        var cell = inspector.Cell.Index;
        var alternatives = inspector.CellCount - (campaign.Current is null ? 0 : 1);
        var isChosen = Applies(campaign, inspector.CellCount, cell);

        // The result of a tactic already comes from paths that neither the sweep nor its search used.
        var stated = cases.FindAll(required => isChosen && required.Tactic is null);
        var tests = stated.ConvertAll(
            required => new Test(required, FindDoubtful(campaign, required, stated, alternatives)));
        tests.RemoveAll(test => test.Limits.Length == 0);
        var clear = cases.Except(tests.Select(test => test.Case));
        return clear.Select(required => required.Hold(Check)).Concat(Confirm(inspector, tests));
    }

    /// <summary>Returns true if a cell would be chosen among several alternatives.</summary>
    public static bool Applies(Campaign campaign, long cellCount, long cell) =>
        cellCount >= (campaign.Current is null ? 2 : 3) && cell != campaign.Current && cell != campaign.Proposal;

    /// <summary>Returns the limits that are not shown to pass a case after a Bonferroni correction.</summary>
    private static int[] FindDoubtful(
        Campaign campaign, RequiredCase passed, List<RequiredCase> cases, long alternatives)
    {
        var corrected = StressCaseVerdict.Evaluate(
            campaign, Array.ConvertAll(passed.Criteria, estimate => estimate.WidenForSelection(alternatives)));

        // The interval of a percentile does not show a large loss just beyond its last rank, however it is scaled.
        bool IsTightestPercentile(int limit) => campaign.Limits[limit].Estimator.LimitTest == LimitTest.BreachCount
            && cases.TrueForAll(other => other.Limits[limit].Margin >= passed.Limits[limit].Margin);
        var limits = Enumerable.Range(0, corrected.Length);
        return [.. limits.Where(limit => corrected[limit].Verdict != Verdict.Pass || IsTightestPercentile(limit))];
    }

    private IEnumerable<CaseCheck> Confirm(CellInspector inspector, List<Test> tests)
    {
        while (tests.Count > 0)
        {
            var repeats = new List<Test>();
            foreach (var (test, result) in tests.Zip(inspector.Run(tests.Select(test => test.Request))))
            {
                switch (Judge(inspector.Campaign, test, result))
                {
                    case Verdict.Pass:
                        yield return test.Case.Hold(Check);
                        break;
                    case Verdict.Fail:
                        yield return new CaseCheck(test.Case.Id, Check, CaseOutcome.Undecided);
                        break;
                    default:
                        repeats.Add(test with { Paths = Growth * test.Paths });
                        break;
                }
            }

            tests = repeats;
        }
    }

    /// <summary>Returns the outcome of a test. It is undecided only if the test is worth repeating.</summary>
    private static Verdict Judge(Campaign campaign, Test test, CellResult result)
    {
        if (result.Error is not null)
        {
            return Verdict.Fail;
        }

        var verdicts = result.EvaluateBaseLimits(campaign);
        var open = test.Limits.Select(limit => verdicts[limit]).Where(limit => limit.Verdict != Verdict.Pass).ToList();
        if (open.Count == 0)
        {
            return Verdict.Pass;
        }

        var isPromising = test.Paths == test.Case.Request.Paths
            ? open.TrueForAll(limit => limit.Verdict != Verdict.Fail)
            : open.TrueForAll(limit => limit.Margin >= 0) && test.Paths <= Growth * campaign.Paths;
        var fits = Growth * test.Paths <= PathBudget.GetMaxPathsInMemory(campaign);
        return isPromising && fits ? Verdict.Undecided : Verdict.Fail;
    }

    private sealed record Test(RequiredCase Case, int[] Limits)
    {
        public int Paths { get; init; } = Case.Request.Paths;

        public CaseRequest Request =>
            Case.Request with { Paths = Paths, SeedOffset = SeedOffset, MeasuresOnlyCriteria = true };
    }
}
