using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace Cppi;

/// <summary>
/// A vault that protects a floor value by constant proportion portfolio insurance (CPPI). It invests a multiple of its
/// cushion, which is its value above the floor, in a risky token and holds the rest in cash.
/// </summary>
/// <remarks>
/// <para>
/// The vault sizes its position at the oracle price Q and trades at the market price P. Let m be the multiplier and c
/// the trading cost. It rebalances in the first tick and after every rebalancing interval:
/// </para>
/// <code>
/// estimate  = cash + tokens Q
/// target    = clamp(m (estimate - floor), 0, estimate)
/// bought    = min(target / Q - tokens, cash / (P (1 + c)))      negative for a sale
/// cash'     = cash - bought P - c |bought| P
/// tokens'   = tokens + bought
/// </code>
/// <para>In every tick, it is valued at the market price:</para>
/// <code>
/// value     = cash' + tokens' P
/// shortfall = max(floor - value, 0)
/// </code>
/// <para>
/// The floor is breached if the price falls by more than 1/m before the vault reacts. This is called gap risk, and a
/// slow oracle increases it. The vault does not borrow, cash earns no interest, and trades do not move the price.
/// </para>
/// <para>
/// Source: Black and Perold (1992), Theory of constant proportion portfolio insurance, Journal of Economic Dynamics and
/// Control 16, 403-426.
/// </para>
/// </remarks>
/// <param name="p">The parameter values from the campaign file.</param>
[Component("cppi-vault", Family.Portfolios)]
[Slot("market", "Market of the token that the vault holds.")]
[Slot("oracle", "Oracle by which the vault values the token.")]
[SameInstance("market", "oracle/market")]
public sealed class CppiVault(CppiVault.Parameters p) : Component
{
    private readonly double _floorValue = p.Floor * p.Capital;
    private bool _rebalances;

    /// <summary>The parameters that a campaign file can set.</summary>
    public sealed record Parameters
    {
        /// <summary>Initial value of the vault (assumed).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> Capital { get; init; } = new(1e6);

        /// <summary>Share of the initial value that the vault protects (assumed).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Floor { get; init; } = new(0.8);

        /// <summary>Ratio of the risky position to the cushion (assumed).</summary>
        [RiskTerm(Looser.Higher)]
        [Bounds(1, 20)] public Quantity<Number> Multiplier { get; init; } = new(3);

        /// <summary>Time between two rebalancing trades (assumed).</summary>
        [DelaysNoLosses]
        [Bounds(1, 604_800)] public Quantity<Second> RebalanceInterval { get; init; } = new(3600);

        /// <summary>Fee and slippage as a share of the value traded (assumed).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> TradingCost { get; init; } = new(0.001);
    }

    /// <summary>Price at which the vault trades and is valued.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Price from which the vault computes its target position.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Risky tokens held.</summary>
    public Lane<Token> Tokens { get; } = Lane.State<Token>();

    /// <summary>Cash held.</summary>
    [Balance("usd")] public Lane<Usd> Cash { get; } = Lane.State<Usd>(p.Capital);

    /// <summary>Cash received in this tick after trading costs. It is negative for a purchase.</summary>
    [Inflow("usd")] public Lane<Usd> Proceeds { get; } = Lane.State<Usd>();

    /// <summary>Value of the vault at the market price.</summary>
    [Peak(IsLowest = true)]
    [Bounds(0)] public Lane<Usd> Value { get; } = Lane.Output<Usd>(p.Capital, Aggregation.Final);

    /// <summary>Amount by which the value is below the floor.</summary>
    [Peak]
    [Loss, Bounds(0)] public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value of the risky position at the market price.</summary>
    [Bounds(0)] public Lane<Usd> Exposure { get; } = Lane.Output<Usd>(0, Aggregation.Mean);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Capital.Value;

    /// <inheritdoc/>
    protected override void BeginTick(in Tick tick) =>
        _rebalances = tick.IsFirst || tick.CompletesInterval(p.RebalanceInterval);

    /// <inheritdoc/>
    protected override void Step(in Tick tick, int i)
    {
        var bought = _rebalances ? ComputePurchase(i) : Vec.Zero;
        var tradedValue = bought * MarketPrice[i];
        Proceeds[i] = -tradedValue - p.TradingCost.Value * Vec.Abs(tradedValue);

        // Rounding can leave a tiny negative balance after a purchase with all cash.
        Cash[i] = Vec.Max(Cash[i] + Proceeds[i], 0);
        Tokens[i] += bought;

        Exposure[i] = Tokens[i] * MarketPrice[i];
        Value[i] = Cash[i] + Exposure[i];
        Shortfall[i] = Vec.Max(_floorValue - Value[i], 0);
    }

    /// <summary>Returns the number of tokens to buy, which is negative for a sale.</summary>
    private Vec ComputePurchase(int i)
    {
        var estimatedValue = Cash[i] + Tokens[i] * OraclePrice[i];
        var cushion = estimatedValue - _floorValue;
        var targetExposure = Vec.Clamp(p.Multiplier.Value * cushion, 0, estimatedValue);
        var affordable = Cash[i] / (MarketPrice[i] * (1 + p.TradingCost));
        return Vec.Min(targetExposure / OraclePrice[i] - Tokens[i], affordable);
    }
}
