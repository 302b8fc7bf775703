using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The rows with which a <see cref="ClearingHouse"/> starts, from a file or generated.</summary>
/// <remarks>
/// A row is an account or a sum of accounts. It has at most one leg for each side of each price factor. A leg keeps the
/// mean margin rates that the tiers give its positions at the start.
/// </remarks>
internal sealed class OpeningBook
{
    private static readonly ConfigurationCache<MarginBook, OpeningBook> Cache = new();

    private readonly int[] _factorOfMarket;
    private readonly ILookup<(int Factor, bool IsLong), int> _legsBySide;

    private OpeningBook(ClearingHouseParameters p)
    {
        var stated = PostTokens(p.Positions ?? Generate(p), p.Collateral);
        MarginBook Fill(MarginBook book) =>
            OpenInterestFill.Apply(book, stated, market => MarketTerms.IsFilled(market, p.MarketSettings));
        Today = MarketTerms.Configure(stated, p) with { CollateralWeight = 1 - p.Collateral.CollateralHaircut };
        var responds = p.Opening.TradersAdapt || p.Opening.WithdrawingAccounts > 0;
        var unadapted = Fill(Today);
        var filled = responds ? Fill(Respond(Today, stated, p)) : unadapted;
        var factors = stated.Pricing?.Factors.ToList();
        _factorOfMarket = [.. filled.Markets.Select(market => factors?.IndexOf(market.Factor) ?? 0)];

        // The order decides which random numbers a row gets, so it must not depend on the order of the file.
        var sums = filled.ListRows().Select(accounts => Sum(filled, [.. accounts]))
            .OrderBy(sum => sum.Legs.Sum(leg => leg.SignedValue) < 0).ThenBy(sum => sum.MarginRatio).ToList();
        var legs = new List<Leg>();
        Rows = new Row[sums.Count];
        foreach (var (row, sum) in sums.Index())
        {
            Rows[row] = new Row(sum.Equity, FirstLeg: legs.Count, EndLeg: legs.Count + sum.Legs.Length)
            {
                TokenValue = sum.TokenValue,
            };
            legs.AddRange(sum.Legs.Select(leg => leg with { Row = row }));
        }

        Legs = [.. legs];
        _legsBySide = Enumerable.Range(0, Legs.Length).OrderBy(leg => sums[Legs[leg].Row].MarginRatio)
            .ToLookup(leg => (Legs[leg].Factor, Legs[leg].IsLong));
        Interest = SumInterest(legs);
        Margin = sums.Sum(sum => Math.Max(sum.Equity, 0));
        Dollars = sums.Sum(sum => Math.Max(sum.Equity - sum.TokenValue, 0));
        TokenValue = sums.Sum(sum => sum.TokenValue);
        RequiredMargin = legs.Sum(leg => leg.InitialRate * leg.Value);
        Liquidatable = unadapted.Accounts.Select(account => unadapted.Evaluate(account))
            .Sum(state => state.IsLiquidatable ? state.Value : 0);
    }

    /// <summary>Today's accounts under the terms of the configuration, before they adapt and fill caps.</summary>
    public MarginBook Today { get; }

    /// <summary>The rows that are net long, and then the others, each by descending leverage.</summary>
    public Row[] Rows { get; }

    /// <summary>The legs in the order of their rows.</summary>
    public Leg[] Legs { get; }

    /// <summary>The values of all long and all short positions.</summary>
    public OpenInterest Interest { get; }

    /// <summary>The equity of all solvent rows.</summary>
    public double Margin { get; }

    /// <summary>The equity that the rows hold in dollars, without the debts of those that hold only tokens.</summary>
    public double Dollars { get; }

    /// <summary>The market value of the tokens that all rows have posted.</summary>
    public double TokenValue { get; }

    /// <summary>The initial margin of all positions.</summary>
    public double RequiredMargin { get; }

    /// <summary>The value of the accounts that are below their maintenance margin before they adapt.</summary>
    public double Liquidatable { get; }

