using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Market of the sample outcomes; it is never stepped.</summary>
/// <remarks>
/// <para>The price stands still:</para>
/// <code>
/// price' = price
///   for every path
/// </code>
/// <para>Source: none, see <see cref="SampleVaults"/>.</para>
/// </remarks>
[Component("sample-market", Family.Markets)]
public sealed class SampleMarket(SampleMarket.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Price at the start.</summary>
        [Bounds(0.01, 1e6)] public Quantity<UsdPerToken> Spot { get; init; } = new(194);

        /// <summary>Yearly standard deviation of the log-price.</summary>
        [Bounds(0, 5)] public Quantity<Volatility> Volatility { get; init; } = new(0.93);
    }

    /// <summary>Factor by which a shock multiplies the price.</summary>
    public Lane<Number> PriceFactor { get; } = Lane.StressInput<Number>(1);

    /// <summary>Price of the base asset.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Output<UsdPerToken>(194, Aggregation.Min);

    public override void Step(in Tick tick) => Price.Span.Fill(p.Spot);
}

/// <summary>Vaults that lose money when the oracle lags behind a falling price. They are never stepped.</summary>
[Component("sample-vaults", Family.Lending)]
public sealed class SampleVaults(SampleVaults.Parameters p) : Component
{
    public enum Auction
    {
        English,
        DutchLinear,
    }

    public sealed record Parameters
    {
        /// <summary>Loan to value at which a vault is liquidated.</summary>
        [Bounds(0.1, 0.99)] public Quantity<Fraction> LiquidationThreshold { get; init; } = new(0.83);

        /// <summary>Time over which the oracle averages.</summary>
        [Bounds(1, 86_400)] public Quantity<Second> Window { get; init; } = new(1800);

        /// <summary>Money that keepers can raise.</summary>
        [Bounds(0, 1e10)] public Quantity<Usd> KeeperCapital { get; init; } = new(25e6);

        /// <summary>Type of auction in which collateral is sold.</summary>
        public Auction Sale { get; init; } = Auction.DutchLinear;

        /// <summary>Whether withdrawals stop when bad debt appears.</summary>
        public bool Breaker { get; init; } = true;
    }

    /// <summary>Price of the collateral.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Debt that is not covered by collateral.</summary>
    [Bounds(0, double.PositiveInfinity)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Time by which the reported price is behind.</summary>
    public Lane<Second> Lag { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Debt over collateral.</summary>
    public Lane<Fraction> CapitalEfficiency { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Loop gain of forced sales.</summary>
    public Lane<Number> SaleGain { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Loop gain of borrowing against stale prices.</summary>
    public Lane<Number> LoanGain { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Equity of the vaults; negative when they are under water.</summary>
    public Lane<Usd> Equity { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    public override void Step(in Tick tick) => BadDebt.Span.Fill(p.KeeperCapital);
}

/// <summary>A proportional fall of the price.</summary>
[Shock("sample-crash", "market", "priceFactor")]
public sealed class SampleCrash(SampleCrash.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Share of the price that is lost.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Depth { get; init; } = new(0.4);
    }

    public override double ValueAt(double seconds, double severity) => 1 - severity * p.Depth;
}
