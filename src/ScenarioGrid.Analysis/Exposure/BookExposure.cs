using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The static risk figures of a book, computed account by account without simulation.</summary>
/// <remarks>Borrowers do nothing, and there is no interest, liquidation, slippage or gas. Amounts are in dollars.
/// </remarks>
public sealed class BookExposure
{
    /// <summary>The default number of accounts in <see cref="LargestAccounts"/>.</summary>
    public const int DefaultLargestAccounts = 10;

    /// <summary>The tolerated new bad debt as a share of all debt (assumed).</summary>
    private const double LimitShare = 0.01;

    /// <summary>Moves of a price factor: from -70 % to +50 % in steps of 5 points.</summary>
    private static readonly double[] FactorMoves = [.. Enumerable.Range(-14, 25).Select(step => step * 5 / 100.0)];

    private static readonly double[] DepegMoves =
        [-0.2, -0.15, -0.12, -0.1, -0.07, -0.05, -0.03, -0.02, -0.01, 0, 0.01, 0.02, 0.03, 0.05, 0.1];

    /// <summary>Cuts of a threshold: from 0 to 10 points in steps of 1.</summary>
    private static readonly double[] Cuts = [.. Enumerable.Range(0, 11).Select(step => step / 100.0)];

    /// <summary>Analyses a book.</summary>
    /// <param name="book">A book with one row per account and some debt.</param>
    /// <param name="shock">A move of prices to evaluate in addition to the standard ones, or null.</param>
    /// <param name="largestAccounts">The number of accounts to list.</param>
    public BookExposure(PositionBook book, PriceShock? shock = null, int largestAccounts = DefaultLargestAccounts)
    {
        var prices = book.GetPrices();
        AccountValue[] values = [.. book.Accounts.Select(account => book.Evaluate(account, prices))];
        var borrowers = Enumerable.Range(0, values.Length).Where(i => values[i].Debt > 0);
        int[] byDebt = [.. borrowers.OrderByDescending(i => values[i].Debt)];
        Book = book;
        Accounts = values.Length;
        Borrowers = byDebt.Length;
        Assets = AssetExposure.Compute(book);
        Supplied = Assets.Sum(asset => asset.Supplied);
        Debt = Assets.Sum(asset => asset.Borrowed);
        AtStart = values.Aggregate(default(DebtAtRisk), (risk, value) => risk.Add(value));
        Shock = shock;
        AfterShock = shock?.Apply(book) ?? AtStart;
        Concentration = Concentration.Compute(Array.ConvertAll(byDebt, i => values[i].Debt));
        LargestAccounts =
            [.. byDebt.Take(largestAccounts).Select(i => AccountExposure.Compute(book, book.Accounts[i]))];
        Health = HealthBand.Compute(values);
        DefaultLimit = GetDollarShortfall(book, values) + LimitShare * Debt;
        PegFailures = [.. ComputePegFailures(book).OrderBy(peg => peg.Rank)];

        var debtors = new DebtorTable(book);
        int[] held = [.. Enumerable.Range(0, book.Assets.Count).Where(debtors.IsHeld)];
        PriceMoves = ComputePriceMoves(book, debtors, held);
        Depegs = Rank(held, asset => debtors.MovePrices(book.Assets[asset].Name, [asset], DepegMoves));
        ThresholdCuts =
        [
            debtors.CutThresholds(PriceShock.AllVolatile, held, Cuts),
            .. Rank(
                held.Where(asset => Assets[asset].Supplied > 0),
                asset => debtors.CutThresholds(book.Assets[asset].Name, [asset], Cuts)),
        ];
    }

    /// <summary>The book.</summary>
    public PositionBook Book { get; }

    /// <summary>The number of accounts.</summary>
    public int Accounts { get; }

    /// <summary>The number of accounts that have debt.</summary>
    public int Borrowers { get; }

    /// <summary>The value of all supplied assets.</summary>
    public double Supplied { get; }

    /// <summary>The value of all borrowed assets.</summary>
    public double Debt { get; }

