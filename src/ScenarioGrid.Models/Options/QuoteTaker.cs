using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Options;

/// <summary>Trades against a venue of options wherever its quote is further from what the option is worth than a trade
/// costs: the price of a formula that is wrong, or of a surface that is old.</summary>
/// <remarks>
/// <code>
/// quote  = Black-76 at the price of the oracle, on the venue's surface
/// worth  = mean payoff under the law of the market, by <see cref="HestonOption"/>
/// takes  = depth h from each quote with (|quote - worth| / P - fee) depth h &gt; gas       h: time since the last look
/// profit = what is left of it;   the makers lose that and the gas
/// </code>
/// <para>Quoted are puts below and calls above the price, out to twice the deviation of a calm market, for two expiries
/// that are always as far away. The profit is counted when he trades: it is what he earns in the mean, whether he
/// hedges or not. Where the parameters are those of the market he is right; what a shock adds to its variance fades for
/// him as for the makers. Left out: his hedge, and makers who learn from him.</para>
/// <para>Sources: D. Bates, "Jumps and stochastic volatility" (1996); own derivation.</para>
/// </remarks>
[Component("quote-taker", Family.Options)]
public sealed class QuoteTaker(QuoteTaker.Parameters p) : Component
{
    private const int Expiries = 2, Strikes = 5;

    /// <summary>Least variance per year of the diffusion that he reckons with.</summary>
    private const double Least = 0.01;

    /// <summary>Most that an error of the volatility is told.</summary>
    private const double ErrorMax = 100;

    private readonly Expiry[] _expiries = [new(p, p.Tenor), new(p, 4 * p.Tenor)];

    private bool _isDue;

    public sealed record Parameters
    {
        /// <summary>The check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Time to the nearer expiry; the other is four times as far.</summary>
        [Bounds(3600, 7_884_000)] public Quantity<Second> Tenor { get; init; } = new(7 * 86_400);

        /// <summary>Time between two looks at the quotes.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> Interval { get; init; } = new(3600);

        /// <summary>Value of the underlying that makers offer in each quote per second (own assumption).</summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerSecond> Depth { get; init; } = new(2e6 / 86_400);

        /// <summary>Fee of the venue, of the value of the underlying (Derive: 3 basis points).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0003);

        /// <summary>Gas of a trade (own assumption).</summary>
        [Bounds(0, 10e6)] public Quantity<Gas> TradeGas { get; init; } = new(300_000);

        /// <summary>Variance per year that the variance of the market returns to, without jumps.</summary>
        [Bounds(1e-4, 100)] public Quantity<PerYear> VarianceMean { get; init; } = new(0.7);

        /// <summary>Speed of that return.</summary>
        [Bounds(0.01, 1000)] public Quantity<PerYear> MeanReversion { get; init; } = new(3);

        /// <summary>How wildly the variance moves.</summary>
        [Bounds(1e-3, 10)] public Quantity<PerYear> VolatilityOfVariance { get; init; } = new(1.5);

        /// <summary>Correlation of variance and price.</summary>
        [Bounds(-0.99, 0.99)] public Quantity<Number> Leverage { get; init; } = new(-0.3);

        /// <summary>Expected jumps per year; 0 for a market without any.</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(6);

        /// <summary>Mean of the log of a jump.</summary>
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.05);

