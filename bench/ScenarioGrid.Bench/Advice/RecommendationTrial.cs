using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Bench.Advice;

/// <summary>An out-of-sample evaluation of one campaign's recommendation.</summary>
/// <param name="Campaign">The campaign that produced the recommendation.</param>
/// <param name="Recommendation">The recommendation.</param>
/// <param name="BaseCaseRecommendation">The recommendation based on the base case alone.</param>
/// <param name="Cases">The held-out stress cases in which at least one configuration passes.</param>
/// <param name="Scores">The score of every configuration in each of those cases.</param>
/// <param name="InfeasibleCaseCount">Number of cases omitted because no configuration passes.</param>
public sealed record RecommendationTrial(
    Campaign Campaign, Recommendation Recommendation, Recommendation BaseCaseRecommendation,
    IReadOnlyList<HeldOutCase> Cases,
    IReadOnlyList<double[]> Scores, int InfeasibleCaseCount)
{
    /// <summary>Initial number of paths in a held-out case. Clear failures are not sampled further.</summary>
    private const int PathsFirst = 64;

    /// <summary>Mean score of each configuration.</summary>
    public double[] MeanScores { get; } = Scores.Count == 0 ? []
        : [.. Scores[0].Select((_, design) => Scores.Average(w => w[design]))];

    /// <summary>Runs a campaign and scores every configuration in held-out stress cases.</summary>
    /// <param name="campaign">A campaign with limits, objectives and a full grid.</param>
    /// <param name="paths">Number of paths per held-out case.</param>
    /// <param name="caseCount">Number of stress cases to draw.</param>
    /// <param name="seed">Seed for the stress cases and their paths.</param>
    public static RecommendationTrial Evaluate(Campaign campaign, int paths, int caseCount, ulong seed)
    {
        var plan = new ScenarioPlan(campaign);
        var results = Run(plan);
        var baseCase = campaign with { StressCases = StressCaseSet.None };
        var cases = new List<HeldOutCase>();
        var scores = new List<double[]>();
        var infeasible = 0;
        foreach (var stressCase in HeldOutCases.Draw(campaign, caseCount, seed))
        {
            var stressed = baseCase with
            {
                Seed = seed, Paths = Math.Min(paths, campaign.Paths), InitialPaths = PathsFirst,
                Sweep = campaign.Sweep with { Axes = [.. campaign.Sweep.Axes, .. stressCase.Axes] },
            };
            if (ConfigurationScores.Compute(
                [.. Run(new ScenarioPlan(stressed)).Select(r => GetCosts(stressed, r))]) is { } caseScores)
            {
                cases.Add(stressCase);
                scores.Add(caseScores);
            }
            else
            {
                infeasible++;
            }
        }

        return new RecommendationTrial(campaign, Frontier.Compute(campaign, plan.Cells, results).Recommendation!,
            Frontier.Compute(baseCase, plan.Cells, results.Select(r => r with { StressCases = [] })).Recommendation!,
            cases, scores, infeasible);
    }

    /// <summary>Returns the objectives as costs to minimise, or null if an estimate violates a limit.</summary>
    private static double[]? GetCosts(Campaign campaign, CellResult result)
    {
        if (result.Error is not null)
        {
            return null;
        }

        Estimate[] estimates = [.. campaign.CriterionStatistics().Select(
            j => result.At(j.Measure, j.Statistic, campaign.Statistics.Count))];
        return StressCaseVerdict.Evaluate(campaign, estimates).All(t => t.EstimateViolation == 0)
            ? ObjectiveMatrix.ToMinimisation([.. campaign.Objectives.Select((_, j) => estimates[j].Value)],
                [.. campaign.Objectives.Select(o => o.Maximise ? Direction.Maximise : Direction.Minimise)], 0)
            : null;
    }

    /// <summary>Runs all cells in parallel and returns the results in cell order.</summary>
    private static CellResult[] Run(ScenarioPlan plan)
    {
        var results = new CellResult[plan.Cells.Count];
        Parallel.For(0, results.Length, cell => results[cell] = CellRunner.Run(plan, [cell])[0]);
        return results;
    }
}
