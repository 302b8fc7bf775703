using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The test of a chosen configuration on paths that had no part in the choice.</summary>
/// <remarks>
/// Among many alternatives that breach a limit, one is likely to pass by chance. The limits whose pass could be such a
/// chance must pass again. An undecided test is repeated with more paths, so that sound candidates are rarely lost.
/// </remarks>
internal sealed class ConfirmationStep : IDecisionStep
{
    private const uint SeedOffset = 0xC0F1_0000;

    /// <summary>The factor by which the paths grow from one test to the next.</summary>
    private const int Growth = 3;

    /// <inheritdoc/>
    public string Name => "confirmation";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var checks = state.Evidence.Confirmations;
        var chosen = state.Frontier.FindReported(campaign.Current);
        var alternatives = state.Grid.Count - (campaign.Current is null ? 0 : 1);
        if (alternatives < 2 || chosen?.Index == campaign.Current || chosen?.Index == campaign.Proposal
            || checks.FindNext([chosen], state.Frontier.Cells) is not { } cell)
        {
            return null;
        }

        var cases = PassedCase.FindAll(state, state.GetResult(cell.Index));
        var tests = cases.Select(c => new Test(c, FindDoubtful(campaign, c, cases, alternatives), c.Request.Paths));
        var holds = Confirm(campaign, cell, [.. tests.Where(test => test.Limits.Length > 0)], runner);
        return state.Evidence with { Confirmations = [.. checks, new CellCheck(cell.Index, holds)] };
    }

    /// <summary>Returns the limits that are not shown to pass a case after a Bonferroni correction.</summary>
    private static int[] FindDoubtful(Campaign campaign, PassedCase passed, List<PassedCase> cases, long alternatives)
    {
        var corrected = StressCaseVerdict.Evaluate(
            campaign, Array.ConvertAll(passed.Criteria, estimate => estimate.WidenForSelection(alternatives)));

        // The interval of a percentile does not show a large loss just beyond its last rank, however it is scaled.
        bool IsTightestPercentile(int limit) => campaign.Limits[limit].Statistic is ['p', >= '0' and <= '9', ..]
            && cases.TrueForAll(other => other.Limits[limit].Margin >= passed.Limits[limit].Margin);
        var limits = Enumerable.Range(0, corrected.Length);
        return [.. limits.Where(limit => corrected[limit].Verdict != Verdict.Pass || IsTightestPercentile(limit))];
    }

    private static bool Confirm(Campaign campaign, EvaluatedCell cell, List<Test> tests, ICaseRunner runner)
    {
        var lost = new List<PassedCase>();
        while (tests.Count > 0 && !PassedCase.AreRequired(campaign, cell, lost))
        {
            var requests = tests.ConvertAll(t => t.Case.Request with { Paths = t.Paths, SeedOffset = SeedOffset });
            var outcomes = tests.Zip(runner.Run(requests), (test, result) => (test, Judge(campaign, test, result)))
                .ToLookup(pair => pair.Item2, pair => pair.test);
            lost.AddRange(outcomes[Verdict.Fail].Select(test => test.Case));
            tests = [.. outcomes[Verdict.Undecided].Select(test => test with { Paths = Growth * test.Paths })];
        }

        return !PassedCase.AreRequired(campaign, cell, lost);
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
            : open.TrueForAll(limit => limit.Margin >= 0) && test.Paths <= Growth * campaign.InitialPaths;
        var fits = Growth * test.Paths <= PathBudget.GetMaxPathsInMemory(campaign);
        return isPromising && fits ? Verdict.Undecided : Verdict.Fail;
    }

    private sealed record Test(PassedCase Case, int[] Limits, int Paths);
}