    /// <summary>The debt at risk at the prices of the book.</summary>
    public DebtAtRisk AtStart { get; }

    /// <summary>The requested move of prices, if any.</summary>
    public PriceShock? Shock { get; }

    /// <summary>The debt at risk after <see cref="Shock"/>. Without one, it equals <see cref="AtStart"/>.</summary>
    public DebtAtRisk AfterShock { get; }

    /// <summary>The totals of each asset, in the order of the book.</summary>
    public IReadOnlyList<AssetExposure> Assets { get; }

    /// <summary>The concentration of the debt.</summary>
    public Concentration Concentration { get; }

    /// <summary>The accounts with the most debt, in descending order.</summary>
    public IReadOnlyList<AccountExposure> LargestAccounts { get; }

    /// <summary>The distribution of the borrowers' health factors.</summary>
    public IReadOnlyList<HealthBand> Health { get; }

    /// <summary>Moves of all volatile assets together, and then of each price factor alone, worst first.</summary>
    public IReadOnlyList<RiskCurve> PriceMoves { get; }

    /// <summary>Small moves of each asset alone, worst first.</summary>
    /// <remarks>The files do not state which tokens are pegged, so every asset that a borrower holds is included.
    /// </remarks>
    public IReadOnlyList<RiskCurve> Depegs { get; }

    /// <summary>Cuts of all thresholds together, and then of each asset's alone, worst first.</summary>
    /// <remarks>A cut also lowers the thresholds of single positions, such as those in e-mode.</remarks>
    public IReadOnlyList<RiskCurve> ThresholdCuts { get; }

    /// <summary>An assumed limit on bad debt: 1 % of the debt, plus any dollar debt already above collateral.</summary>
    public double DefaultLimit { get; }

    /// <summary>The failure of each collateral that appears to be pegged, most fragile first.</summary>
    public IReadOnlyList<PegFailure> PegFailures { get; }

    /// <summary>Returns the debt above collateral of the accounts that owe only dollars.</summary>
    /// <remarks>A volatile debt shrinks in a crash, so an allowance for it at today's price would hide new losses.
    /// </remarks>
    private static double GetDollarShortfall(PositionBook book, AccountValue[] values)
    {
        bool OwesOnlyDollars(BookAccount account) => account.Holdings
            .All(holding => holding.Borrowed == 0 || book.Assets[holding.Asset].Factor == BookAsset.DollarFactor);
        return values.Select(value => value.DebtAboveCollateral)
            .Where((shortfall, index) => shortfall > 0 && OwesOnlyDollars(book.Accounts[index])).Sum();
    }

    private IEnumerable<PegFailure> ComputePegFailures(PositionBook book)
    {
        var pegs = PegEvidence.Assess(book);
        var dependants = pegs.ToLookup(peg => peg.Value.Underlying, peg => peg.Key);
        return PegFailure.FindCollateralFactors(book)
            .Where(factor => pegs.GetValueOrDefault(factor)?.Target is not null || FactorNames.IsStakedEther(factor))
            .Select(factor => PegFailure.Compute(book, factor, dependants[factor], DefaultLimit));
    }

    private static RiskCurve[] ComputePriceMoves(PositionBook book, DebtorTable debtors, int[] held)
    {
        var volatiles = Array.FindAll(held, asset => book.Assets[asset].Factor != BookAsset.DollarFactor);
        var factors = volatiles.GroupBy(asset => book.Assets[asset].Factor);
        return
        [
            debtors.MovePrices(PriceShock.AllVolatile, volatiles, FactorMoves),
            .. Rank(factors, factor => debtors.MovePrices(factor.Key, [.. factor], FactorMoves)),
        ];
    }

    /// <summary>Computes curves in parallel. Each is summed by one thread, so the result is reproducible.</summary>
    private static RiskCurve[] Rank<T>(IEnumerable<T> subjects, Func<T, RiskCurve> compute)
    {
        RiskCurve[] curves = [.. subjects.AsParallel().AsOrdered().Select(compute)];
        return [.. curves.OrderByDescending(curve => curve.MaxLiquidatableDebt)];
    }
}
