using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Bench.Advice;

/// <summary>What the advice of one campaign is worth in worlds that it was not chosen in.</summary>
/// <param name="Campaign">The campaign as it was run to choose.</param>
/// <param name="Recommendation">What the product recommends.</param>
/// <param name="Expected">What it would recommend if nothing could come but the scenario as written.</param>
/// <param name="Worlds">The worlds in which any design passes.</param>
/// <param name="Worths">For each of these the worth of every design.</param>
/// <param name="Hopeless">Worlds in which no design passes: they are left out.</param>
public sealed record Trial(
    Campaign Campaign, Recommendation Recommendation, Recommendation Expected, IReadOnlyList<HeldOutWorld> Worlds,
    IReadOnlyList<double[]> Worths, int Hopeless)
{
    /// <summary>Paths with which a design begins in a held-out world: what surely fails there needs no more.</summary>
    private const int PathsFirst = 64;

    /// <summary>Mean worth of each design.</summary>
    public double[] Means { get; } = Worths.Count == 0 ? []
        : [.. Worths[0].Select((_, design) => Worths.Average(w => w[design]))];

    /// <summary>Runs a campaign, takes its advice, and judges every design in worlds drawn for it.</summary>
    /// <param name="campaign">A campaign with thresholds, objectives and a full grid.</param>
    /// <param name="paths">Paths in a held-out world.</param>
    /// <param name="worlds">Number of worlds to draw.</param>
    /// <param name="seed">Seed of the worlds and of their paths.</param>
    public static Trial Of(Campaign campaign, int paths, int worlds, ulong seed)
    {
        var plan = new ScenarioPlan(campaign);
        var results = Run(plan);
        var expected = campaign with { Worlds = Engine.Campaigns.Worlds.None };
        var (held, worths, hopeless) = (new List<HeldOutWorld>(), new List<double[]>(), 0);
        foreach (var world in HeldOutWorlds.Draw(campaign, worlds, seed))
        {
            var there = expected with
            {
                Seed = seed, Paths = Math.Min(paths, campaign.Paths), PathsFirst = PathsFirst,
                Sweep = campaign.Sweep with { Axes = [.. campaign.Sweep.Axes, .. world.Axes] },
            };
            if (Worth.Of([.. Run(new ScenarioPlan(there)).Select(r => CostsOf(there, r))]) is { } worth)
            {
                held.Add(world);
                worths.Add(worth);
            }
            else
            {
                hopeless++;
            }
        }

        return new Trial(campaign, Frontier.Of(campaign, plan.Cells, results).Recommendation!,
            Frontier.Of(expected, plan.Cells, results.Select(r => r with { Worlds = [] })).Recommendation!,
            held, worths, hopeless);
    }

    /// <summary>The objectives of a design, less being better; null where a threshold fails by its estimate.</summary>
    private static double[]? CostsOf(Campaign campaign, CellResult result)
    {
        if (result.Error is not null)
        {
            return null;
        }

        Estimate[] judged = [.. campaign.Judged().Select(
            j => result.At(j.Measure, j.Statistic, campaign.Statistics.Count))];
        return WorldVerdict.Of(campaign, judged).All(t => t.ValueMiss == 0)
            ? Rows.Minimised([.. campaign.Objectives.Select((_, j) => judged[j].Value)],
                [.. campaign.Objectives.Select(o => o.Maximise ? Direction.Maximise : Direction.Minimise)], 0)
            : null;
    }

    /// <summary>All cells by number, on all cores.</summary>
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
