using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Tests.Formulas.Security;

public class ManipulationPlanTests
{
    private static readonly Gen<Averaging> Means =
        Gen.Enum<Averaging>().Where(a => a != Averaging.Median);

    [Fact]
    public void Without_a_move_limit_the_spot_matches_the_closed_form()
    {
        Equal(
            ManipulationCost.GeometricSpot(multiple: 1.35, window: 144, held: 10),
            Spot(Averaging.Geometric, target: 1.35, window: 144, held: 10));
        Equal(
            ManipulationCost.ArithmeticSpot(multiple: 1.35, window: 144, held: 10),
            Spot(Averaging.Arithmetic, target: 1.35, window: 144, held: 10));
        var weight = 1 - Math.Exp(-1 / 72.0);
        Equal(
            ManipulationCost.ExponentialSpot(multiple: 1.35, weight, held: 10),
            Spot(Averaging.ExponentialGeometric, target: 1.35, window: 72, held: 10));
        Equal(
            1 + 0.35 / (1 - Math.Pow(1 - weight, 10)),
            Spot(Averaging.ExponentialArithmetic, target: 1.35, window: 72, held: 10));
    }

    [Fact]
    public void A_median_follows_once_more_than_half_of_its_window_is_held()
    {
        Assert.False(Reaches(Averaging.Median, target: 1.35, window: 31, held: 15));
        Assert.True(Reaches(Averaging.Median, target: 1.35, window: 31, held: 16));
        Equal(1.35, Spot(Averaging.Median, target: 1.35, window: 31, held: 16));
    }

    [Fact]
    public void The_oracle_move_under_a_limit_matches_a_block_by_block_sum() =>
        Gen.Select(Means, Gen.Double[0, 3], Gen.Int[2, 200], Gen.Int[1, 80], Gen.Double[0.01, 1]).Sample(
            (averaging, log, window, held, limit) =>
            {
                held = averaging < Averaging.ExponentialGeometric ? Math.Min(held, window) : held;
                var mean = 0.0;
                var weight = 1 - Math.Exp(-1.0 / window);
                for (var block = 1; block <= held; block++)
                {
                    var recorded = Math.Min(block * limit, log);
                    var observation = averaging is Averaging.Arithmetic or Averaging.ExponentialArithmetic
                        ? Math.Exp(recorded) - 1
                        : recorded;
                    mean = averaging < Averaging.ExponentialGeometric
                        ? mean + observation / window
                        : mean + weight * (observation - mean);
                }

                Equal(mean, ManipulationPlan.OracleMove((double)averaging, log, window, held, limit)[0], 1e-9);
            });

    [Fact]
    public void Under_a_limit_the_spot_just_reaches_the_target() =>
        Gen.Select(Means, Gen.Double[1.01, 1.6], Gen.Int[2, 200], Gen.Int[1, 80], Gen.Double[0.01, 1]).Sample(
            (averaging, target, window, held, limit) =>
            {
                var q = ManipulationPlan.RequiredSpotMultiple(
                    (double)averaging, target, window, held, limit, out var reachable)[0];
                var wanted = averaging is Averaging.Arithmetic or Averaging.ExponentialArithmetic
                    ? target - 1
                    : Math.Log(target);
                var maxMove = ManipulationPlan.OracleMove((double)averaging, 40.0, window, held, limit)[0];
                Assert.Equal(maxMove >= wanted, reachable.All);
                if (reachable.All)
                {
                    var move = ManipulationPlan.OracleMove((double)averaging, Math.Log(q), window, held, limit)[0];
                    Equal(wanted, move, 1e-7);
                    Assert.True(q >= Spot(averaging, target, window, held) * (1 - 1e-9));
                }
            });

    [Fact]
    public void Geometric_means_are_symmetric_for_upward_and_downward_pushes() =>
        Gen.Select(Gen.Double[1.01, 1.6], Gen.Int[2, 200], Gen.Int[1, 80], Gen.Double[0, 1]).Sample(
            (target, window, held, limit) => Assert.All(
                new[] { Averaging.Geometric, Averaging.ExponentialGeometric }, averaging =>
                {
                    var up = ManipulationPlan.RequiredSpotMultiple(
                        (double)averaging, target, window, held, limit, out var rises)[0];
                    var down = ManipulationPlan.RequiredSpotMultiple(
                        (double)averaging, 1 / target, window, held, limit, out var falls)[0];
                    Assert.Equal(rises.All, falls.All);
                    Equal(1, up * down, 1e-9);
                }));

