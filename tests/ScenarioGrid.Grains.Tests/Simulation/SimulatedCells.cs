using ScenarioGrid.Bench;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>The results of simulated cells.</summary>
public static class SimulatedCells
{
    /// <summary>Number of cells in 10,000 that fail, throw, hang and crash the process, in that order.</summary>
    private static readonly int[] FailureRates = [100, 60, 25, 25];

    /// <summary>A result of the engine. A decision can assess only results that have its shape.</summary>
    private static readonly Lazy<CellResult> RealResult = new(() =>
        CellRunner.Run(new ScenarioPlan(ReferenceCampaign.Read(CreateScenario(paths: 16))))[0]);

    /// <summary>Returns the reference campaign with a <see cref="SpareComponent"/> to sweep.</summary>
    public static string CreateScenario(int paths) => ReferenceCampaign.Text(paths, skipIdle: false)
        .Replace("    pool:", "    spare: {kind: test-spare}\n    pool:", StringComparison.Ordinal);

    public static CellBehaviour GetBehaviour(ulong seed, long cell, SimulationOptions options)
    {
        if (!options.MayFail)
        {
            // The tens digit of a campaign's seed is the number of its client.
            var isFirstClient = seed / 10 % 10 == 1;
            return isFirstClient && cell == options.PoisonCell ? CellBehaviour.Crashes : CellBehaviour.Succeeds;
        }

        var draw = (int)(Mix(seed, cell) % 10_000);
        for (var behaviour = 0; behaviour < FailureRates.Length; behaviour++)
        {
            draw -= FailureRates[behaviour];
            if (draw < 0)
            {
                var drawn = (CellBehaviour)(behaviour + 1);
                return drawn is CellBehaviour.Crashes or CellBehaviour.Hangs && !options.MayKill
                    ? CellBehaviour.Succeeds
                    : drawn;
            }
        }

        return CellBehaviour.Succeeds;
    }

    public static CellResult GetResult(ulong seed, long cell, SimulationOptions options)
    {
        if (GetBehaviour(seed, cell, options) != CellBehaviour.Succeeds)
        {
            return new CellResult(cell, [], "failed");
        }

        var estimate = new Estimate(Mix(seed, cell) >> 12, 0, 1, 0.5, 16);
        return options.Cases > 0
            ? RealResult.Value with { Cell = cell, Estimates = [estimate, .. RealResult.Value.Estimates.Skip(1)] }
            : new CellResult(cell, [.. Enumerable.Repeat(estimate, options.EstimatesPerCell)], null);
    }

    /// <summary>Returns true if a faulty silo gets this cell wrong. The outcome is deterministic.</summary>
    public static bool IsWrong(Node node, ulong seed, long cell) =>
        // The second character of a node's name is the number of its machine.
        Mix(seed + node.Name[1], cell) < node.WrongShare * ulong.MaxValue;

    /// <summary>Hashes a seed and a cell to a pseudo-random number, with the mixing function of SplitMix64.</summary>
    private static ulong Mix(ulong seed, long cell)
    {
        var x = seed * 0x9E3779B97F4A7C15 + (ulong)cell * 0xBF58476D1CE4E5B9;
        x = (x ^ (x >> 30)) * 0xBF58476D1CE4E5B9;
        x = (x ^ (x >> 27)) * 0x94D049BB133111EB;
        return x ^ (x >> 31);
    }
}
