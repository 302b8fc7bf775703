using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>A book with few enough rows to be simulated, and the figures of the full book that the rows do not keep.
/// </summary>
/// <remarks>
/// The rows keep the number of accounts, each asset's totals, and the liquidatable debt and the debt above collateral
/// at the book's prices. The same accounts give the same bits on every processor, in whatever order they are listed.
/// </remarks>
/// <param name="Book">
/// The rows with debt in descending order of debt, followed by one row for all accounts without debt, if there are any.
/// </param>
/// <param name="LargestShare">The largest account's share of all debt.</param>
/// <param name="TopTenShare">The ten largest accounts' share of all debt.</param>
/// <param name="Error">The error that merging accounts causes. It is 0 if every borrower has its own row.</param>
public sealed record ReducedBook(PositionBook Book, double LargestShare, double TopTenShare, ReductionError Error)
{
    /// <summary>The default number of rows with debt.</summary>
    public const int DefaultRows = 128;

    /// <summary>The minimum number of rows into which borrowers can be merged.</summary>
    public const int MinRows = AccountClustering.MaxStrata + 2;

    /// <summary>The maximum number of rows with debt.</summary>
    public const int MaxRows = 10_000;

    /// <summary>The number of depositors without debt in each asset that reports can list.</summary>
    private const int ListedDepositors = 5;

    /// <summary>Reduces a book.</summary>
    /// <param name="book">The full book, with one row per account.</param>
    /// <param name="rows">
    /// The maximum number of rows with debt. If there are more borrowers, it must be at least <see cref="MinRows"/>.
    /// </param>
    public static ReducedBook Create(PositionBook book, int rows)
    {
        ArgumentNullException.ThrowIfNull(book);
        var borrowers = SortByDebt(book, book.Accounts.Where(account => account.HasDebt));
        ArgumentOutOfRangeException.ThrowIfLessThan(rows, Math.Min(MinRows, borrowers.Length));
        var debt = SumDebt(borrowers);
        double GetShare(int count) => debt > 0 ? SumDebt(borrowers.Take(count)) / debt : 0;

        var full = book with { Accounts = [.. borrowers.Select(borrower => borrower.Account)] };
        var reduced = full;
        var error = default(ReductionError);
        if (borrowers.Length > rows)
        {
            var groups = Group(full, borrowers, rows, JointShocks.CreateForGrouping(book.Assets));
            var sorted = SortByDebt(book, groups.Select(group => group.Row));
            reduced = book with { Accounts = [.. sorted.Select(row => row.Account)] };
            error = ReductionError.Measure(full, reduced, debt, JointShocks.CreateForTesting(book.Assets));
        }

        var depositors = book.Accounts.Where(account => !account.HasDebt)
            .OrderBy(account => account.Id, StringComparer.Ordinal).ToList();
        var complete = book with { Accounts = [.. reduced.Accounts, .. Merge(book, depositors)], Unmerged = null };
        if (complete.Accounts.Count < book.Accounts.Count)
        {
            BookAccount[] accounts = [.. full.Accounts, .. MergeSmallDepositors(book, depositors)];
            complete = complete with { Unmerged = new UnmergedAccounts(accounts, Math.Clamp(rows, MinRows, MaxRows)) };
        }

        return new ReducedBook(complete, GetShare(1), GetShare(10), error);
    }

    /// <summary>Returns the row of each account of a book that is both long and short, and the error.</summary>
    /// <param name="book">A book with more accounts than rows, all of which have debt.</param>
    /// <param name="rows">The maximum number of rows, at least <see cref="MinRows"/>.</param>
    internal static (int[] RowOfAccount, ReductionError Error) AssignRows(PositionBook book, int rows)
    {
        var borrowers = SortByDebt(book, book.Accounts);
        var full = book with { Accounts = [.. borrowers.Select(borrower => borrower.Account)] };
        var shocks = JointShocks.CreateTwoSided(book.Assets);
        var groups = Group(full, borrowers, rows, shocks.Grouping);
        var rowOfAccount = new int[borrowers.Length];
        foreach (var (row, group) in groups.Index())
        {
            Array.ForEach(group.Members, member => rowOfAccount[borrowers[member].Index] = row);
        }

        var reduced = book with { Accounts = groups.ConvertAll(group => group.Row) };
        return (rowOfAccount, ReductionError.Measure(full, reduced, SumDebt(borrowers), shocks.Testing));
    }

