using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Bench.Advice;

/// <summary>An out-of-sample evaluation of one campaign's recommendation.</summary>
/// <param name="Campaign">The campaign that produced the recommendation.</param>
/// <param name="Recommendation">The recommendation.</param>
/// <param name="Expected">The recommendation based on the base case alone.</param>
/// <param name="Worlds">The held-out stress cases in which at least one configuration passes.</param>
/// <param name="Worths">The score of every configuration in each of those cases.</param>
/// <param name="Hopeless">Number of cases omitted because no configuration passes.</param>
public sealed record Trial(
    Campaign Campaign, Recommendation Recommendation, Recommendation Expected, IReadOnlyList<HeldOutWorld> Worlds,
    IReadOnlyList<double[]> Worths, int Hopeless)
{
    /// <summary>Initial number of paths in a held-out case. Clear failures are not sampled further.</summary>
    private const int PathsFirst = 64;

    /// <summary>Mean score of each configuration.</summary>
    public double[] Means { get; } = Worths.Count == 0 ? []
        : [.. Worths[0].Select((_, design) => Worths.Average(w => w[design]))];

    /// <summary>Runs a campaign and scores every configuration in held-out stress cases.</summary>
    /// <param name="campaign">A campaign with limits, objectives and a full grid.</param>
    /// <param name="paths">Number of paths per held-out case.</param>
    /// <param name="caseCount">Number of stress cases to draw.</param>
    /// <param name="seed">Seed for the stress cases and their paths.</param>
    public static Trial Of(Campaign campaign, int paths, int caseCount, ulong seed)
    {
        var plan = new ScenarioPlan(campaign);
        var results = Run(plan);
        var baseCase = campaign with { Worlds = Engine.Campaigns.Worlds.None };
        var (cases, scores, infeasible) = (new List<HeldOutWorld>(), new List<double[]>(), 0);
        foreach (var stressCase in HeldOutWorlds.Draw(campaign, caseCount, seed))
        {
            var stressed = baseCase with
            {
                Seed = seed, Paths = Math.Min(paths, campaign.Paths), PathsFirst = PathsFirst,
                Sweep = campaign.Sweep with { Axes = [.. campaign.Sweep.Axes, .. stressCase.Axes] },
            };
            if (Worth.Of([.. Run(new ScenarioPlan(stressed)).Select(r => GetCosts(stressed, r))]) is { } caseScores)
            {
                cases.Add(stressCase);
                scores.Add(caseScores);
            }
            else
            {
                infeasible++;
            }
        }

        return new Trial(campaign, Frontier.Of(campaign, plan.Cells, results).Recommendation!,
            Frontier.Of(baseCase, plan.Cells, results.Select(r => r with { Worlds = [] })).Recommendation!,
            cases, scores, infeasible);
    }

    /// <summary>Returns the objectives as costs to minimise, or null if an estimate violates a limit.</summary>
    private static double[]? GetCosts(Campaign campaign, CellResult result)
    {
        if (result.Error is not null)
        {
            return null;
        }

        Estimate[] estimates = [.. campaign.Judged().Select(
            j => result.At(j.Measure, j.Statistic, campaign.Statistics.Count))];
        return WorldVerdict.Of(campaign, estimates).All(t => t.ValueMiss == 0)
            ? Rows.Minimised([.. campaign.Objectives.Select((_, j) => estimates[j].Value)],
                [.. campaign.Objectives.Select(o => o.Maximise ? Direction.Maximise : Direction.Minimise)], 0)
            : null;
    }

    /// <summary>Runs all cells in parallel and returns the results in cell order.</summary>
    private static CellResult[] Run(ScenarioPlan plan)
    {
        var results = new CellResult[plan.Cells.Count];
        var next = -1L;
        Parallel.For(0, Environment.ProcessorCount, _ =>
        {
            var instances = ScenarioFactory.Instances(plan);
            while (Interlocked.Increment(ref next) is var cell && cell < results.Length)
            {
                var runner = new CellRunner(plan, instances, [cell]);
                while (!runner.IsDone)
                {
                    runner.Advance(CellRunner.WindowOf(plan));
                }

                results[cell] = runner.TakeResults()[0];
            }
        });
        return results;
    }
}
