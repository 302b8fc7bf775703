using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The part of a venue's depth that a trade can use.</summary>
internal enum DepthScope
{
    /// <summary>The depth of all of keepers' rounds in the tick, less the orders placed so far.</summary>
    Tick,

    /// <summary>The depth of one round.</summary>
    Round,

    /// <summary>The depth of one round, less its share of the orders placed so far.</summary>
    RestOfRound,

    /// <summary>The venue's present depth, less the orders placed so far.</summary>
    Present,
}

/// <summary>The oracle and the venue of one price factor.</summary>
/// <remarks>
/// <para>
/// P is the oracle price, M the market price, and the index 0 marks the start. An asset's price is its price in the
/// book times a ratio. A market that starts below its oracle therefore counts as a discount:
/// </para>
/// <code>
/// oracle ratio   P / P0
/// market ratio   M / max(P0, M0)
/// </code>
/// <para>
/// Keepers expect the prices of a constant-product pool with their share of the venue's depth, after the orders that
/// the lender's keepers and borrowers have already placed in the tick. If the venue's ladder offers worse prices, they
/// expect those.
/// </para>
/// </remarks>
/// <param name="factor">Name of the factor.</param>
/// <param name="p">Parameters of the check of the oracle price.</param>
internal sealed class FactorMarket(string factor, PriceCheckParameters p) : KeeperSales(GetRouter(factor))
{
    private const double MinReserve = 1e-9;

    private readonly LadderCache _firstLadder = new();
    private readonly LadderCache _allLadder = new();
    private Vec _rounds;
    private Vec _slices;
    private ExpectedBids _firstSales;
    private ExpectedBids _allSales;
    private ExpectedAsks _firstPurchases;
    private ExpectedAsks _allPurchases;

    public PriceCheck PriceCheck { get; } = new(p, slot: GetOracle(factor));

    public Valuation Valuation { get; } = new(GetRouter(factor) + "/market.price", oracleSlot: GetOracle(factor));

