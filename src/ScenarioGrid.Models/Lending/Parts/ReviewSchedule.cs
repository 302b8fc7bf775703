using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The schedule on which the rows of a book are examined, which skips rows while nothing can happen.</summary>
/// <remarks>
/// <para>
/// Rows are classified by the factors of their collateral and of their debt. m_f is a factor's oracle price divided by
/// that of the previous tick, and g is the largest relative change of a debt. The trigger of a row is 1, or the health
/// factor at which its owner acts:
/// </para>
/// <code>
/// decline of a class   T += max(m_f of its debts) / min(m_f of its collaterals) - 1 + 2 * g
/// next review          when T has grown by 1 - trigger / health factor
/// </code>
/// <para>
/// The logarithm of a health factor cannot fall by more than T grows. The schedule therefore changes no result.
/// </para>
/// </remarks>
internal sealed class ReviewSchedule : Part
{
    /// <summary>A decline that is never reached. Its negative is always reached.</summary>
    private const double Never = 1e300;

    /// <summary>Margin that keeps rounding errors from delaying a review.</summary>
    private const double RoundingMargin = 1e-7;

    /// <summary>A bound on the logarithm of any price change, which keeps the sums precise.</summary>
    private const double MaxDecline = 1000;

    /// <summary>Number of classes besides the general one, which has all factors on both sides.</summary>
    private const int MaxSpecialClasses = 7;

    private readonly RowClass[] _classes;
    private readonly int[] _classOfRow;

    /// <summary>One bit for each class that has a due row in the vector of paths that is being advanced.</summary>
    private int _dueClasses;

    /// <param name="book">The book.</param>
    /// <param name="watchesRises">True if a rise in health matters too, which only the general class bounds.</param>
    public ReviewSchedule(FactorBook book, bool watchesRises)
    {
        int[] all = [.. Enumerable.Range(0, book.AllFactors.Count)];
        RowClass[] own = [.. book.Rows.Select(RowClass.From)];

        // Rows with little margin are reviewed most often, so they gain most from a class of their own.
        var candidates = book.Rows.Index().Where(row => row.Item.ChosenHealth > 1 && !watchesRises)
            .GroupBy(row => own[row.Index].ToString());
        var special = candidates.OrderByDescending(same => same.Sum(row => 1 / (row.Item.ChosenHealth - 0.99)))
            .Take(MaxSpecialClasses).Select(same => own[same.First().Index])
            .OrderBy(rowClass => rowClass.Collaterals.Length + rowClass.Debts.Length);
        _classes = [.. special, new RowClass(all, all)];
        _classOfRow = [.. own.Select(row => Array.FindIndex(_classes, rowClass => rowClass.Covers(row)))];
        Decline = Lane.State<Number>(0, _classes.Length);
        ClassReview = Lane.State<Number>(-Never, _classes.Length);
        Review = Lane.State<Number>(-Never, own.Length);
    }

    /// <summary>Sum over the ticks of the largest possible fall in the log health factor of each class.</summary>
    public Lane<Number> Decline { get; }

    /// <summary>Decline of its class at which each row must be examined again.</summary>
    public Lane<Number> Review { get; }

    /// <summary>Earliest review of each class.</summary>
    public Lane<Number> ClassReview { get; }

    /// <summary>Records a tick's changes, and starts a scan that must visit every due row.</summary>
    /// <param name="moves">Each factor's oracle price divided by that of the previous tick.</param>
    /// <param name="debtChange">The largest relative change of a debt. No debt falls by more than half.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Advance(ReadOnlySpan<Vec> moves, Vec debtChange, int i)
    {
        var offset = 2 * debtChange - 1;
        _dueClasses = 0;
        for (var index = 0; index < _classes.Length; index++)
        {
            Decline[index, i] += GetWorstMove(index, moves) + offset;
            if ((Decline[index, i] >= ClassReview[index, i]).Any)
            {
                // The scan finds the earliest review again.
                _dueClasses |= 1 << index;
                ClassReview[index, i] = Never;
            }
        }
    }

