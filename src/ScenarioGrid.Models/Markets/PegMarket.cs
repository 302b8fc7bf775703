using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Markets;

/// <summary>What stands behind a pegged token.</summary>
public enum PegSupport
{
    /// <summary>A reserve that pays par until it is empty.</summary>
    Reserve,

    /// <summary>A sister token, minted and sold for every redemption.</summary>
    Sister,
}

/// <summary>Price of a token that should be worth something else: a stablecoin, a staked or a bridged token, and the
/// run on it.</summary>
/// <remarks>
/// <para>Per path, over a tick of D years; H holders, R queue, B reserve in tokens at par, y log of price over par; v,
/// Z, the systemic jumps and the feedback are those of every market:</para>
/// <code>
/// left   = H (1 - exp(-runSpeed max(0, 1 - ratio - threshold) D))          ratio = price/par of the last tick
/// sold   = sellShare left                                  goes to venue.sell and stays outstanding
/// paid   = min(R + left - sold, capacity supply0 D, what the support can pay)
/// H' = H - (left - sold),   R' = R + left - sold - paid,   run = R'/(H' + R')
/// reserve: paid at most A = max(B - loss B0, 0),   B' = B - paid,   backing = min(1, A'/(H' + R')) bridge
/// sister:  paid at most M/(e impact),   M = sister price x sister supply / par
///          z = -q exp(-z),  q = impact paid/M,   P' = P exp(z) exp(s sqrt(D) Z' - s^2 D/2)
///          minted = paid par/(P exp(z)),         backing = min(1, M'/(H' + R')) bridge
/// bridge: 1 - bridgedShare (1 - backing of the bridge as the public knows it)
/// k  = pegReversion (1 - run)
/// y' = y + (ln backing - y)(1 - exp(-k D)) + v sigma sqrt((1 - exp(-2 k D))/(2 k)) Z + J - runImpact sold/(H + R)
/// price = par exp(y') underlying/underlying0 exp(logShift)
/// </code>
/// <para>Who redeems gets par, whatever the backing, until nothing is left: that is what makes holders run. A run takes
/// the arbitrage away too, as those who would buy below par cannot redeem. It feeds itself where sales push harder than
/// arbitrage pulls: runSpeed sellShare runImpact above pegReversion (1 - run). With a sister token every redemption
/// makes the next one dearer; there is no price at which the market takes more than M/(e impact) at once, and below a
/// backing of a millionth nobody mints.</para>
/// <para>Shapes: every lane is [paths]. The underlying is another market, of which the last tick is read; par is one
/// token of it where the start of par is its price.</para>
/// <para>Source: mean reversion: L. S. Ornstein and G. E. Uhlenbeck (1930); run: D. W. Diamond and P. H. Dybvig, "Bank
/// runs, deposit insurance, and liquidity", Journal of Political Economy 91 (1983), in flow form; own derivation of the
/// spiral. Defaults: USDC in March 2023.</para>
/// </remarks>
[Component("peg-market", Family.Markets)]
public sealed class PegMarket(PegMarket.Parameters p) : Market(new(p.Market))
{
    public sealed record Parameters
    {
        /// <summary>What all markets share.</summary>
        public MarketParameters Market { get; init; } = new() { Spot = new(1) };

        /// <summary>Par at the start; it moves in proportion to the price of the underlying, if there is one.</summary>
        [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> Par { get; init; } = new(1);

        /// <summary>Speed at which arbitrage takes the price back when nobody runs: 30 hours for a half.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> PegReversion { get; init; } = new(200);

        /// <summary>Volatility of the price over par.</summary>
        [Bounds(0, 10)] public Quantity<Volatility> PegVolatility { get; init; } = new(0.02);

        /// <summary>Expected own jumps per year.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(0);

        /// <summary>Mean of the log of an own jump.</summary>
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.02);

        /// <summary>Standard deviation of the log of an own jump.</summary>
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.01);

        /// <summary>Tokens outstanding at the start. Default: USDC in March 2023.</summary>
        [Bounds(1, 1e15)] public Quantity<Token> Supply { get; init; } = new(40e9);

        /// <summary>Reserve at the start over the value of the supply at par.</summary>
        [Bounds(0, 2)] public Quantity<Fraction> ReserveRatio { get; init; } = new(1);

        /// <summary>Share of the holders that leaves per year and unit of gap below par: at 12 a day a gap of 5 %
        /// drives out 2.5 % of the holders in an hour.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> RunSpeed { get; init; } = new(4380);

        /// <summary>Gap below par that nobody minds (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> RunThreshold { get; init; } = new(0.01);

        /// <summary>Share of those who leave that sells on the market; the others redeem (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> SellShare { get; init; } = new(0.5);

        /// <summary>Fall of the log-price when the whole supply is sold; 0 where a venue takes the sales and sends its
        /// flow back. Default: own assumption; above 0.09, with the other defaults, a run feeds itself.</summary>
        [Bounds(0, 100)] public Quantity<Number> RunImpact { get; init; } = new(0.05);

