using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The configurations that differ only in <see cref="Campaign.SweptCap"/>, by ascending cap.</summary>
public sealed class CapLadder
{
    /// <param name="cells">All evaluated cells.</param>
    /// <param name="axis">The index of the cap among their settings.</param>
    public CapLadder(IReadOnlyList<EvaluatedCell> cells, int axis)
    {
        var swept = cells.FirstOrDefault(cell => cell.IsSwept);
        bool IsStep(EvaluatedCell cell) => cell.Settings[axis] < Quantity.None
            && cell.Settings.Index().All(other => other.Index == axis || other.Item == swept?.Settings[other.Index]);
        Steps = [.. cells.Where(IsStep).OrderBy(cell => cell.Settings[axis])];
    }

    /// <summary>The configurations. One without a cap is not among them, because it is not filled.</summary>
    public IReadOnlyList<EvaluatedCell> Steps { get; }

    /// <summary>The end of the first run of caps that hold, or null if none holds.</summary>
    public EvaluatedCell? LargestSafe => Steps.SkipWhile(cell => !cell.MeetsLimits)
        .TakeWhile(cell => cell is { MeetsLimits: true, IsConditional: false, HiddenLoss: null })
        .LastOrDefault(cell => cell.IsTested);
}
