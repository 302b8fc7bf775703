using System.Runtime.InteropServices;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A stable sort of each path's cohorts by ascending collateral ratio, with debt-free cohorts last.</summary>
/// <remarks>
/// Few cohorts change in a tick, and they are at the front. A small book is sorted by exchanging neighbours on all
/// paths at once. That takes one pass for each cohort that moves, so in a large book the changed cohorts are sorted
/// alone and merged with the others.
/// </remarks>
internal sealed class CohortSorter
{
    /// <summary>Most rows that are sorted by exchanging neighbours. No synthetic book has more.</summary>
    private const int MaxExchangedRows = 136;

    private readonly Lane _collateral;
    private readonly Lane _debt;
    private readonly Lane[] _columns;
    private readonly int _rows;

    // Work space for merging, with one value for each row and each path of a vector.
    private readonly Vec[] _values;
    private readonly int[] _sources;
    private readonly SortKey[] _keys;

    /// <param name="collateral">The collateral of each cohort.</param>
    /// <param name="debt">The debt of each cohort.</param>
    /// <param name="others">Other properties of the cohorts. A lane with one row is not in use, and is ignored.</param>
    public CohortSorter(Lane collateral, Lane debt, params Lane[] others)
    {
        _collateral = collateral;
        _debt = debt;
        _rows = debt.Rows;
        _columns = [collateral, debt, .. others.Where(lane => lane.Rows > 1)];
        var mergedRows = _rows > MaxExchangedRows ? _rows : 0;
        _values = new Vec[mergedRows];
        _sources = new int[mergedRows * Vec.Width];
        _keys = new SortKey[mergedRows];
    }

    /// <summary>Sorts the cohorts of a vector of paths.</summary>
    /// <param name="changedRows">Number of rows at the front that may be out of order.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Sort(int changedRows, int i)
    {
        if (_rows <= MaxExchangedRows)
        {
            ExchangeNeighbours(changedRows, i);
        }
        else if (!IsSorted(Math.Min(changedRows + 1, _rows), i))
        {
            Merge(Math.Min(changedRows, _rows), i);
        }
    }

    private void ExchangeNeighbours(int changedRows, int i)
    {
        // A pair can be out of order only if one of its rows has moved, so a pass visits only the rows near the swaps
        // of the previous pass and follows its own.
        var firstSwap = 0;
        var lastSwap = changedRows - 1;
        for (var last = _rows - 1; last > 0 && lastSwap >= 0; last--)
        {
            var start = Math.Max(firstSwap - 1, 0);
            var end = lastSwap;
            firstSwap = _rows;
            lastSwap = -1;
            for (var row = start; row < last && row <= Math.Max(end, lastSwap + 1); row++)
            {
                var debt = _debt[row, i];
                var nextDebt = _debt[row + 1, i];
                var isStronger = _collateral[row, i] * nextDebt > _collateral[row + 1, i] * debt;
                var swaps = (nextDebt > 0) & (isStronger | !(debt > 0));
                if (swaps.None)
                {
                    continue;
                }

                firstSwap = Math.Min(firstSwap, row);
                lastSwap = row;
                foreach (var column in _columns)
                {
                    var current = column[row, i];
                    var next = column[row + 1, i];
                    column[row, i] = Vec.Select(swaps, next, current);
                    column[row + 1, i] = Vec.Select(swaps, current, next);
                }
            }
        }
    }

    private Vec GetRatio(int row, int i) =>
        Vec.Select(_debt[row, i] > 0, _collateral[row, i] / _debt[row, i], double.PositiveInfinity);

    private bool IsSorted(int rows, int i)
    {
        var previous = GetRatio(0, i);
        for (var row = 1; row < rows; row++)
        {
            var ratio = GetRatio(row, i);
            if ((ratio < previous).Any)
            {
                return false;
            }

            previous = ratio;
        }

        return true;
    }

    private void Merge(int changedRows, int i)
    {
        var rows = ReadRatios(changedRows, i);
        for (var path = 0; path < Vec.Width; path++)
        {
            FindSources(changedRows, rows, path);
        }

        var values = MemoryMarshal.Cast<Vec, double>(_values.AsSpan());
        foreach (var column in _columns)
        {
            for (var row = 0; row < rows; row++)
            {
                _values[row] = column[row, i];
            }

            var sorted = column.AllRows[(i * Vec.Width)..];
            var stride = column.Paths;
            for (var row = 0; row < rows; row++)
            {
                for (var path = 0; path < Vec.Width; path++)
                {
                    sorted[row * stride + path] = values[_sources[row * Vec.Width + path] * Vec.Width + path];
                }
            }
        }
    }

    /// <summary>Reads the ratios of the changed rows and of those they overtake, and returns the count.</summary>
    private int ReadRatios(int changedRows, int i)
    {
        var highest = Vec.Zero;
        for (var row = 0; row < _rows; row++)
        {
            _values[row] = GetRatio(row, i);
            if (row < changedRows)
            {
                highest = Vec.Max(highest, _values[row]);
            }
            else if ((_values[row] < highest).None)
            {
                return row;
            }
        }

        return _rows;
    }

    /// <summary>Finds, for each of the first rows of one path, the row whose cohort belongs there.</summary>
    private void FindSources(int changedRows, int rows, int path)
    {
        // Most rows at the front are still in order. From the back, keep those that are, and sort only the others.
        var ratios = MemoryMarshal.Cast<Vec, double>(_values.AsSpan())[path..];
        var firstKept = rows;
        var movedCount = 0;
        var lowest = double.PositiveInfinity;
        for (var row = rows - 1; row >= 0; row--)
        {
            var key = new SortKey(ratios[row * Vec.Width], row);
            if (row >= changedRows || key.Ratio <= lowest)
            {
                lowest = key.Ratio;
                _keys[--firstKept] = key;
            }
            else
            {
                _keys[movedCount++] = key;
            }
        }

        // No two keys are equal, so the result does not depend on the sorting algorithm.
        _keys.AsSpan(0, movedCount).Sort();
        var nextMoved = 0;
        var nextKept = firstKept;
        for (var row = 0; row < rows; row++)
        {
            var takesMoved = nextMoved < movedCount
                && (nextKept == rows || _keys[nextMoved].CompareTo(_keys[nextKept]) < 0);
            _sources[row * Vec.Width + path] = _keys[takesMoved ? nextMoved++ : nextKept++].Row;
        }
    }
}