    /// <summary>Purchases of borrowed tokens by keepers and borrowers, and of collateral by bots.</summary>
    [FeedbackLoop(nameof(LoanMarket.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Usd> Purchases { get; } = new(GetRouter(factor));

    /// <summary>Claim of these purchases on the venue's depth.</summary>
    public DepthClaim<Usd> PurchaseClaim { get; } = new(GetRouter(factor));

    /// <summary>Price at which the protocol values the assets of the factor.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>(GetOracle(factor) + ".price");

    /// <summary>Oracle price at the start.</summary>
    public Lane<UsdPerToken> InitialOraclePrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Tokens of the venue that correspond to one dollar at the book's prices.</summary>
    public Lane<Number> TokensPerUnit { get; } = Lane.State<Number>(1);

    /// <summary>Dollars that are yet to be sent to the venue.</summary>
    public Lane<Usd> ToSpend { get; } = Lane.State<Usd>();

    public void Start(int i)
    {
        InitialOraclePrice[i] = OraclePrice[i];
        TokensPerUnit[i] = 1 / Vec.Max(OraclePrice[i], Valuation.MarketPrice(OraclePrice[i], i));
    }

    /// <summary>Returns the oracle price relative to the book's.</summary>
    public Vec GetOracleRatio(int i) => OraclePrice[i] / InitialOraclePrice[i];

    /// <summary>Returns the market price relative to the book's.</summary>
    public Vec GetMarketRatio(int i) => Valuation.MarketPrice(OraclePrice[i], i) * TokensPerUnit[i];

    /// <summary>Returns the price that a forced seller can expect, in dollars per token.</summary>
    /// <inheritdoc cref="Loans.SaleValue" path="/remarks"/>
    public Vec GetSaleValue(int i) =>
        Vec.Min(Valuation.SaleValue(Sales, OraclePrice[i], i), Valuation.MarketPrice(OraclePrice[i], i));

    /// <summary>Returns the price at which unsold collateral is valued, relative to the book's.</summary>
    public Vec GetRefilledRatio(int i) => Valuation.RefilledValue(Sales, OraclePrice[i], i) * TokensPerUnit[i];

    /// <summary>Settles earlier orders and returns keepers' profit.</summary>
    public Vec Settle(int i)
    {
        if ((Purchases.Open[i] > 0).Any)
        {
            ToSpend[i] += Purchases.Settle(i).Refund;
        }

        return SettleSales(debtCost: 1, i);
    }

    /// <summary>Sends this tick's purchases, and the sales that the venue returned.</summary>
    /// <returns>The paths on which anything remains to be settled or sent.</returns>
    public Mask SendOrders(in Tick tick, int i)
    {
        SendSales(tick, i);
        ToSpend[i] -= Purchases.Send(i, ToSpend[i]);
        Purchases.Slice(tick, i, Slices[i], PurchaseClaim.GetShare(i));
        var sales = Sales.Order[i] + Sales.Open[i] + InFlight[i] + Spent[i];
        return (sales > 0) | (Purchases.Open[i] + ToSpend[i] > 0);
    }

    /// <summary>Reads the venue's depth. Call it before the first price or purchase of a vector and tick.</summary>
    public void ReadDepth(in Tick tick, in KeeperRounds rounds, int i)
    {
        _slices = Sales.GetRecovery(tick, i).GetMaxSlices(rounds);
        _rounds = rounds.Count;
        _firstSales = GetExpectedBids(debtCost: 1, slices: 1, i).WithCache(_firstLadder);
        _allSales = GetExpectedBids(debtCost: 1, _slices, i).WithCache(_allLadder);
        _firstPurchases = new ExpectedAsks(Purchases, slices: 1, PurchaseClaim.GetShare(i), i);
        _allPurchases = new ExpectedAsks(Purchases, _slices, PurchaseClaim.GetShare(i), i);
    }

    /// <summary>Returns the proceeds of the last unit of a further sale. They are 0 while the venue is down.</summary>
    public Vec GetSalePrice(Vec units, DepthScope scope, int i)
    {
        var earlier = scope == DepthScope.Round ? 0 : Sales.Order[i];
        return scope switch
        {
            DepthScope.Tick => GetSalePrice(_allSales, earlier, units, i),
            DepthScope.Present => GetSalePrice(_firstSales, earlier, units, i),
            _ => Vec.Max(
                GetSalePrice(_firstSales, earlier / _slices, units, i),
                GetSalePrice(_allSales, earlier, units * _rounds, i)),
        };
    }

    /// <summary>Returns the cost of the last unit of a further purchase. It is prohibitive without a venue.</summary>
    public Vec GetPurchasePrice(Vec units, DepthScope scope, int i)
    {
        var earlier = scope == DepthScope.Round ? 0 : ToSpend[i];
        return scope switch
        {
            DepthScope.Tick => GetPurchasePrice(_allPurchases, earlier, units, i),
            DepthScope.Present => GetPurchasePrice(_firstPurchases, earlier, units, i),
            _ => Vec.Min(
                GetPurchasePrice(_firstPurchases, earlier / _slices, units, i),
                GetPurchasePrice(_allPurchases, earlier, units * _rounds, i)),
        };
    }

    /// <summary>Orders the purchase of an amount at the book's prices, and returns its expected cost.</summary>
    public Vec Buy(Vec units, int i)
    {
        var cost = Vec.Where(units > 0, _allPurchases.GetCost(units * TokensPerUnit[i], ToSpend[i]));
        ToSpend[i] += cost;
        return cost;
    }

    /// <summary>
    /// Orders the sale of an amount at the book's prices, for which keepers have paid the given cost.
    /// </summary>
    public void Sell(Vec units, Vec cost, int i)
    {
        var tokens = units * TokensPerUnit[i];
        Sales.Order[i] += tokens;
        Sold[i] += tokens;
        Spent[i] += cost;
    }

    private static string GetOracle(string factor) => $"{FactorPricing.OraclesKey}.{factor}";

    private static string GetRouter(string factor) => $"{FactorPricing.RoutersKey}.{factor}";

    private Vec GetSalePrice(in ExpectedBids bids, Vec sold, Vec units, int i)
    {
        var reserveBefore = Vec.Max(bids.Base, MinReserve);
        var invariant = Vec.Where(Sales.IsUp[i] & (bids.Base > 0), reserveBefore * bids.Quote);
        var tokens = sold + units * TokensPerUnit[i];
        var reserve = reserveBefore + bids.FeeFactor * tokens;
        var poolPrice = bids.FeeFactor * invariant * TokensPerUnit[i] / (reserve * reserve);
        return bids.LimitMarginalProceeds(poolPrice, tokens, TokensPerUnit[i]);
    }

    private Vec GetPurchasePrice(in ExpectedAsks asks, Vec spent, Vec units, int i)
    {
        var tokens = Vec.Select(Purchases.IsUp[i], units * TokensPerUnit[i], double.PositiveInfinity);
        return asks.GetMarginalCost(tokens, spent, TokensPerUnit[i]);
    }
}
