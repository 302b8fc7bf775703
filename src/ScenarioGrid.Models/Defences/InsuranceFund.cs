using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Defences;

/// <summary>Pool of capital that several protocols share: it makes their users whole after a loss, as long as it has
/// money.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; V = money left, P the price of the token that part of it is held in:</para>
/// <code>
/// premium   = (1 + loading) claimRate meanClaim (1 - exp(-min(limit, capital) / meanClaim)) h
/// V'        = V (1 + tokenShare (P'/P - 1)) + premium - paid
/// due       = min(shortfall, limit - paid so far)                           of each protocol
/// paid      = due min(1, V / all that is due)                               closes the hole in the next tick
/// unpaid    = all shortfalls - paid                                         what users bear
/// cost      = premium + V (tokenCost tokenShare + capitalCost (1 - tokenShare)) h
/// ruin      = exp(-theta V / ((1 + theta) meanClaim)) / (1 + theta)         certain unless theta is above 0
/// </code>
/// <para>Users do not run from a hole that the fund can pay. Protocols pay the premium out of their fees, and providers
/// of capital ask a return besides it; what the fund earns stays in it. Odds in closed form take claims as independent
/// of each other and of the price, at a constant rate and of exponential size, and the premium as 1 + theta times their
/// mean cost: where those of a run are worse, losses come together.</para>
/// <para>Shapes: every lane is [paths]. Its share in tokens is kept at every tick, and selling them moves no
/// price.</para>
/// <para>Sources: Cramér and Lundberg for odds, after Asmussen and Albrecher, "Ruin Probabilities" (2010), chapter IV;
/// loadings of 20 to 50 % are usual; own derivation.</para>
/// </remarks>
[Component("insurance-fund", Family.Defences)]
[Needs("covered")]
public sealed class InsuranceFund(InsuranceFund.Parameters p) : Component
{
    private const double Endless = 1e15;

    private readonly double _return = p.TokenShare * p.TokenCost + (1 - p.TokenShare) * p.CapitalCost;

    private readonly double _premium = Cover(p) * p.ClaimRate * p.MeanClaim;

    public sealed record Parameters
    {
        /// <summary>Money at the start; with 0 there is no cover.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Capital { get; init; } = new(20e6);

        /// <summary>Most that it pays for one protocol.</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> Limit { get; init; } = new(1e12);

        /// <summary>Claims a year that the premium reckons with (own assumption).</summary>
        [Bounds(0, 500)] public Quantity<PerYear> ClaimRate { get; init; } = new(0.5);

        /// <summary>Mean claim that it reckons with (own assumption).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> MeanClaim { get; init; } = new(5e6);

        /// <summary>Premium above what claims are reckoned to cost.</summary>
        [Bounds(0, 10)] public Quantity<Fraction> Loading { get; init; } = new(0.3);

        /// <summary>Share of the money that is held in the token of <c>market</c>.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> TokenShare { get; init; } = new(0);

        /// <summary>Return that providers of dollars ask for the risk (own assumption).</summary>
        [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.12);

        /// <summary>Return that providers of tokens ask, who would hold them anyway (own assumption).</summary>
        [Bounds(0, 2)] public Quantity<PerYear> TokenCost { get; init; } = new(0.08);

        /// <summary>Odds of ruin for which the capital needed is told.</summary>
        [Bounds(1e-6, 0.5)] public Quantity<Fraction> RuinTarget { get; init; } = new(0.01);
    }

    /// <summary>What users of each protocol are short of.</summary>
    public LaneList<Usd> Shortfalls { get; } = Lane.Inputs<Usd>("covered.shortfall");

    /// <summary>Price of the token that the fund holds.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price", absent: 1);

    /// <summary>What each protocol gets for its users.</summary>
    public LaneList<Usd> Payments { get; } = Lane.Pushes<Usd>("covered.coverPaid");

    /// <summary>What each protocol can still count on, if the others need nothing.</summary>
    public LaneList<Usd> Promises { get; } = Lane.Pushes<Usd>("covered.coverLeft");

