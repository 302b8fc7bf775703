using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Options;

/// <summary>
/// Vault that sells puts and calls to earn their time decay, and replaces (rolls) them at fixed intervals. With a
/// file of positions, it holds the options of a real desk instead.
/// </summary>
/// <remarks>
/// <para>P is the market price of the underlying, and size the number of options sold of each type:</para>
/// <code>
/// equity          = cash + hedging profit - size * (put value + call value)
/// size at a roll  = leverage * equity / P
/// auction bid     = 1 - spread, or failedAuctionPriceRatio if the auction fails, as a share of the options' value
/// gamma           = size * (gamma of the put + gamma of the call) * P^2 / equity
/// </code>
/// <para>
/// The options settle at expiry, or are bought back rollTime earlier at their value plus the spread. New options are
/// sold in an auction, unless the bid is below reservePrice. The vault buys back options to keep gamma within
/// gammaLimit. It is ruined once its equity is below the maintenance margin, and then buys back all options and sells
/// no more. The first auction is at the start of the run, and none is held at its end.
/// </para>
/// <para>The exchange settles expired options and checks the margin at the oracle price. The vault trades, hedges and
/// is valued at the market price P. At the end it also counts as ruined if it is below the margin at P.</para>
/// <para>
/// With <c>positions</c>, the vault holds the file's coins, futures and options until they expire, and sells no others.
/// Each option starts at its own forward and implied volatility. The forward then converges to P, and the volatility
/// keeps its ratio to that of the surface. The size counts long and short options. A breach of the margin or of
/// gammaLimit closes the same share of every position. Perpetuals pay no funding.
/// </para>
/// <para>
/// Sources: Ribbon Finance's weekly option auctions (gov.ribbon.finance, RGP-10: bidders failed to take part, and puts
/// sold at 35 % of their price); Derive for the margin. The failure probability and the spread are assumed, not
/// calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   surface: {kind: volatility-surface, market: eth}
///   vault: {kind: option-vault, oracle: feed, surface: surface,
///     capital: 40M USD, sells: both, tenor: 14d}
/// </code></example>
[Component("option-vault", Family.Options)]
[SameInstance("surface/market", "oracle/market")]
[Protocol("Ribbon", Scope = "Generic model of a vault that sells options at auction.")]
[Slot(
    "surface",
    "Implied volatilities at which options are valued. A paused surface keeps its last volatilities for the margin. "
    + "Auctions, buybacks and the measures use the present ones.")]
[Slot(
    "chain",
    "Chain on which the contracts run, and whose halts they share. Auctions and buybacks stop during a halt, but "
    + "expiries and rolls still close the options. A missed auction is not repeated before the next roll. Gas and "
    + "congestion do not pass.")]
[Slot(
    "oracle",
    "Oracle by which the contracts value the underlying asset. It settles expiries and checks the margin, but "
    + "equity is valued at the market price. Auctions and buybacks stop while it reverts or is older than "
    + "maxPriceAge.")]
[DefiningMechanism("the capital behind the sold options", "capital")]
[MainParameters(
    "capital", "sells", "tenor", "strikeDistance", "leverage", "rollTime", "spread", "maintenanceMargin",
    "reservePrice", "gammaLimit")]
[MainMeasures("netAssetValue", "drawdown", "premium", "isRuined")]
public sealed class OptionVault(OptionVault.Parameters p) : Component
{
    private const int AuctionFailureDraw = 0;
    private const int FirstAuctionFailureDraw = 1;
    private const int OnlyExpiry = 0;

    /// <summary>Weights of the put and the call: 1 if the vault sells that type, and 0 otherwise.</summary>
    private readonly double[] _legWeights = [p.Sells == Side.Calls ? 0 : 1, p.Sells == Side.Puts ? 0 : 1];

    /// <summary>Types of option that the vault sells.</summary>
    public enum Side
    {
        /// <summary>Equal numbers of puts and calls.</summary>
        Both,

        /// <summary>Puts only.</summary>
        Puts,

        /// <summary>Calls only.</summary>
        Calls,
    }

