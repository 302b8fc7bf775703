using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The orders that an exchange plans for one venue in the course of a tick, on one vector of paths.</summary>
/// <param name="market">The market.</param>
internal sealed class MarketOrders(PerpetualMarket market)
{
    /// <summary>Lower bound of a liquidation order's limit price, as a share of the venue's spot price.</summary>
    private const double MinLimitRatio = 0.01;

    /// <summary>Lower bound of the venue's spot price where it is a divisor.</summary>
    private const double MinSpot = 1e-12;

    private readonly Vec[] _ladderMemory = new Vec[LiquidityLadder.ExtendedMemorySize];
    private SlicedSales _sales;
    private SlicedSales _purchases;
    private Recovery _recovery;

    /// <summary>Number of times that the orders of the present pass can take the venue's depth.</summary>
    public Vec Slices { get; private set; }

    /// <summary>Tokens that have been ordered on both sides.</summary>
    public Vec Total => _sales.Total + _purchases.Total;

    /// <summary>Paths on which the venue has yet to replace some of its depth.</summary>
    public Mask IsRefilling =>
        _sales.Consumed + _sales.Displacement + _purchases.Consumed + _purchases.Displacement > 0;

    /// <summary>Starts a tick without orders.</summary>
    public void Begin(in Tick tick, int i)
    {
        _recovery = market.Sales.GetRecovery(tick, i);
        var consumedAsks = market.Purchases.Consumed[i] / Vec.Max(market.Sales.Spot[i], MinSpot);
        _sales = new SlicedSales { Consumed = market.Sales.Consumed[i] * GetShare(isSale: true, i) };
        _purchases = new SlicedSales { Consumed = consumedAsks * GetShare(isSale: false, i) };
    }

    /// <summary>Starts a pass, before which the venue refills for some of keepers' rounds.</summary>
    public void BeginPass(in KeeperRounds rounds, Vec refilledRounds)
    {
        var refilled = refilledRounds * _recovery.GetShareBetween(rounds);
        _sales.Refill(refilled);
        _purchases.Refill(refilled);
        Slices = Vec.Max(refilled, 1);
    }

    /// <summary>Returns the exchange's share of one side of the venue. It is valid until the next call.</summary>
    public LiquidityLadder GetLadder(bool isSale, int i) => isSale
        ? market.Sales.Ladder(i, _ladderMemory, GetShare(isSale, i))
        : market.Purchases.Ladder(i, _ladderMemory, GetShare(isSale, i));

    /// <summary>Returns the tokens that the pass can trade within a limit price. It is negative beyond it.</summary>
    public Vec GetCapacity(in LiquidityLadder ladder, Vec limitPrice, bool isSale, int i) =>
        (GetDepth(ladder, limitPrice, isSale, i) - GetSide(isSale).Displacement) * Slices;

    /// <summary>Adds the orders of a pass, and returns the mean price at which they are expected to fill.</summary>
    public Vec Add(in LiquidityLadder ladder, Vec tokens, bool isSale, int i)
    {
        ref var trades = ref GetSide(isSale);
        var price = EstimateFillPrice(ladder, Vec.Max(trades.Displacement, 0), tokens / Slices, isSale, i);
        trades.Add(tokens, Slices);
        return price;
    }

    /// <summary>Returns the tokens that the venue can absorb in the whole tick after the orders so far.</summary>
    public Vec GetRemainingCapacity(Vec limitPrice, bool isSale, int i)
    {
        ref var trades = ref GetSide(isSale);
        var depth = GetDepth(GetLadder(isSale, i), limitPrice, isSale, i);
        return depth + (_recovery.Refills - 1) * (depth + trades.Consumed) - trades.Total;
    }

    /// <summary>Adds an order that is spread over the whole tick, beside the orders so far.</summary>
    public void AddSteady(Vec tokens, bool isSale)
    {
        ref var trades = ref GetSide(isSale);
        trades.Displacement = trades.Total / _recovery.Refills;
        trades.Add(tokens, _recovery.Refills);
    }

    /// <summary>Sends the orders to the venue.</summary>
    public void Send(in Tick tick, int i)
    {
        market.Sales.Order[i] = _sales.Total;
        market.Sales.Slice(tick, i, _sales.Slices, GetShare(isSale: true, i));
        market.Purchases.Order[i] = 0;
        if ((_purchases.Total > 0).Any)
        {
            var asks = GetLadder(isSale: false, i);
            var slices = Vec.Max(_purchases.Slices, 1);
            var cost = slices * asks.AmountIn(_purchases.Total / slices) / (1 - market.Sales.Fee[i]);
            market.Purchases.Order[i] = Vec.Where(_purchases.Total > 0, cost);
        }

        market.Purchases.Slice(tick, i, _purchases.Slices, GetShare(isSale: false, i));
    }

    private ref SlicedSales GetSide(bool isSale) => ref isSale ? ref _sales : ref _purchases;

    private Vec GetShare(bool isSale, int i) => market.VenueClaims.GetShare(isSale, i);

    /// <summary>Returns the average price of a slice that follows tokens which the venue has not replaced.</summary>
    private Vec EstimateFillPrice(in LiquidityLadder ladder, Vec displacement, Vec tokens, bool isSale, int i)
    {
        var feeFactor = 1 - market.Sales.Fee[i];
        var total = displacement + tokens;
        var value = isSale
            ? ladder.AmountOut(feeFactor * total) - ladder.AmountOut(feeFactor * displacement)
            : (ladder.AmountIn(total) - ladder.AmountIn(displacement)) / feeFactor;

        // The ladder gives no price for a slice that is too small to represent or too large for the venue.
        var worstPrice = market.Sales.Spot[i] * (isSale ? MinLimitRatio : 1 / MinLimitRatio);
        var price = value / tokens;
        return Vec.Select((price > 0) & (price < double.PositiveInfinity), price, worstPrice);
    }

    /// <summary>
    /// Returns the tokens that can be sold or bought on the venue before its price reaches the limit. The result is
    /// negative while the price is beyond the limit.
    /// </summary>
    private Vec GetDepth(in LiquidityLadder ladder, Vec limitPrice, bool isSale, int i)
    {
        var sales = market.Sales;
        var price = Vec.Max(limitPrice, MinLimitRatio * sales.Spot[i]);
        var input = ladder.InputUntilPrice(price);
        var spot = Vec.Max(sales.Spot[i], MinSpot);
        var root = Vec.Sqrt(isSale ? spot / price : price / spot);
        var reserve = sales.EquivalentReserve(i, LiquidityLadder.OnePercentIndex) * GetShare(isSale, i);
        var excess = reserve * Vec.Where(root < 1, 1 - root);
        return (isSale ? input / (1 - sales.Fee[i]) : ladder.AmountOut(input)) - excess;
    }
}
