using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>A case whose own components determine its time grid.</summary>
/// <param name="Settings">The values of the swept axes, followed by those of the uncertainties in a stress case.
/// </param>
/// <param name="Paths">The number of paths of the case.</param>
internal sealed record ProbedCase(double[] Settings, int Paths)
{
    /// <summary>The size of the case's first block, including padding.</summary>
    public int BlockPaths =>
        Math.Min((Paths + Vec.MaxWidth - 1) / Vec.MaxWidth * Vec.MaxWidth, ScenarioPlan.DefaultBlockPaths);
}
