using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The per-path values of some measures on two grids, indexed by measure and then by path.</summary>
/// <param name="Coarse">The values on the campaign's grid, with the market prices of the finer grid.</param>
/// <param name="Uncoupled">The values on the campaign's grid, with its own market prices, as in a run.</param>
/// <param name="Fine">The values on the finer grid.</param>
/// <param name="Error">The first fault of the simulation, or null. After a fault, the values are incomplete.</param>
public sealed record CoupledPaths(double[][] Coarse, double[][] Uncoupled, double[][] Fine, string? Error);

/// <summary>A case to simulate on two grids.</summary>
/// <param name="Request">The settings, overrides and number of paths.</param>
/// <param name="Grid">The case's own grid.</param>
/// <param name="FineGrid">A refinement of that grid.</param>
public sealed record CoupledCase(CaseRequest Request, TimeGrid Grid, TimeGrid FineGrid);

/// <summary>The simulation of the same market paths on a campaign's grid and on a finer one.</summary>
/// <remarks>
/// Markets are stepped on the finer grid in both simulations (see <see cref="MarketSubsteps"/>). Random numbers that
/// are fixed for a path are also the same. Other instances' random numbers differ wherever the ticks differ. Coupling
/// hides the error of the markets themselves, so a third simulation uses the campaign's grid for all instances.
/// </remarks>
public static class CoupledSimulation
{
    /// <summary>Number of paths of a request. Smaller blocks occupy more workers, but cost more per path.</summary>
    public const int BlockPaths = 16;

    /// <summary>Simulates some cases on both grids, in one batch.</summary>
    /// <param name="cases">The cases.</param>
    /// <param name="measures">The indices of the measures to return.</param>
    /// <param name="runner">The executor of the campaign's cases.</param>
    public static IReadOnlyList<CoupledPaths> Run(IReadOnlyList<CoupledCase> cases, int[] measures, ICaseRunner runner)
    {
        CaseRequest Create(CoupledCase coupled, TimeGrid grid, TimeGrid? marketGrid = null) => coupled.Request with
        {
            KeepsTimeGrid = true,
            Block = new BlockRequest(measures) { Grid = grid, MarketGrid = marketGrid },
        };

        // The long requests come first, so that the workers finish together.
        CaseRequest[] requests =
        [
            .. cases.Select(c => Create(c, c.FineGrid)),
            .. cases.Select(c => Create(c, c.Grid, c.FineGrid)),
            .. cases.Select(c => Create(c, c.Grid)),
        ];
        var paths = CellPaths.Simulate(requests, BlockPaths, runner);
        return [.. cases.Select((_, i) => Combine(paths[i], paths[cases.Count + i], paths[2 * cases.Count + i]))];
    }

    private static CoupledPaths Combine(CellPaths fine, CellPaths coarse, CellPaths uncoupled) =>
        new(coarse.FinalValues, uncoupled.FinalValues, fine.FinalValues, fine.Error ?? coarse.Error ?? uncoupled.Error);
}
