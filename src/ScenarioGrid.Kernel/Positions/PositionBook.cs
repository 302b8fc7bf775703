using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Positions;

/// <summary>The accounts of a lending protocol at one time.</summary>
/// <param name="Assets">The assets that the holdings refer to.</param>
/// <param name="Accounts">The rows. In a reduced book, a row may be the sum of several accounts.</param>
public sealed record PositionBook(IReadOnlyList<BookAsset> Assets, IReadOnlyList<BookAccount> Accounts) : IInputData
{
    /// <summary>The factors that have their own oracle and venue, or null if the lender has one of each.</summary>
    public FactorPricing? Pricing { get; init; }

    /// <summary>The sets of terms that accounts can choose in place of the assets' own.</summary>
    public IReadOnlyList<BookMode> Modes { get; init; } = [];

    /// <summary>The accounts that were merged into <see cref="Accounts"/>, or null if they are not available.</summary>
    public IUnmergedAccounts? Unmerged { get; init; }

    /// <summary>The keys that a campaign sets or varies under assets and modes, such as "assets.WETH.ltv".</summary>
    /// <remarks>A large book has thousands of settings. Those that are rarely used become parameters only if named.
    /// The list also has each cap that was removed, and the keys "supplyCap" and "borrowCap" of a lender with one pair.
    /// </remarks>
    public IReadOnlyList<string> NamedKeys { get; init; } = [];

    /// <summary>Returns the book with one row per borrower, as far as the accounts are available.</summary>
    public PositionBook Unmerge() =>
        Unmerged is null ? this : this with { Accounts = Unmerged.Accounts, Unmerged = null };

    /// <summary>Returns the book in which vaults can move in any amount of an asset, unless it states one.</summary>
    /// <remarks>The figures of a Morpho Blue market use it, because the market's own cash is no bound on new loans.
    /// </remarks>
    public PositionBook WithUnboundedInflows() => this with
    {
        Assets = [.. Assets.Select(asset => asset with { Reallocatable = asset.Reallocatable ?? Quantity.None })],
    };

    /// <summary>Returns the index of an asset, or -1 if the book has none of that name.</summary>
    public int IndexOfAsset(string name) =>
        Enumerable.Range(0, Assets.Count).FirstOrDefault(index => Assets[index].Name == name, -1);

    /// <summary>Returns true if an asset can back debt, under its own terms or those of a mode or an account.</summary>
    public bool IsCollateral(int asset) => Assets[asset].Threshold > 0
        || Modes.Any(mode => mode.Collateral.Contains(asset))
        || Accounts.Any(account => account.Holdings.Any(holding => holding.Asset == asset && holding.Threshold > 0));

    /// <summary>Returns each asset's symbol in a form that is valid and unique as the key of a measure.</summary>
    public IReadOnlyList<string> GetMeasureKeys()
    {
        var keys = new List<string>();
        foreach (var asset in Assets)
        {
            var key = ToMeasureKey(asset.Name);
            while (keys.Contains(key, StringComparer.OrdinalIgnoreCase))
            {
                key += '_';
            }

            keys.Add(key);
        }

        return keys;
    }

    /// <summary>Returns the name of an asset with every character that a key cannot contain replaced.</summary>
    public static string ToMeasureKey(string name) =>
        string.Concat(name.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '_'));

    /// <summary>Returns the assets' prices at the time of the book, in dollars per token.</summary>
    public double[] GetPrices() => [.. Assets.Select(asset => asset.Price)];

    /// <summary>Returns the liquidation threshold that applies to a holding.</summary>
    public double GetThreshold(in Holding holding) => holding.Threshold ?? Assets[holding.Asset].Threshold;

    /// <summary>Returns the liquidation bonus that applies to a holding.</summary>
    public double GetBonus(in Holding holding) => holding.Bonus ?? Assets[holding.Asset].Bonus;

    /// <summary>Returns the debt of each row that is exposed to a price factor, in dollars per account.</summary>
    /// <remarks>
    /// The exposed debt is the debt that the factor's assets secure, less the debt in those assets. It is positive if a
    /// fall harms the account, and negative if a rise does. Debt without collateral is already lost, and counts as 0.
    /// </remarks>
    /// <returns>The present amount, and the amount if all debts grow alike up to the liquidation threshold.</returns>
    public (double Present, double Potential)[] GetExposedDebts(string factor)
    {
        var prices = GetPrices();
        double[] factorPrices = [.. Assets.Select(asset => asset.Factor == factor ? asset.Price : 0)];
        var debts = new (double, double)[Accounts.Count];
        foreach (var (row, account) in Accounts.Index())
        {
            if (Evaluate(account, prices) is { Pledged: > 0, Debt: > 0 } all)
            {
                var inFactor = Evaluate(account, factorPrices);
                var present = (all.Debt * (inFactor.Pledged / all.Pledged) - inFactor.Debt) / account.Count;
                debts[row] = (present, present * Math.Max(all.HealthFactor, 1));
            }
        }

        return debts;
    }

    /// <summary>Returns the rows that can owe most on the long and the short side of each factor, largest first.
    /// </summary>
    public IEnumerable<int> FindLargestBorrowers(IEnumerable<string> factors)
    {
        var largest =
            from factor in factors
            from row in GetExposedDebts(factor).Index()
            where row.Item.Potential != 0
            orderby Math.Abs(row.Item.Potential) descending
            group row.Index by (factor, row.Item.Potential > 0) into side
            select side.First();
        return largest.Distinct();
    }

    /// <summary>Values an account.</summary>
    /// <param name="account">A row of this book.</param>
    /// <param name="prices">Dollars per token, in the order of <see cref="Assets"/>.</param>
    public AccountValue Evaluate(BookAccount account, ReadOnlySpan<double> prices)
    {
        ArgumentNullException.ThrowIfNull(account);
        var collateral = 0.0;
        var pledged = 0.0;
        var limit = 0.0;
        var debt = 0.0;
        for (var index = 0; index < account.Holdings.Count; index++)
        {
            var holding = account.Holdings[index];
            var supplied = holding.Supplied * prices[holding.Asset];
            collateral += supplied;
            pledged += Assets[holding.Asset].IsPledged(holding.Threshold) ? supplied : 0;
            limit += supplied * GetThreshold(holding);
            debt += holding.Borrowed * prices[holding.Asset];
        }

        return new AccountValue(collateral, limit, debt) { Pledged = pledged };
    }
}
