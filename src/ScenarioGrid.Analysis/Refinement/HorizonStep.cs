using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The check that a configuration does not pass only because the scenario ends before its losses.</summary>
/// <remarks>
/// A few paths are simulated with and without a <see cref="Continuation"/>. If the later losses use a noticeable share
/// of a limit's headroom, all paths of the case decide whether they use all of it.
/// </remarks>
internal sealed class HorizonStep : IDecisionStep
{
    /// <summary>The paths of the base case and of the tightest stress case of each limit (assumed).</summary>
    private const int ScreeningPaths = 32;

    /// <summary>The paths of any other stress case in which a shock is unfinished (assumed).</summary>
    private const int OtherCasePaths = 8;

    /// <summary>The share of the headroom above which all paths are continued (assumed).</summary>
    private const double NoticeableShare = 0.1;

    /// <inheritdoc/>
    public string Name => "horizon";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var frontier = state.Frontier;
        var checks = state.Evidence.HorizonChecks;
        var needsNoOption = checks.All(check => check.Holds) || frontier.Recommendation is { IsProposal: true };
        var options = needsNoOption ? [] : frontier.Recommendation?.Options ?? [];
        EvaluatedCell?[] wanted =
        [
            .. frontier.FindDeciding(state.Campaign).OrderBy(cell => cell.Name is null),
            frontier.Recommendation?.NextStep, .. options.Select(option => option.Cell),
        ];
        if (checks.FindNext(wanted, frontier.Cells) is not { } next)
        {
            return null;
        }

        var needed = FindNeededHorizon(state, next, runner);
        return state.Evidence with { HorizonChecks = [.. checks, new CellCheck(next.Index, needed is null, needed)] };
    }

    private static double? FindNeededHorizon(DecisionState state, EvaluatedCell cell, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var result = state.GetResult(cell.Index);
        var losses = PendingLosses.Find(campaign, result);
        bool IsLoss(int measure) => campaign.Measures[measure].GetMeasuredTerms(measure).Intersect(losses).Any();
        int[] limits = [.. Enumerable.Range(0, campaign.Limits.Count).Where(i => IsLoss(campaign.Limits[i].Measure))];
        if (limits.Length == 0)
        {
            return null;
        }

        var cases = PassedCase.FindAll(state, result);
        var main = limits.Select(i => cases.Skip(1).Reverse().MinBy(c => c.Limits[i].Margin)).Append(cases[0]).ToList();
        var trials = cases.ConvertAll(passed => new Trial(
            passed, Continuation.Create(campaign, passed.Request.Settings, losses),
            Math.Min(passed.Request.Paths, main.Contains(passed) ? ScreeningPaths : OtherCasePaths)));
        trials.RemoveAll(trial => !main.Contains(trial.Case) && !trial.Continuation.HasUnfinishedShock);

        var suspects = trials.Zip(Run(campaign, trials, limits, runner)).Where(pair => pair.Second > NoticeableShare);
        var lost = new List<PassedCase>();
        foreach (var (trial, _) in suspects.OrderByDescending(pair => pair.Second))
        {
            if (Run(campaign, [trial with { Paths = trial.Case.Request.Paths }], limits, runner)[0] > 1)
            {
                lost.Add(trial.Case);
            }

            if (PassedCase.AreRequired(campaign, cell, lost))
            {
                return trials.Max(other => other.Continuation.Horizon);
            }
        }

        return null;
    }

    /// <summary>Returns for each trial the largest share of a limit's headroom that the later losses use.</summary>
    private static double[] Run(Campaign campaign, List<Trial> trials, int[] limits, ICaseRunner runner)
    {
        var requests = trials.SelectMany(
            trial => new[] { campaign.Grid.Horizon, trial.Continuation.Horizon }.Select(trial.CreateRequest));
        double GetShare(Trial trial, CellResult[] pair)
        {
            if (pair.Any(result => result.Error is not null))
            {
                return double.PositiveInfinity;
            }

            var before = pair[0].EvaluateBaseLimits(campaign);
            var after = pair[1].EvaluateBaseLimits(campaign);
            return limits.Max(i => (before[i].Margin - after[i].Margin) / trial.Case.Limits[i].Margin);
        }

        return [.. trials.Zip(runner.Run([.. requests]).Chunk(2), GetShare)];
    }

    private sealed record Trial(PassedCase Case, Continuation Continuation, int Paths)
    {
        public CaseRequest CreateRequest(double horizon) => Case.Request with
        {
            Paths = Paths,
            SkipsSplitting = Paths < Case.Request.Paths,
            Continuation = Continuation with { Horizon = horizon },
        };
    }
}
