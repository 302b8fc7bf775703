namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/oracles.txt.
/// </summary>
public class ManipulationCostTests
{
    // Bentley's example has a window of 144 blocks, an oracle multiple of 1.35 and 50,000 on each side of the pool.
    [Fact]
    public void The_cost_for_a_geometric_mean_matches_the_published_values()
    {
        ReferenceCases.Check(
            "T1", SpotCapitalAndLoss(ManipulationCost.GeometricSpot(multiple: 1.35, window: 144, held: 10)));
        ReferenceCases.Check("T2", [
            .. SpotCapitalAndLoss(ManipulationCost.GeometricSpot(multiple: 1.35, window: 144, held: 20)),
            .. SpotCapitalAndLoss(ManipulationCost.GeometricSpot(multiple: 1.35, window: 144, held: 72)),
        ]);
        ReferenceCases.Check(
            "T3", SpotCapitalAndLoss(ManipulationCost.GeometricSpot(multiple: 1.35, window: 144, held: 1))[..2]);
    }

    [Fact]
    public void The_cost_for_an_arithmetic_mean_matches_the_formula() => ReferenceCases.Check("T4", [
        .. SpotCapitalAndLoss(ManipulationCost.ArithmeticSpot(multiple: 1.35, window: 144, held: 1)),
        .. SpotCapitalAndLoss(ManipulationCost.ArithmeticSpot(multiple: 1.35, window: 144, held: 10)),
    ]);

    [Fact]
    public void The_crossover_to_a_single_block_attack_matches_the_computed_root() => ReferenceCases.Check(
        "T17", [.. new[] { 2, 5, 10, 30 }.Select(ManipulationCost.SingleBlockCrossover)]);

    // Uniswap's truncated oracle allows 9116 price steps of 0.01 % per block. One block then moves a mean of 150 blocks
    // by 60.8 steps, and a 35 % move needs 3001.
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
        var (weth, inv) = ManipulationCost.ImpliedReserves(paid: 300, received: 374.385477, gamma: 0.997, multiple: 50);
        ReferenceCases.Check("T19", weth, inv, weth / inv);
    }

    [Fact]
    public void Spot_and_shift_are_inverse() =>
        Gen.Select(Gen.Double[1, 3], Gen.Int[1, 100]).Sample((multiple, held) =>
        {
            var geometric = ManipulationCost.GeometricSpot(multiple, window: 100, held);
            Equal(multiple, ManipulationCost.GeometricShift(geometric, held, 100), 1e-12);
            var arithmetic = ManipulationCost.ArithmeticSpot(multiple, window: 100, held);
            Equal(multiple, ManipulationCost.ArithmeticShift(arithmetic, held, 100), 1e-12);
            Equal(ManipulationCost.Loss(7.0, arithmetic),
                ManipulationCost.CapitalIn(7, arithmetic) - ManipulationCost.Received(7, arithmetic), 1e-9);
        });

    [Fact]
    public void An_exponential_mean_with_full_weight_follows_the_spot()
    {
        Equal(1.5, ManipulationCost.ExponentialSpot(multiple: 1.5, weight: 1, held: 1), 1e-15);
        var q = ManipulationCost.ExponentialSpot(multiple: 1.5, weight: 0.1, held: 3);
        Equal(Math.Log(1.5), Math.Log(q) * (1 - 0.9 * 0.9 * 0.9), 1e-13);
    }

    [Fact]
    public void The_required_liquidity_makes_the_attack_break_even() =>
        Equal(1e6, ManipulationCost.Loss(ManipulationCost.RequiredReserve(1e6, 2), 2), 1e-14);

    private static double[] SpotCapitalAndLoss(double spot) => [
        spot, ManipulationCost.CapitalIn(50_000, spot), ManipulationCost.Loss(50_000, spot),
    ];

    private static void Equal(double expected, double actual, double relative) =>
        Assert.True(Math.Abs(actual - expected) <= relative * Math.Max(Math.Abs(expected), 1e-3),
            $"expected {expected:R}, actual {actual:R}, relative error {Math.Abs(actual / expected - 1):E2}");
}
