using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The cells of a run that have a result and, unless the run is large, the results themselves.</summary>
/// <param name="cells">The number of cells of the run.</param>
internal sealed class ResultIndex(long cells)
{
    /// <summary>The approximate size of an array or a small object without its contents, in bytes.</summary>
    private const int ObjectBytes = 32;

    /// <summary>One bit per cell, which is set if the cell has a result.</summary>
    private readonly ulong[] _present = new ulong[(cells + 63) / 64];
    private readonly Dictionary<long, CellResult> _results = [];

    /// <summary>Whether the results themselves are held.</summary>
    public bool HoldsResults { get; private set; } = cells <= RunFolder.MaxCellsInMemory;

    /// <summary>The number of cells that have a result.</summary>
    public long Count { get; private set; }

    /// <summary>The approximate memory that the held results occupy, in bytes.</summary>
    public long Bytes { get; private set; }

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
            Bytes += EstimateBytes(result) - EstimateBytes(_results.GetValueOrDefault(result.Cell));
            _results[result.Cell] = result;
        }
    }

    /// <summary>
    /// Records results. If the results of all cells are projected to exceed a memory limit, discards them and holds no
    /// more.
    /// </summary>
    public void AddWithinLimit(IEnumerable<CellResult> results, long maxBytes)
    {
        foreach (var result in results)
        {
            Add(result);
        }

        if (Count > 0 && (double)Bytes / Count * cells > maxBytes)
        {
            Clear();
            HoldsResults = false;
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
        Bytes = 0;
    }

    private static long EstimateBytes(CellResult? result)
    {
        if (result is null)
        {
            return 0;
        }

        long estimateCount = result.Estimates.Length + result.StressCases.Sum(stressCase => stressCase.Length);
        long residuals = result.Residuals.Sum(batches => batches.Length);

        // The four fixed objects are the result, its estimates and its lists of stress cases and residuals.
        var objects = 4 + result.StressCases.Count + result.Residuals.Count;
        return estimateCount * Unsafe.SizeOf<Estimate>() + residuals * sizeof(float) + objects * ObjectBytes;
    }
}
