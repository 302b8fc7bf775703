using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A row of a <see cref="PairBook"/>: one account, or the sum of several similar accounts.</summary>
/// <param name="Collateral">Collateral in tokens.</param>
/// <param name="Debt">Debt in dollars at the book's prices.</param>
/// <param name="Count">Number of accounts.</param>
/// <param name="Decisions">Number of equally large, independent borrowers that the row behaves like.</param>
internal readonly record struct PairRow(double Collateral, double Debt, double Count, double Decisions);

/// <summary>A book of positions in which all borrowers pledge one asset and owe another, on the same terms.</summary>
internal sealed class PairBook
{
    /// <summary>Maximum number of rows with debt.</summary>
    public const int MaxRows = 10_000;

    /// <summary>
    /// Collateral ratio given to debt without collateral. A row without collateral would count as closed, and would
    /// hide the rows behind it from liquidators.
    /// </summary>
    private const double MinRatio = 1e-12;

    private static readonly ConditionalWeakTable<PositionBook, Conversion> Conversions = [];

    private PairBook(PositionBook book, int collateral, int debt)
    {
        Source = book;
        Collateral = book.Assets[collateral];
        Debt = book.Assets[debt];
        var rows = new List<PairRow>();
        var unusedCollateral = 0.0;
        foreach (var account in book.Accounts)
        {
            var tokens = account.Holdings.Where(holding => holding.Asset == collateral).Sum(h => h.Supplied);
            var owed = account.Holdings.Sum(holding => holding.Borrowed) * Debt.Price;
            Deposits += account.Holdings.Where(holding => holding.Asset == debt).Sum(h => h.Supplied) * Debt.Price;
            TotalDebt += owed;
            if (owed > 0)
            {
                var decisions = Math.Clamp(Math.Round(account.EffectiveCount), 1, account.Count);
                var minTokens = owed * MinRatio / Collateral.Price;
                rows.Add(new PairRow(Math.Max(tokens, minTokens), owed, account.Count, decisions));
            }
            else
            {
                unusedCollateral += tokens;
            }
        }

        // Collateral without debt counts towards the supply cap and the total collateral ratio.
        PairRow[] unused = unusedCollateral > 0 ? [new PairRow(unusedCollateral, Debt: 0, Count: 1, Decisions: 1)] : [];
        Rows = [.. rows.OrderBy(row => row.Collateral / row.Debt), .. unused];
    }

    /// <summary>The book from which the pair was made.</summary>
    public PositionBook Source { get; }

    /// <summary>The asset that borrowers pledge.</summary>
    public BookAsset Collateral { get; }

    /// <summary>The asset that borrowers owe.</summary>
    public BookAsset Debt { get; }

    /// <summary>The rows in ascending order of collateral ratio.</summary>
    public IReadOnlyList<PairRow> Rows { get; }

    /// <summary>Debt of all rows in dollars.</summary>
    public double TotalDebt { get; }

    /// <summary>Dollar value of the borrowed asset that accounts have supplied.</summary>
    public double Deposits { get; }

    /// <summary>Returns the health factor of a row at the book's prices and under the book's own terms.</summary>
    public double GetChosenHealth(PairRow row) =>
        row.Debt > 0 ? row.Collateral * Collateral.Price * Collateral.Threshold / row.Debt : 0;

    /// <summary>Returns the book as one pair, or null if there is no book or it is not such a book.</summary>
    public static PairBook? Find(PositionBook? book) =>
        book is { Pricing: null } ? Conversions.GetValue(book, Convert).Book : null;

    /// <summary>Returns the reason why a book is not one pair, with the remedy, or null if it is one.</summary>
    public static string? FindObstacle(PositionBook book) => Conversions.GetValue(book, Convert).Obstacle;

    private static Conversion Convert(PositionBook book)
    {
        BookAccount[] borrowers = [.. book.Accounts.Where(account => account.Holdings.Any(h => h.Borrowed > 0))];
        Holding[] holdings = [.. borrowers.SelectMany(account => account.Holdings)];
        int[] debts = [.. holdings.Where(h => h.Borrowed > 0).Select(h => h.Asset).Distinct()];

        // A deposit of the borrowed asset is not collateral if its threshold is 0.
        bool IsPledge(Holding h) => h.Supplied > 0 && (book.GetThreshold(h) > 0 || !debts.Contains(h.Asset));
        Holding[] pledges = [.. holdings.Where(IsPledge)];
        int[] collaterals = [.. pledges.Select(h => h.Asset).Distinct()];
        var obstacle = (collaterals, debts) switch
        {
            (_, []) => "no account has debt; check the column of borrowed amounts",
            ([], _) => "no borrower has collateral; check the column of supplied amounts",
            ([var pledged], [var owed]) when pledged != owed => FindObstacle(book, pledges, borrowers.Length),
            _ => $"borrowers pledge {ListNames(book, collaterals)} and owe {ListNames(book, debts)}; "
                + "use one instance and one file for each pair of assets",
        };
        return new Conversion(obstacle is null ? new PairBook(book, collaterals[0], debts[0]) : null, obstacle);
    }

    private static string? FindObstacle(PositionBook book, Holding[] pledges, int rows)
    {
        var asset = book.Assets[pledges[0].Asset];
        if (pledges.Any(h => book.GetThreshold(h) != asset.Threshold || book.GetBonus(h) != asset.Bonus))
        {
            return $"some positions in {asset.Name} have their own threshold or bonus; use one instance and one file "
                + "for each set of terms, and state the terms in the file of assets";
        }

        if (book.Modes.FirstOrDefault(mode => mode.Collateral.Contains(pledges[0].Asset)) is { } other)
        {
            return $"{asset.Name} is collateral in the mode {other.Name}; state the terms of the pair in the file of "
                + "assets instead";
        }

        if (asset.Threshold <= 0)
        {
            return $"the threshold of {asset.Name} is 0, so it is not collateral; correct the file of assets";
        }

        return rows > MaxRows
            ? FormattableString.Invariant($"it has {rows:N0} rows with debt; set rows to at most {MaxRows}")
            : null;
    }

    private static string ListNames(PositionBook book, int[] assets)
    {
        const int MaxShown = 4;
        var names = string.Join(", ", assets.Order().Take(MaxShown).Select(asset => book.Assets[asset].Name));
        var hidden = assets.Length - MaxShown;
        return hidden > 0 ? FormattableString.Invariant($"{names} and {hidden} more") : names;
    }

    private sealed record Conversion(PairBook? Book, string? Obstacle);
}
