using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A book of positions under one configuration's terms, as constant vectors over the price factors.</summary>
internal sealed class FactorBook
{
    private readonly PositionBook _book;
    private readonly int[] _factorOfAsset;
    private readonly double _borrowGap;

    /// <summary>Applies a campaign's terms to a book that has <see cref="PositionBook.Pricing"/>.</summary>
    /// <param name="p">The lender's parameters, with the book.</param>
    /// <param name="reserves">The reserves that lend.</param>
    /// <param name="borrowGap">The lender's usual distance between a threshold and the loan-to-value limit.</param>
    /// <param name="applyRules">The changes that the protocol's rules make to the terms of each asset, if any.</param>
    public FactorBook(
        Loans.Parameters p, ReserveList reserves, double borrowGap, Func<AssetTerms, AssetTerms>? applyRules = null)
    {
        _book = p.Borrowers.Positions!;
        _borrowGap = borrowGap;
        Reserves = reserves;
        var prices = _book.GetPrices();
        var debt = _book.Accounts.Sum(account => _book.Evaluate(account, prices).Debt);
        Scale = debt > 0 ? p.Borrowers.Debt / debt : 1;
        Factors = _book.Pricing!.Factors;
        List<string> all = [.. Factors, BookAsset.DollarFactor];
        AllFactors = all;

        // An asset that no account holds needs no oracle. Without one, new loans of it keep their dollar value.
        int FindFactor(BookAsset asset) => all.Contains(asset.Factor) ? all.IndexOf(asset.Factor) : Factors.Count;
        _factorOfAsset = [.. _book.Assets.Select(FindFactor)];
        Terms = [.. _book.Assets.Select((_, asset) => AssetTerms.Read(_book, asset, p.AssetSettings))];
        Terms = applyRules is null ? Terms : [.. Terms.Select(applyRules)];
        var accounts = _book.Accounts.Select((account, index) => CreateRow(account, index, p.Borrowers.BorrowersAdapt))
            .OrderByDescending(row => row.Total.Debt / row.Accounts).ThenBy(row => row.ChosenHealth).ToArray();
        var deposits = _book.Accounts.SelectMany(account => account.Holdings).Where(holding => !IsPledged(holding))
            .Select(holding => new AssetLeg(holding.Asset, GetValue(holding), Borrowed: 0));
        var byAsset = accounts.SelectMany(row => row.Assets).Concat(deposits).ToLookup(leg => leg.Asset);
        Sum = new BookRow(
            FactorLeg.Merge(accounts.SelectMany(row => row.Legs)),
            [.. _book.Assets.Select((_, asset) => AddAssetLegs(asset, byAsset[asset]))], accounts.Length);
        MainDebtAsset = Sum.Assets.MaxBy(leg => leg.Borrowed).Asset;
        AttackAsset = _book.Assets.ToList().FindIndex(asset => asset.Name == _book.Pricing.AttackAsset);
        var rows = p.Borrowers.Policy == BorrowerPolicy.Passive ? accounts : accounts.SelectMany(DivideByResponse);
        var allRows = new List<BookRow>();
        AttackLine = AttackAsset < 0 ? null : AddAttackLine(allRows);
        allRows.AddRange(rows);
        ExitLines = reserves.ExitLoanShare > 0 ? AddExitLines(allRows) : [];
        Rows = [.. allRows];
        LiquidatableDebt = accounts.Where(row => row.Total.Limit < row.Total.Debt)
            .Aggregate(0.0, (sum, row) => sum + row.Total.Debt);
        CapitalEfficiency = ComputeCapitalEfficiency(isFrozen: false);
        FrozenCapitalEfficiency = ComputeCapitalEfficiency(isFrozen: true);
    }

    /// <summary>The names of the factors that have an oracle and a venue.</summary>
    public IReadOnlyList<string> Factors { get; }

    /// <summary>The names of <see cref="Factors"/>, followed by that of the dollar.</summary>
    public IReadOnlyList<string> AllFactors { get; }

    /// <summary>The terms of each asset of the book.</summary>
    public AssetTerms[] Terms { get; }

    /// <summary>The reserves that lend.</summary>
    public ReserveList Reserves { get; }

    /// <summary>The factor by which the amounts of the files are multiplied.</summary>
    public double Scale { get; }

    /// <summary>The loans on offer to attackers, or null without an attack asset.</summary>
    public CreditLine? AttackLine { get; }

    /// <summary>The loans on offer to the locked-in depositors of each material collateral.</summary>
    public CreditLine[] ExitLines { get; }

    /// <summary>The attackers' loan, if any, then the accounts, largest first, and then the exit loans.</summary>
    public BookRow[] Rows { get; }

    /// <summary>
    /// The sum of all accounts. It has one asset leg for each asset of the book, which includes the deposits that are
    /// not pledged.
    /// </summary>
    public BookRow Sum { get; }

    /// <summary>The index of the asset that attackers pledge, or -1.</summary>
    public int AttackAsset { get; }

    /// <summary>The index of the asset with the most debt.</summary>
    public int MainDebtAsset { get; }

