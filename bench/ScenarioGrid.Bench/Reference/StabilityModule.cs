using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Bench.Reference;

/// <summary>The stability module of <see cref="Commands.RuleCost"/>, written in C# as a plug-in would be.</summary>
[Component("reference-stability-module", Family.Defences)]
public sealed class StabilityModule(StabilityModule.Parameters p) : Component
{
    private const double Fee = 0.002;
    private const double FreezeBelow = 0.99;
    private const double ReopenAbove = 0.995;
    private const double KeeperDelay = 60;
    private const double FillTime = 600;

    public sealed record Parameters
    {
        [Bounds(0, 1e12)] public Quantity<Usd> Cap { get; init; } = new(3.5e6);
    }

    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    public Lane<UsdPerToken> Feed { get; } = Lane.Input<UsdPerToken>("oracle.price");

    public Lane<UsdPerToken> Spot { get; } = Lane.Input<UsdPerToken>("venue.spot");

    public Lane<Token> Sell { get; } = Lane.Push<Token>("venue.sell");

    public Lane<Second> Alarm { get; } = Lane.State<Second>();

    public FlagLane Frozen { get; } = FlagLane.State();

    public Lane<Usd> Held { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    [Loss] [Peak] [Bounds(0)] public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    public override double? GetExposure(Lane? loss, double horizon) => p.Cap.Value;

    protected override void Step(in Tick tick, int i)
    {
        Alarm[i] = Vec.Where(Feed[i] < FreezeBelow, Alarm[i] + tick.Seconds);
        Frozen[i] = (Frozen[i] | (Alarm[i] > KeeperDelay)) & (Feed[i] < ReopenAbove);
        var pays = Spot[i] * (1 - Fee) > Price[i];
        Sell[i] = Vec.Where(pays & !Frozen[i], (p.Cap.Value - Held[i]) * (1 - LaneMath.Exp(-tick.Seconds / FillTime)));
        Held[i] += Sell[i];
        Shortfall[i] = Held[i] * Vec.Max(1 - Fee - Price[i], 0);
    }
}
