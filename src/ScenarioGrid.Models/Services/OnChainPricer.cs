using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Services;

/// <summary>
/// A contract that prices options on chain so that an exchange can check the margin of an account. Its gas cost limits
/// how many positions an account can hold and still be liquidated.
/// </summary>
/// <remarks>
/// <para>
/// An account holds n positions, and G is the gas needed to liquidate it. L is the gas limit of a transaction, or that
/// of the chain's blocks if it is lower. A keeper reacts between two blocks with probability r, and a block includes a
/// small transaction with probability q.
/// </para>
/// <code>
/// G                 = liquidationGas + n * positionGas
/// included share    = r * (1 - (1 - q)^(1 - G / L))                per block; 0 if G is at least L
/// cost share        = (G * gas price + total pricing error) / notional value of the account
/// margin multiplier = max(1, sqrt(makerPositions / n))
/// </code>
/// <para>
/// A transaction that fills a share of a block is included as if there were that share fewer blocks (assumed, not
/// calibrated). Positions in different accounts do not offset each other. The margin multiplier was derived for this
/// model, and assumes that the risks of the accounts are independent.
/// </para>
/// <para>
/// Gas depends on the contract, so measure yours, for example with Foundry's gas report at two sizes of an account. The
/// defaults fit a liquidator's bid on Derive's contracts (v2-core, PMRM and DutchAuction) within 1 %, for 20 to 96
/// positions. That gas does not depend on the number of margin scenarios, because the liquidator names one.
/// </para>
/// <para>
/// Sources: lyra-utils for the default pricing error (see <see cref="OnChainBlack76"/>), and EIP-7825 for the
/// transaction gas limit.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   pricer: {kind: on-chain-pricer, chain: ethereum, positions: 40,
///     positionGas: 230k gas}
/// </code></example>
[Component("on-chain-pricer", Family.Services)]
[Slot(
    "gateway",
    "Service through which keepers reach the chain. Its delay and rejections slow them, and its outage stops them. "
    + "Traders and oracles do not use it. Without it, keepers reach the chain directly.")]
[Slot(
    "chain",
    "Chain whose gas the pricing of portfolios uses. Its gas price, gas limit and congestion decide whether a "
    + "liquidation is included, and a halt stops all of them.")]
[Slot(
    "exchange",
    "Exchange whose liquidations must be priced. They add their gas to the chain's demand. The pricer slows only a "
    + "portfolio-margin that names it in its own slot pricer.",
    IsClient = true)]
[MainParameters(
    "positions", "positionGas", "liquidationGas", "gasLimit", "pricingError", "makerPositions", "positionValue",
    "keeperLatency")]
[MainMeasures("accountGas", "fitsGasLimit", "liquidationCost", "priceError")]
public sealed class OnChainPricer(OnChainPricer.Parameters p) : Component
{
    private readonly double _accountGas = p.Keepers.LiquidationGas + p.Positions * p.PositionGas;
    private readonly double _accountValue = p.Positions * p.PositionValue;

    private double _pricingError;

    public sealed record Parameters
    {
        /// <summary>Parameters of the keepers that liquidate accounts.</summary>
        public Keepers.Parameters Keepers { get; init; } = new() { LiquidationGas = new(620_000) };

        /// <summary>Maximum number of option positions in one account.</summary>
        [Bounds(1, 1000, IsInteger = true)] public Quantity<Count> Positions { get; init; } = new(40);

        /// <summary>Gas that each position adds to a liquidation, as measured on the contract.</summary>
        [Sourced("Derive's contracts", IsEstimate = true)]
        [Bounds(0, 1e7)] public Quantity<Gas> PositionGas { get; init; } = new(230_700);

        /// <summary>
        /// Largest error of an option's price, as a share of its notional value. With none, it is that of Derive's
        /// fixed-point Black-76 pricer, which is below 1e-14. A cheaper approximation of the normal distribution, as in
        /// Premia v2, errs by about 3 bps.
        /// </summary>
        [Sourced("lyra-utils")] [RiskTerm(Looser.Neither)]
        [Bounds(0, 1, AllowsNone = true)] public Quantity<Fraction> PricingError { get; init; } = new(Quantity.None);

