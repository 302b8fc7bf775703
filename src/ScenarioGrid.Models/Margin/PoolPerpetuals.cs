using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Margin;

/// <summary>Perpetual positions that open and close at an oracle's price against a pool of liquidity, which pays
/// winners and earns what losers leave.</summary>
/// <remarks>
/// <para>On each side, long and short, q tokens were opened for C dollars; P is the price of the oracle:</para>
/// <code>
/// asked     = volume exp(-fee / feeTolerance) h exp(burst Z - burst^2 / 2) / 2 a side, more of it long after a rise
/// opened    = min(asked, cap - C, reserveFactor pool - q P) where the price is accepted
/// closed    = share 1 - exp(-h / holdingTime) of each side, at P; all of it once its loss is its margin
/// profit    = q P - C of longs, C - q P of shorts; a loss is at most the margin C / leverage
/// sniped    = min(informedVolume h, cap) (|M / P - 1| - 2 fee)+           M: price of the market, which P follows late
/// pool'     = pool + fee (opened + closed) + borrowFee q P h - profits paid - sniped - what manipulators take
/// </code>
/// <para>A pool that cannot pay all claims of a tick pays the same share of each. The rest counts as unpaid.</para>
/// <para>Traders follow the trend of M, and the measures value open positions at M.</para>
/// <para>Nobody trades with anybody, and the price does not answer: who moves it elsewhere is paid here. Sources: GMX
/// v2 (open interest against a pool, borrowing fee 0.2 a year at full use, fee of 5 to 7 bps); Synthetix. Volume and
/// holding time: own assumptions.</para>
/// </remarks>
[Component("pool-perpetuals", Family.Margin)]
[SameInstance("market", "oracle/market")]
public sealed class PoolPerpetuals(PoolPerpetuals.Parameters p) : Component
{
    private const int DemandDraw = 0, Long = 0, Short = 1;

    private readonly double _volume = p.Volume * LaneMath.Exp(-p.TradeFee / p.FeeTolerance);

    private double _closing, _kept;

    public sealed record Parameters
    {
        /// <summary>The check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Money of the providers at the start.</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> Pool { get; init; } = new(100e6);

        /// <summary>Maximum size of each side. Positions count at the value for which they were opened, as in GMX v2,
        /// so a change of the oracle price does not fill the cap.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> OpenInterestCap { get; init; } = new(30e6);

        /// <summary>Share of the pool that each side may be worth.</summary>
        [Bounds(0, 5)] public Quantity<Fraction> ReserveFactor { get; init; } = new(0.95);

        /// <summary>Mean value that traders want to open where that is free.</summary>
        [Bounds(0, 1e7)] public Quantity<UsdPerSecond> Volume { get; init; } = new(50e6 / 86_400);

        /// <summary>Fee at which a third of them is left (own assumption).</summary>
        [Bounds(1e-5, 1)] public Quantity<Fraction> FeeTolerance { get; init; } = new(0.002);

        /// <summary>Standard deviation of the log of what they want in a tick.</summary>
        [Bounds(0, 3)] public Quantity<Number> Burst { get; init; } = new(0.5);

        /// <summary>How much more of it is long after a rise of the price in a day, and short after a fall.</summary>
        [Bounds(0, 20)] public Quantity<Number> Momentum { get; init; } = new(3);

        /// <summary>Mean time until a position is closed.</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> HoldingTime { get; init; } = new(43_200);

        /// <summary>Value of a position over its margin.</summary>
        [Bounds(1, 100)] public Quantity<Number> Leverage { get; init; } = new(10);

        /// <summary>What those open who see the market before the oracle does, where that pays (own
        /// assumption).</summary>
        [Bounds(0, 1e7)] public Quantity<UsdPerSecond> InformedVolume { get; init; } = new(200e6 / 86_400);

        /// <summary>Fee on opening and on closing.</summary>
        [Bounds(0, 0.05)] public Quantity<Fraction> TradeFee { get; init; } = new(0.0006);

        /// <summary>What open positions pay the pool.</summary>
        [Bounds(0, 10)] public Quantity<PerYear> BorrowFee { get; init; } = new(0.15);
    }

