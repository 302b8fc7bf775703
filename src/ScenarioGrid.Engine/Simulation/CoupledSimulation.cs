using System.Collections.Concurrent;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The per-path values of every measure on two grids, indexed by measure and then by path.</summary>
/// <param name="Coarse">The values on the campaign's grid, with the market prices of the finer grid.</param>
/// <param name="Uncoupled">The values on the campaign's grid, with its own market prices, as in a run.</param>
/// <param name="Fine">The values on the finer grid.</param>
/// <param name="Error">The first fault of the simulation, or null. After a fault, the values are incomplete.</param>
public sealed record CoupledPaths(double[][] Coarse, double[][] Uncoupled, double[][] Fine, string? Error);

/// <summary>The simulation of the same market paths on a campaign's grid and on a finer one.</summary>
/// <remarks>
/// Markets are stepped on the finer grid in both simulations (see <see cref="MarketSubsteps"/>). Random numbers that
/// are fixed for a path are also the same. Other instances' random numbers differ wherever the ticks differ. The paths
/// are crude Monte Carlo paths, even if the campaign uses importance splitting. Coupling hides the error of the markets
/// themselves, so a third simulation uses the campaign's grid for all instances.
/// </remarks>
public static class CoupledSimulation
{
    /// <summary>Number of paths stepped together. It lets several workers share the few paths of one case.</summary>
    private const int BlockPaths = 32;

    /// <summary>Simulates some cases on both grids. The results do not depend on the number of workers.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="fineGrid">A refinement of the campaign's grid.</param>
    /// <param name="cases">The settings of each case, as in <see cref="ScenarioPlan.Axes"/>.</param>
    /// <param name="paths">The number of paths.</param>
    /// <param name="options">The number of workers and the cancellation token.</param>
    public static IReadOnlyList<CoupledPaths> Run(
        Campaign campaign, TimeGrid fineGrid, IReadOnlyList<double[]> cases, int paths, ParallelOptions options)
    {
        var crude = campaign with { Paths = paths, InitialPaths = paths, RareEvent = null };
        var coarse = new ScenarioPlan(crude, BlockPaths);
        var fine = new ScenarioPlan(crude with { Grid = fineGrid }, BlockPaths);
        double[][] CreateValues() => [.. campaign.Measures.Select(_ => new double[paths])];
        CoupledPaths[] results =
            [.. cases.Select(_ => new CoupledPaths(CreateValues(), CreateValues(), CreateValues(), null))];
        IEnumerable<Job> CreateJobs(ScenarioPlan plan, TimeGrid? marketGrid, Func<CoupledPaths, double[][]> get) =>
            from number in Enumerable.Range(0, cases.Count)
            from block in Enumerable.Range(0, plan.Blocks)
            select new Job(plan, marketGrid, number, block, get(results[number]));

        // The long jobs come first and are taken one at a time, so that the workers finish together.
        Job[] jobs =
        [
            .. CreateJobs(fine, marketGrid: null, values => values.Fine),
            .. CreateJobs(coarse, fineGrid, values => values.Coarse),
            .. CreateJobs(coarse, marketGrid: null, values => values.Uncoupled),
        ];
        var queue = Partitioner.Create(jobs.AsEnumerable(), EnumerablePartitionerOptions.NoBuffering);
        var errors = new string?[jobs.Length];
        Parallel.ForEach(queue, options, (job, _, index) => errors[index] =
            Simulate(job, cases[job.Case], options.CancellationToken));

        string? FindError(int number) =>
            errors.Where((_, index) => jobs[index].Case == number).FirstOrDefault(error => error is not null);
        return [.. results.Select((pair, number) => pair with { Error = FindError(number) })];
    }

    /// <summary>Simulates one block and returns its fault, or null if there is none.</summary>
    private static string? Simulate(Job job, double[] settings, CancellationToken stop)
    {
        const int TicksPerSlice = 256;
        var plan = job.Plan;
        try
        {
            ScenarioFactory.CheckRules(plan, settings);
            var instances = ScenarioFactory.CreateInstances(plan);
            ScenarioFactory.Bind(plan, settings, instances, plan.GetPaddedPathCount(job.Block));
            var block = new ScenarioBlock(plan, settings, instances)
            {
                Substeps = job.MarketGrid is null ? null : new MarketSubsteps(plan, job.MarketGrid, instances),
            };
            var first = job.Block * BlockPaths;
            block.Start(first);
            while (block.TicksDone < plan.Campaign.Ticks)
            {
                stop.ThrowIfCancellationRequested();
                block.Run(Math.Min(TicksPerSlice, plan.Campaign.Ticks - block.TicksDone));
            }

            block.Read(job.Values, first, Math.Min(BlockPaths, plan.Campaign.Paths - first));
            return null;
        }
        catch (ScenarioFaultException fault)
        {
            return fault.Message;
        }
        catch (Exception exception) when (exception is not (OutOfMemoryException or OperationCanceledException))
        {
            return $"internal-fault: {exception.GetType().Name}: {exception.Message}";
        }
    }

    private sealed record Job(ScenarioPlan Plan, TimeGrid? MarketGrid, int Case, int Block, double[][] Values);
}
