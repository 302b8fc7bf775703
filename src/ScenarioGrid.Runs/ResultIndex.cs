using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The cells of a run that have a result and, unless the run is large, the results themselves.</summary>
/// <param name="cells">The number of cells of the run.</param>
/// <param name="holdsResults">True to hold the results themselves.</param>
internal sealed class ResultIndex(long cells, bool holdsResults)
{
    /// <summary>One bit per cell, which is set if the cell has a result.</summary>
    private readonly ulong[] _present = new ulong[(cells + 63) / 64];
    private readonly Dictionary<long, CellResult> _results = [];

    /// <summary>Whether the results themselves are held.</summary>
    public bool HoldsResults => holdsResults;

    /// <summary>The number of cells that have a result.</summary>
    public long Count { get; private set; }

    /// <summary>Returns whether a cell has a result.</summary>
    public bool Contains(long cell) => (_present[cell / 64] >> (int)(cell % 64) & 1) != 0;

    /// <summary>Records a result. It replaces an earlier result of the same cell.</summary>
    public void Add(CellResult result)
    {
        if (!Contains(result.Cell))
        {
            _present[result.Cell / 64] |= 1UL << (int)(result.Cell % 64);
            Count++;
        }

        if (HoldsResults)
        {
            _results[result.Cell] = result;
        }
    }

    /// <summary>Returns a new dictionary of the held results of consecutive cells.</summary>
    public Dictionary<long, CellResult> GetRange(long firstCell, int count)
    {
        var range = new Dictionary<long, CellResult>();
        for (var cell = firstCell; cell < firstCell + count; cell++)
        {
            if (_results.TryGetValue(cell, out var result))
            {
                range[cell] = result;
            }
        }

        return range;
    }

    /// <summary>Removes all results.</summary>
    public void Clear()
    {
        _results.Clear();
        Array.Clear(_present);
        Count = 0;
    }
}