        /// <summary>Share of the first supply that the issuer can redeem per year. Default: 2.34 of 40 billion USDC in
        /// a day.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> RedemptionCapacity { get; init; } = new(21.4);

        /// <summary>Share of the supply that is a claim on the bridge: all of a wrapped token, a part of one that
        /// lives on several chains.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> BridgedShare { get; init; } = new(1);

        /// <summary>What stands behind the token.</summary>
        public PegSupport Support { get; init; } = PegSupport.Reserve;

        /// <summary>Price of the sister token at the start. Default: LUNA on 7 May 2022, unverified.</summary>
        [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> SisterPriceStart { get; init; } = new(77);

        /// <summary>Sister tokens at the start. Default: LUNA on 7 May 2022, unverified.</summary>
        [Bounds(1, 1e15)] public Quantity<Token> SisterSupplyStart { get; init; } = new(345e6);

        /// <summary>Volatility of the sister token without redemptions (own assumption).</summary>
        [Bounds(0, 10)] public Quantity<Volatility> SisterVolatility { get; init; } = new(1.2);

        /// <summary>Fall of the log of the sister's price per share of its supply minted and sold (own assumption: 0.3
        /// per daily volume, at 7 % of the supply a day).</summary>
        [Bounds(1, 100)] public Quantity<Number> SisterImpact { get; init; } = new(4.3);
    }

    private const int OwnJumps = 0, SisterDraw = 1;

    /// <summary>Backing below which nobody mints sister tokens any more.</summary>
    private const double MintingLeast = 1e-6;

