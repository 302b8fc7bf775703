using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Defences;

/// <summary>
/// Insurance fund shared by several protocols. It compensates their users for losses until its capital is exhausted.
/// </summary>
/// <remarks>
/// <para>
/// The tick lasts dt years, and V is the fund's remaining capital. A share of it is held in a token:
/// </para>
/// <code>
/// theta             = (1 + loading) * (1 - exp(-min(limit, capital) / meanClaim)) - 1
/// premium           = (1 + theta) * claimRate * meanClaim * dt * share of the protocols that have cover left
/// due per protocol  = min(shortfall, limit - paid so far)
/// paid              = due * min(1, V / total due)
/// next V            = V * (1 + tokenShare * token return) + premium - paid
/// cost of cover     = premium + V * (tokenCost * tokenShare + capitalCost * (1 - tokenShare)) * dt
/// ruin probability  = exp(-theta * V / ((1 + theta) * meanClaim)) / (1 + theta), or 1 if theta &lt;= 0
/// </code>
/// <para>
/// Users bear the shortfall that the fund does not pay, and do not withdraw in panic over one that it can pay.
/// Protocols pay the premium from their fees, and the fund retains it. Capital providers require a return in addition.
/// The closed-form probabilities assume that claims arrive at a constant rate, have exponential sizes and are
/// independent of each other and of the price. Simulated results that are worse than these values indicate correlated
/// losses.
/// </para>
/// <para>
/// The fund pays after a protocol's own reserves. At an exchange, it reimburses traders after any deleveraging, so the
/// exchange's measures of loss are before this cover. Each protocol can have only one such fund.
/// </para>
/// <para>The fund rebalances to its token share in every tick, without price impact.</para>
/// <para>
/// Sources: the Cramér-Lundberg model for the ruin probability, following Asmussen and Albrecher, "Ruin Probabilities"
/// (2010), chapter IV. Loadings of 20 to 50 % are typical. The rest is derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   lending: {kind: cdp-lending, oracle: feed, router: pool}
///   fund: {kind: insurance-fund, covered: [lending], capital: 20M USD}
/// </code></example>
[Component("insurance-fund", Family.Defences)]
[RequiresAnySlot("covered")]
[NeedsSlot("tokenShare", "market", "the fund's token would never fall")]
[Slot(
    "covered",
    "Lenders, exchanges, bridges or other protocols whose losses the fund pays. It pays at once what their own "
    + "reserves leave, even during a pause. A lender or an escrow adds the payment to its assets. Other kinds report "
    + "their losses before it. It does not pay for delays.")]
[Slot(
    "market",
    "Market of the token in which the fund holds the tokenShare of its capital. That share follows its price. "
    + "Payments need no venue and have no price impact.",
    IsMarket = true)]
[MainParameters(
    "capital", "limit", "tokenShare", "capitalCost", "ruinTarget", "claimRate", "meanClaim", "loading", "tokenCost")]
[MainMeasures("paid", "unpaid", "isRuined", "requiredCapital")]
public sealed class InsuranceFund(InsuranceFund.Parameters p) : Component
{
    private const double UnboundedCapital = 1e15;

    private readonly double _requiredReturn = p.TokenShare * p.TokenCost + (1 - p.TokenShare) * p.CapitalCost;

    private readonly double _annualPremium = PremiumRatio(p) * p.ClaimRate * p.MeanClaim;

    public sealed record Parameters
    {
        /// <summary>Initial capital. With 0 there is no cover.</summary>
        [RiskTerm(Looser.Lower)]
        [Bounds(0, 1e12)] public Quantity<Usd> Capital { get; init; } = new(0);

        /// <summary>Maximum total payout per protocol.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1e12)] public Quantity<Usd> Limit { get; init; } = new(1e12);

        /// <summary>Expected number of claims per year, used to set the premium (assumed, not calibrated).</summary>
        [Bounds(0, 500)] public Quantity<PerYear> ClaimRate { get; init; } = new(0.5);

        /// <summary>Expected claim size, used to set the premium (assumed, not calibrated).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> MeanClaim { get; init; } = new(5e6);