    /// <summary>Price of the oracle.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    public Valuation Valuation { get; } = new("market.price");

    public ForcedClosures ForcedClosures { get; } = new();

    /// <summary>1 while the chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on nobody opens or closes anything.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Multiple of the cap.</summary>
    [Scales("openInterestCap")] public Lane<Number> CapMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>What those take whose position settles at a price that they have moved.</summary>
    public Lane<Usd> AttackGain { get; } = Lane.Inbox<Usd>();

    /// <summary>Tokens of each side.</summary>
    public Lane<Token> Size { get; } = Lane.State<Token>(0, 2);

    /// <summary>Dollars that they were opened for.</summary>
    public Lane<Usd> Entry { get; } = Lane.State<Usd>(0, 2);

    /// <summary>Log of the price that a day forgets.</summary>
    public Lane<Number> Trend { get; } = Lane.State<Number>();

    /// <summary>Market price of the last tick.</summary>
    public Lane<UsdPerToken> PriceLast { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Money of the providers.</summary>
    [Reserve] [Holds("usd")] [Bounds(0)] public Lane<Usd> Pool { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>What traders, on balance, paid the pool in the tick.</summary>
    [Enters("usd")] public Lane<Usd> Earned { get; } = Lane.State<Usd>();

    /// <summary>Most that may be open on a side: what somebody who waits for others to close can hold.</summary>
    [Bounds(0)] public Lane<Usd> Room { get; } = Lane.Output<Usd>();

    /// <summary>Fee on opening and on closing.</summary>
    [Bounds(0, 0.05)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>(p.TradeFee);

    /// <summary>Market value of the larger side.</summary>
    [Bounds(0)] public Lane<Usd> OpenInterest { get; } = Lane.Output<Usd>(0, Over.Mean);

    /// <summary>Share of the starting pool that is lost if all positions close at the market price. It is at most 1;
    /// a negative value is a gain.</summary>
    [Called("loss of providers")]
    public Lane<Fraction> ProviderLoss { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Value that traders wanted to open.</summary>
    [Bounds(0)] public Lane<Usd> Asked { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Share of it that the caps refused.</summary>
    [Called("share of trades refused")] [MeanOver(nameof(Asked))]
    [Bounds(0, 1)] public Lane<Fraction> RefusedShare { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Fees that the pool earned.</summary>
    [Bounds(0)] public Lane<Usd> Fees { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value that the pool paid to traders who moved the price.</summary>
    [Harm] [Called("value taken by manipulation")]
    [Bounds(0)] public Lane<Usd> Manipulated { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Value that the pool paid to traders who knew the price before the oracle did.</summary>
    [Harm] [Called("value taken off a late price")]
    [Bounds(0)] public Lane<Usd> Sniped { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Profits that the pool could not pay.</summary>
    [Harm] [Bounds(0)] public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Those profits over what the pool had and lacked.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    protected override void Start(in Tick tick, int i)
    {
        Pool[i] = p.Pool;
        PriceLast[i] = Valuation.MarketPrice(OraclePrice[i], i);
        Room[i] = Most(i);
    }

    protected override void Begin(in Tick tick)
    {
        _closing = -LaneMath.Expm1(-tick.Seconds / p.HoldingTime);
        _kept = LaneMath.Exp(-tick.Seconds / 86_400);
    }

    protected override void Step(in Tick tick, int i)
    {
        var price = OraclePrice[i];
        var marketPrice = Valuation.MarketPrice(price, i);
        Trend[i] = Trend[i] * _kept + LaneMath.Log(marketPrice / PriceLast[i]);
        PriceLast[i] = marketPrice;
        PriceCheck.Update(tick, i);
        ForcedClosures.Reset(i);
        var isOpen = PriceCheck.IsAccepted(i) & (ChainIsUp[i] > 0.5) & (Halted[i] < 0.5);
        var wanted = _volume * tick.Seconds
            * LaneMath.Exp(p.Burst * tick.Normal(DemandDraw, i) - 0.5 * p.Burst * p.Burst);
        var longs = Vec.Clamp(0.5 + p.Momentum * Trend[i], 0, 1);

        (Asked[i], Fees[i]) = (Vec.Where(isOpen, wanted), 0);
        Vec paid = 0, refused = 0;
        for (var side = Long; side <= Short; side++)
        {
            var isWiped = isOpen & (GainOf(i, side, price) <= Entry[side, i] / -p.Leverage);
            var marketEquity = GainOf(i, side, marketPrice) + Entry[side, i] / p.Leverage;
            ForcedClosures.Record(Vec.Where(isWiped, Size[side, i] * marketPrice), marketEquity, marketEquity > 0, i);
            paid += Close(i, side, price, Vec.Select(isWiped, 1, Vec.Where(isOpen, _closing)));
            var asked = Asked[i] * (side == Long ? longs : 1 - longs);
            var opened = Vec.Min(asked, RoomOf(i, side));
            refused += asked - opened;
            Size[side, i] += opened / price;
            Entry[side, i] += opened;
            Fees[i] += opened * p.TradeFee + Size[side, i] * price * (p.BorrowFee * tick.Years);
        }

        var late = Vec.Abs(marketPrice / price - 1) - 2 * p.TradeFee;
        var sniperProfit = Vec.Where(isOpen, Vec.Min(p.InformedVolume * tick.Seconds, Most(i)) * Vec.Max(late, 0));
        RefusedShare[i] = Vec.Where(Asked[i] > 0, Vec.Min(refused / Asked[i], 1));
        Settle(i, paid, sniperProfit);
        Publish(i, marketPrice);
    }

    /// <summary>Closes a share of a side; what the pool pays for it.</summary>
    private Vec Close(int i, int side, Vec price, Vec share)
    {
        var profit = share * ProfitOf(i, side, price);
        Fees[i] += share * Size[side, i] * price * p.TradeFee;
        Size[side, i] -= share * Size[side, i];
        Entry[side, i] -= share * Entry[side, i];
        return profit;
    }

    private Vec GainOf(int i, int side, Vec price)
    {
        var gain = Size[side, i] * price - Entry[side, i];
        return side == Long ? gain : -gain;
    }

    private Vec ProfitOf(int i, int side, Vec price) =>
        Vec.Max(GainOf(i, side, price), Entry[side, i] / -p.Leverage);

    /// <summary>Pays the profits of a tick as far as the pool can, and records what was paid.</summary>
    private void Settle(int i, Vec traderProfit, Vec sniperProfit)
    {
        var due = traderProfit + sniperProfit + AttackGain[i] - Fees[i];
        var payout = Vec.Min(due, Pool[i]);
        var unpaid = due - payout;
        var claims = Vec.Max(traderProfit, 0) + sniperProfit + AttackGain[i];
        var paidShare = Vec.Max(1 - Vec.Where(unpaid > 0, unpaid / claims), 0);
        Unpaid[i] += unpaid;
        Sniped[i] = sniperProfit * paidShare;
        Manipulated[i] += AttackGain[i] * paidShare;
        Pool[i] -= payout;
        Earned[i] = -payout;
    }

    private void Publish(int i, Vec price)
    {
        Vec longs = Size[Long, i] * price, shorts = Size[Short, i] * price;
        OpenInterest[i] = Vec.Max(longs, shorts);
        Room[i] = Most(i);
        Haircut[i] = Unpaid[i] / (Unpaid[i] + p.Pool);
        var equity = Pool[i] - ProfitOf(i, Long, price) - ProfitOf(i, Short, price);
        ProviderLoss[i] = 1 - Vec.Max(equity, 0) / p.Pool;
    }

    private Vec Most(int i) => Vec.Min(p.OpenInterestCap * CapMultiple[i], p.ReserveFactor * Pool[i]);

    private Vec RoomOf(int i, int side)
    {
        var underCap = p.OpenInterestCap * CapMultiple[i] - Entry[side, i];
        var underReserve = p.ReserveFactor * Pool[i] - Size[side, i] * OraclePrice[i];
        return Vec.Max(Vec.Min(underCap, underReserve), 0);
    }
}