    /// <summary>Prices and backing end here, so that no run makes them 0 or infinite.</summary>
    private const double WorthLeast = 1e-30;

    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpVolatility);
    private readonly double _logStart = LaneMath.Log(p.Market.Spot / p.Par);

    private double _years, _root;

    /// <summary>Price of what the token stands for, at the last tick; a dollar that is always worth one.</summary>
    public Lane<UsdPerToken> UnderlyingPrice { get; } = Lane.Input<UsdPerToken>("underlying.price", absent: 1);

    /// <summary>Share of the tokens that the bridge holds assets for.</summary>
    public Lane<Fraction> BridgeBacking { get; } = Lane.Input<Fraction>("bridge.knownBacking", absent: 1);

    /// <summary>Share of the reserve of the start that cannot be reached.</summary>
    public Lane<Fraction> ReserveLoss { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Tokens that run away by selling in the tick.</summary>
    public Lane<Token> Sell { get; } = Lane.Push<Token>("venue.sell", Over.Total);

    /// <summary>Tokens of those who stay.</summary>
    [Holds("base")] public Lane<Token> Holders { get; } = Lane.State<Token>(p.Supply);

    /// <summary>Tokens that wait for redemption.</summary>
    [Holds("base")] [Bounds(0)] public Lane<Token> Queue { get; } = Lane.Output<Token>(0, Over.Max);

    /// <summary>Tokens redeemed in the tick.</summary>
    [Leaves("base")] [Bounds(0)] public Lane<Token> Redeemed { get; } = Lane.Output<Token>(0, Over.Total);

    /// <summary>Tokens outstanding, those in the queue included.</summary>
    [Bounds(0)] public Lane<Token> Supply { get; } = Lane.Output<Token>(0, Over.Final);

    /// <summary>Reserve in tokens at par.</summary>
    public Lane<Token> Reserve { get; } = Lane.State<Token>(p.Supply * p.ReserveRatio);

    /// <summary>Price of the underlying at the start.</summary>
    public Lane<UsdPerToken> UnderlyingStart { get; } = Lane.State<UsdPerToken>();

    /// <summary>Log of par over its start, at the last tick.</summary>
    public Lane<Number> LogPar { get; } = Lane.State<Number>();

    /// <summary>Price over par; its lowest is the depth of the depeg.</summary>
    [Bounds(0)] public Lane<Number> PegRatio { get; } = Lane.Output<Number>(1, Over.Min);

    /// <summary>Share of the tokens outstanding that waits for redemption.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Run { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>What stands behind a token outstanding, as a share of par, at most 1.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Backing { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Time of the tick that the price is below par by more than the threshold of the run.</summary>
    [Bounds(0)] public Lane<Second> DepegTime { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Price of the sister token; what it starts at where there is none.</summary>
    [Bounds(0)] public Lane<UsdPerToken> SisterPrice { get; } = Lane.Output<UsdPerToken>(0, Over.Final);

    /// <summary>Sister tokens outstanding.</summary>
    [Holds("sister")] [Bounds(0)] public Lane<Token> SisterSupply { get; } = Lane.Output<Token>(0, Over.Final);

    /// <summary>Sister tokens minted in the tick.</summary>
    [Enters("sister")] public Lane<Token> Minted { get; } = Lane.State<Token>();

    private OwnRisk Risk => new(p.PegVolatility * p.PegVolatility + p.JumpIntensity * _jumps.Variance);

    protected override void Start(in Tick tick, int i)
    {
        MarketPrice.Start(i, Risk);
        (Supply[i], SisterPrice[i], SisterSupply[i]) = (p.Supply, p.SisterPriceStart, p.SisterSupplyStart);
        (UnderlyingStart[i], PegRatio[i]) = (UnderlyingPrice[i], p.Market.Spot / p.Par);
        Backing[i] = BackingOf(i, p.Par * UnderlyingPrice[i] / UnderlyingStart[i]);
    }

    protected override void Begin(in Tick tick)
    {
        MarketPrice.Begin(tick, Risk);
        (_years, _root) = (tick.Years, Math.Sqrt(tick.Years));
    }

    protected override void Step(in Tick tick, int i)
    {
        var par = p.Par * UnderlyingPrice[i] / UnderlyingStart[i];
        var pressure = Leave(tick, i, par);
        var pull = p.PegReversion * _years * (1 - Run[i]);
        var gone = -LaneMath.Expm1(-pull);

        // (1 - exp(-2a))/(2a) is 1 - a where a is so small that the quotient is rounding.
        var share = Vec.Select(pull < 1e-8, 1 - pull, gone * (2 - gone) / (2 * pull));
        var (x, v, z) = MarketPrice.Before(tick, i);
        x += pressure;
        var gap = LaneMath.Log(Vec.Max(Backing[i], WorthLeast)) - (x + _logStart - LogPar[i]);
        x += gap * gone + v * (p.PegVolatility * _root) * Vec.Sqrt(share) * z;
        x += p.JumpIntensity > 0 ? _jumps.Sum(tick.Words(OwnJumps, i), p.JumpIntensity * _years * v * v) : 0;
        MarketPrice.Publish(tick, i, x, z);
        PegRatio[i] = MarketPrice.Price[i] / par;
        DepegTime[i] = Vec.Where(PegRatio[i] < 1.0 - p.RunThreshold, tick.Seconds);
    }

    /// <summary>Who leaves and who is paid; returns what their sales and the change of par add to the
    /// log-price.</summary>
    private Vec Leave(in Tick tick, int i, Vec par)
    {
        var gap = Vec.Max(1 - PegRatio[i] - p.RunThreshold, 0);
        var left = (gap > 0).Any ? -LaneMath.Expm1(-(p.RunSpeed * _years) * gap) * Holders[i] : 0;
        var sold = Sell[i] = p.SellShare * left;
        var asked = Queue[i] + (left - sold);
        var paid = Redeemed[i] = Pay(tick, i, Vec.Min(asked, p.RedemptionCapacity * _years * p.Supply), par);
        var logPar = LaneMath.Log(UnderlyingPrice[i] / UnderlyingStart[i]);
        var pressure = logPar - LogPar[i] - p.RunImpact * sold / Vec.Max(Supply[i], 1e-9);
        Holders[i] -= left - sold;
        Queue[i] = Vec.Max(asked - paid, 0);
        (LogPar[i], Supply[i]) = (logPar, Holders[i] + Queue[i]);
        Run[i] = Vec.Min(Queue[i] / Vec.Max(Supply[i], 1e-9), 1);
        Backing[i] = BackingOf(i, par);
        return pressure;
    }

    /// <summary>Tokens that are paid of those due.</summary>
    private Vec Pay(in Tick tick, int i, Vec due, Vec par)
    {
        if (p.Support == PegSupport.Reserve)
        {
            var paid = Vec.Min(due, Reachable(i));
            Reserve[i] = Vec.Max(Reserve[i] - paid, 0);
            return paid;
        }

        var worth = SisterPrice[i] * SisterSupply[i] / par;
        var isAlive = worth > MintingLeast * Supply[i];
        var absorbed = Vec.Where(isAlive, Vec.Min(due, MintSpiral.Most / p.SisterImpact * worth));
        var fall = MintSpiral.LogFall(Vec.Where(isAlive, p.SisterImpact * absorbed / worth));
        var sold = SisterPrice[i] * LaneMath.Exp(fall);
        var deviation = p.SisterVolatility * _root;
        var move = LaneMath.Exp(deviation * tick.Normal(SisterDraw, i) - 0.5 * deviation * deviation);
        Minted[i] = absorbed * par / sold;
        SisterSupply[i] += Minted[i];
        SisterPrice[i] = Vec.Clamp(sold * move, WorthLeast, 1 / WorthLeast);
        return absorbed;
    }

    /// <summary>Reserve that can be paid out: what is blocked stays blocked while the rest is paid.</summary>
    private Vec Reachable(int i)
    {
        var blocked = Vec.Clamp(ReserveLoss[i], 0, 1) * (p.Supply * p.ReserveRatio);
        return Vec.Max(Reserve[i] - blocked, 0);
    }

    private Vec BackingOf(int i, Vec par)
    {
        var support = p.Support == PegSupport.Reserve ? Reachable(i) : SisterPrice[i] * SisterSupply[i] / par;
        return Vec.Min(support / Vec.Max(Supply[i], 1e-9), 1)
            * (1 - p.BridgedShare * (1 - Vec.Clamp(BridgeBacking[i], 0, 1)));
    }
}
