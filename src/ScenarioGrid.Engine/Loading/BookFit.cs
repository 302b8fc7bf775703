using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The changes that let a campaign simulate a book with positions for which it has no market.</summary>
/// <remarks>
/// No single price shock harms both the holders and the borrowers of a token. The book is therefore revalued: such
/// collateral is worthless, and such debt doubles (assumed). The effect is proportional to the position, and the
/// scenario keeps its time grid and its random numbers. A token that follows USD but has lost its peg is revalued too:
/// as collateral it falls again by the same ratio, and as debt it returns to 1 USD.
/// </remarks>
internal sealed class BookFit(PositionBook source)
{
    private const double DebtMultiple = 2;

    /// <summary>The premium to which debt in a dollar token without an oracle rises (assumed).</summary>
    private const double PegPremium = 1.05;

    /// <summary>The price below which a lost peg needs a market of its own for a pass (assumed).</summary>
    private const double DeepDepegPrice = 0.9;

    /// <summary>The dollars at stake below which an asset keeps its value, or else a loss would seem certain.</summary>
    private const double DustDebt = 100;

    /// <summary>The share of the debt from which changed positions prevent a pass (assumed).</summary>
    private const double MaterialShare = 0.01;

    /// <summary>The smallest debt in dollars that a lender simulates.</summary>
    private const double MinDebt = 1000;

    /// <summary>The lowest threshold that every lender with one pair accepts.</summary>
    private const double MinPairThreshold = 0.1;

    /// <summary>The price from which an asset cannot be a minted dollar coin (assumed).</summary>
    private const double MaxCoinPrice = 2;

    private const double NominalCollateralRatio = 1000;

    private readonly Dictionary<int, Stake> _stakes = [];

    /// <summary>The changed book, with one row per borrower.</summary>
    public PositionBook Book { get; private set; } = source.Unmerge();

    /// <summary>One clause for each change. The book is unchanged if there is none.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>True if the changes are too large for a result to be a pass.</summary>
    public bool IsMaterial { get; private set; }

    /// <summary>Fits the book to a lender that has an oracle for each price factor.</summary>
    /// <param name="oracles">The names of the factors and assets that have an oracle. There is at least one.</param>
    /// <param name="attackAsset">The name of the asset that attackers pledge, or null.</param>
    /// <param name="settings">The lender's settings that the campaign names.</param>
    public void FitFactors(List<string> oracles, string? attackAsset, List<string> settings)
    {
        var factors = Book.Assets.Select(asset => asset.Factor).Append(BookAsset.DollarFactor).ToHashSet();
        foreach (var name in oracles.Where(name => !factors.Contains(name) && Book.IndexOfAsset(name) < 0))
        {
            AddEmptyReserve(name);
        }

        if (attackAsset is not null && Book.IndexOfAsset(attackAsset) < 0)
        {
            AddEmptyReserve(attackAsset);
            IsMaterial = true;
        }

        bool HasOwnOracle(BookAsset asset) => oracles.Contains(asset.Name) && !factors.Contains(asset.Name);
        bool IsPriced(BookAsset asset) =>
            asset.Factor == BookAsset.DollarFactor || oracles.Contains(asset.Factor) || HasOwnOracle(asset);
        FitLostPegs(index => HasOwnOracle(Book.Assets[index]));
        var missing = Enumerable.Range(0, Book.Assets.Count).Where(index => !IsPriced(Book.Assets[index])).ToList();
        var filled = FindAssetsWithNamedCaps(settings).Append(Book.IndexOfAsset(attackAsset ?? "")).ToHashSet();
        var unpriced = missing.FindAll(index => IsHeld(index) || filled.Contains(index));
        IsMaterial |= unpriced.Exists(filled.Contains);
        IsMaterial |= Revalue(holding => unpriced.Contains(holding.Asset) && !GetStake(holding.Asset).IsDust
            ? [holding with { Supplied = 0, Borrowed = holding.Borrowed * GetDebtMultiple(holding.Asset) }]
            : [holding]);
        foreach (var index in unpriced)
        {
            NoteFallback(index);
            Change(index, a => a with { Factor = a.Name == attackAsset ? oracles[0] : BookAsset.DollarFactor });
        }

        var usable = Enumerable.Range(0, Book.Assets.Count).Where(index => IsPriced(Book.Assets[index])).ToList();
        if (usable.Count > 0 && SumDebt() < MinDebt)
        {
            AddNominalLoan(usable.MaxBy(index => Book.Assets[index].Threshold), ChooseDebt(usable));
        }
    }

