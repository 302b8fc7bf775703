using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models.Parts.Time;
using ScenarioGrid.TestPlugin.Formulas;

namespace ScenarioGrid.TestPlugin;

/// <summary>Reserve that must cover a fall in a market price since the previous tick.</summary>
/// <remarks>
/// <code>
/// shortfall = max(exposure multiple (1 - price / previous price) - reserve, 0)
/// </code>
/// </remarks>
[Component("reserve-fund", Family.Defences)]
public sealed class ReserveFund(ReserveFund.Parameters p) : Component
{
    /// <summary>The value in USD of the position whose losses the reserve covers.</summary>
    private const double Exposure = 100e6;

    public sealed record Parameters
    {
        /// <summary>Capital that absorbs the loss of a tick.</summary>
        [RiskTerm(Looser.Lower)]
        [Bounds(0, 1e12)] public Quantity<Usd> Reserve { get; init; } = new(1e6);

        /// <summary>Annual cost of the capital.</summary>
        [Bounds(0, 1)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.05);
    }

    /// <summary>Price of the previous tick. It is a built-in part, which the plug-in shares with the host.</summary>
    public RingBuffer<UsdPerToken> History { get; } = new(slots: 1);

    /// <summary>Price of the market.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Multiplier on the exposure.</summary>
    public Lane<Number> ExposureMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Loss that exceeds the reserve.</summary>
    [Bounds(0)] public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Cost of holding the reserve.</summary>
    [Bounds(0)] public Lane<Usd> CarryingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    protected override void Step(in Tick tick, int i)
    {
        var previousPrice = tick.Index == 0 ? Price[i] : History[0, i];
        var loss = Exposure * ExposureMultiple[i] * (1 - Price[i] / previousPrice);
        Shortfall[i] = Vec.Max(loss - p.Reserve, 0);
        CarryingCost[i] = p.Reserve * SimpleInterest.Accrue(p.CapitalCost, tick.Years);
        History[0, i] = Price[i];
    }
}
