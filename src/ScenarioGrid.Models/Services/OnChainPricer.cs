using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Services;

/// <summary>
/// A contract that prices options on chain so that an exchange can check the margin of an account. Its gas cost limits
/// how many positions an account can hold and still be liquidated.
/// </summary>
/// <remarks>
/// <para>
/// An account holds n positions, one option price costs g gas, and L is the gas limit of a transaction. G is the gas
/// needed to liquidate the account. A keeper reacts between two blocks with probability r, and a block includes a small
/// transaction with probability q.
/// </para>
/// <code>
/// G                 = liquidationGas + n * (positionGas + scenarios * g)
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
/// Sources: <see cref="OnChainBlack76"/> for gas costs and pricing errors, and EIP-7825 for the transaction gas limit.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
///   pricer: {kind: on-chain-pricer, chain: ethereum, positions: 40,
///     scenarios: 33}
/// </code></example>
[Component("on-chain-pricer", Family.Services)]
[Slot("gateway", "Service through which keepers reach the chain. Without it, they reach it directly.")]
[Slot("chain", "Chain whose gas the pricing of portfolios uses.")]
[Slot("exchange", "Exchange whose liquidations must be priced.", IsClient = true)]
[MainParameters(
    "positions", "scenarios", "library", "gasLimit", "makerPositions", "positionGas", "liquidationGas",
    "positionValue", "keeperLatency")]
[MainMeasures("accountGas", "fitsGasLimit", "liquidationCost", "priceError")]
public sealed class OnChainPricer(OnChainPricer.Parameters p) : Component
{
    private readonly double _accountGas =
        p.Keepers.LiquidationGas + p.Positions * (p.PositionGas + p.Scenarios * OnChainBlack76.Gas(p.Library));

    private readonly double _accountValue = p.Positions * p.PositionValue;

    private double _pricingError;

    public sealed record Parameters
    {
        /// <summary>Parameters of the keepers that liquidate accounts.</summary>
        public Keepers.Parameters Keepers { get; init; } = new();

        /// <summary>Mathematics library that the contract uses to price options.</summary>
        public OnChainLibrary Library { get; init; } = OnChainLibrary.LyraUtils;

        /// <summary>Maximum number of option positions in one account.</summary>
        [Bounds(1, 1000, IsInteger = true)] public Quantity<Count> Positions { get; init; } = new(40);

        /// <summary>
        /// Number of price and volatility moves under which the margin calculation revalues each option. The default is
        /// that of Derive.
        /// </summary>
        [Sourced("Derive")]
        [Bounds(1, 1000, IsInteger = true)] public Quantity<Count> Scenarios { get; init; } = new(33);

        /// <summary>Gas to read and transfer one position. The default assumes four storage slots.</summary>
        [Bounds(0, 1e7)] public Quantity<Gas> PositionGas { get; init; } = new(20_000);

        /// <summary>Maximum gas per transaction, which is 2^24 on Ethereum.</summary>
        [Sourced("Ethereum")] [RiskTerm(Looser.Neither)]
        [Bounds(1e5, 1e11)] public Quantity<Gas> GasLimit { get; init; } = new(16_777_216);

        /// <summary>Notional value of one position (assumed, not calibrated).</summary>
        [Bounds(1, 1e9)] public Quantity<Usd> PositionValue { get; init; } = new(25_000);

        /// <summary>Number of option positions that a market maker holds (assumed, not calibrated).</summary>
        [Bounds(1, 10_000, IsInteger = true)] public Quantity<Count> MakerPositions { get; init; } = new(120);
    }

    /// <summary>Keepers that liquidate accounts.</summary>
    public Keepers Keepers { get; } = new(p.Keepers, "gateway.criticalDelay");

    /// <summary>Notional value that the exchange liquidated in the previous tick.</summary>
    public Lane<Usd> Liquidated { get; } = Lane.Input<Usd>("exchange.liquidated", fallback: 0);

    /// <summary>Gas needed to liquidate one account.</summary>
    [Bounds(0)] public Lane<Gas> AccountGas { get; } = Lane.Output<Gas>(0, Aggregation.Final);

    /// <summary>Worst-case pricing error of an account, with all prices wrong in the same direction.</summary>
    [Bounds(0)] public Lane<Usd> PriceError { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Gas cost of one liquidation.</summary>
    [Bounds(0)] public Lane<Usd> LiquidationCost { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>True if the liquidation of an account fits within the transaction gas limit.</summary>
    public FlagLane FitsGasLimit { get; } = FlagLane.Output(true, Aggregation.Final);

    /// <summary>Share of liquidations that are included on chain within one block.</summary>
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
        _pricingError = OnChainBlack76.MaxError(p.Library) * _accountValue;

    protected override void Step(in Tick tick, int i)
    {
        var headroom = 1 - _accountGas / p.GasLimit;
        AccountGas[i] = _accountGas;
        PriceError[i] = _pricingError;
        FitsGasLimit[i] = headroom > 0;
        var canLiquidate = Keepers.IsOpen(i) & (headroom > 0);
        var inclusion = Vec.Where(canLiquidate, Keepers.InclusionProbability(Math.Max(headroom, 0), i));
        InclusionShare[i] = inclusion * Keepers.ReactionProbability(BlockInterval[i], i);
        IncludedInTick[i] = Keepers.GetAttempts(tick, Keepers.GetLatency(i), inclusion, i).Probability;
        LiquidationCost[i] = Keepers.GasCost.Compute(i, _accountGas);
        CostShare[i] = (LiquidationCost[i] + _pricingError) / _accountValue;
        Keepers.GasUsed[i] = Liquidated[i] / _accountValue * _accountGas;
        Keepers.EndTick(tick, i);
    }
}