    /// <summary>Fits a book of at least two assets to a lender with one pair, and returns the indices of that pair.
    /// </summary>
    /// <param name="market">The name of the collateral's market, or null.</param>
    /// <param name="hasDebtMarket">True if the campaign has a market for the borrowed asset.</param>
    /// <param name="mintsDebt">True if the lender mints the borrowed coin, and so values it at one dollar.</param>
    public (int Collateral, int Debt) FitPair(string? market, bool hasDebtMarket, bool mintsDebt)
    {
        var all = Enumerable.Range(0, Book.Assets.Count).ToList();
        var dollarDebts = all.FindAll(index => IsDollar(index) && Sum(index, holding => holding.Borrowed) > 0);
        var coins = all.FindAll(index => Book.Assets[index].Price < MaxCoinPrice);
        var lent = mintsDebt && coins.Count > 0 ? coins : all;
        var debt = ChooseDebt(hasDebtMarket || dollarDebts.Count == 0 ? lent : dollarDebts);
        bool IsNamed(BookAsset asset) =>
            new[] { asset.Name, asset.Factor }.Contains(market, StringComparer.OrdinalIgnoreCase);
        var collateral = all.Where(index => index != debt).OrderByDescending(index => IsNamed(Book.Assets[index]))
            .ThenByDescending(index => Sum(index, holding => holding.Supplied)).ThenBy(IsDollar).First();

        if (mintsDebt && Book.Assets[debt].Price is not 1 and < MaxCoinPrice)
        {
            Notes.Add($"{Book.Assets[debt].Name} counts as 1 USD, as it does for the lender that mints it");
            Change(debt, asset => asset with { Price = 1, Factor = BookAsset.DollarFactor });
        }

        var debtFactor = hasDebtMarket || mintsDebt ? Book.Assets[debt].Factor : BookAsset.DollarFactor;
        FitLostPegs(index => index == collateral || (index == debt && hasDebtMarket));
        IsMaterial |= Revalue(holding => [ToCollateral(holding, collateral, debt), ToDebt(holding, debt, debtFactor)]);
        if (Book.Assets[debt].Factor != debtFactor)
        {
            NoteFallback(debt);
            Change(debt, asset => asset with { Factor = debtFactor });
        }

        FitPairTerms(collateral);
        if (SumDebt() < MinDebt || Sum(collateral, holding => holding.Supplied) == 0)
        {
            AddNominalLoan(collateral, debt);
        }

        return (collateral, debt);
    }

    /// <summary>Restates an asset in tokens of another price. Every value in dollars stays the same.</summary>
    public void Redenominate(int index, double price)
    {
        var ratio = Book.Assets[index].Price / price;
        if (ratio == 1)
        {
            return;
        }

        Holding Scale(Holding h) =>
            h.Asset == index ? h with { Supplied = h.Supplied * ratio, Borrowed = h.Borrowed * ratio } : h;
        var accounts = Book.Accounts.Select(account => account with { Holdings = [.. account.Holdings.Select(Scale)] });
        Book = Book with { Accounts = [.. accounts] };
        Change(index, a => a with { Price = price, Supplied = a.Supplied * ratio, Borrowed = a.Borrowed * ratio });
        Change(index, a => a with { SupplyCap = a.SupplyCap * ratio, BorrowCap = a.BorrowCap * ratio });
        Change(index, a => a with { Cash = a.Cash * ratio, Reallocatable = a.Reallocatable * ratio });
        Notes.Add($"{Book.Assets[index].Name} is restated in tokens of {Dollars(price)}, as other data fix its market");
    }

    private static string Dollars(double value) => QuantityFormat.Text(value, Usd.Info);

    /// <summary>Adds up the holdings that have the same asset and terms, and omits empty ones.</summary>
    private static Holding[] Combine(IEnumerable<Holding> holdings)
    {
        var groups = holdings.Where(h => h.Supplied + h.Borrowed > 0).OrderBy(h => h.Asset)
            .GroupBy(h => h with { Supplied = 0, Borrowed = 0 });
        return [.. groups.Select(same =>
            same.Key with { Supplied = same.Sum(h => h.Supplied), Borrowed = same.Sum(h => h.Borrowed) })];
    }

    private bool IsDollar(int asset) => Book.Assets[asset].Factor == BookAsset.DollarFactor;

    private bool IsHeld(int asset) =>
        Book.Accounts.Any(account => account.Holdings.Any(h => h.Asset == asset && h.Supplied + h.Borrowed > 0));

    /// <summary>Returns the dollar value of one side of the borrowers' positions in an asset.</summary>
    private double Sum(int asset, Func<Holding, double> side) => Book.Assets[asset].Price
        * Book.Accounts.Where(row => row.HasDebt).SelectMany(row => row.Holdings)
            .Where(h => h.Asset == asset).Sum(side);

    private double SumDebt() =>
        Book.Accounts.SelectMany(account => account.Holdings).Sum(h => h.Borrowed * Book.Assets[h.Asset].Price);