    /// <summary>The debt of the rows whose health factor is below 1 at the book's prices.</summary>
    public double LiquidatableDebt { get; }

    /// <summary>The amount that can be borrowed per dollar of the book's collateral.</summary>
    public double CapitalEfficiency { get; }

    /// <summary>The same amount during a guardian's freeze.</summary>
    public double FrozenCapitalEfficiency { get; }

    /// <summary>Returns true if a guardian freezes an asset. Without an attack asset, it freezes all.</summary>
    public bool IsGuarded(int asset) => AttackAsset < 0 || asset == AttackAsset;

    /// <summary>Returns the initial cash of an asset's reserve in dollars, which is infinite without a limit.</summary>
    public double GetCash(int asset) => Terms[asset].Cash * Scale;

    /// <summary>Returns the factor of an asset.</summary>
    public int GetFactor(int asset) => _factorOfAsset[asset];

    /// <summary>Returns the highest loan-to-value limit of any row's collateral in a factor.</summary>
    public double GetMaxLoanToValue(int factor) => Rows.SelectMany(row => row.Legs)
        .Where(leg => leg.Factor == factor && leg.Collateral > 0)
        .Aggregate(0.0, (max, leg) => Math.Max(max, leg.BorrowLimit / leg.Collateral));

    /// <summary>Lists the loans against a collateral in any mode, best first, with the terms of each pledge.</summary>
    public List<(Holding Terms, LoanOffer Offer)> ListBestOffers(int collateral)
    {
        var own = OnOwnTerms(collateral);
        var inModes =
            from mode in Reserves.Configured.GetOpenModes(collateral)
            where mode.Name != BookReserves.OwnTerms && BookReserves.GetDebtRoom(mode) > 0
            let terms = own with { Threshold = mode.Threshold, Bonus = mode.Bonus }
            from offer in ListOffers(terms, mode)
            select (Terms: terms, Offer: offer);
        var all = ListOffers(own, mode: null).Select(offer => (Terms: own, Offer: offer)).Concat(inModes);

        // A loan that follows the price of its collateral gains nothing from a wrong price, so it comes last.
        var ranked = all.OrderBy(loan => GetFactor(loan.Offer.Asset) == GetFactor(collateral))
            .ThenByDescending(loan => loan.Offer.LoanToValue)
            .ThenByDescending(loan => Sum.Assets[loan.Offer.Asset].Borrowed);
        var best = new List<(Holding Terms, LoanOffer Offer)>();
        foreach (var loan in ranked)
        {
            if (!best.Exists(better => better.Offer.Asset == loan.Offer.Asset && better.Offer.CappedMode is null))
            {
                best.Add(loan);
            }
        }

        return best;
    }

    private static AssetLeg AddAssetLegs(int asset, IEnumerable<AssetLeg> legs) => legs.Aggregate(
        new AssetLeg(asset, 0, 0),
        (sum, leg) => new(asset, sum.Supplied + leg.Supplied, sum.Borrowed + leg.Borrowed)
        {
            Limit = sum.Limit + leg.Limit,
            Bonus = sum.Bonus + leg.Bonus,
        });

    private static AssetLeg ToAssetLeg(Holding holding, FactorLeg leg) =>
        new(holding.Asset, leg.Collateral, leg.Debt) { Limit = leg.Limit, Bonus = leg.Bonus };

    private static BookRow[] DivideByResponse(BookRow row) => row.Decisions > 1 && row.Total.Debt > 0
        ? [row with { Group = RowGroup.Unresponsive }, row with { Group = RowGroup.Responsive }]
        : [row];

    private double GetValue(Holding holding) => holding.Supplied * _book.Assets[holding.Asset].Price * Scale;

    private double GetDebt(Holding holding) => holding.Borrowed * _book.Assets[holding.Asset].Price * Scale;

    /// <summary>
    /// Returns true if liquidators can seize a holding. A campaign's terms can make an asset collateral, but lowering
    /// its threshold to 0 does not release it.
    /// </summary>
    private bool IsPledged(Holding holding)
    {
        var asset = _book.Assets[holding.Asset];
        var terms = Terms[holding.Asset];
        var changed = asset with { Threshold = terms.LiquidationThreshold, Bonus = terms.LiquidationBonus };
        return asset.IsPledged(holding.Threshold) || changed.IsPledged(holding.Threshold);
    }

    /// <summary>Returns the debt above which an account with these holdings is liquidatable.</summary>
    private double GetLimit(IEnumerable<Holding> holdings) => holdings.Where(IsPledged)
        .Aggregate(0.0, (sum, h) => sum + GetValue(h) * Terms[h.Asset].GetThreshold(h.Threshold));