    [Fact]
    public void An_arithmetic_mean_cannot_fall_further_than_a_zero_spot_price_allows()
    {
        Equal(0.25, Spot(Averaging.Arithmetic, target: 0.95, window: 150, held: 10));
        Equal(0.4, Spot(Averaging.Median, target: 0.4, window: 31, held: 16));
        Assert.True(Reaches(Averaging.Arithmetic, target: 0.94, window: 150, held: 10));
        Assert.False(Reaches(Averaging.Arithmetic, target: 0.93, window: 150, held: 10));
        Assert.False(Reaches(Averaging.ExponentialArithmetic, target: 0.9, window: 150, held: 10));
    }

    [Fact]
    public void A_downward_push_under_a_limit_reaches_the_target_block_by_block() =>
        Gen.Select(Means, Gen.Double[0.5, 0.99], Gen.Int[2, 200], Gen.Int[1, 80], Gen.Double[0.01, 1]).Sample(
            (averaging, target, window, held, limit) =>
            {
                held = averaging < Averaging.ExponentialGeometric ? Math.Min(held, window) : held;
                var q = ManipulationPlan.RequiredSpotMultiple(
                    (double)averaging, target, window, held, limit, out var reachable)[0];
                if (!reachable.All)
                {
                    return;
                }

                var mean = 0.0;
                var weight = 1 - Math.Exp(-1.0 / window);
                var log = Math.Log(q);
                var isOfPrice = averaging is Averaging.Arithmetic or Averaging.ExponentialArithmetic;
                for (var block = 1; block <= held; block++)
                {
                    var recorded = Math.Max(-block * limit, log);
                    var observation = isOfPrice ? Math.Exp(recorded) - 1 : recorded;
                    mean = averaging < Averaging.ExponentialGeometric
                        ? mean + observation / window
                        : mean + weight * (observation - mean);
                }

                Equal(isOfPrice ? target - 1 : Math.Log(target), mean, 1e-6);
            });

    [Fact]
    public void A_limit_equal_to_the_decay_rate_of_the_mean_causes_no_singularity()
    {
        foreach (var off in new[] { 0, 1e-9, 1e-7, 1e-5 })
        {
            var mean = 0.0;
            var weight = 1 - Math.Exp(-1 / 100.0);
            var limit = 0.01 + off;
            for (var block = 1; block <= 50; block++)
            {
                mean += weight * (Math.Exp(-block * limit) - 1 - mean);
            }

            var move = ManipulationPlan.OracleMove((double)Averaging.ExponentialArithmetic, -5.0, 100, 50, -limit)[0];
            Equal(mean, move, 1e-5);
        }
    }

    // Uniswap's truncated oracle allows 9116 price steps of 0.01 % per block. With a window of 150 blocks, a 35 % move
    // then takes at least ten blocks.
    [Fact]
    public void Truncation_puts_short_attacks_out_of_reach()
    {
        var limit = 9116 * Math.Log(1.0001);
        bool Reaches(int held)
        {
            ManipulationPlan.RequiredSpotMultiple(
                (double)Averaging.Geometric, 1.35, 150, held, limit, out var reachable);
            return reachable.All;
        }

        Assert.Equal([false, false, true], new[] { 1, 9, 10 }.Select(Reaches));
    }

    private static double Spot(Averaging averaging, double target, double window, double held) =>
        ManipulationPlan.RequiredSpotMultiple((double)averaging, target, window, held, 0, out _)[0];

    private static bool Reaches(Averaging averaging, double target, double window, double held)
    {
        ManipulationPlan.RequiredSpotMultiple((double)averaging, target, window, held, 0, out var reachable);
        return reachable.All;
    }

    private static void Equal(double expected, double actual, double tolerance = 1e-12) =>
        Assert.Equal(expected, actual, tolerance * Math.Max(1, Math.Abs(expected)));
}
