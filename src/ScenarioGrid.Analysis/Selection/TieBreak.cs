namespace ScenarioGrid.Analysis.Selection;

/// <summary>The criteria that decide between nearly equal cells, in order of priority.</summary>
public enum TieBreakCriterion
{
    /// <summary>The cell is clearly better on other objectives.</summary>
    MaterialGain,

    /// <summary>The cell has more headroom to its nearest limit.</summary>
    Headroom,

    /// <summary>The cell changes fewer settings of the current configuration.</summary>
    FewerChanges,

    /// <summary>More of the cell's neighbours in the sweep pass.</summary>
    PassingNeighbours,
}

/// <summary>
/// The reason why a nearly equal cell was preferred to the best balanced one, which is the cell that the
/// <see cref="ChoiceRule"/> ranked first.
/// </summary>
/// <param name="BestBalancedCell">The number of the best balanced cell.</param>
/// <param name="Criterion">The criterion that decided.</param>
public sealed record TieBreak(long BestBalancedCell, TieBreakCriterion Criterion);