    private BookRow CreateRow(BookAccount account, int source, bool hasAdapted)
    {
        var held = account.Holdings.Select(holding => IsPledged(holding) ? holding : holding with { Supplied = 0 })
            .Where(holding => holding.Supplied + holding.Borrowed > 0).ToArray();
        var ownLimit = held.Aggregate(0.0, (sum, h) => sum + GetValue(h) * _book.GetThreshold(h));
        var limit = GetLimit(held);
        var debt = held.Aggregate(0.0, (sum, h) => sum + GetDebt(h));

        // A borrower who has adapted has the same debt, and the collateral that gives the same health factor.
        var scale = hasAdapted && debt > 0 && limit > 0 && ownLimit > 0 ? ownLimit / limit : 1;
        var legs = Array.ConvertAll(held, holding => CreateLeg(holding, GetValue(holding) * scale, GetDebt(holding)));
        var assets = held.Zip(legs, ToAssetLeg).GroupBy(leg => leg.Asset)
            .OrderBy(same => same.Key).Select(same => AddAssetLegs(same.Key, same));
        return new BookRow(FactorLeg.Merge(legs), [.. assets], account.Count)
        {
            ChosenHealth = debt > 0 ? ownLimit / debt : 0,
            Source = source,
            Decisions = Math.Clamp(Math.Round(account.EffectiveCount), 1, account.Count),
        };
    }

    private FactorLeg CreateLeg(Holding holding, double collateral, double debt)
    {
        var terms = Terms[holding.Asset];
        return new FactorLeg(_factorOfAsset[holding.Asset], collateral, debt)
        {
            Limit = collateral * terms.GetThreshold(holding.Threshold),
            BorrowLimit = collateral * terms.GetLoanToValue(holding.Threshold, _borrowGap),
            Bonus = collateral * terms.GetBonus(holding),
        };
    }

    private static Holding OnOwnTerms(int asset) => new(asset, Supplied: 0, Borrowed: 0, Threshold: null, Bonus: null);

    /// <summary>Adds a row of one dollar of collateral and of each debt, so that its shares are amounts.</summary>
    private CreditLine AddLine(List<BookRow> rows, Holding terms, LoanOffer[] offers)
    {
        var collateral = CreateLeg(terms, collateral: 1, debt: 0);
        var legs = offers.Select(offer => new FactorLeg(GetFactor(offer.Asset), Collateral: 0, Debt: 1));
        var debts = offers.Select(offer => new AssetLeg(offer.Asset, Supplied: 0, Borrowed: 1));
        AssetLeg[] assets = [ToAssetLeg(terms, collateral), .. debts];
        rows.Add(new BookRow(FactorLeg.Merge(legs.Prepend(collateral)), assets, Accounts: 1) { IsCreditLine = true });
        return new CreditLine(rows.Count - 1, terms.Asset, offers);
    }

    /// <summary>Adds the line of attackers, who can open an account in every mode.</summary>
    private CreditLine AddAttackLine(List<BookRow> rows)
    {
        var best = ListBestOffers(AttackAsset);
        var highest = best.Count > 0 ? best.MaxBy(loan => loan.Offer.LoanToValue).Terms : OnOwnTerms(AttackAsset);
        return AddLine(rows, highest, [.. best.Select(loan => loan.Offer)]);
    }

    private CreditLine[] AddExitLines(List<BookRow> rows)
    {
        var lines = new List<CreditLine>();
        foreach (var terms in Reserves.Material.Where(asset => Terms[asset].Cash < Quantity.None).Select(OnOwnTerms))
        {
            var offers = ListOffers(terms, mode: null).Where(o => Reserves.Material.Contains(o.Asset)).ToArray();
            if (offers.Length > 0)
            {
                lines.Add(AddLine(rows, terms, offers));
            }
        }

        return [.. lines];
    }

    /// <summary>Lists the other assets that a collateral can borrow in a mode, or else on its own terms.</summary>
    private IEnumerable<LoanOffer> ListOffers(Holding pledge, BookMode? mode)
    {
        var limit = Math.Min(Terms[pledge.Asset].GetLoanToValue(pledge.Threshold, _borrowGap), mode?.LoanToValue ?? 1);
        var assets = mode?.Borrowable ?? Reserves.Configured.All.Where(r => r.IsBorrowable).Select(r => r.Index);
        var capped = mode is not null && BookReserves.GetDebtRoom(mode) < Quantity.None ? mode : null;
        return assets.Where(asset => limit > 0 && asset != pledge.Asset && Reserves.IsOffered(asset))
            .Select(asset => new LoanOffer(asset, limit) { CappedMode = capped });
    }

    /// <summary>Computes the mean loan-to-value limit of the collateral.</summary>
    private double ComputeCapitalEfficiency(bool isFrozen)
    {
        var limit = 0.0;
        var collateral = 0.0;
        var holdings = _book.Accounts.SelectMany(account => account.Holdings);
        foreach (var holding in holdings.Where(holding => holding.Supplied > 0 && IsPledged(holding)))
        {
            var terms = Terms[holding.Asset];
            var value = GetValue(holding);
            var isClosed = isFrozen && IsGuarded(holding.Asset);
            limit += isClosed ? 0 : value * terms.GetLoanToValue(holding.Threshold, _borrowGap);
            collateral += value;
        }

        return collateral > 0 ? limit / collateral : 0;
    }
}
