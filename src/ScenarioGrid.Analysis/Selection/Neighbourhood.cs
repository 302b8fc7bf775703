using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>
/// An index of adjacent cells in a sweep. Two cells are adjacent if they differ in only one parameter, and no cell lies
/// between them along it.
/// </summary>
internal sealed class Neighbourhood
{
    /// <summary>For each parameter, the cells sorted by all other parameters and then by that one.</summary>
    private readonly EvaluatedCell[][] _lines;

    public Neighbourhood(IReadOnlyList<EvaluatedCell> cells, int parameters) =>
        _lines = [.. Enumerable.Range(0, parameters)
            .Select(p => cells.Where(c => c.IsSwept).Order(CreateComparer(p)).ToArray())];

    /// <summary>Returns the next lower and next higher cell along a parameter, if they exist.</summary>
    public IEnumerable<EvaluatedCell> GetNeighbours(EvaluatedCell cell, int parameter)
    {
        var line = _lines[parameter];
        var order = CreateComparer(parameter);
        var place = Array.BinarySearch(line, cell, order);
        var above = place < 0 ? ~place : place;
        var below = above - 1;

        // A sampled design can contain duplicate settings after rounding.
        while (below >= 0 && order.Compare(line[below], cell) == 0)
        {
            below--;
        }

        while (above < line.Length && order.Compare(line[above], cell) == 0)
        {
            above++;
        }

        bool DiffersInOtherParameter(EvaluatedCell other) =>
            other.Settings.Where((setting, p) => p != parameter && setting != cell.Settings[p]).Any();
        return new[] { below, above }
            .Where(i => i >= 0 && i < line.Length && !DiffersInOtherParameter(line[i]))
            .Select(i => line[i]);
    }

    /// <summary>
    /// Counts the passing neighbours along the given parameters. A missing neighbour at the edge of the grid does not
    /// count as passing.
    /// </summary>
    public int CountPassingNeighbours(EvaluatedCell cell, IEnumerable<int> parameters) =>
        parameters.Sum(p => GetNeighbours(cell, p).Count(c => c.MeetsLimits));

    private static Comparer<EvaluatedCell> CreateComparer(int parameter) => Comparer<EvaluatedCell>.Create((a, b) =>
    {
        for (var p = 0; p < a.Settings.Length; p++)
        {
            if (p != parameter && a.Settings[p] != b.Settings[p])
            {
                return a.Settings[p].CompareTo(b.Settings[p]);
            }
        }

        return a.Settings[parameter].CompareTo(b.Settings[parameter]);
    });
}
