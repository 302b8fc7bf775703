using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The return of cells that a shortlist has left out, once the choice is compared with them.</summary>
/// <remarks>Their results are read from the sweep and kept in the evidence, so no reader has to look for them.
/// </remarks>
/// <param name="readSwept">Returns the result of any cell of the sweep, or is null if no cell was left out.</param>
/// <param name="findsNeighbours">
/// True for the neighbours of the reported cell. False for its reverted changes and its next step.
/// </param>
internal sealed class RecallStep(Func<long, CellResult>? readSwept, bool findsNeighbours) : IDecisionStep
{
    /// <summary>The number of cells that may return for each axis (assumed).</summary>
    /// <remarks>Such a cell can become the recommendation, which then has neighbours of its own.</remarks>
    private const int MaxCellsPerAxis = 32;

    /// <summary>The cells that were read on the way to a failure, and whether they fail.</summary>
    private readonly Dictionary<long, bool> _fails = [];

    /// <inheritdoc/>
    public string Name => "compared configurations";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var recalled = state.Evidence.Recalled;
        if (readSwept is null || recalled.Count >= MaxCellsPerAxis * state.Grid.Axes.Count)
        {
            return null;
        }

        var needed = findsNeighbours
            ? FindNeighbours(state)
            : (state.Frontier.Recommendation?.MissingSettings ?? []).Select(state.Grid.Find).OfType<long>();
        var missing = needed.Except(state.Results.Select(result => result.Cell)).Order().Select(readSwept).ToList();
        return missing.Count == 0 ? null : state.Evidence with { Recalled = [.. recalled, .. missing] };
    }

    /// <summary>Returns the adjacent cells, and the point on each side at which the limits begin to fail.</summary>
    private IEnumerable<long> FindNeighbours(DecisionState state)
    {
        if (state.Frontier.FindReported(state.Campaign.Current) is not { } centre)
        {
            return [];
        }

        foreach (var cell in state.Frontier.Cells)
        {
            _fails[cell.Index] = cell.Verdict == Verdict.Fail;
        }

        IEnumerable<long> Select(List<long> side)
        {
            var failure = side.FindIndex(cell => Fails(state, cell));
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

    private bool Fails(DecisionState state, long cell)
    {
        if (!_fails.TryGetValue(cell, out var fails))
        {
            var result = readSwept!(cell);
            fails = result.Error is null
                && Frontier.EvaluateCell(state.Campaign, state.Grid, result).Verdict == Verdict.Fail;
            _fails[cell] = fails;
        }

        return fails;
    }
}