    /// <summary>Returns the rows of a book that is sorted by debt, each with the indices of its accounts.</summary>
    private static List<(BookAccount Row, int[] Members)> Group(
        PositionBook full, Borrower[] borrowers, int rows, JointShocks shocks)
    {
        var debt = SumDebt(borrowers);
        var kept = CountIndividualRows(borrowers, debt, rows);
        var individual = FindPotentialWhales(full, debt).Take(kept / 2)
            .Union(Enumerable.Range(0, kept)).Take(kept).Order().ToList();
        var others = Enumerable.Range(0, borrowers.Length).Except(individual).ToList();
        var otherBook = full with { Accounts = others.ConvertAll(index => full.Accounts[index]) };
        var groups = individual.ConvertAll(index => (full.Accounts[index], new[] { index }));
        foreach (var (row, members) in AccountClustering.Merge(otherBook, rows - kept, shocks))
        {
            groups.Add((row, Array.ConvertAll(members, member => others[member])));
        }

        return groups;
    }

    /// <summary>
    /// Returns the number of largest accounts that are never merged. They take a quarter of the rows, and up to half
    /// as long as each owes at least half of an average row's debt.
    /// </summary>
    private static int CountIndividualRows(Borrower[] borrowers, double debt, int rows)
    {
        var large = borrowers.Take(rows / 2).Count(borrower => borrower.Debt >= debt / (2 * rows));
        return Math.Min(Math.Max(large, rows / 4), rows - AccountClustering.MaxStrata);
    }

    /// <summary>Returns the accounts whose unused borrowing power would be hidden in a merged row.</summary>
    private static IEnumerable<int> FindPotentialWhales(PositionBook book, double debt)
    {
        const double MinShareOfDebt = 0.01;
        var prices = book.GetPrices();
        return book.FindLargestBorrowers(book.Assets.Select(asset => asset.Factor).Except([BookAsset.DollarFactor]))
            .Where(row => book.Evaluate(book.Accounts[row], prices).LiquidationLimit >= MinShareOfDebt * debt);
    }

    private static BookAccount[] MergeSmallDepositors(PositionBook book, List<BookAccount> depositors)
    {
        var byAsset =
            from account in depositors
            from holding in account.Holdings
            group (account, holding.Supplied) by holding.Asset;
        var largest = byAsset.SelectMany(rows => rows.OrderByDescending(row => row.Supplied).Take(ListedDepositors))
            .Select(row => row.account).ToHashSet();
        return [.. depositors.Where(largest.Contains), .. Merge(book, depositors.FindAll(a => !largest.Contains(a)))];
    }

    private static BookAccount[] Merge(PositionBook book, List<BookAccount> depositors)
    {
        var sum = new AccountSum(book.Assets.Count);
        depositors.ForEach(account => sum.Add([.. account.Holdings]));
        return depositors.Count > 1 ? [sum.ToRow()] : [.. depositors];
    }

    private static Borrower[] SortByDebt(PositionBook book, IEnumerable<BookAccount> accounts)
    {
        var prices = book.GetPrices();
        var borrowers = accounts.Select(
            (account, index) => new Borrower(account, index, book.Evaluate(account, prices).Debt));
        return [.. borrowers.OrderByDescending(row => row.Debt).ThenBy(row => row.Account.Id, StringComparer.Ordinal)];
    }

    private static double SumDebt(IEnumerable<Borrower> borrowers) =>
        borrowers.Aggregate(0.0, (sum, borrower) => sum + borrower.Debt);

    private readonly record struct Borrower(BookAccount Account, int Index, double Debt);
}
