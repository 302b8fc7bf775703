namespace ScenarioGrid.Analysis.Sensitivity;

/// <summary>The search for the ranges of settings that contain the most wanted cells and no others.</summary>
/// <remarks>
/// It is a branch and bound (Eckstein et al., "The Maximum Box Problem and its Application to Data Analysis", 2002).
/// Each step excludes the unwanted cell that costs the most, on either side of each setting. The first descent is
/// greedy peeling. The result is the largest box unless the work runs out, and is always free of unwanted cells.
/// </remarks>
/// <param name="levels">The settings of the cells.</param>
/// <param name="isWanted">True for each cell that the box may contain.</param>
/// <param name="anchor">A wanted cell that the box must contain, or null.</param>
internal sealed class LargestBox(SettingLevels levels, bool[] isWanted, int? anchor = null)
{
    /// <summary>The number of settings that are read before the search ends. That takes about half a second.</summary>
    private const long MaxWork = 100_000_000;

    private readonly HashSet<string> _visited = [];
    private long _work;
    private int _mostWanted;
    private LevelRange[]? _best;

    /// <summary>Returns the range of each setting, or null if no cell is wanted.</summary>
    public LevelRange[]? Find()
    {
        Search([.. Enumerable.Range(0, levels.Count)]);
        for (var axis = 0; _best is not null && axis < _best.Length; axis++)
        {
            // A sample leaves gaps, so that a setting would seem to be restricted where no cell says so.
            TryWiden(axis, _best[axis] with { First = 0 });
            TryWiden(axis, _best[axis] with { Last = levels.Values[axis].Length - 1 });
        }

        return _best;
    }

    /// <summary>Returns true if a box contains a cell.</summary>
    public bool Contains(LevelRange[] box, int row)
    {
        for (var axis = 0; axis < box.Length; axis++)
        {
            if (!box[axis].Contains(levels.Of[axis][row]))
            {
                return false;
            }
        }

        return true;
    }

    private void TryWiden(int axis, LevelRange range)
    {
        LevelRange[] wider = [.. _best!];
        wider[axis] = range;
        var isFree = range != _best![axis]
            && Enumerable.Range(0, levels.Count).All(row => isWanted[row] || !Contains(wider, row));
        _best = isFree ? wider : _best;
    }

    private void Search(int[] rows)
    {
        _work += (long)rows.Length * levels.Of.Length;
        var wanted = Array.FindAll(rows, row => isWanted[row]);
        if (wanted.Length <= _mostWanted)
        {
            return;
        }

        var box = Array.ConvertAll(levels.Of, of => new LevelRange(wanted.Min(r => of[r]), wanted.Max(r => of[r])));
        if (!_visited.Add(string.Join(' ', box.Select(range => $"{range.First} {range.Last}"))))
        {
            return;
        }

        rows = Array.FindAll(rows, row => Contains(box, row));
        if (rows.Length == wanted.Length)
        {
            _mostWanted = wanted.Length;
            _best = box;
            return;
        }

        foreach (var cut in ListCuts(box, rows, wanted))
        {
            if (cut.Kept > _mostWanted && (_best is null || _work < MaxWork))
            {
                Search(Array.FindAll(rows, row => cut.Range.Contains(levels.Of[cut.Axis][row])));
            }
        }
    }

    /// <summary>Returns the ways to exclude the unwanted cell that costs the most, cheapest first.</summary>
    private IEnumerable<Cut> ListCuts(LevelRange[] box, int[] rows, int[] wanted)
    {
        int[][] below = [.. box.Select((range, axis) => CountBelow(levels.Of[axis], range, wanted))];
        int CountKept(int row)
        {
            var kept = 0;
            for (var axis = 0; axis < box.Length; axis++)
            {
                var level = levels.Of[axis][row] - box[axis].First;
                kept = Math.Max(kept, Math.Max(below[axis][level], wanted.Length - below[axis][level + 1]));
            }

            return kept;
        }

        var excluded = rows.Where(row => !isWanted[row]).MinBy(CountKept);
        List<Cut> cuts = [];
        foreach (var (axis, range) in box.Index())
        {
            var level = levels.Of[axis][excluded];
            cuts.Add(new(axis, range with { Last = level - 1 }, below[axis][level - range.First]));
            cuts.Add(new(axis, range with { First = level + 1 }, wanted.Length - below[axis][level - range.First + 1]));
        }

        return cuts.Where(cut => anchor is not { } row || cut.Range.Contains(levels.Of[cut.Axis][row]))
            .OrderByDescending(cut => cut.Kept);
    }

    /// <summary>Returns the number of cells below each level of a range, followed by the number of all.</summary>
    private static int[] CountBelow(int[] levelOf, LevelRange range, int[] rows)
    {
        var below = new int[range.Last - range.First + 2];
        Array.ForEach(rows, row => below[levelOf[row] - range.First + 1]++);
        for (var level = 1; level < below.Length; level++)
        {
            below[level] += below[level - 1];
        }

        return below;
    }

    private sealed record Cut(int Axis, LevelRange Range, int Kept);
}

/// <summary>Consecutive levels of a setting, including both ends.</summary>
internal readonly record struct LevelRange(int First, int Last)
{
    public bool Contains(int level) => level >= First && level <= Last;
}
