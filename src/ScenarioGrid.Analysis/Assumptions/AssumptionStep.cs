using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The screening of the assumptions behind the verdicts of the current and the recommended cell.</summary>
/// <remarks>
/// For each cell, a <see cref="GroupSearch"/> finds candidates and an <see cref="EffectConfirmation"/> measures them.
/// The screening describes the decision and never changes it.
/// </remarks>
internal sealed class AssumptionStep : IDecisionStep
{
    /// <summary>The share of a cell's budget for the search. The confirmation gets the rest.</summary>
    private const double SearchShare = 0.7;

    /// <summary>The fewest paths with which a cell is screened.</summary>
    private const int MinPaths = 256;

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var current = state.Frontier.Cells.FirstOrDefault(cell => cell.Index == campaign.Current);
        var proposal = state.Frontier.FindPassingProposal(campaign);
        EvaluatedCell[] cells =
        [
            .. new[] { current, state.Frontier.FindReported(campaign.Current), proposal }.OfType<EvaluatedCell>()
                .DistinctBy(cell => cell.Index)
                .OrderByDescending(cell => cell.Passes),
        ];
        if (state.Evidence.Assumptions is not null || cells.Length == 0 || campaign.CriterionStatistics().Count == 0)
        {
            return null;
        }

        ScreenedCase[] cases = [.. cells.Select(cell =>
            ScreenedCase.Find(campaign, cell, state.Results.First(result => result.Cell == cell.Index)))];
        var paths = PathBudget.GetTotal(campaign, Racing.CountExhaustivePaths(campaign, state.Results));
        return state.Evidence with { Assumptions = Screen(campaign, cases, paths, runner) };
    }

    /// <summary>Screens cases in the given order, as far as the paths suffice.</summary>
    internal static AssumptionScreening Screen(Campaign campaign, ScreenedCase[] cases, long paths, ICaseRunner runner)
    {
        var assumptions = Assumption.FindAll(campaign);
        var varied = Array.FindAll(assumptions, a => PlausibleValues.Get(a.Parameter, a.Value).Length > 0);
        var budget = new PathBudget(runner);
        var effects = new List<MeasuredEffect>();
        var cells = new List<long>();
        var unresolved = new HashSet<Assumption>();
        foreach (var (index, screened) in cases.Index())
        {
            var share = GetShare(cases[index..], paths - budget.Spent);
            if (share >= MinPaths)
            {
                cells.Add(screened.Cell.Index);
                var (found, open) = ScreenCase(screened, varied, budget, share);
                effects.AddRange(found);
                unresolved.UnionWith(open);
            }
        }

        unresolved.ExceptWith(effects.Select(measured => measured.Trial.Assumption));
        var resolved = cells.Count == 0 ? [] : varied.Except(unresolved);

        // The values that the campaign lists are simulated whatever the budget.
        var listed = Assumption.GetListedTrials(campaign);
        MeasuredEffect[] listedEffects = [.. cases.SelectMany(screened => MeasureListed(screened, listed, budget))];
        var untested = Array.FindAll(listed, trial => listedEffects.Count(m => m.Trial == trial) < cases.Length);
        var listedResolved = listed.Select(trial => trial.Assumption).Except(untested.Select(t => t.Assumption));
        effects.AddRange(listedEffects);
        return new AssumptionScreening(CountInputs(resolved.Concat(listedResolved)), SelectEffects(effects))
        {
            InputsEligible = CountInputs(assumptions) + campaign.Assumptions.Count,
            InputsWithoutRange = CountInputs(assumptions) - CountInputs(varied),
            Untested = [.. untested.SelectMany(trial => trial.Overrides)],
            Cells = cells,
            Paths = budget.Spent,
        };
    }

    private static List<MeasuredEffect> MeasureListed(ScreenedCase screened, Trial[] trials, PathBudget budget)
    {
        var plan = new ScenarioPlan(screened.Campaign);
        var valid = Array.FindAll(trials, trial => trial.Assumption.Accepts(trial.Value, plan, screened.Settings));
        return new EffectConfirmation(screened, new EffectScale(screened), budget).MeasureInFull(valid);
    }

    /// <summary>Returns the paths for the first of the remaining cases. A pass gets twice as many as a failure.
    /// </summary>
    private static long GetShare(ScreenedCase[] remaining, long paths)
    {
        static int GetWeight(ScreenedCase screened) => screened.Cell.Passes ? 2 : 1;
        var share = paths * GetWeight(remaining[0]) / remaining.Sum(GetWeight);
        return Math.Min(share, paths - share) < MinPaths ? paths : share;
    }

    private static (List<MeasuredEffect> Effects, Assumption[] Unresolved) ScreenCase(
        ScreenedCase screened, Assumption[] assumptions, PathBudget budget, long paths)
    {
        var end = budget.Spent + paths;
        var plan = new ScenarioPlan(screened.Campaign);
        Trial[] trials = [.. assumptions.SelectMany(assumption => assumption.GetTrials(plan, screened.Settings))];
        var scale = new EffectScale(screened);
        var search = new GroupSearch(screened, scale, budget);
        search.Run(trials, (int)Math.Min(SearchShare * paths / GroupSearch.Paths, int.MaxValue));
        var effects = new EffectConfirmation(screened, scale, budget).Run(search.Candidates, end - budget.Spent, paths);
        var resolved = trials.GroupBy(trial => trial.Assumption)
            .Where(both => both.All(search.Resolved.Contains))
            .Select(both => both.Key);
        return (effects, [.. assumptions.Except(resolved)]);
    }

    private static int CountInputs(IEnumerable<Assumption> assumptions) => assumptions.Sum(a => a.Inputs.Count);

    /// <summary>Returns the most important effect of each of the most important assumptions.</summary>
    private static AssumptionEffect[] SelectEffects(List<MeasuredEffect> effects)
    {
        var ranked = effects
            .OrderByDescending(measured => measured.Effect is { OverturnsVerdict: true, VerdictAfter: Verdict.Fail })
            .ThenByDescending(measured => measured.Effect.OverturnsVerdict)
            .ThenByDescending(measured => measured.Effect.WeakensPass)
            .ThenBy(measured => measured.Effect is { VerdictBefore: Verdict.Fail, VerdictAfter: Verdict.Fail })
            .ThenByDescending(measured => measured.Size);
        var leaders = ranked.DistinctBy(measured => measured.Trial.Assumption).Take(AssumptionScreening.MaxEffects);
        return [.. leaders.Select(measured => measured.Effect)];
    }
}