        /// <summary>Standard deviation of the log of a jump.</summary>
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.08);

        internal NormalJumps Jumps => new(JumpMean, JumpVolatility);
    }

    /// <summary>What the venue takes for the implied volatility.</summary>
    public Smile Smile { get; } = new();

    /// <summary>What trades cost on the chain.</summary>
    public GasBill GasBill { get; } = new();

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck, acceptsMarket: true);

    /// <summary>Price that the venue goes by.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Price at which everybody else trades.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Variance per year of the market, jumps included.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>("market.varianceNow");

    /// <summary>Multiple of the volatility by shocks.</summary>
    public Lane<Number> MarketStress { get; } = Lane.Input<Number>("market.volatilityStress");

    /// <summary>1 while the chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on the venue does not trade.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>What he earns in the mean by the trades of the tick, gas paid.</summary>
    [Bounds(0)] public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>What makers lose to him in the mean, fees received.</summary>
    [Harm] [Called("loss of makers to takers")]
    [Bounds(0)] public Lane<Usd> MakersLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Largest distance of a quote from what the option is worth, as a share of the price of the
    /// underlying.</summary>
    [Bounds(0)] public Lane<Fraction> Mispricing { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Largest distance of a quoted volatility from the one that the option's worth implies.</summary>
    [Bounds(0, ErrorMax)] public Lane<Volatility> VolatilityError { get; } = Lane.Output<Volatility>(0, Over.Max);

    /// <summary>Quotes taken.</summary>
    [Bounds(0)] public Lane<Count> Trades { get; } = Lane.Output<Count>(0, Over.Total);

    protected override void Begin(in Tick tick) => _isDue = tick.Ends(p.Interval);

    protected override void Step(in Tick tick, int i)
    {
        Profit[i] = MakersLoss[i] = Mispricing[i] = VolatilityError[i] = Trades[i] = 0;
        PriceCheck.Update(tick, i);
        if (!_isDue)
        {
            return;
        }

        var isOpen = PriceCheck.IsAccepted(i) & (ChainIsUp[i] > 0.5) & (Halted[i] < 0.5);
        Vec size = p.Depth * Math.Max(p.Interval, tick.Seconds), gas = GasBill.Of(i, p.TradeGas);
        for (var e = 0; e < Expiries; e++)
        {
            var slice = Smile.At(i, _expiries[e].Years);
            var variance = Variance(i, _expiries[e]);
            for (var k = 0; k < Strikes; k++)
            {
                var gap = Gap(i, _expiries[e], k, slice, variance);
                var won = (gap - p.Fee) * size;
                var takes = isOpen & (won > gas);
                Mispricing[i] = Vec.Max(Mispricing[i], gap);
                MakersLoss[i] += Vec.Where(takes, won);
                Profit[i] += Vec.Where(takes, won - gas);
                Trades[i] += takes.AsOne();
            }
        }
    }

    /// <summary>Distance of a quote from what the option is worth, over the price.</summary>
    private Vec Gap(int i, Expiry expiry, int k, SmileSlice slice, Vec variance)
    {
        Vec price = MarketPrice[i], strike = price * expiry.Strike[k], sign = k * 2 < Strikes ? -1 : 1;
        Vec log = LaneMath.Log(OraclePrice[i] / strike), deviation = Vec.Sqrt(slice.Variance(-log));
        var quote = Black76.Price(OraclePrice[i], strike, log, deviation, sign, out _);
        var worth = expiry.Option.Price(price, strike, variance, sign);

        // What is worth nothing to rounding implies no volatility, and counts as no error.
        var error = Vec.Abs(ImpliedVolatility.Deviation(worth, price, strike, sign) - deviation) / expiry.Root;
        VolatilityError[i] = Vec.Max(
            Vec.Where(worth > 1e-9 * price, Vec.Min(error, ErrorMax)), VolatilityError[i]);
        return Vec.Abs(quote - worth) / price;
    }

    /// <summary>Variance per year of the diffusion; with the one that would add as much until the expiry as a shock
    /// that fades.</summary>
    private Vec Variance(int i, Expiry expiry)
    {
        Vec all = MarketVariance[i], stress = MarketStress[i];
        var added = Smile.AtTheMoney(0, 0, 1, all * (stress * stress - 1), Smile.Fading[i], expiry.Years);
        return Vec.Max(all - p.JumpIntensity * p.Jumps.Variance + added / expiry.Held, Least);
    }

    /// <summary>What is quoted for one time to expiry: the same at all times.</summary>
    private sealed class Expiry
    {
        public Expiry(Parameters p, double seconds)
        {
            Years = seconds / Tick.YearSeconds;
            Root = Math.Sqrt(Years);
            Held = -LaneMath.Expm1(-p.MeanReversion * Years) / p.MeanReversion;
            var deviation = Math.Sqrt((p.VarianceMean + p.JumpIntensity * p.Jumps.Variance) * Years);
            Strike = [.. Enumerable.Range(0, Strikes).Select(k => LaneMath.Exp((k - Strikes / 2) * deviation))];
            Option = new HestonOption(
                Years, new(p.MeanReversion, p.VarianceMean, p.VolatilityOfVariance, p.Leverage), p.JumpIntensity,
                p.Jumps, Least);
        }

        public double Years { get; }

        /// <summary>Square root of the years.</summary>
        public double Root { get; }

        /// <summary>Years for which a variance lasts that returns to its mean.</summary>
        public double Held { get; }

        /// <summary>Strikes over the price.</summary>
        public double[] Strike { get; }

        public HestonOption Option { get; }
    }
}
