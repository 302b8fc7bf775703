using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The outcome of a further check of a passing cell.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Holds">True if the pass stands.</param>
/// <param name="NeededHorizon">The horizon in seconds that includes losses which the run omits, or null.</param>
public sealed record CellCheck(long Cell, bool Holds, double? NeededHorizon = null);

/// <summary>The bound on a check that moves on to the next candidate whenever it rejects one.</summary>
internal static class CellChecks
{
    /// <summary>The number of rejections after which only the candidate with the most headroom is tried.</summary>
    public const int MaxRejections = 5;

    /// <summary>Returns the next cell to check, or null if there is none.</summary>
    /// <param name="checks">The checks so far.</param>
    /// <param name="wanted">The cells that need the check if they pass, in order of priority.</param>
    /// <param name="all">All cells.</param>
    public static EvaluatedCell? FindNext(
        this IReadOnlyList<CellCheck> checks, IEnumerable<EvaluatedCell?> wanted, IEnumerable<EvaluatedCell> all)
    {
        bool IsOpen(EvaluatedCell? cell) =>
            cell is { Passes: true, IsTested: true } && checks.All(check => check.Cell != cell.Index);
        var next = wanted.FirstOrDefault(IsOpen);
        return next is not null && checks.Count(check => !check.Holds) >= MaxRejections
            ? all.Where(IsOpen).MaxBy(cell => cell.Margin)
            : next;
    }

    /// <summary>Returns the check that rejects a cell, or null. After the last try, unchecked cells count too.
    /// </summary>
    public static CellCheck? FindRejection(this IReadOnlyList<CellCheck> checks, long cell)
    {
        var hasEnded = checks.SkipLast(1).Count(check => !check.Holds) >= MaxRejections
            && checks.All(check => check.Cell != cell);
        return checks.Where(check => !check.Holds && (hasEnded || check.Cell == cell)).MaxBy(c => c.NeededHorizon ?? 0);
    }
}
