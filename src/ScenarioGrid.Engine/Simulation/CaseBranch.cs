using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The last ticks of a case, which branch off from the simulation of its continuation.</summary>
/// <remarks>
/// <para>
/// The continuation is only observed. The case is restored from its checkpoint into new instances, finished and stored.
/// Otherwise nothing is stored, and the request for the case simulates it from the start.
/// </para>
/// <para>
/// A branch needs built-in kinds, which are tested to keep their state in lanes. No component may have asked when the
/// scenario ends. The first tick is simulated on both sides, and must give the same bits in every lane.
/// </para>
/// </remarks>
/// <param name="origin">The case.</param>
/// <param name="store">The store that receives its values.</param>
internal sealed class CaseBranch(ShorterCase origin, SimulationStore store)
{
    /// <summary>The common tick, and the two closing ticks.</summary>
    private const int OwnTicks = 3;

    private const string BuiltInAssembly = "ScenarioGrid.Models";

    /// <summary>The size of the lanes of all named cases above which they are not copied.</summary>
    private const long MaxBytes = 16 << 20;

    private readonly List<Fork> _forks = [];
    private long _bytes;

    /// <summary>Takes checkpoints of a named case of the continuation. Its only block must not have started.</summary>
    public void Observe(ScenarioBlock block, int namedCase)
    {
        _bytes += block.Instances.Sum(instance => instance.Bytes);
        if (_bytes > MaxBytes || !block.Instances.All(IsBuiltIn))
        {
            return;
        }

        var endWasRead = new StrongBox<bool>();
        BlockCheckpoint? start = null;
        block.EndWasRead = endWasRead;
        block.AfterTick = index =>
        {
            var remaining = origin.Ticks - (index + 1);
            if (remaining == OwnTicks && !endWasRead.Value)
            {
                start = block.Save(ticksDone: index + 1);
            }
            else if (remaining == OwnTicks - 1 && !endWasRead.Value && start is not null)
            {
                _forks.Add(new Fork(namedCase, block.Paths, start, block.Save(ticksDone: index + 1)));
            }
        };
    }

    /// <summary>Finishes and stores the first paths of the case. The continuation must have ended without a fault.
    /// </summary>
    /// <returns>The path-ticks that were simulated.</returns>
    public long Finish(int paths)
    {
        try
        {
            return _forks.Count > 0 && TryStore(paths) ? OwnTicks * _forks[0].PaddedPaths : 0;
        }
        catch (Exception exception) when (CellRunner.IsFault(exception))
        {
            // The fault is not the continuation's. The request for the case will find and report it.
            return 0;
        }
    }

    private static bool IsBuiltIn(Instance instance) => instance.Kind.Type.Assembly.GetName().Name == BuiltInAssembly;

    private bool TryStore(int paths)
    {
        var plan = origin.CreatePlan();
        var settings = plan.Cells.Settings(0);
        var columns = plan.GetColumns(settings);
        var simulated = columns.GetCase(settings);
        if (plan.Campaign.Ticks != origin.Ticks || simulated.ComputeKey() is not { } key || store.Contains(key))
        {
            return false;
        }

        double[][] values = [.. Enumerable.Range(0, columns.Count).Select(_ => new double[paths])];
        foreach (var fork in _forks)
        {
            if (Simulate(simulated, fork, paths) is not { } block)
            {
                return false;
            }

            block.ReadPorts(values, first: 0, paths);
        }

        int[] namedCases = [.. _forks.Select(fork => fork.NamedCase)];
        columns.Add(store, key, firstPath: 0, Array.ConvertAll(values, column => column.AsMemory()), namedCases);
        return true;
    }

    /// <summary>Returns the block of a named case after its last tick, or null if it departs from the continuation.
    /// </summary>
    private static ScenarioBlock? Simulate(SimulatedCase simulated, Fork fork, int paths)
    {
        var plan = simulated.Plan.InCase(fork.NamedCase);
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.Bind(plan, simulated.Settings, instances, fork.PaddedPaths);
        var block = new ScenarioBlock(plan, simulated.Settings, instances) { CellPathCount = paths };
        block.Start(firstPath: 0);
        block.MarkReadOutputs();
        if (!block.TryRestore(fork.Start))
        {
            return null;
        }

        block.Run(1);
        if (!instances.Zip(fork.Expected.Lanes).All(pair => pair.First.Save().SequenceEqual(pair.Second)))
        {
            return null;
        }

        block.Run(OwnTicks - 1);
        return block;
    }

    /// <summary>The states of a named case before and after the last tick that both sides have in common.</summary>
    private sealed record Fork(int NamedCase, int PaddedPaths, BlockCheckpoint Start, BlockCheckpoint Expected);
}
