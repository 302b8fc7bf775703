using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>A plug-in that compensates holders once a price has been below a floor for some time.</summary>
/// <remarks>Two parameters are deliberately defective, so that tests can provoke violations of the relations.</remarks>
[Component("deferred-guarantee", Family.Defences)]
public sealed class DeferredGuarantee(DeferredGuarantee.Parameters p) : Component
{
    public sealed record Parameters
    {
        [Bounds(0, 1e9)] public Quantity<Token> Tokens { get; init; } = new(1000);

        [Bounds(0, 1e6)] public Quantity<UsdPerToken> Floor { get; init; } = new(2000);

        [RiskTerm(Looser.Higher, IsBound = true)]
        [Bounds(0, 1e12)] public Quantity<Usd> MaxPayout { get; init; } = new(1e9);

        [DelaysLosses] [Bounds(0, 1e9)] public Quantity<Second> WaitingPeriod { get; init; } = new(0);

        /// <summary>A further wait in seconds, which declares neither its unit nor its effect.</summary>
        [Bounds(0, 1e9)] public Quantity<Number> HiddenWait { get; init; } = new(0);

        /// <summary>A deductible in USD, which does not declare its unit.</summary>
        [Bounds(0, 1e9)] public Quantity<Number> HiddenDeductible { get; init; } = new(0);
    }

    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    public Lane<Second> TimeBelowFloor { get; } = Lane.State<Second>();

    [Loss, Bounds(0)] public Lane<Usd> Payout { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    public override double? GetExposure(Lane? loss, double horizon) => p.MaxPayout.Value;

    protected override void Step(in Tick tick, int i)
    {
        var gap = p.Floor.Value - Price[i];
        TimeBelowFloor[i] += Vec.Where(gap > 0, tick.Seconds);

        var isDue = TimeBelowFloor[i] > p.WaitingPeriod.Value + p.HiddenWait.Value;
        var claim = Vec.Max(p.Tokens.Value * gap - p.HiddenDeductible.Value, 0);
        Payout[i] = Vec.Where(isDue, Vec.Min(claim, p.MaxPayout.Value));
    }
}