    public sealed record Parameters : IConstrainedParameters, IDataDependentParameters
    {
        /// <summary>Options, futures and coins of a real desk, with the quotes by which they are valued.</summary>
        public OptionDesk? Positions { get; init; }

        /// <summary>Types of option that the vault sells.</summary>
        public Side Sells { get; init; }

        /// <summary>Validity check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Time to expiry of the options when they are sold.</summary>
        [DelaysNoLosses]
        [Bounds(3600, 31_536_000)] public Quantity<Second> Tenor { get; init; } = new(14 * 86_400);

        /// <summary>
        /// Time before expiry at which the vault buys back its options and sells new ones. With 0 it holds them to
        /// expiry.
        /// </summary>
        [DelaysNoLosses]
        [Bounds(0, 31_536_000)] public Quantity<Second> RollTime { get; init; } = new(2 * 86_400);

        /// <summary>
        /// Log distance between the put and call strikes for a 30-day expiry. It scales with the square root of time.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Number> StrikeDistance { get; init; } = new(0.2);

        /// <summary>
        /// Equity that the exchange requires, as a share of the notional value of the puts and calls (Derive: 9 %
        /// each). With positions, the default is 0, because a flat rate ignores their hedges.
        /// </summary>
        [Sourced("Derive")] [RiskTerm(Looser.Neither)]
        [Bounds(0, 1)] public Quantity<Fraction> MaintenanceMargin { get; init; } = new(0.09);

        /// <summary>Initial capital of the vault. With positions, the default is the value of their accounts.</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> Capital { get; init; } = new(40e6);

        /// <summary>Notional value sold of each option type, divided by the vault's equity.</summary>
        [RiskTerm(Looser.Higher)]
        [Bounds(0, 10)] public Quantity<Number> Leverage { get; init; } = new(2);

        /// <summary>Cost of trading options as a share of their value.</summary>
        [Bounds(0, 0.5)] public Quantity<Fraction> Spread { get; init; } = new(0.03);

        /// <summary>Probability that an auction fails to attract competitive bids.</summary>
        [Bounds(0, 1), Uncertain("auctions that fail more often", AdverseDirection.Higher)]
        public Quantity<Fraction> FailedAuctionShare { get; init; } = new(0.02);

        /// <summary>Best bid in a failed auction, as a share of the options' value.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> FailedAuctionPriceRatio { get; init; } = new(0.35);

        /// <summary>Minimum price at which the vault sells, as a share of the options' value.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 1)] public Quantity<Fraction> ReservePrice { get; init; } = new(0);

        /// <summary>
        /// Limit on the change in the vault's dollar delta per 100 % price move, divided by its equity. The vault buys
        /// back options to stay below it.
        /// </summary>
        [RiskTerm(Looser.Higher, IsBound = true)]
        [Bounds(0.01, 1000)] public Quantity<Number> GammaLimit { get; init; } = new(1000);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            changes.ExtendRange("capital", Positions!.Equity);
            changes.SetDefault("capital", Positions.Equity);
            changes.SetDefault("maintenanceMargin", 0);
            string[] contracts = ["sells", "tenor", "rollTime", "strikeDistance", "leverage"];
            string[] auctions = ["failedAuctionShare", "failedAuctionPriceRatio", "reservePrice"];
            foreach (var name in contracts.Concat(auctions))
            {
                changes.Exclude(name, "the vault holds the options of a file and sells no others");
            }
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (RollTime >= Tenor)
            {
                yield return (
                    "rollTime", "rollTime must be below tenor, or the vault would buy back its options immediately");
            }

            var notionalPerEquity = Leverage * (Sells == Side.Both ? 2 : 1);
            if (Positions is null && notionalPerEquity * MaintenanceMargin > 1)
            {
                yield return ("leverage", FormattableString.Invariant(
                    $"the equity is {100 / notionalPerEquity:G4} % of the notional value sold, which is below ")
                    + "maintenanceMargin, so the vault would be ruined at the start; lower leverage or the margin");
            }
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings()
        {
            if (Positions?.Accounts.Count > 1)
            {
                yield return ("positions", "the accounts are simulated as one, so the equity of each covers the losses "
                    + "of the others; to keep them apart, give each its own file and instance");
            }
        }
    }