    private int ChooseDebt(List<int> candidates) => candidates
        .OrderByDescending(index => Sum(index, holding => holding.Borrowed)).ThenByDescending(IsDollar)
        .ThenBy(index => Book.Assets[index].Threshold).First();

    /// <summary>Returns the assets to which new loans may be added, in order to fill a cap.</summary>
    private IEnumerable<int> FindAssetsWithNamedCaps(List<string> settings) =>
        from cap in BookSetting.List(Book)
        where cap.IsCap && (settings.Contains(cap.Key) || settings.Contains(cap.FillKey))
        let mode = Book.Modes.FirstOrDefault(candidate => candidate.Name == cap.Mode)
        from asset in mode?.Collateral ?? [Book.IndexOfAsset(cap.Asset!)]
        select asset;

    /// <summary>Returns the rise of debt without an oracle. It is small only if the price confirms a peg.</summary>
    private double GetDebtMultiple(int index) => Book.Assets[index].Price switch
    {
        _ when IsDollar(index) => PegPremium,
        _ when !DollarPeg.IsSuggested(Book, index) => DebtMultiple,
        >= DollarPeg.MinPrice and <= DollarPeg.MaxPrice and var price => PegPremium / Math.Min(price, 1),
        var price => Math.Max(DebtMultiple, PegPremium / price),
    };

    /// <summary>Returns what depends on an asset. It is measured once, before the asset is revalued.</summary>
    private Stake GetStake(int index)
    {
        if (!_stakes.TryGetValue(index, out var stake))
        {
            var prices = Book.GetPrices();
            var debt = Book.Accounts.Sum(
                account => GetDependentDebt(account, [.. account.Holdings.Where(h => h.Asset == index)], prices));
            var multiple = DollarPeg.IsLost(Book.Assets[index]) ? 1 / prices[index] : GetDebtMultiple(index);
            var rise = (multiple - 1) * Sum(index, holding => holding.Borrowed);
            stake = new Stake(debt, IsDust: Math.Max(debt, rise) < DustDebt);
            _stakes[index] = stake;
        }

        return stake;
    }

    /// <summary>Returns the debt in dollars that some holdings of an account owe or secure.</summary>
    private double GetDependentDebt(BookAccount account, Holding[] holdings, double[] prices)
    {
        var part = Book.Evaluate(account with { Holdings = holdings }, prices);
        var whole = Book.Evaluate(account, prices);
        return Math.Max(part.Debt, part.Pledged > 0 ? whole.Debt * part.Pledged / whole.Pledged : 0);
    }

    /// <summary>Moves each account's net position in a depegged token against it, unless a market does so.</summary>
    private void FitLostPegs(Func<int, bool> hasMarket)
    {
        var lost = Book.Assets.Index().Where(asset => DollarPeg.IsLost(asset.Item) && !hasMarket(asset.Index))
            .Where(asset => !GetStake(asset.Index).IsDust).ToList();
        foreach (var (index, asset) in lost)
        {
            Holding Move(Holding h) => h.Supplied > h.Borrowed
                ? h with { Supplied = h.Borrowed + (h.Supplied - h.Borrowed) * asset.Price }
                : h with { Borrowed = h.Supplied + (h.Borrowed - h.Supplied) / asset.Price };
            var isLarge = Revalue(holding => [holding.Asset == index ? Move(holding) : holding]);
            isLarge |= Sum(index, holding => holding.Borrowed) > MaterialShare * SumDebt();
            IsMaterial |= isLarge && asset.Price < DeepDepegPrice;
            Notes.Add($"{asset.Name} has lost its peg at {Dollars(asset.Price)}, so it counts as "
                + $"{Dollars(asset.Price * asset.Price)} in collateral and as 1 USD in loans, which affects "
                + $"{Dollars(GetStake(index).Debt)} of debt");
        }
    }

    private void Note(string note)
    {
        if (!Notes.Contains(note))
        {
            Notes.Add(note);
        }
    }

    private void NoteFallback(int index)
    {
        var rise = QuantityFormat.Number(Math.Round(100 * (GetDebtMultiple(index) - 1)));
        var stake = GetStake(index);
        var effect = stake.IsDust
            ? $"but only {Dollars(stake.Debt)} of debt depends on it, so it keeps its value"
            : $"so the fallback counts it as worthless collateral and raises debt in it by {rise} %, which affects "
                + $"{Dollars(stake.Debt)} of debt";
        Note($"{Book.Assets[index].Name} has no oracle, {effect}");
    }

    private void Change(int index, Func<BookAsset, BookAsset> change) =>
        Book = Book with { Assets = [.. Book.Assets.Select((asset, i) => i == index ? change(asset) : asset)] };

    private void AddEmptyReserve(string name)
    {
        Book = Book with { Assets = [.. Book.Assets, new BookAsset(name, Price: 1, Threshold: 0, Bonus: 0, name)] };
        Notes.Add($"the snapshot does not list {name}");
    }

