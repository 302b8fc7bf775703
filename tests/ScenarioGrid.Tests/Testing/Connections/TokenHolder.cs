using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Connections;

/// <summary>A plug-in that holds tokens, and values them at the market price.</summary>
[Component("token-holder", Family.Portfolios)]
public class TokenHolder : Component
{
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    public Lane<Number> OracleError { get; } = Lane.Input<Number>("oracle.error");

    [Peak(IsLowest = true)] public Lane<Usd> Value { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    protected virtual Vec GetPrice(int i) => OraclePrice[i] * LaneMath.Exp(-OracleError[i]);

    protected override void Step(in Tick tick, int i) => Value[i] = 10_000 * GetPrice(i);
}

/// <summary>The same plug-in with a deliberate defect: it values its tokens at the oracle's price.</summary>
[Component("trusting-holder", Family.Portfolios)]
public sealed class TrustingHolder : TokenHolder
{
    protected override Vec GetPrice(int i) => OraclePrice[i];
}

/// <summary>The same plug-in with another defect: it replaces a price below 1000 USD with 2000 USD.</summary>
[Component("filtering-holder", Family.Portfolios)]
public sealed class FilteringHolder : TokenHolder
{
    protected override Vec GetPrice(int i) => Vec.Select(base.GetPrice(i) < 1000, 2000, base.GetPrice(i));
}