    /// <summary>Returns the first row from an index on that is due on any path, or -1.</summary>
    public int FindDue(int row, int i)
    {
        for (; _dueClasses != 0 && row < _classOfRow.Length; row++)
        {
            var rowClass = _classOfRow[row];
            if ((_dueClasses & (1 << rowClass)) == 0)
            {
                continue;
            }

            if (IsDue(row, i).Any)
            {
                return row;
            }

            ClassReview[rowClass, i] = Vec.Min(ClassReview[rowClass, i], Review[row, i]);
        }

        return -1;
    }

    /// <summary>Returns the paths on which a row must be examined.</summary>
    public Mask IsDue(int row, int i) => Decline[_classOfRow[row], i] >= Review[row, i];

    /// <summary>Schedules the next review of a row on the paths where it was due.</summary>
    /// <param name="position">The row.</param>
    /// <param name="slack">A lower bound on the change in its log health factor after which something happens.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Schedule(in RowPosition position, Vec slack, int i)
    {
        var decline = Decline[_classOfRow[position.Index], i];
        var next = Vec.Select(slack > RoundingMargin, decline + (slack - RoundingMargin), -Never);
        var isOpen = (position.Value > 0) & (position.Debt > 0);

        // A row with a negligible debt is examined again when prices have moved a long way.
        next = Vec.Select(position.IsActive, next, Vec.Select(isOpen, decline + 0.5, Never));

        // On other paths, the row may still await its turn in this scan. Its expired review must not count there.
        var isWaiting = !position.IsDue & IsDue(position.Index, i);
        var review = Vec.Select(position.IsDue, next, Review[position.Index, i]);
        Review[position.Index, i] = review;
        ref var earliest = ref ClassReview[_classOfRow[position.Index], i];
        earliest = Vec.Min(earliest, Vec.Select(isWaiting, Never, review));
    }

    /// <summary>Makes a row due on some paths, from the next call of <see cref="Advance"/> on.</summary>
    public void MakeDue(int row, Mask paths, int i)
    {
        Review[row, i] = Vec.Select(paths, -Never, Review[row, i]);
        ref var earliest = ref ClassReview[_classOfRow[row], i];
        earliest = Vec.Min(earliest, Review[row, i]);
    }

    /// <summary>Lists the rows that price moves would make due on any path, without recording the moves.</summary>
    /// <param name="moves">Each factor's oracle price divided by that of the previous tick.</param>
    /// <param name="rows">The list, whose content is replaced.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Preview(ReadOnlySpan<Vec> moves, List<(int Row, Mask IsDue)> rows, int i)
    {
        rows.Clear();
        Span<Vec> declines = stackalloc Vec[_classes.Length];
        var hasDueClass = false;
        for (var index = 0; index < _classes.Length; index++)
        {
            declines[index] = Decline[index, i] + (GetWorstMove(index, moves) - 1);
            hasDueClass |= (declines[index] >= ClassReview[index, i]).Any;
        }

        for (var row = 0; hasDueClass && row < _classOfRow.Length; row++)
        {
            var isDue = declines[_classOfRow[row]] >= Review[row, i];
            if (isDue.Any)
            {
                rows.Add((row, isDue));
            }
        }
    }

    /// <summary>Returns the largest move of a debt of a class, divided by the smallest move of a collateral.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec GetWorstMove(int index, ReadOnlySpan<Vec> moves)
    {
        var highest = Vec.Zero;
        foreach (var factor in _classes[index].Debts)
        {
            highest = Vec.Max(highest, moves[factor]);
        }

        Vec lowest = Never;
        foreach (var factor in _classes[index].Collaterals)
        {
            lowest = Vec.Min(lowest, moves[factor]);
        }

        return Vec.Min(highest / lowest, MaxDecline);
    }

    /// <summary>The factors in which the rows of a class can have collateral and debt.</summary>
    private sealed record RowClass(int[] Collaterals, int[] Debts)
    {
        public static RowClass From(BookRow row) => new(
            [.. row.Legs.Where(leg => leg.Collateral > 0).Select(leg => leg.Factor)],
            [.. row.Legs.Where(leg => leg.Debt > 0).Select(leg => leg.Factor)]);

        public bool Covers(RowClass other) =>
            other.Collaterals.All(Collaterals.Contains) && other.Debts.All(Debts.Contains);

        public override string ToString() => $"{string.Join(',', Collaterals)}/{string.Join(',', Debts)}";
    }
}
