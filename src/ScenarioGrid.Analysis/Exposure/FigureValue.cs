using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>A computed figure of an instance.</summary>
/// <param name="Instance">The name of the instance.</param>
/// <param name="Figure">The figure.</param>
/// <param name="Value">The value in base units. It is null if unknown, and infinite if nothing bounds it.</param>
public sealed record FigureValue(string Instance, ExactFigure Figure, double? Value)
{
    /// <summary>The name in limits and objectives, such as "bridge.annualLoss".</summary>
    public string Measure => $"{Instance}.{Figure.Name}";
}