    /// <summary>Options that the vault sells: one put and one call with the same expiry.</summary>
    public OptionBook Book { get; } = new(new()
    {
        Expiries = new(1), Strikes = new(2), Tenor = p.Tenor, RollTime = p.RollTime, StrikeSpacing = p.StrikeDistance,
    });

    /// <summary>Positions from a file, which replace the options that the vault would sell.</summary>
    public DeskPositions Desk => field ??= new(p.Positions?.Holdings, Book.Smile);

    /// <summary>Price at which the exchange settles options and checks the margin.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    public Valuation Valuation { get; } = new("surface/market.price");

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Hedging profit in this tick.</summary>
    public Lane<Usd> HedgeProfit { get; } = Lane.Inbox<Usd>();

    /// <summary>Cash of the vault, including hedging profit.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>
    /// Number of puts, calls or put-call pairs that the vault is short. With positions, it counts all options.
    /// </summary>
    [Bounds(0)] public Lane<Token> Size { get; } = Lane.Output<Token>();

    /// <summary>True if the positions come from a file, which then contains any hedge that exists.</summary>
    public FlagLane IsFromFile { get; } = FlagLane.Output();

    /// <summary>Number of tokens needed to delta-hedge the vault's positions.</summary>
    public Lane<Token> Delta { get; } = Lane.Output<Token>();

    /// <summary>
    /// Gamma per option or put-call pair, multiplied by the price: the change in delta per 100 % price move. It is
    /// positive for short options and negative for long ones.
    /// </summary>
    public Lane<Number> RelativeGamma { get; } = Lane.Output<Number>();

    /// <summary>Loss on the vault's options per unit increase in volatility.</summary>
    public Lane<Usd> Vega { get; } = Lane.Output<Usd>();

