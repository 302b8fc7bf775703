using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Time;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>
/// An aggregator or an exchange's order book that is described only by its depth: a table, or the depth at 2 %.
/// </summary>
/// <remarks>
/// <para>
/// Without a table, the value of the orders within the distance d of the market price is D(d) on each side. E is the
/// depth that orders have consumed on one side, m is the liquidity multiplier of shocks and regimes, and a block lasts
/// h seconds. rate(x) is the marginal price after x dollars, relative to the market price.
/// </para>
/// <code>
/// D(d)     = depthAt2Percent * (d / 2 %)^depthPower       for d up to 2 %
/// D(d)     = depthAt2Percent * (d / 2 %)^tailPower        for d from 2 % to 50 %
/// scale    = depthScale * m * min(market price / initial market price, 1)
/// x        = min(value of the orders * (1 - fee) / scale, total depth - E)
/// output   = scale * integral of rate from E to E + x
/// next E   = (E + x) * 2^(-h / refillHalfLife)
/// </code>
/// <para>
/// There is no liquidity beyond the last row of a table, or beyond 50 % without one. The rest of an order is returned
/// and reported in <c>unfilled</c>. When the price falls, the depth keeps its size in tokens and loses dollar value.
/// Buy and sell orders are not matched with each other. A tick of many blocks applies these equations to each of them
/// (see <see cref="OrderSchedule"/>). While a token trades above its backing after a theft from its bridge,
/// refillHalfLife is at least a day (see <see cref="VenuePorts"/>).
/// </para>
/// <para>
/// The spot price is the market price, moved by the consumed depth after the tick's refill. It never leaves the range
/// of the table, so <c>twap-manipulation</c> rejects this venue.
/// </para>
/// <para>
/// Source: Obizhaeva and Wang (2013) for resilience; Alfonsi, Fruth and Schied (2010) for a general shape. The defaults
/// are fitted to the bids of four Coinbase order books.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 20M USD,
///     refillHalfLife: 10m}
/// </code></example>
[Component("aggregator-venue", Family.Venues)]
[Protocol("1inch", "CoW Swap", "Binance", "Coinbase", Scope = "Approximation by the quoted depth alone.")]
[MainParameters("depthAt2Percent", "refillHalfLife", "fee", "depthScale", "depthPower", "tailPower")]
[MainMeasures("slippage", "depthUsed", "unfilled", "volume")]
public sealed class AggregatorVenue : Venue
{
    private const double ReferenceDistance = 0.02;

    private readonly Parameters _p;
    private readonly DepthCurve _bids;
    private readonly DepthCurve _asks;
    private double _shareStillConsumed;
    private double _shareStillConsumedWithoutBuyers;

    public AggregatorVenue(Parameters p)
        : base(new VenuePorts(isLadder: true))
    {
        _p = p;
        _bids = new DepthCurve(p.Depth?.Bids ?? CreateBands(p, isAsk: false));
        _asks = new DepthCurve(p.Depth?.Asks ?? CreateBands(p, isAsk: true));
    }

    public sealed record Parameters : IDataDependentParameters
    {
        /// <summary>Table of depth within distances of the mid price, or of quotes with their price impact.</summary>
        public MarketDepth? Depth { get; init; }

        /// <summary>
        /// Value of the orders within 2 % of the market price on each side. The default is that of the BTC-USD bids on
        /// Coinbase on 7 August 2026.
        /// </summary>
        [DisplayName("depth within 2 %")]
        [Sourced("Coinbase order books", IsEstimate = true)]
        [Bounds(100, 1e11)]
        public Quantity<Usd> DepthAt2Percent { get; init; } = new(18.6e6);

        /// <summary>
        /// Exponent with which the depth grows with the distance up to 2 %. The default is the mean of four Coinbase
        /// books, which range from 0.6 to 1.9.
        /// </summary>
        [Sourced("Coinbase order books", IsEstimate = true)]
        [Plausible(0.6, 1.9)]
        [Bounds(0.2, 4)] public Quantity<Number> DepthPower { get; init; } = new(DepthProfile.DefaultPower);

        /// <summary>
        /// Exponent with which the depth grows from 2 % to 50 %. Use 0 for no depth beyond 2 %. The default is at the
        /// low end of four Coinbase books, which range from 0.17 to 1.04.
        /// </summary>
        [Sourced("Coinbase order books", IsEstimate = true)]
        [Plausible(0.17, 1.04)]
        [Bounds(0, 2)] public Quantity<Number> TailPower { get; init; } = new(DepthProfile.DefaultTailPower);

