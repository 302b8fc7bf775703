using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Oracles;

/// <summary>An oracle that returns a constant, such as a stablecoin that a lender values at one dollar.</summary>
/// <remarks>
/// <code>
/// published price = price, or the initial market price if price is none
/// error           = ln(published price / market price)
/// </code>
/// <para>
/// The price is always valid and has the age 0. A depeg therefore triggers no liquidation. Lenders value their bad debt
/// at the market price, so it still shows the loss.
/// </para>
/// <para>Source: Aave v3, GhoOracle (GHO at 1 USD); Morpho's USD0++ market until January 2025.</para>
/// </remarks>
/// <example><code>
/// instances:
///   usdc: {kind: peg-market}
///   oracle: {kind: fixed-price-oracle, market: usdc, price: 1 USD}
/// </code></example>
[Component("fixed-price-oracle", Family.Oracles)]
[Slot(
    "market",
    "Market of the token that is priced, against which the error is measured. It gives the default price at the "
    + "start. No later move, depeg or theft changes the price.")]
[ConstantPrice]
[MainParameters("price", "falseLimit")]
[MainMeasures("lag", "lagMax", "falseShare")]
public sealed class FixedPriceOracle(FixedPriceOracle.Parameters p) : Component
{
    public sealed record Parameters : IAttackRoutes
    {
        /// <summary>Price that the oracle returns. Use none for the initial price of the market.</summary>
        [Bounds(1e-9, 1e9, AllowsNone = true)] [RiskTerm(Looser.Neither)]
        public Quantity<UsdPerToken> Price { get; init; } = new(Quantity.None);

        /// <summary>
        /// Absolute log deviation from the market price above which the price counts as false. The default is that of
        /// the other oracles.
        /// </summary>
        [NumericalSetting]
        [Bounds(0.0001, 10)]
        public Quantity<Number> FalseLimit { get; init; } = new OracleAnswerParameters().FalseLimit;

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) => BandRoutes.List(self);
    }

    /// <summary>Published price and its status.</summary>
    public OracleAnswer OracleAnswer { get; } = new(new() { FalseLimit = p.FalseLimit });

    /// <summary>Price of the token in the market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>The constant price.</summary>
    public Lane<UsdPerToken> FixedPrice { get; } = Lane.State<UsdPerToken>(1);

    protected override void Start(in Tick tick, int i)
    {
        FixedPrice[i] = p.Price.IsNone ? MarketPrice[i] : p.Price.Value;
        OracleAnswer.Start(i, FixedPrice[i], MarketPrice[i]);
    }

    protected override void Step(in Tick tick, int i)
    {
        var status = new OracleStatus { Updates = true, IsFresh = true };
        OracleAnswer.Publish(tick, i, FixedPrice[i], age: 0, status, MarketPrice[i]);
    }
}
