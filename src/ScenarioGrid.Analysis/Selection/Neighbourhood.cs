using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>Finds the cells of a sweep that stand next to a cell: one setting is a step lower or higher, all others are
/// equal.</summary>
public sealed class Neighbourhood
{
    /// <summary>For each parameter the cells by all other settings, then by this one.</summary>
    private readonly MeasuredCell[][] _lines;

    public Neighbourhood(IReadOnlyList<MeasuredCell> cells, int parameters) =>
        _lines = [.. Enumerable.Range(0, parameters)
            .Select(p => cells.Where(c => c.IsSwept).Order(Along(p)).ToArray())];

    /// <summary>The next lower and the next higher cell along a parameter, as far as there are any.</summary>
    public IEnumerable<MeasuredCell> Of(MeasuredCell cell, int parameter)
    {
        var (line, order) = (_lines[parameter], Along(parameter));
        var place = Array.BinarySearch(line, cell, order);
        var above = place < 0 ? ~place : place;
        var below = above - 1;

        // Rounded points of a sample may have the same settings.
        while (below >= 0 && order.Compare(line[below], cell) == 0)
        {
            below--;
        }

        while (above < line.Length && order.Compare(line[above], cell) == 0)
        {
            above++;
        }

        return new[] { below, above }.Where(i => i >= 0 && i < line.Length
            && !line[i].Settings.Where((s, p) => p != parameter && s != cell.Settings[p]).Any()).Select(i => line[i]);
    }

    /// <summary>How many neighbours pass along some parameters. Beyond the end of the grid there is none: the end is no
    /// safety.</summary>
    public int PassingAround(MeasuredCell cell, IEnumerable<int> parameters) =>
        parameters.Sum(p => Of(cell, p).Count(c => c.Passes));

    private static Comparer<MeasuredCell> Along(int parameter) => Comparer<MeasuredCell>.Create((a, b) =>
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