        /// <summary>Premium loading: the surcharge on the expected cost of claims.</summary>
        [Bounds(0, 10)] public Quantity<Fraction> Loading { get; init; } = new(0.3);

        /// <summary>Share of the capital that is held in the token of <c>market</c>.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> TokenShare { get; init; } = new(0);

        /// <summary>Return required on capital provided in dollars (assumed, not calibrated).</summary>
        [DisplayName("cost of capital")]
        [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.12);

        /// <summary>
        /// Return required on capital provided in tokens, which the providers would hold anyway (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 2)] public Quantity<PerYear> TokenCost { get; init; } = new(0.08);

        /// <summary>Target probability of ruin, used to compute the required capital.</summary>
        [NumericalSetting]
        [Bounds(1e-6, 0.5)] public Quantity<Fraction> RuinTarget { get; init; } = new(0.01);
    }

    /// <summary>Shortfall of each protocol's users.</summary>
    [ExclusiveReader] public LaneList<Usd> Shortfalls { get; } = Lane.Inputs<Usd>("covered.shortfall");

    /// <summary>Further shortfall of each protocol had its open losses stayed at their peak.</summary>
    public LaneList<Usd> ErasedShortfalls { get; } = Lane.Inputs<Usd>("covered.erasedShortfall");

    /// <summary>Price of the token that the fund holds.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price", fallback: 1);

    /// <summary>The error of that price, if it comes from an oracle.</summary>
    public MarketCorrection MarketCorrection { get; } = new();

    /// <summary>Payment to each protocol for its users.</summary>
    public LaneList<Usd> Payments { get; } = Lane.Pushes<Usd>("covered.coverPaid");

    /// <summary>Remaining cover for each protocol, assuming that the others make no claims.</summary>
    public LaneList<Usd> RemainingCover { get; } = Lane.Pushes<Usd>("covered.coverLeft");

    /// <summary>Token price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Gain or loss from the change in the token price in this tick.</summary>
    [Inflow("usd")] public Lane<Usd> Revalued { get; } = Lane.State<Usd>();