    /// <summary>Returns the book of a configuration.</summary>
    public static OpeningBook Get(ClearingHouseParameters p)
    {
        double[] margins =
        [
            p.InitialMargin, p.MaintenanceFraction, p.BookInitialMargin, p.Opening.TradersAdapt ? 1 : 0,
            p.Opening.WithdrawingAccounts, p.Opening.WithdrawalMargin, p.Collateral.CollateralShare,
            p.Collateral.CollateralHaircut, p.Collateral.HaircutToday,
        ];
        return p.Positions is { } book
            ? Cache.Get(book, [.. margins, .. p.MarketSettings.Values], () => new OpeningBook(p))
            : new OpeningBook(p);
    }

    /// <summary>Returns the index of one side of a factor among the sides of all factors.</summary>
    public static int GetSide(int factor, bool isLong) => 2 * factor + (isLong ? 0 : 1);

    /// <summary>Returns the indices of the legs on one side of a factor, by descending leverage of their rows.
    /// </summary>
    public int[] ListLegs(int factor, bool isLong) => [.. _legsBySide[(factor, isLong)]];

    /// <summary>Returns the values of the two sides of a factor.</summary>
    public OpenInterest GetInterest(int factor) => SumInterest(Legs.Where(leg => leg.Factor == factor));

    /// <summary>Returns the move of each market for given moves of the factors. Unpriced markets do not move.</summary>
    public double[] ToMarketMoves(double[] factorMoves) =>
        Array.ConvertAll(_factorOfMarket, factor => factor < 0 ? 0 : factorMoves[factor]);

    private static OpenInterest SumInterest(IEnumerable<Leg> legs) =>
        legs.Aggregate(default(OpenInterest), (sum, leg) => sum.Add(leg.IsLong, leg.Value));

    private static MarginBook Generate(ClearingHouseParameters p)
    {
        var cohorts = (int)p.Cohorts;
        var minMargin = p.BookInitialMargin.IsNone ? p.InitialMargin : p.BookInitialMargin;
        var marginMultiple = p.MarginMode == MarginMode.Cross ? 1 + p.FreeCollateralShare : 1;
        var value = p.OpenInterest / cohorts;
        var accounts = new List<MarginAccount>();
        for (var cohort = 0; cohort < cohorts; cohort++)
        {
            var z = Gaussian.Inverse((cohorts - cohort - 0.5) / cohorts);
            var targetLeverage = p.Leverage * LaneMath.Exp(p.LeverageSpread * z);
            var equity = value * Math.Clamp(1 / targetLeverage, minMargin, 1) * marginMultiple;
            accounts.Add(new MarginAccount("", equity, [new MarginPosition(0, value, EntryPrice: 1)]));
            accounts.Add(new MarginAccount("", equity, [new MarginPosition(0, -value, EntryPrice: 1)]));
        }

        return new MarginBook([new MarginMarket("", MarkPrice: 1, Factor: "")], accounts);
    }

    /// <summary>Replaces a share of each account's margin by the tokens that count as much under today's haircut.
    /// </summary>
    private static MarginBook PostTokens(MarginBook book, CollateralParameters p)
    {
        MarginAccount Post(MarginAccount account)
        {
            var value = p.CollateralShare * Math.Max(account.Equity, 0) / (1 - p.HaircutToday);
            return account with { Equity = account.Equity + p.HaircutToday * value, TokenCollateral = value };
        }

        return p.CollateralShare > 0 ? book with { Accounts = [.. book.Accounts.Select(Post)] } : book;
    }