    private void AddNominalLoan(int collateral, int debt)
    {
        const double Debt = MinDebt + 1;
        var pledge = new Holding(
            collateral, NominalCollateralRatio * Debt / Book.Assets[collateral].Price, Borrowed: 0, null, null);
        var loan = new Holding(debt, Supplied: 0, Debt / Book.Assets[debt].Price, null, null);
        Book = Book with { Accounts = [.. Book.Accounts, new BookAccount("nominal", Combine([pledge, loan]))] };
        Change(collateral, asset => asset with { Supplied = asset.Supplied + pledge.Supplied });
        Change(debt, asset => asset with { Borrowed = asset.Borrowed + loan.Borrowed });
        Notes.Add("the book has almost no secured debt, so one small, safe loan is simulated with it");
        IsMaterial = true;
    }

    private void FitPairTerms(int collateral)
    {
        var pledged = Book.Assets[collateral];
        if (Book.Modes.Any(mode => mode.Collateral.Contains(collateral)))
        {
            var accounts = Book.Accounts.Select(account => account with { Mode = null });
            Book = Book with { Modes = [], Accounts = [.. accounts] };
            Notes.Add("modes are left out, because the lender has one pair");
        }

        if (pledged.Threshold < MinPairThreshold)
        {
            Change(collateral, asset => asset with { Threshold = MinPairThreshold });
            Notes.Add($"the threshold of {pledged.Name} counts as 10 %, the lowest that is simulated for one pair");
            IsMaterial = true;
        }
    }

    private Holding ToCollateral(Holding holding, int collateral, int debt)
    {
        var asset = Book.Assets[holding.Asset];
        var target = Book.Assets[collateral];
        var threshold = Book.GetThreshold(holding);
        var hasPairTerms = threshold == target.Threshold && Book.GetBonus(holding) == target.Bonus;
        var isDeposit = holding.Asset == debt && threshold == 0;
        if (holding.Supplied == 0 || isDeposit || (holding.Asset == collateral && hasPairTerms))
        {
            return holding with { Borrowed = 0 };
        }

        if (threshold == 0)
        {
            Note($"deposits of {asset.Name} that secure no debt are left out");
            return default;
        }

        if (asset.Factor != target.Factor && !(IsDollar(holding.Asset) && IsDollar(debt)))
        {
            NoteFallback(holding.Asset);
            if (!GetStake(holding.Asset).IsDust)
            {
                return default;
            }
        }
        else
        {
            Note($"collateral in {asset.Name} counts as {target.Name} on the terms of the lender's one pair");
        }

        return new Holding(collateral, holding.Supplied * asset.Price / target.Price, Borrowed: 0, null, null);
    }

    private Holding ToDebt(Holding holding, int debt, string factor)
    {
        var asset = Book.Assets[holding.Asset];
        if (holding.Borrowed == 0 || (holding.Asset == debt && asset.Factor == factor))
        {
            return holding with { Supplied = 0 };
        }

        var multiple = asset.Factor == factor || GetStake(holding.Asset).IsDust ? 1 : GetDebtMultiple(holding.Asset);
        Note($"debt in {asset.Name} counts as {QuantityFormat.Number(multiple)} times its value in the pair's debt");
        var tokens = multiple * holding.Borrowed * asset.Price / Book.Assets[debt].Price;
        return new Holding(debt, Supplied: 0, tokens, null, null);
    }

    /// <summary>Replaces the borrowers' holdings, and returns true if much debt depends on those changed.</summary>
    private bool Revalue(Func<Holding, Holding[]> replace)
    {
        var prices = Book.GetPrices();
        var affected = 0.0;
        var accounts = new List<BookAccount>();
        foreach (var account in Book.Accounts)
        {
            Holding[] changed =
                [.. account.Holdings.Where(h => account.HasDebt && !Combine(replace(h)).SequenceEqual(Combine([h])))];
            if (changed.Length == 0)
            {
                accounts.Add(account);
                continue;
            }

            affected += GetDependentDebt(account, changed, prices);
            accounts.Add(account with { Holdings = Combine(account.Holdings.SelectMany(replace)) });
        }

        var isLarge = affected > MaterialShare * SumDebt();
        var before = BookReserves.Get(Book).All;
        Book = Book with { Accounts = accounts };
        foreach (var (old, now) in before.Zip(BookReserves.Get(Book).All))
        {
            var supply = Math.Max(now.ListedSupply - old.ListedSupply, 0);
            var debt = Math.Max(now.ListedDebt - old.ListedDebt, 0);
            Change(old.Index, a => a with { Supplied = a.Supplied + supply, Borrowed = a.Borrowed + debt });
        }

        return isLarge;
    }

    /// <summary>The debt in dollars that is owed in an asset or secured by it.</summary>
    private readonly record struct Stake(double Debt, bool IsDust);
}
