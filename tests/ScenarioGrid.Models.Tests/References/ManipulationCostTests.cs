namespace ScenarioGrid.Models.Tests.References;

public class ManipulationCostTests
{
    // Bentley's example has a window of 144 blocks, an oracle multiple of 1.35 and 50,000 on each side of the pool.
    [Fact]
    public void The_cost_for_a_geometric_mean_matches_the_published_values()
    {
        ReferenceCases.Check("T1", Block(ManipulationCost.GeometricSpot(1.35, 144, 10)));
        ReferenceCases.Check("T2", [
            .. Block(ManipulationCost.GeometricSpot(1.35, 144, 20)),
            .. Block(ManipulationCost.GeometricSpot(1.35, 144, 72)),
        ]);
        ReferenceCases.Check("T3", Block(ManipulationCost.GeometricSpot(1.35, 144, 1))[..2]);
    }

    [Fact]
    public void The_cost_for_an_arithmetic_mean_matches_the_formula() => ReferenceCases.Check("T4", [
        .. Block(ManipulationCost.ArithmeticSpot(1.35, 144, 1)),
        .. Block(ManipulationCost.ArithmeticSpot(1.35, 144, 10)),
    ]);

    [Fact]
    public void The_crossover_to_a_single_block_attack_matches_the_computed_root() => ReferenceCases.Check(
        "T17", [.. new[] { 2, 5, 10, 30 }.Select(ManipulationCost.SingleBlockCrossover)]);

    // One block moves the mean by 60.8 ticks, and a 35 % move needs 3001.
    [Fact]
    public void Truncation_keeps_one_block_from_moving_the_mean()
    {
        var maxMultiple = Math.Pow(ManipulationCost.GeometricShift(1.0001, 9116, 9116), 9116);
        ReferenceCases.Check("T18", maxMultiple);
        Equal(1.0061, ManipulationCost.GeometricShift(maxMultiple, 1, 150), 1e-4);
    }

    [Fact]
    public void The_traces_of_the_Inverse_Finance_attack_imply_the_pool_reserves()
    {
        var (weth, inv) = ManipulationCost.ImpliedReserves(300, 374.385477, 0.997, 50);
        ReferenceCases.Check("T19", weth, inv, weth / inv);
    }

    [Fact]
    public void Spot_and_shift_are_inverse() =>
        Gen.Select(Gen.Double[1, 3], Gen.Int[1, 100]).Sample((multiple, held) =>
        {
            var geometric = ManipulationCost.GeometricSpot(multiple, 100, held);
            Equal(multiple, ManipulationCost.GeometricShift(geometric, held, 100), 1e-12);
            var arithmetic = ManipulationCost.ArithmeticSpot(multiple, 100, held);
            Equal(multiple, ManipulationCost.ArithmeticShift(arithmetic, held, 100), 1e-12);
            Equal(ManipulationCost.Loss(7.0, arithmetic),
                ManipulationCost.CapitalIn(7, arithmetic) - ManipulationCost.Received(7, arithmetic), 1e-9);
        });

    [Fact]
    public void An_exponential_mean_with_full_weight_follows_the_spot()
    {
        Equal(1.5, ManipulationCost.ExponentialSpot(1.5, 1, 1), 1e-15);
        var q = ManipulationCost.ExponentialSpot(1.5, 0.1, 3);
        Equal(Math.Log(1.5), Math.Log(q) * (1 - 0.9 * 0.9 * 0.9), 1e-13);
    }

    [Fact]
    public void The_required_liquidity_makes_the_attack_break_even() =>
        Equal(1e6, ManipulationCost.Loss(ManipulationCost.RequiredReserve(1e6, 2), 2), 1e-14);

    private static double[] Block(double spot) => [
        spot, ManipulationCost.CapitalIn(50_000, spot), ManipulationCost.Loss(50_000, spot),
    ];

    private static void Equal(double expected, double actual, double relative) =>
        Assert.True(Math.Abs(actual - expected) <= relative * Math.Max(Math.Abs(expected), 1e-3),
            $"expected {expected:R}, actual {actual:R}, relative error {Math.Abs(actual / expected - 1):E2}");
}