    /// <summary>Price of the last tick.</summary>
    public Lane<UsdPerToken> PriceLast { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>What the change of the price brought in the tick.</summary>
    [Enters("usd")] public Lane<Usd> Revalued { get; } = Lane.State<Usd>();

    /// <summary>Premiums of the protocols.</summary>
    [Enters("usd")] [Bounds(0)] public Lane<Usd> Premium { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Money left.</summary>
    [Reserve] [Called("money of the fund")] [Holds("usd")] [Bounds(0)]
    public Lane<Usd> Funds { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Claims paid.</summary>
    [Called("claims paid")] [Leaves("usd")] [Bounds(0)]
    public Lane<Usd> Paid { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Claims paid so far to users of each protocol.</summary>
    [Bounds(0)] public LaneList<Usd> PaidTo { get; } = Lane.Outputs<Usd>("covered", Over.Final);

    /// <summary>What users are short of after the fund has paid.</summary>
    [Called("loss that users bear")] [Bounds(0)]
    public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Return that providers ask for the money left.</summary>
    [Called("cost of capital")] [Bounds(0)]
    public Lane<Usd> CapitalCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Premiums and the return on capital.</summary>
    [Called("cost of cover")] [Bounds(0)]
    public Lane<Usd> CoverCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Cost of cover so far.</summary>
    public Lane<Usd> Earned { get; } = Lane.State<Usd>();

    /// <summary>Claims paid so far over the cost of cover so far: where the mean is above 1, cover is too cheap to
    /// last.</summary>
    [Called("claims over the cost of cover")] [Bounds(0)]
    public Lane<Fraction> ClaimRatio { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>1 once it had too little money for a claim.</summary>
    [Called("a fund without money for a claim", IsEvent = true)] [Bounds(0, 1)]
    public Lane<Fraction> IsRuined { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Odds that it ever has too little, were claims exponential and independent.</summary>
    [Called("reckoned odds of ruin")] [Bounds(0, 1)]
    public Lane<Fraction> RuinOdds { get; } =
        Lane.Output<Fraction>(OddsOfRuin(p.Capital, p.MeanClaim, Cover(p) - 1), Over.Final);

    /// <summary>Capital that keeps these odds at the target; 1e15 where none does.</summary>
    [Called("reckoned capital for good")] [Bounds(0, Endless)]
    public Lane<Usd> CapitalNeeded { get; } =
        Lane.Output<Usd>(Math.Min(CapitalFor(p.RuinTarget, p.MeanClaim, p.Loading), Endless), Over.Final);

    /// <summary>Money that pays the claims of a year but for the odds of the target.</summary>
    [Called("reckoned capital for a year")] [Bounds(0)]
    public Lane<Usd> YearNeeded { get; } = Lane.Output<Usd>(Year(p).Quantile(1 - p.RuinTarget), Over.Final);

    /// <summary>Odds that the claims of a year are above capital and premiums.</summary>
    [Called("reckoned odds of a year too dear")] [Bounds(0, 1)]
    public Lane<Fraction> YearShort { get; } =
        Lane.Output<Fraction>(Math.Max(1 - Year(p).AtMost(OfYear(p)), 0), Over.Final);

    /// <summary>What the claims of a year have above capital and premiums in the mean.</summary>
    [Called("reckoned claims unpaid a year")] [Bounds(0)]
    public Lane<Usd> YearUnpaid { get; } = Lane.Output<Usd>(Math.Max(Year(p).Above(OfYear(p)), 0), Over.Final);

    protected override void Start(in Tick tick, int i) => (Funds[i], PriceLast[i]) = (p.Capital, Price[i]);

    protected override void Step(in Tick tick, int i)
    {
        Revalued[i] = Funds[i] * p.TokenShare * (Price[i] / Vec.Max(PriceLast[i], 1e-300) - 1);
        PriceLast[i] = Price[i];
        Premium[i] = _premium * tick.Years;
        var money = Vec.Max(Funds[i] + Revalued[i] + Premium[i], 0);

        Vec missing = 0, due = 0, paid = 0, soFar = 0;
        for (var protocol = 0; protocol < Shortfalls.Count; protocol++)
        {
            missing += Shortfalls[protocol][i];
            due += Due(protocol, i);
        }

        var share = Vec.Select(due > money, money / Vec.Max(due, 1e-300), 1);
        for (var protocol = 0; protocol < Shortfalls.Count; protocol++)
        {
            var payment = Payments[protocol][i] = Due(protocol, i) * share;
            PaidTo[protocol][i] += payment;
            paid += payment;
            soFar += PaidTo[protocol][i];
        }

        Paid[i] = paid;
        Funds[i] = Vec.Max(money - paid, 0);
        for (var protocol = 0; protocol < Promises.Count; protocol++)
        {
            Promises[protocol][i] = Vec.Min(Funds[i], Vec.Max(p.Limit - PaidTo[protocol][i], 0));
        }

        Unpaid[i] = Vec.Max(missing - paid, 0);
        IsRuined[i] = Vec.Select(due > money, 1, IsRuined[i]);
        CapitalCost[i] = Funds[i] * (_return * tick.Years);
        CoverCost[i] = Premium[i] + CapitalCost[i];
        Earned[i] += CoverCost[i];
        ClaimRatio[i] = Vec.Where(Earned[i] > 0, soFar / Vec.Max(Earned[i], 1e-300));
    }

    /// <summary>Odds that money at the start is ever short for a claim, of a mean above 0.</summary>
    public static double OddsOfRuin(double capital, double claim, double loading) =>
        loading > 0 ? LaneMath.Exp(-loading * capital / ((1 + loading) * claim)) / (1 + loading) : 1;

    /// <summary>Money that keeps the odds of ruin at some value; infinite where no money does.</summary>
    public static double CapitalFor(double odds, double claim, double loading) => loading > 0
        ? Math.Max(-LaneMath.Log(odds * (1 + loading)) * (1 + loading) * claim / loading, 0)
        : double.PositiveInfinity;

    /// <summary>What a protocol may claim now.</summary>
    private Vec Due(int protocol, int i) =>
        Vec.Min(Shortfalls[protocol][i], Vec.Max(p.Limit - PaidTo[protocol][i], 0));

    /// <summary>Premium over what claims cost in the mean: none is paid for cover that there is no money for.</summary>
    private static double Cover(Parameters p) =>
        (1 + p.Loading) * -LaneMath.Expm1(-Math.Min(p.Limit, p.Capital) / p.MeanClaim);

    /// <summary>What a year's claims cost.</summary>
    private static ClaimTotal Year(Parameters p) => new(p.ClaimRate, p.MeanClaim);

    /// <summary>Money for the claims of a year.</summary>
    private static double OfYear(Parameters p) => p.Capital + Cover(p) * p.ClaimRate * p.MeanClaim;
}
