using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The return of cells that a shortlist has left out, once the choice is compared with them.</summary>
/// <remarks>Their results are read from the sweep and kept in the evidence, so no reader has to look for them.
/// </remarks>
/// <param name="readSwept">Returns the result of any cell of the sweep, or is null if no cell was left out.</param>
/// <param name="isFinal">
/// False for the cells on which the choice depends: its reverted changes, its next step, and the end of a cap ladder.
/// True for those that are needed once it is checked: the caps between it and a rejected one, and its neighbours.
/// </param>
internal sealed class RecallStep(Func<long, CellResult>? readSwept, bool isFinal) : IDecisionStep
{
    /// <summary>The number of cells that may return for each axis (assumed).</summary>
    /// <remarks>Such a cell can become the recommendation, which then has neighbours of its own.</remarks>
    private const int MaxCellsPerAxis = 64;

    /// <summary>The verdicts of the cells that were passed on the way along an axis. An error has none.</summary>
    private readonly Dictionary<long, (bool Fails, bool Holds)> _verdicts = [];

    /// <inheritdoc/>
    public string Name => "compared configurations";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        if (readSwept is null)
        {
            return null;
        }

        foreach (var cell in state.Frontier.Cells)
        {
            _verdicts[cell.Index] = (cell.Verdict == Verdict.Fail, cell.MeetsLimits);
        }

        var present = state.Results.Select(result => result.Cell).ToHashSet();
        var recalled = state.Evidence.Recalled;

        // A gap in a cap ladder would change the recommendation, so it is filled regardless of the number of cells.
        List<long> missing = [.. FindLadderSteps(state, present).Except(present)];
        if (missing.Count == 0 && recalled.Count < MaxCellsPerAxis * state.Grid.Axes.Count)
        {
            var settings = state.Frontier.Recommendation?.MissingSettings ?? [];
            var needed = isFinal ? FindNeighbours(state) : settings.Select(state.Grid.Find).OfType<long>();
            missing = [.. needed.Except(present)];
        }

        return missing.Count == 0
            ? null
            : state.Evidence with { Recalled = [.. recalled, .. missing.Order().Select(readSwept)] };
    }

    /// <summary>Returns the caps that give the shortlist the same largest safe cap as the whole ladder.</summary>
    private IEnumerable<long> FindLadderSteps(DecisionState state, HashSet<long> present)
    {
        if (state.Campaign.SweptCap is not { } axis || new CapLadder(state.Frontier.Cells, axis) is not
            { Steps: [var lowest, ..] } ladder)
        {
            return [];
        }

        if (isFinal)
        {
            // Each cap is checked before the next is tried, so halving the gap needs the fewest checks.
            var above = ladder.LargestSafe is { } largest ? ListSide(state, largest.Settings, axis, 1) : [];
            var gap = above.FindIndex(present.Contains);
            return gap > 0 ? [above[gap / 2]] : [];
        }

        double[] below = [.. lowest.Settings];
        below[axis] = double.NegativeInfinity;
        var fromFirstSafe = ListSide(state, below, axis, 1).SkipWhile(cell => !GetVerdict(state, cell).Holds).ToList();
        var end = fromFirstSafe.FindIndex(cell => !GetVerdict(state, cell).Holds);
        return [.. fromFirstSafe.Take(1), .. end < 0 ? fromFirstSafe.TakeLast(1) : [fromFirstSafe[end]]];
    }

    /// <summary>Returns the adjacent cells, and the point on each side at which the limits begin to fail.</summary>
    private IEnumerable<long> FindNeighbours(DecisionState state)
    {
        if (state.Frontier.FindReported(state.Campaign.Current) is not { } centre)
        {
            return [];
        }

        IEnumerable<long> Select(List<long> side)
        {
            var failure = side.FindIndex(cell => GetVerdict(state, cell).Fails);
            var holding = failure < 0 ? side : side[..failure];
            return [.. side.Take(1), .. holding.TakeLast(1), .. side.Skip(holding.Count).Take(1)];
        }

        var sides = from axis in Enumerable.Range(0, state.Grid.Axes.Count)
                    from direction in (int[])[-1, 1]
                    select ListSide(state, centre.Settings, axis, direction);
        return sides.SelectMany(Select);
    }

    /// <summary>Returns the cells that differ from some settings only in one direction, nearest first.</summary>
    private static List<long> ListSide(DecisionState state, double[] centre, int axis, int direction)
    {
        var swept = state.Grid.Axes[axis];
        var values = Enumerable.Range(0, swept.Levels).Select(swept.Value)
            .Where(value => value.CompareTo(centre[axis]) == direction).OrderBy(value => direction * value);
        double[] Move(double value) => [.. centre.Select((own, index) => index == axis ? value : own)];
        return [.. values.Select(Move).Select(state.Grid.Find).OfType<long>()];
    }

    private (bool Fails, bool Holds) GetVerdict(DecisionState state, long cell)
    {
        if (!_verdicts.TryGetValue(cell, out var verdict))
        {
            var result = readSwept!(cell);
            var evaluated = result.Error is null ? Frontier.EvaluateCell(state.Campaign, state.Grid, result) : null;
            verdict = (evaluated?.Verdict == Verdict.Fail, evaluated?.MeetsLimits == true);
            _verdicts[cell] = verdict;
        }

        return verdict;
    }
}
