using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>An exact figure of one asset before and after a proposal. An unknown value is null.</summary>
/// <param name="Figure">The figure.</param>
/// <param name="Asset">The asset.</param>
/// <param name="Current">The value under the current terms.</param>
/// <param name="Proposed">The value under the proposed terms.</param>
public sealed record ComparedFigure(ReserveFigure Figure, BookAsset Asset, double? Current, double? Proposed)
{
    /// <summary>True if the values differ by more than rounding.</summary>
    public bool Differs => Current is { } from && Proposed is { } to ? !Axis.IsSame(from, to) : Current != Proposed;
}