    /// <summary>
    /// Premiums that the protocols pay in equal shares until their cover is used up, priced on the part of an
    /// exponential claim that the initial capital and the limit can pay.
    /// </summary>
    [Inflow("usd")] [Bounds(0)] public Lane<Usd> Premium { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Remaining capital of the fund.</summary>
    [PaidFrom("availableCover", "unpaid")]
    [Reserve] [DisplayName("capital of the fund")] [Balance("usd")] [Bounds(0)] [CreditLoss]
    public Lane<Usd> Funds { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Amount that the capital and the limit still allow for the protocol with the least cover left.</summary>
    [PaidFrom("availableCover", "unpaid")]
    [Bounds(0)] public Lane<Usd> AvailableCover { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Claims paid.</summary>
    [CreditLoss] [PaidFrom("availableCover", "unpaid")]
    [BorneBy("the fund's capital providers", "funds", "isRuined", "linked.badDebt", "linked.stolen")]
    [DisplayName("claims paid")] [Outflow("usd")] [Bounds(0)]
    [HasExposure] public Lane<Usd> Paid { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Claims paid so far to users of each protocol.</summary>
    [CreditLoss] [PaidFrom("availableCover", "unpaid")]
    [Bounds(0)] public LaneList<Usd> PaidTo { get; } = Lane.Outputs<Usd>("covered", Aggregation.Final);

    /// <summary>Users' remaining shortfall after the fund has paid.</summary>
    [BorneBy("the insured users", "linked.badDebt", "linked.peakBadDebt", "linked.shortfallShare", "linked.haircut",
        "linked.uninsuredLoss", "linked.stolen", "linked.lossRate", "linked.expectedLoss")]
    [DisplayName("loss that users bear")] [Bounds(0)] [Peak(nameof(PeakUnpaid))] [CreditLoss]
    [HasExposure] public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of unpaid had the protocols' open losses stayed at their peaks.</summary>
    public Lane<Usd> PeakUnpaid { get; } = Lane.Output<Usd>();

    /// <summary>Return that capital providers require on the remaining capital.</summary>
    [DisplayName("cost of capital")] [Bounds(0)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> CapitalCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Premiums and the return on capital.</summary>
    [DisplayName("cost of cover")] [Bounds(0)]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Usd> CoverCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Cost of cover so far.</summary>
    public Lane<Usd> CumulativeCoverCost { get; } = Lane.State<Usd>();

    /// <summary>
    /// Cumulative claims paid divided by the cumulative cost of cover. A mean above 1 indicates that the cover is
    /// underpriced.
    /// </summary>
    [PaidFrom("availableCover", "unpaid")]
    [DisplayName("ratio of claims to the cost of cover")] [Bounds(0)]
    public Lane<Fraction> ClaimRatio { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>True once the fund has been unable to pay a claim in full.</summary>
    [DisplayName("ruin of the fund", IsEvent = true)] [CreditLoss]
    public FlagLane IsRuined { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>
    /// Closed-form probability that the fund is ever ruined, assuming independent exponential claims.
    /// </summary>
    [DisplayName("closed-form probability of ruin")] [Bounds(0, 1)]
    public Lane<Fraction> RuinProbability { get; } =
        Lane.Output<Fraction>(ComputeRuinProbability(p.Capital, p.MeanClaim, PremiumRatio(p) - 1), Aggregation.Final);

    /// <summary>
    /// Capital that keeps the closed-form probability of ruin at the target, or 1e15 if no amount does.
    /// </summary>
    [DisplayName("closed-form required capital")] [Bounds(0, UnboundedCapital)]
    public Lane<Usd> RequiredCapital { get; } =
        Lane.Output<Usd>(Math.Min(ComputeRequiredCapital(p.RuinTarget, p.MeanClaim, p.Loading), UnboundedCapital),
            Aggregation.Final);

    /// <summary>Capital that covers one year's claims with a probability of 1 minus ruinTarget.</summary>
    [DisplayName("closed-form capital for one year")] [Bounds(0)]
    public Lane<Usd> AnnualRequiredCapital { get; } = Lane.Output<Usd>(
        AnnualClaims(p).Quantile(1 - p.RuinTarget), Aggregation.Final);

    /// <summary>Probability that one year's claims exceed capital plus premiums.</summary>
    [DisplayName("closed-form probability of a shortfall in one year")] [Bounds(0, 1)]
    public Lane<Fraction> AnnualShortfallProbability { get; } =
        Lane.Output<Fraction>(Math.Max(1 - AnnualClaims(p).Cdf(AnnualResources(p)), 0), Aggregation.Final);

    /// <summary>Expected amount by which one year's claims exceed capital plus premiums.</summary>
    [DisplayName("closed-form unpaid claims per year")] [Bounds(0)]
    public Lane<Usd> AnnualExpectedDeficit { get; } = Lane.Output<Usd>(
        Math.Max(AnnualClaims(p).ExpectedExcess(AnnualResources(p)), 0), Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) =>
        loss == Unpaid ? null : p.Capital + _annualPremium * horizon / Tick.SecondsPerYear;

    protected override void Start(in Tick tick, int i)
    {
        Funds[i] = p.Capital;
        AvailableCover[i] = Math.Min(p.Capital, p.Limit);
        PreviousPrice[i] = MarketCorrection.Apply(Price, i);
    }

    protected override void Step(in Tick tick, int i)
    {
        var price = MarketCorrection.Apply(Price, i);
        Revalued[i] = Funds[i] * p.TokenShare * (price / Vec.Max(PreviousPrice[i], 1e-300) - 1);
        PreviousPrice[i] = price;
        Premium[i] = _annualPremium * tick.Years * GetCoveredShare(i);
        var available = Vec.Max(Funds[i] + Revalued[i] + Premium[i], 0);

        Vec shortfall = 0;
        Vec due = 0;
        Vec paid = 0;
        Vec paidSoFar = 0;
        for (var protocol = 0; protocol < Shortfalls.Count; protocol++)
        {
            shortfall += Shortfalls[protocol][i];
            due += Due(protocol, i);
        }

        var paidShare = Vec.Select(due > available, available / Vec.Max(due, 1e-300), 1);
        for (var protocol = 0; protocol < Shortfalls.Count; protocol++)
        {
            var payment = Due(protocol, i) * paidShare;
            Payments[protocol][i] = payment;
            PaidTo[protocol][i] += payment;
            paid += payment;
            paidSoFar += PaidTo[protocol][i];
        }

        Paid[i] = paid;
        Funds[i] = Vec.Max(available - due, 0);
        AvailableCover[i] = Funds[i];
        for (var protocol = 0; protocol < RemainingCover.Count; protocol++)
        {
            RemainingCover[protocol][i] = Vec.Min(Funds[i], Vec.Max(p.Limit - PaidTo[protocol][i], 0));
            AvailableCover[i] = Vec.Min(AvailableCover[i], RemainingCover[protocol][i]);
        }

        Unpaid[i] = Vec.Max(shortfall - paid, 0);
        PeakUnpaid[i] = Unpaid[i] + GetUncoveredErasedLoss(i);
        IsRuined[i] |= due > available;
        CapitalCost[i] = Funds[i] * (_requiredReturn * tick.Years);
        CoverCost[i] = Premium[i] + CapitalCost[i];
        CumulativeCoverCost[i] += CoverCost[i];
        ClaimRatio[i] = Vec.Where(CumulativeCoverCost[i] > 0, paidSoFar / Vec.Max(CumulativeCoverCost[i], 1e-300));
    }

    /// <summary>Returns the probability of ultimate ruin for an initial capital and a positive mean claim.</summary>
    public static double ComputeRuinProbability(double capital, double claim, double loading) =>
        loading > 0 ? LaneMath.Exp(-loading * capital / ((1 + loading) * claim)) / (1 + loading) : 1;

    /// <summary>Returns the capital that gives a target probability of ruin, or infinity if no amount does.</summary>
    public static double ComputeRequiredCapital(double probability, double claim, double loading) => loading > 0
        ? Math.Max(-LaneMath.Log(probability * (1 + loading)) * (1 + loading) * claim / loading, 0)
        : double.PositiveInfinity;

    /// <summary>Returns the share of the protocols to which the fund could still pay a claim.</summary>
    private Vec GetCoveredShare(int i)
    {
        Vec covered = 0;
        for (var protocol = 0; protocol < PaidTo.Count; protocol++)
        {
            covered += (PaidTo[protocol][i] < p.Limit).ToIndicator();
        }

        return Vec.Where(Funds[i] > 0, covered / Math.Max(PaidTo.Count, 1));
    }

    /// <summary>Returns the losses that a recovery has erased, less what the fund could still pay for them.</summary>
    private Vec GetUncoveredErasedLoss(int i)
    {
        Vec erased = 0;
        Vec due = 0;
        for (var protocol = 0; protocol < ErasedShortfalls.Count; protocol++)
        {
            erased += ErasedShortfalls[protocol][i];
            due += Vec.Min(ErasedShortfalls[protocol][i], RemainingCover[protocol][i]);
        }

        return erased - Vec.Min(due, Funds[i]);
    }

    /// <summary>Returns the amount that a protocol can claim now.</summary>
    private Vec Due(int protocol, int i) =>
        Vec.Min(Shortfalls[protocol][i], Vec.Max(p.Limit - PaidTo[protocol][i], 0));

    /// <summary>
    /// Returns the premium divided by the expected cost of claims. No premium is charged for claims above the limit or
    /// the capital.
    /// </summary>
    private static double PremiumRatio(Parameters p) =>
        (1 + p.Loading) * -LaneMath.Expm1(-Math.Min(p.Limit, p.Capital) / p.MeanClaim);

    /// <summary>Returns the distribution of one year's total claims.</summary>
    private static CompoundPoisson AnnualClaims(Parameters p) => new(p.ClaimRate, p.MeanClaim);

    /// <summary>Returns the capital plus one year's premiums.</summary>
    private static double AnnualResources(Parameters p) => p.Capital + PremiumRatio(p) * p.ClaimRate * p.MeanClaim;
}
