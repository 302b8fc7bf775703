using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The recorder of the log returns that the markets of a campaign produce.</summary>
internal static class SimulatedReturns
{
    /// <summary>Returns for each market the return of every tick, one path after another.</summary>
    /// <param name="campaign">A campaign whose paths are a multiple of <see cref="PathTrace.BlockPaths"/>.</param>
    /// <param name="markets">The names of the markets.</param>
    /// <param name="stop">Cancels the simulation.</param>
    public static double[][] Record(Campaign campaign, string[] markets, CancellationToken stop)
    {
        var plan = new ScenarioPlan(campaign);
        var returns = Array.ConvertAll(markets, _ => new double[campaign.Paths * campaign.Ticks]);
        var sources = Array.ConvertAll(markets, name => FindPrice(campaign, name));
        for (var firstPath = 0; firstPath < campaign.Paths; firstPath += PathTrace.BlockPaths)
        {
            stop.ThrowIfCancellationRequested();
            var previous = Array.ConvertAll(sources, s => Enumerable.Repeat(s.Spot, PathTrace.BlockPaths).ToArray());
            var offset = firstPath * campaign.Ticks;
            PathTrace.Replay(plan, cell: 0, firstPath, (instances, _, tick) =>
            {
                for (var market = 0; market < sources.Length; market++)
                {
                    var prices = instances[sources[market].Instance].Lanes[sources[market].Port][0].Span;
                    for (var lane = 0; lane < PathTrace.BlockPaths; lane++)
                    {
                        var logReturn = LaneMath.Log(prices[lane] / previous[market][lane]);
                        returns[market][offset + lane * campaign.Ticks + tick] = logReturn;
                        previous[market][lane] = prices[lane];
                    }
                }
            });
        }

        return returns;
    }

    private static PriceSource FindPrice(Campaign campaign, string market)
    {
        var (instance, spec) = campaign.Instances.Index().Single(pair => pair.Item.Name == market);
        var port = spec.Kind.Ports.Index().Single(pair => pair.Item.Name == WellKnownNames.Ports.Price).Index;
        var spot = spec.Kind.Parameters.Index().Single(pair => pair.Item.Name == "spot").Index;
        return new PriceSource(instance, port, spec.Values[spot]);
    }

    private sealed record PriceSource(int Instance, int Port, double Spot);
}