    /// <summary>Gives the accounts the equity that they have after their response to the terms.</summary>
    private static MarginBook Respond(MarginBook terms, MarginBook stated, ClearingHouseParameters p)
    {
        var marginToday = p.BookInitialMargin.IsNone ? p.InitialMargin : p.BookInitialMargin;
        var today = stated.HasTiers ? stated : MarketTerms.Configure(stated, p with { InitialMargin = marginToday });
        static double GetMargin(MarginBook book, MarginAccount account) =>
            account.Positions.Sum(held => book.Markets[held.Market].GetInitialMargin(book.GetValue(held)));

        OpeningEquity.Account Describe(MarginAccount account)
        {
            // Different markets can move apart, so all positions count towards the side of the net position.
            var value = account.Positions.Sum(terms.GetValue);
            var isLong = account.Positions.Sum(held => held.Size * terms.Markets[held.Market].MarkPrice) > 0;
            var requiredToday = GetMargin(today, account) + p.Collateral.HaircutToday * account.TokenCollateral;
            var required = GetMargin(terms, account) + p.Collateral.CollateralHaircut * account.TokenCollateral;
            return new(account.Equity, value, requiredToday, required)
            {
                LossInFall = isLong ? OpeningEquity.RankingMove * value : 0,
                LossInRally = isLong ? 0 : OpeningEquity.RankingMove * value,
            };
        }

        var equities = OpeningEquity.Compute([.. terms.Accounts.Select(Describe)], p.Opening);
        return terms with { Accounts = [.. terms.Accounts.Select((a, index) => a with { Equity = equities[index] })] };
    }

    private RowSum Sum(MarginBook book, MarginAccount[] accounts)
    {
        var sides = accounts.SelectMany(account => account.Positions)
            .GroupBy(position => (Factor: _factorOfMarket[position.Market], position.IsLong));
        var legs = new List<Leg>();
        foreach (var side in sides)
        {
            double SumMargin(Func<MarginMarket, double, double> getMargin) =>
                side.Sum(position => getMargin(book.Markets[position.Market], book.GetValue(position)));

            var value = side.Sum(book.GetValue);
            legs.Add(new Leg(side.Key.Factor, side.Key.IsLong, value)
            {
                EntryRatio = side.Sum(position => Math.Abs(position.Size) * position.EntryPrice) / value,
                InitialRate = SumMargin((market, amount) => market.GetInitialMargin(amount)) / value,
                MaintenanceRate = SumMargin((market, amount) => market.GetMaintenanceMargin(amount)) / value,
            });
        }

        var tokenValue = accounts.Sum(account => account.TokenCollateral);
        return new RowSum(accounts.Sum(account => account.Equity), tokenValue, [.. legs]);
    }

    /// <summary>Accounts that are simulated as one.</summary>
    /// <param name="Equity">The collateral plus the unrealised profit in dollars.</param>
    /// <param name="FirstLeg">The index of the first leg.</param>
    /// <param name="EndLeg">The index after the last leg.</param>
    public readonly record struct Row(double Equity, int FirstLeg, int EndLeg)
    {
        /// <summary>The part of the equity that is posted in tokens, at their initial market price.</summary>
        public double TokenValue { get; init; }
    }

    /// <summary>The positions of a row on one side of one price factor, at the initial mark prices.</summary>
    /// <param name="Factor">The index of the factor.</param>
    /// <param name="IsLong">True for long positions.</param>
    /// <param name="Value">The unsigned value in dollars.</param>
    public readonly record struct Leg(int Factor, bool IsLong, double Value)
    {
        /// <summary>The index of the row.</summary>
        public int Row { get; init; }

        /// <summary>The entry price divided by the mark price.</summary>
        public required double EntryRatio { get; init; }

        /// <summary>The initial margin as a share of the value.</summary>
        public required double InitialRate { get; init; }

        /// <summary>The maintenance margin as a share of the value.</summary>
        public required double MaintenanceRate { get; init; }

        /// <summary>The index among the long and short sides of all factors.</summary>
        public int Side { get; } = GetSide(Factor, IsLong);

        /// <summary>The value, which is negative for short positions.</summary>
        public double SignedValue => IsLong ? Value : -Value;
    }

    private sealed record RowSum(double Equity, double TokenValue, Leg[] Legs)
    {
        public double MarginRatio { get; } = Equity / Legs.Sum(leg => leg.Value);
    }
}
