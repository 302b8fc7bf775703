using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Services;

/// <summary>A contract that prices options on chain, so that an exchange can tell whether an account has margin
/// enough: what that takes of a block limits how large an account may be.</summary>
/// <remarks>
/// <para>n positions an account, g gas a price, L the most gas of a transaction:</para>
/// <code>
/// gas     G = liquidationGas + n (positionGas + scenarios g)
/// reach     = reacting (1 - (1 - inclusion)^(blocks (1 - G/L)))     0 from G = L on: nobody can liquidate the account
/// cost      = (G gas price + error of all prices) / value of the underlying of the account
/// split     = sqrt(positions of a maker / n), at least 1            parts of a book do not offset each other
/// </code>
/// <para>What fills a share of a block is included as if there were so many blocks fewer (own assumption). Margin of a
/// split book: parts whose risks have nothing to do with each other (own derivation).</para>
/// <para>Sources: <see cref="OnChainBlack76"/> for gas and errors; EIP-7825 for the limit of a transaction.</para>
/// </remarks>
[Component("on-chain-pricer", Family.Services)]
public sealed class OnChainPricer(OnChainPricer.Parameters p) : Component
{
    private readonly double _accountGas =
        p.Keepers.LiquidationGas + p.Positions * (p.PositionGas + p.Scenarios * OnChainBlack76.Gas(p.Library));

    private readonly double _accountValue = p.Positions * p.PositionValue;

    private double _error;

    public sealed record Parameters
    {
        /// <summary>Who liquidates.</summary>
        public Keepers.Parameters Keepers { get; init; } = new();

        /// <summary>Functions that the contract prices by.</summary>
        public OnChainLibrary Library { get; init; } = OnChainLibrary.LyraUtils;

        /// <summary>Most options that an account may hold.</summary>
        [Bounds(1, 1000, Whole = true)] public Quantity<Count> Positions { get; init; } = new(40);

        /// <summary>Scenarios by which margin is taken (Derive).</summary>
        [Bounds(1, 1000, Whole = true)] public Quantity<Count> Scenarios { get; init; } = new(33);

        /// <summary>Gas to read a position and to hand it over (own assumption: four slots of storage).</summary>
        [Bounds(0, 1e7)] public Quantity<Gas> PositionGas { get; init; } = new(20_000);

        /// <summary>Most gas that a transaction may use: 2^24 on Ethereum.</summary>
        [Bounds(1e5, 1e11)] public Quantity<Gas> GasLimit { get; init; } = new(16_777_216);

        /// <summary>Value of the underlying of a position (own assumption).</summary>
        [Bounds(1, 1e9)] public Quantity<Usd> PositionValue { get; init; } = new(25_000);

        /// <summary>Options that a maker holds (own assumption).</summary>
        [Bounds(1, 10_000, Whole = true)] public Quantity<Count> MakerPositions { get; init; } = new(120);
    }

    /// <summary>Who liquidates.</summary>
    public Keepers Keepers { get; } = new(p.Keepers, "gateway.criticalDelay");

    /// <summary>Value of the underlying that was liquidated in the last tick.</summary>
    public Lane<Usd> Liquidated { get; } = Lane.Input<Usd>("exchange.liquidated", absent: 0);

    /// <summary>Gas for the liquidation of an account.</summary>
    [Bounds(0)] public Lane<Gas> AccountGas { get; } = Lane.Output<Gas>(0, Over.Final);

    /// <summary>Most that the prices of an account are off, all in the same direction.</summary>
    [Bounds(0)] public Lane<Usd> PriceError { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Gas bill of a liquidation.</summary>
    [Bounds(0)] public Lane<Usd> LiquidationCost { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>1 where the liquidation of an account fits into a transaction.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Fits { get; } = Lane.Output<Fraction>(1, Over.Final);

    /// <summary>Share of liquidations that reach the chain in a tick.</summary>
    [Reserve] [Bounds(0, 1)] public Lane<Fraction> Reach { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>What gas and a wrong price cost who liquidates, over the value of the underlying.</summary>
    [Bounds(0)] public Lane<Fraction> CostShare { get; } = Lane.Output<Fraction>();

    /// <summary>Margin of a maker who must split his book over several accounts, over that of one.</summary>
    [Bounds(1, 100)] public Lane<Number> SplitCost { get; } =
        Lane.Output<Number>(Math.Sqrt(Math.Max(p.MakerPositions / Math.Max(p.Positions, 1), 1)), Over.Final);

    protected override void Begin(in Tick tick) => _error = OnChainBlack76.WorstError(p.Library) * _accountValue;

    protected override void Step(in Tick tick, int i)
    {
        var room = 1 - _accountGas / p.GasLimit;
        AccountGas[i] = _accountGas;
        PriceError[i] = _error;
        Fits[i] = room > 0 ? 1 : 0;
        Reach[i] = Vec.Where(Keepers.IsOpen(i), Keepers.Reacting(tick.Seconds, i)
            * Keepers.Included(Keepers.Blocks[i] * Math.Max(room, 0), i));
        LiquidationCost[i] = Keepers.GasBill.Of(i, _accountGas);
        CostShare[i] = (LiquidationCost[i] + _error) / _accountValue;
        Keepers.GasUsed[i] = Liquidated[i] / _accountValue * _accountGas;
    }
}