        /// <summary>Multiplier on the depth at every distance, with or without a table.</summary>
        [DisplayName("depth multiplier")]
        [Bounds(0.001, 1000), Uncertain("thinner pools", AdverseDirection.Lower)]
        public Quantity<Number> DepthScale { get; init; } = new(1);

        /// <summary>
        /// Half-life with which consumed depth is replenished. The default lets keepers sell 27.5M USD of WBTC in ten
        /// minutes, against a record of 30.8M USD on Aave. For a long-tail token, the default is 6 minutes.
        /// </summary>
        [DelaysLosses(Multiple = 4)]
        [Sourced("Aave liquidations of WBTC", IsEstimate = true), Plausible(60, 1200)]
        [ClassDefault(AssetClass.LongTail, 360, 240, 1320, "Uniswap v2 pools, 2021")]
        [ClassDefault(AssetClass.Pegged, 600, 60, 86_400, source: null)]
        [Bounds(0.01, 2_592_000), Uncertain("thinner pools", AdverseDirection.Higher)]
        public Quantity<Second> RefillHalfLife { get; init; } = new(600);

        /// <summary>
        /// Fee on a taker's input (assumed). With a table of quotes, which are net of fees, the default is 0.
        /// </summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0005);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            const string Reason = "the table under depth gives the depth; use depthScale to vary it";
            changes.Exclude("depthAt2Percent", Reason);
            changes.Exclude("depthPower", Reason);
            changes.Exclude("tailPower", Reason);
            if (Depth is { IncludesFees: true })
            {
                changes.SetDefault("fee", 0);
            }
        }
    }

    /// <summary>Fee on a taker's input.</summary>
    [Bounds(0, 0.1)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>Quote that sellers can receive before the spot price falls by 100 bps, minimum over time.</summary>
    [DisplayName("depth within 1 %")]
    [Reserve] [Bounds(0)] public Lane<Usd> Depth100 { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Largest share of the depth of one side that orders have consumed. At 1, none is left.</summary>
    [Bounds(0, 1)] public Lane<Fraction> DepthUsed { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Largest value of orders that the venue left unfilled in one tick.</summary>
    [Bounds(0)] public Lane<Usd> Unfilled { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Always true, because orders cannot move the spot price beyond the depth. Attacks read it.</summary>
    public FlagLane IsSpotBounded { get; } = FlagLane.Output(true);

    /// <summary>Depth of the bids that sellers have consumed, before scaling.</summary>
    public Lane<Usd> ConsumedBids { get; } = Lane.State<Usd>();

    /// <summary>Depth of the asks that buyers have consumed, before scaling.</summary>
    public Lane<Usd> ConsumedAsks { get; } = Lane.State<Usd>();

    /// <summary>Spot price divided by the market price.</summary>
    public Lane<Number> RelativeSpot { get; } = Lane.State<Number>(1);

    /// <summary>Output of all remaining bids, before scaling.</summary>
    public Lane<Usd> RemainingBids { get; } = Lane.State<Usd>();

    /// <summary>Output of all remaining asks, before scaling.</summary>
    public Lane<Usd> RemainingAsks { get; } = Lane.State<Usd>();

    /// <summary>Output of the bids within 1 % of the spot price, before scaling.</summary>
    public Lane<Usd> NearBids { get; } = Lane.State<Usd>();

    /// <summary>Input that moves the bid to each point of the ladder, before scaling.</summary>
    public Lane<Usd> BidLadder { get; } = Lane.State<Usd>(rows: LiquidityLadder.ExtendedBins);

    /// <summary>Input that moves the ask to each point of the ladder, before scaling.</summary>
    public Lane<Usd> AskLadder { get; } = Lane.State<Usd>(rows: LiquidityLadder.ExtendedBins);

    /// <summary>Initial market price.</summary>
    public Lane<UsdPerToken> InitialPrice { get; } = Lane.State<UsdPerToken>(1);

    protected override void Start(in Tick tick, int i)
    {
        var market = VenuePorts.MarketPrice[i];
        InitialPrice[i] = market;
        Fee[i] = _p.Fee;
        VenuePorts.PublishHalfLife(i, _p.RefillHalfLife.Value);
        UpdateRemainingDepth(i);
        Publish(i, _p.DepthScale.Value);
        VenuePorts.AverageSellPrice[i] = market * (_bids.BestRate * (1 - _p.Fee));
        VenuePorts.AverageBuyPrice[i] = market / (_asks.BestRate * (1 - _p.Fee));

        // Quotes are sparse near the market price, so the depth at 2 % is more reliable than that at 1 %.
        var depth = _p.DepthScale * _bids.InputUntil(_bids.BestRate * (1 - ReferenceDistance));
        VenuePorts.InitialDepthAt2Percent[i] = depth;
        VenuePorts.InitialDepth[i] = 0.5 * depth;
    }

    protected override void BeginTick(in Tick tick)
    {
        _shareStillConsumed = Decay.Remaining(tick.Seconds, _p.RefillHalfLife);
        _shareStillConsumedWithoutBuyers =
            Decay.Remaining(tick.Seconds, Math.Max(_p.RefillHalfLife, VenuePorts.RecoveryWithoutBuyers));
    }

    protected override void Quote(in Tick tick, int i)
    {
        VenuePorts.IsUp[i] = VenuePorts.IsOpen(i);
        VenuePorts.PublishHalfLife(i, VenuePorts.GetRecoveryTime(i, _p.RefillHalfLife.Value));
        var baseBefore = VenuePorts.ReserveBase[i];
        var quoteBefore = VenuePorts.ReserveQuote[i];
        Publish(i, GetScale(i));
        var flows = default(Flows);
        flows.AddBase(VenuePorts.ReserveBase[i] - baseBefore);
        flows.AddQuote(VenuePorts.ReserveQuote[i] - quoteBefore);
        VenuePorts.SaveOpeningFlows(i, flows);
    }

    protected override void Step(in Tick tick, int i)
    {
        var scale = GetScale(i);
        var recovery = VenuePorts.RefillPorts.GetRecovery(tick, i);
        var consumedBefore = ConsumedBids[i] + ConsumedAsks[i];
        DepthUsed[i] = 0;
        var flows = ExecuteOrders(i, scale, recovery);

        // The orders have been followed to the last block, whose recovery is still to come.
        var afterTick = Vec.Select(VenuePorts.LacksBuyers(i), _shareStillConsumedWithoutBuyers, _shareStillConsumed);
        var stillConsumed = Vec.Select(recovery.LaterBlocks > 0, 1 - recovery.Share, afterTick);
        ConsumedBids[i] *= stillConsumed;
        ConsumedAsks[i] *= stillConsumed;
        if ((consumedBefore + ConsumedBids[i] + ConsumedAsks[i] > 0).Any)
        {
            UpdateRemainingDepth(i);
        }

        var baseAfterOrders = VenuePorts.ReserveBase[i] - flows.BaseOut;
        var quoteAfterOrders = VenuePorts.ReserveQuote[i] - flows.QuoteOut;
        Publish(i, scale);
        flows.AddBase(VenuePorts.ReserveBase[i] - baseAfterOrders);
        flows.AddQuote(VenuePorts.ReserveQuote[i] - quoteAfterOrders);
        VenuePorts.LoadOpeningFlows(i, out var opening);
        flows.AddBase(opening.BaseIn - opening.BaseOut);
        flows.AddQuote(opening.QuoteIn - opening.QuoteOut);
        VenuePorts.Publish(i, flows);
        VenuePorts.MeasureOrderFlow(tick, i);
    }

    /// <summary>Returns the multiplier on the depth in this tick.</summary>
    private Vec GetScale(int i) =>
        _p.DepthScale * VenuePorts.TargetLiquidityMultiple(i) * Vec.Min(VenuePorts.MarketPrice[i] / InitialPrice[i], 1);

    private static IReadOnlyList<DepthBand> CreateBands(Parameters p, bool isAsk) =>
        new DepthProfile(p.DepthAt2Percent, p.DepthPower, p.TailPower).CreateBands(isAsk);

    private Flows ExecuteOrders(int i, Vec scale, in Recovery recovery)
    {
        var market = VenuePorts.MarketPrice[i];
        var bidRate = _bids.At(ConsumedBids[i]).Rate;
        var askRate = _asks.At(ConsumedAsks[i]).Rate;
        var spot = market * SpotRatio(bidRate, askRate);
        var sold = Execute(i, isSell: true, recovery, scale / market, scale).RoundTo(VenuePorts.Sell[i]);
        var bought = Execute(i, isSell: false, recovery, scale, scale / market).RoundTo(VenuePorts.Buy[i]);

        var bestPrices = (market * bidRate * (1 - _p.Fee), market / (askRate * (1 - _p.Fee)));
        VenuePorts.Settle(i, sold, bought, bestPrices, (spot, spot));
        VenuePorts.NetFlow[i] = bought.In - sold.Out;
        Unfilled[i] = (VenuePorts.Sell[i] - sold.In) * market + (VenuePorts.Buy[i] - bought.In);
        var volume = sold.In * market + bought.In;
        return new Flows { BaseOut = bought.Out, QuoteOut = sold.Out, Volume = volume, Fees = _p.Fee * volume };
    }

    /// <summary>
    /// Executes one side's orders. The two units are the amounts of input and output per dollar of the curve.
    /// </summary>
    private Fill Execute(int i, bool isSell, in Recovery recovery, Vec inputUnit, Vec outputUnit)
    {
        var side = isSell ? _bids : _asks;
        ref var consumed = ref isSell ? ref ConsumedBids[i] : ref ConsumedAsks[i];
        var schedule = VenuePorts.GetSchedule(i, isSell, VenuePorts.IsUp[i], recovery);
        if ((schedule.First + schedule.Later + consumed > 0).None)
        {
            return default;
        }

        var grossUnit = inputUnit / (1 - _p.Fee);
        var filled = Vec.Clamp(schedule.First, 0, (side.Capacity - consumed) * grossUnit);
        var output = side.OutputAfter(consumed, filled / grossUnit);
        consumed = Vec.Min(consumed + filled / grossUnit, side.Capacity);
        var later = schedule.AfterFirstBlock(filled, recovery).Scale(1 / grossUnit);
        var (paced, rest) = later.Divide(recovery, consumed, side.Capacity, double.PositiveInfinity);
        if ((later.Later > 0).Any)
        {
            filled += (paced.Input + rest.Input) * grossUnit;
            output += paced.Blocks * side.OutputAfter(paced.ConsumedBefore, paced.Slice);
            output += rest.Blocks * side.OutputAfter(rest.ConsumedBefore, rest.Slice);
        }

        var peak = Vec.Max(consumed, Vec.Max(paced.ConsumedAfter, rest.ConsumedAfter));
        DepthUsed[i] = Vec.Max(DepthUsed[i], Vec.Min(peak / side.Capacity, 1));
        consumed = Vec.Min(rest.ConsumedAfter, side.Capacity);
        return new Fill(filled, output * outputUnit);
    }

    /// <summary>Returns the spot price divided by the market price, given the marginal rates of both sides.</summary>
    private Vec SpotRatio(Vec bidRate, Vec askRate) => bidRate / _bids.BestRate * (_asks.BestRate / askRate);

    /// <summary>Computes the depth that remains, before scaling. It changes only with the consumed depth.</summary>
    private void UpdateRemainingDepth(int i)
    {
        var bids = _bids.At(ConsumedBids[i]);
        var asks = _asks.At(ConsumedAsks[i]);
        var ratio = SpotRatio(bids.Rate, asks.Rate);
        RelativeSpot[i] = ratio;
        RemainingBids[i] = Vec.Max(_bids.MaxOutput - bids.Output, 0);
        RemainingAsks[i] = Vec.Max(_asks.MaxOutput - asks.Output, 0);
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            var bidsReached = _bids.InputUntil(ratio * LiquidityLadder.SellPrices[point]);
            var asksReached = _asks.InputUntil(1 / (ratio * LiquidityLadder.BuyPrices[point]));
            BidLadder[point, i] = Vec.Max(bidsReached - ConsumedBids[i], 0);
            AskLadder[point, i] = Vec.Max(asksReached - ConsumedAsks[i], 0);
            if (point == LiquidityLadder.OnePercentIndex)
            {
                NearBids[i] = Vec.Max(_bids.At(bidsReached).Output - bids.Output, 0);
            }
        }
    }

    /// <summary>Publishes the spot price, the remaining reserves and the depth ladders.</summary>
    private void Publish(int i, Vec scale)
    {
        var market = VenuePorts.MarketPrice[i];
        var tokenScale = scale / market;
        VenuePorts.Spot[i] = market * RelativeSpot[i];
        VenuePorts.RefillPorts.SellConsumed[i] = ConsumedBids[i] * tokenScale;
        VenuePorts.RefillPorts.BuyConsumed[i] = ConsumedAsks[i] * scale;
        VenuePorts.ReserveQuote[i] = RemainingBids[i] * scale;
        VenuePorts.ReserveBase[i] = RemainingAsks[i] * tokenScale;
        Depth100[i] = NearBids[i] * scale;
        for (var point = 0; point < LiquidityLadder.ExtendedBins; point++)
        {
            VenuePorts.SellDepths[point, i] = BidLadder[point, i] * tokenScale;
            VenuePorts.BuyDepths[point, i] = AskLadder[point, i] * scale;
        }
    }
}