        /// <summary>Maximum gas per transaction, which is 2^24 on Ethereum.</summary>
        [Sourced("Ethereum")] [RiskTerm(Looser.Neither)]
        [Bounds(1e5, 1e11)] public Quantity<Gas> GasLimit { get; init; } = new(16_777_216);

        /// <summary>Notional value of one position (assumed, not calibrated).</summary>
        [Bounds(1, 1e9)] public Quantity<Usd> PositionValue { get; init; } = new(25_000);

        /// <summary>Number of option positions that a market maker holds (assumed, not calibrated).</summary>
        [Bounds(1, 10_000, IsInteger = true)] public Quantity<Count> MakerPositions { get; init; } = new(120);
    }

    /// <summary>Keepers that liquidate accounts.</summary>
    public Keepers Keepers { get; } = new(p.Keepers, "gateway.delay");

    /// <summary>Notional value that the exchange liquidated in the previous tick.</summary>
    public Lane<Usd> Liquidated { get; } = Lane.Input<Usd>("exchange.liquidated", fallback: 0);

    /// <summary>Gas limit of the chain's blocks, or 0 if it is not known.</summary>
    public Lane<Gas> BlockGasLimit { get; } = Lane.Input<Gas>("chain.blockGasLimit?", fallback: 0);

    /// <summary>Gas needed to liquidate one account.</summary>
    [Bounds(0)] public Lane<Gas> AccountGas { get; } = Lane.Output<Gas>(0, Aggregation.Final);

    /// <summary>Worst-case pricing error of an account, with all prices wrong in the same direction.</summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Usd> PriceError { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Gas cost of one liquidation.</summary>
    [Bounds(0)] public Lane<Usd> LiquidationCost { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>True if the liquidation of an account fits the gas limits of a transaction and a block.</summary>
    public FlagLane FitsGasLimit { get; } = FlagLane.Output(true, Aggregation.Final);

    /// <summary>Share of liquidations that are included on chain within one block.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Reserve] [Bounds(0, 1)] public Lane<Fraction> InclusionShare { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>Share of liquidations that are included in any of the blocks of this tick.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IncludedInTick { get; } = Lane.Output<Fraction>(1);

    /// <summary>Time between blocks.</summary>
    public Lane<Second> BlockInterval { get; } =
        Lane.Input<Second>("chain.blockInterval", fallback: Keepers.DefaultBlockSeconds);

    /// <summary>Cost of gas and pricing error to the liquidator, as a share of the account's notional value.</summary>
    [Bounds(0)] public Lane<Fraction> CostShare { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// Margin of a market maker's book split across several accounts, as a multiple of its margin in a single account.
    /// </summary>
    [Bounds(1, 100)] public Lane<Number> SplitMarginMultiple { get; } =
        Lane.Output<Number>(Math.Sqrt(Math.Max(p.MakerPositions / Math.Max(p.Positions, 1), 1)), Aggregation.Final);

    protected override void BeginTick(in Tick tick) =>
        _pricingError = (p.PricingError.IsNone ? OnChainBlack76.MaxError : p.PricingError) * _accountValue;

    protected override void Step(in Tick tick, int i)
    {
        var gasLimit = Vec.Select(BlockGasLimit[i] > 0, Vec.Min(BlockGasLimit[i], p.GasLimit), p.GasLimit);
        var headroom = 1 - _accountGas / gasLimit;
        AccountGas[i] = _accountGas;
        PriceError[i] = _pricingError;
        FitsGasLimit[i] = headroom > 0;
        var canLiquidate = Keepers.IsOpen(i) & (headroom > 0);
        var inclusion = Vec.Where(canLiquidate, Keepers.InclusionProbability(Vec.Max(headroom, 0), i));
        InclusionShare[i] = inclusion * Keepers.ReactionProbability(BlockInterval[i], i);
        IncludedInTick[i] = Keepers.GetAttempts(tick, Keepers.GetLatency(i), inclusion, i).Probability;
        LiquidationCost[i] = Keepers.GasCost.Compute(i, _accountGas);
        CostShare[i] = (LiquidationCost[i] + _pricingError) / _accountValue;
        Keepers.GasUsed[i] = Liquidated[i] / _accountValue * _accountGas;
        Keepers.EndTick(tick, i);
    }
}
