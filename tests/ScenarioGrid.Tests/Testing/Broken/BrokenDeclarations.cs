using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Testing.Broken;

/// <summary>A component in which each member whose name starts with "Bad" has a missing or wrong declaration.</summary>
[Component("broken-declarations", Family.Lending)]
public sealed class BrokenDeclarations(BrokenDeclarations.Parameters p) : Component
{
    public sealed record Parameters
    {
        [Bounds(1, 9)] public Quantity<Second> BadWait { get; init; } = new(2);

        [DelaysLosses] [Bounds(1, 9)] public Quantity<Block> BadBlocks { get; init; } = new(2);

        [DelaysNoLosses] [Bounds(1, 9)] public Quantity<Second> Wait { get; init; } = new(2);

        [Bounds(1, 9)] public Quantity<Usd> BadCap { get; init; } = new(2);

        [RiskTerm(Looser.Higher, UsedIf = "Missing")]
        [Bounds(1, 9)] public Quantity<Usd> BadSwitch { get; init; } = new(2);

        [RiskTerm(Looser.Higher, IsBound = true)] [Bounds(1, 9)] public Quantity<Usd> Cap { get; init; } = new(2);
    }

    [Loss] public Lane<Usd> BadLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    [Peak("Missing")] public Lane<Usd> BadPeak { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    [Reserve] public Lane<Usd> BadFund { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    [PaidFrom("missing", "unpaid")] public Lane<Usd> BadBalance { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    [PaidFrom("fund", "missing")] public Lane<Usd> BadRemainder { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    [PaidFrom("fund", "unpaid")] public Lane<Usd> BadCover { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    [Reserve] [PaidFrom("fund", "unpaid")] public Lane<Usd> Fund { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>A loss that is wrongly declared never to shrink.</summary>
    [Cumulative] [BorneBy("users", "badCover")]
    public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    protected override void Step(in Tick tick, int i) =>
        Unpaid[i] = tick.Uniform(0, i) * p.BadWait * p.BadBlocks * p.Wait * p.BadCap * p.BadSwitch * p.Cap;
}
