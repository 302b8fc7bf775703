using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A book of positions under one configuration's terms, as constant vectors over the price factors.</summary>
internal sealed class FactorBook
{
    private readonly PositionBook _book;
    private readonly int[] _factorOfAsset;
    private readonly double _borrowGap;
    private readonly double _scale;

    /// <summary>Applies a campaign's terms to a book that has <see cref="PositionBook.Pricing"/>.</summary>
    /// <param name="p">The lender's parameters, with the book.</param>
    /// <param name="borrowGap">The lender's usual distance between a threshold and the loan-to-value limit.</param>
    /// <param name="applyRules">The changes that the protocol's rules make to the terms of each asset, if any.</param>
    public FactorBook(Loans.Parameters p, double borrowGap, Func<AssetTerms, AssetTerms>? applyRules = null)
    {
        _book = p.Borrowers.Positions!;
        _borrowGap = borrowGap;
        var prices = _book.GetPrices();
        var debt = _book.Accounts.Sum(account => _book.Evaluate(account, prices).Debt);
        _scale = debt > 0 ? p.Borrowers.Debt / debt : 1;
        Factors = _book.Pricing!.Factors;
        List<string> all = [.. Factors, BookAsset.DollarFactor];
        AllFactors = all;
        _factorOfAsset = [.. _book.Assets.Select(asset => all.IndexOf(asset.Factor))];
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
        MainDebtFactor = Sum.Legs.MaxBy(leg => leg.Debt).Factor;
        AttackAsset = _book.Assets.ToList().FindIndex(asset => asset.Name == _book.Pricing.AttackAsset);
        var rows = p.Borrowers.Policy == BorrowerPolicy.Passive ? accounts : accounts.SelectMany(DivideByResponse);
        Rows = [.. AttackAsset < 0 ? rows : rows.Prepend(CreateAttackerRow())];
        AttackDebtCap = AttackAsset < 0 ? 0 : ComputeAttackDebtCap();
        LiquidatableDebt = accounts.Where(row => row.Total.Limit < row.Total.Debt)
            .Aggregate(0.0, (sum, row) => sum + row.Total.Debt);
        CapitalEfficiency = ComputeCapitalEfficiency();
    }

    /// <summary>The names of the factors that have an oracle and a venue.</summary>
    public IReadOnlyList<string> Factors { get; }

    /// <summary>The names of <see cref="Factors"/>, followed by that of the dollar.</summary>
    public IReadOnlyList<string> AllFactors { get; }

    /// <summary>The terms of each asset of the book.</summary>
    public AssetTerms[] Terms { get; }

    /// <summary>The attackers' loan, if there is an attack asset, and then the accounts, largest first.</summary>
    public BookRow[] Rows { get; }

    /// <summary>
    /// The sum of all accounts. It has one asset leg for each asset of the book, which includes the deposits that are
    /// not pledged.
    /// </summary>
    public BookRow Sum { get; }

    /// <summary>The index of the asset that attackers pledge, or -1.</summary>
    public int AttackAsset { get; }

    /// <summary>The room under the debt caps of all modes that are open to attackers. It may be infinite.</summary>
    public double AttackDebtCap { get; }

    /// <summary>The index of the factor with the most debt.</summary>
    public int MainDebtFactor { get; }

    /// <summary>The debt of the rows whose health factor is below 1 at the book's prices.</summary>
    public double LiquidatableDebt { get; }

    /// <summary>The amount that can be borrowed per dollar of the book's collateral.</summary>
    public double CapitalEfficiency { get; }

    /// <summary>Returns the initial cash of an asset's reserve in dollars, which is infinite without a limit.</summary>
    public double GetCash(int asset) => Terms[asset].Cash * _scale;

    /// <summary>Returns the factor of an asset.</summary>
    public int GetFactor(int asset) => _factorOfAsset[asset];

    /// <summary>Returns the highest loan-to-value limit of any row's collateral in a factor.</summary>
    public double GetMaxLoanToValue(int factor) => Rows.SelectMany(row => row.Legs)
        .Where(leg => leg.Factor == factor && leg.Collateral > 0)
        .Aggregate(0.0, (max, leg) => Math.Max(max, leg.BorrowLimit / leg.Collateral));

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

    private double GetValue(Holding holding) => holding.Supplied * _book.Assets[holding.Asset].Price * _scale;

    private double GetDebt(Holding holding) => holding.Borrowed * _book.Assets[holding.Asset].Price * _scale;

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

    /// <summary>Creates a row of one dollar of collateral and of debt, so that its shares are amounts.</summary>
    private BookRow CreateAttackerRow()
    {
        var holding = ListAttackerTerms().MaxBy(h => Terms[AttackAsset].GetLoanToValue(h.Threshold, _borrowGap));
        var collateral = CreateLeg(holding, collateral: 1, debt: 0);
        var legs = FactorLeg.Merge([collateral, new FactorLeg(MainDebtFactor, Collateral: 0, Debt: 1)]);
        return new BookRow(legs, [ToAssetLeg(holding, collateral)], Accounts: 1);
    }

    /// <summary>Lists the terms on which attackers can pledge: the asset's own, and those of each mode.</summary>
    private IEnumerable<Holding> ListAttackerTerms()
    {
        var own = new Holding(AttackAsset, Supplied: 0, Borrowed: 0, Threshold: null, Bonus: null);

        // Without a list of modes, the positions show which other terms exist.
        var others = _book.Modes.Count > 0
            ? GetAttackerModes().Select(mode => own with { Threshold = mode.Threshold, Bonus = mode.Bonus })
            : _book.Unmerge().Accounts.SelectMany(account => account.Holdings).Where(h => h.Asset == AttackAsset);
        return others.Prepend(own);
    }

    private IEnumerable<BookMode> GetAttackerModes() => Terms[AttackAsset].Modes
        .Where(mode => mode is { LoanToValue: > 0, Borrowable.Count: > 0 } && BookReserves.GetDebtRoom(mode) > 0);

    private double ComputeAttackDebtCap() =>
        _book.Modes.Count == 0 || Terms[AttackAsset].GetLoanToValue(own: null, _borrowGap) > 0
            ? double.PositiveInfinity
            : GetAttackerModes().Sum(BookReserves.GetDebtRoom);

    /// <summary>Computes the mean loan-to-value limit of the collateral.</summary>
    private double ComputeCapitalEfficiency()
    {
        var limit = 0.0;
        var collateral = 0.0;
        var holdings = _book.Accounts.SelectMany(account => account.Holdings);
        foreach (var holding in holdings.Where(holding => holding.Supplied > 0 && IsPledged(holding)))
        {
            var terms = Terms[holding.Asset];
            var value = GetValue(holding);
            limit += value * terms.GetLoanToValue(holding.Threshold, _borrowGap);
            collateral += value;
        }

        return collateral > 0 ? limit / collateral : 0;
    }
}