    /// <summary>Absolute change in the vault's dollar delta per 100 % price move, divided by its equity.</summary>
    [Bounds(0)] public Lane<Number> Gamma { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Time decay (theta) earned on the options sold, less that paid on any options held.</summary>
    [DisplayName("decay of the options sold")]
    public Lane<Usd> Decay { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Performance measures of the vault.</summary>
    public Performance Performance { get; } = new();

    /// <summary>Premium received from option buyers.</summary>
    [Bounds(0)] public Lane<Usd> Premium { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Market value of the options sold, less the auction proceeds.</summary>
    [BorneBy("the vault's depositors", "lost", "drawdown", "netAssetValue")]
    [Loss(IsRunningCost = true)] [DisplayName("loss from auction discounts")]
    [Bounds(0)] public Lane<Usd> AuctionDiscountLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Number of auctions in which nothing was sold.</summary>
    [DisplayName("auctions without a sale")]
    [Bounds(0)] public Lane<Count> Unsold { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>True once the vault's equity has fallen below the maintenance margin.</summary>
    [DisplayName("ruin of the vault", IsEvent = true)]
    public FlagLane IsRuined { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Capital.Value;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [p.Positions is null ? Book.TickLimit : Desk.GetTickLimit()];

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart()
    {
        var price = MarketPrice(0)[0];
        if (p.Positions?.Holdings.Spot is { } spot && Math.Abs(price / spot - 1) > StartingPrices.OracleTolerance)
        {
            yield return FormattableString.Invariant(
                $"the market starts at {price:G9} USD, but the positions were quoted at {spot:G9} USD; ")
                + FormattableString.Invariant($"set 'spot: {spot:G9} USD' on it, and use a shock to change the price");
        }
    }

    protected override void Start(in Tick tick, int i)
    {
        Cash[i] = p.Capital;
        Size[i] = 0;
        IsRuined[i] = false;
        IsFromFile[i] = p.Positions is not null;
        ResetAuctionMeasures(i);
        Performance.Start(i, p.Capital);
        if (p.Positions is not null)
        {
            Desk.Open(tick, i);
            var desk = Desk.Evaluate(i, MarketPrice(i));
            Cash[i] -= desk.Value;
            PublishDesk(tick, i, desk);
            return;
        }

        Book.Open(tick, i, MarketPrice(i));
        RunAuction(i, isOpen: true, tick.Uniform(FirstAuctionFailureDraw, i));
        Publish(tick, i);
    }

    protected override void BeginTick(in Tick tick)
    {
        Book.Begin(tick);
        Desk.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        // The initial sale is reported in the first tick.
        if (!tick.IsFirst)
        {
            ResetAuctionMeasures(i);
        }

        PriceCheck.Update(tick, i);
        var isOpen = PriceCheck.IsAccepted(i) & ChainIsUp[i];
        Condition.IsOperating[i] = isOpen;
        var marketPrice = MarketPrice(i);
        Cash[i] += HedgeProfit[i];
        if (p.Positions is not null)
        {
            StepDesk(tick, i, isOpen);
            return;
        }

        if (Book.Ends(OnlyExpiry))
        {
            var isBoughtBack = p.RollTime > 0;
            Book.Settle(i, OnlyExpiry, isBoughtBack ? marketPrice : OraclePrice[i]);
            BuyBack(i, Size[i], isBoughtBack ? p.Spread : 0);
            Book.List(i, OnlyExpiry, marketPrice);
            Book.Value(i, OnlyExpiry, marketPrice);
            if (!tick.IsLast)
            {
                RunAuction(i, isOpen, tick.Uniform(AuctionFailureDraw, i));
            }
        }

        Book.Value(i, OnlyExpiry, OraclePrice[i], Volatilities.Published);
        var isMarginBreached = PriceCheck.IsAccepted(i) & IsBelowMargin(i, OraclePrice[i]);
        Book.Value(i, OnlyExpiry, marketPrice);
        Publish(tick, i);
        var isRuined = tick.IsLast ? isMarginBreached | IsBelowMargin(i, marketPrice) : isMarginBreached;
        IsRuined[i] |= isRuined;
        var bought = Size[i] * ComputeShareToClose(i, isOpen, isMarginBreached);
        if ((bought > 0).Any)
        {
            BuyBack(i, bought, p.Spread);
            Publish(tick, i);
        }
    }

    /// <summary>Settles, values and, if necessary, closes the positions from a file.</summary>
    private void StepDesk(in Tick tick, int i, Mask isOpen)
    {
        Cash[i] += Desk.Settle(i, OraclePrice[i]);
        var atOracle = Desk.Evaluate(i, OraclePrice[i], Volatilities.Published);
        var isMarginBreached = PriceCheck.IsAccepted(i) & IsDeskBelowMargin(i, atOracle, OraclePrice[i]);
        var desk = Desk.Evaluate(i, MarketPrice(i));
        PublishDesk(tick, i, desk);
        IsRuined[i] |= tick.IsLast ? isMarginBreached | IsDeskBelowMargin(i, desk, MarketPrice(i)) : isMarginBreached;

        var closedShare = Desk.HeldShare[i] * ComputeShareToClose(i, isOpen, isMarginBreached);
        if ((closedShare > 0).Any)
        {
            Cash[i] += closedShare * (desk.Value - p.Spread * desk.GrossOptionValue);
            Desk.HeldShare[i] -= closedShare;
            PublishDesk(tick, i, desk);
        }
    }

    private Mask IsDeskBelowMargin(int i, in DeskValue desk, Vec price)
    {
        var heldShare = Desk.HeldShare[i];
        return Cash[i] + heldShare * desk.Value < p.MaintenanceMargin * heldShare * Desk.GrossOptions * price;
    }

    /// <summary>Publishes the measures of a desk, with the signs that they have for short options.</summary>
    private void PublishDesk(in Tick tick, int i, in DeskValue desk)
    {
        var heldShare = Desk.HeldShare[i];
        Performance.Update(i, Cash[i] + heldShare * desk.Value);
        Size[i] = heldShare * Desk.GrossOptions;
        Delta[i] = -heldShare * desk.Delta;
        RelativeGamma[i] = Desk.GrossOptions > 0 ? -desk.Gamma / Desk.GrossOptions : 0;
        Vega[i] = -heldShare * desk.Vega;
        Decay[i] = heldShare * desk.Theta * tick.Years;
        PublishGamma(i);
    }

    /// <summary>Returns the share of the positions to close because of the margin or the limit on gamma.</summary>
    private Vec ComputeShareToClose(int i, Mask isOpen, Mask isMarginBreached)
    {
        var excessShare = Vec.Where(Gamma[i] > p.GammaLimit, 1 - p.GammaLimit / Gamma[i]);
        return Vec.Where(isOpen, Vec.Select(isMarginBreached, 1, excessShare));
    }

    private void PublishGamma(int i)
    {
        var equity = Vec.Max(Performance.NetAssetValue[i], 0.01 * p.Capital);
        Gamma[i] = Size[i] * MarketPrice(i) * Vec.Abs(RelativeGamma[i]) / equity;
    }

    private void ResetAuctionMeasures(int i)
    {
        Premium[i] = 0;
        AuctionDiscountLoss[i] = 0;
        Unsold[i] = 0;
    }

    private Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>
    /// Returns the paths on which the equity is below the margin. The options in <see cref="Book"/> must already be
    /// valued at <paramref name="price"/>.
    /// </summary>
    private Mask IsBelowMargin(int i, Vec price)
    {
        var equity = Cash[i] - Size[i] * SumOverLegs(i, Book.Mark);
        var margin = p.MaintenanceMargin * (_legWeights[0] + _legWeights[1]) * Size[i] * price;
        return equity < margin;
    }

    /// <summary>Sums a per-contract quantity over the option types that the vault sells.</summary>
    private Vec SumOverLegs(int i, Lane perContract) =>
        _legWeights[0] * perContract[0, i] + _legWeights[1] * perContract[1, i];

    private void BuyBack(int i, Vec size, double spread)
    {
        Cash[i] -= size * SumOverLegs(i, Book.Mark) * (1 + spread);
        Size[i] = Vec.Max(Size[i] - size, 0);
    }

    /// <summary>
    /// Sells as many options as the leverage allows, unless the bid is below the reserve price. If trading is closed at
    /// the roll, the old options still settle, but nothing is sold until the next roll.
    /// </summary>
    private void RunAuction(int i, Mask isOpen, Vec uniform)
    {
        var isCompetitive = uniform >= p.FailedAuctionShare;
        var bid = Vec.Select(isCompetitive, 1 - p.Spread, Math.Min(p.FailedAuctionPriceRatio, 1 - p.Spread));
        var offered = Vec.Where(!IsRuined[i] & (Cash[i] > 0), p.Leverage * Cash[i] / MarketPrice(i));
        var isSold = isOpen & (bid >= p.ReservePrice);
        Size[i] = Vec.Where(isSold, offered);
        var marketValue = Size[i] * SumOverLegs(i, Book.Mark);
        Premium[i] += marketValue * bid;
        AuctionDiscountLoss[i] += marketValue * (1 - bid);
        Unsold[i] += Vec.Where(offered > 0, (!isSold).ToIndicator());
        Cash[i] += marketValue * bid;
    }

    private void Publish(in Tick tick, int i)
    {
        Delta[i] = Size[i] * SumOverLegs(i, Book.Delta);
        Performance.Update(i, Cash[i] - Size[i] * SumOverLegs(i, Book.Mark));
        var years = Book.YearsToExpiry(OnlyExpiry);
        var theta = Vec.Zero;
        var price = MarketPrice(i);
        RelativeGamma[i] = 0;
        Vega[i] = 0;
        for (var c = 0; c < _legWeights.Length; c++)
        {
            // The interest rate and the dividend yield are both 0.
            var volatility = Book.StdDev[c, i] / Math.Sqrt(years);
            var greeks = OptionGreeks.Compute(price, Book.Strike[c, i], years, volatility, 0, 0, Book.CallPutSign(c));
            RelativeGamma[i] += _legWeights[c] * greeks.Gamma * price;
            Vega[i] += Size[i] * _legWeights[c] * greeks.Vega;
            theta += _legWeights[c] * greeks.Theta;
        }

        Decay[i] = Size[i] * Vec.Max(-theta, 0) * tick.Years;
        PublishGamma(i);
    }
}
