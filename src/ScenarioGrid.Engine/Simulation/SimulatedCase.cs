using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>One case as it is simulated, which is without the axes that change nothing in it.</summary>
/// <param name="variant">What it shares with the cases that have the same axes.</param>
/// <param name="settings">The values of those axes.</param>
internal sealed class SimulatedCase(SimulatedCase.Variant variant, double[] settings)
{
    /// <summary>The plan whose measures are the <see cref="SimulatedColumns"/>.</summary>
    public ScenarioPlan Plan => variant.Plan.Value;

    /// <summary>The settings for that plan.</summary>
    public double[] Settings => settings;

    /// <summary>Returns the key of the case, or null if it has none.</summary>
    public SimulationKey? ComputeKey() => variant.Key.Value?.Add(settings);

    /// <summary>The plan and the key of a <see cref="SimulationInput"/>.</summary>
    internal sealed record Variant(Lazy<ScenarioPlan> Plan, Lazy<SimulationKey?> Key);
}
