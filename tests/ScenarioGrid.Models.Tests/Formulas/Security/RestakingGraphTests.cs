using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Tests.Formulas.Security;

public class RestakingGraphTests
{
    private const double Value = 18, Stake = 60;

    /// <summary>Six operators of 10 each, and three services of 8, 7 and 3.</summary>
    private static readonly RestakingGraph Graph = new([.. Enumerable.Repeat(1 / 6.0, 6)],
    [
        (8 / Value, 0.5, 0b001111), (7 / Value, 0.5, 0b111100), (3 / Value, 1 / 3.0, 0b010101),
    ]);

    /// <summary>ST-12: by independent evaluation of all attacks.</summary>
    [Fact]
    public void The_buffer_is_that_of_the_cheapest_attack_ST_12() =>
        Assert.Equal(1 / 9.0, Graph.Cheapest * Stake / Value - 1, 1e-12);

    /// <summary>ST-12: after operators 0 and 1 one more attacks two services, and half of the stake is lost; after 0
    /// and 5 nobody gains.</summary>
    [Theory]
    [InlineData(0b000011, 0.5, 11)]
    [InlineData(0b100001, 1 / 3.0, 0)]
    public void A_first_loss_sets_off_others_ST_12(int lost, double stake, double taken)
    {
        var end = Graph.Cascade(lost, Value / Stake);
        Assert.Equal(stake, end.Stake, 1e-12);
        Assert.Equal(taken / Value, end.Value, 1e-12);
    }

    /// <summary>ST-11: Durvasula and Roughgarden, abstract: with a buffer of 10 % a loss of 0.1 % ends at 1.1
    /// %.</summary>
    [Fact]
    public void A_buffer_bounds_what_is_lost_in_the_end_ST_11() =>
        Assert.Equal(0.011, RestakingGraph.Bound(0.1, 0.001)[0], 1e-15);

    [Fact]
    public void No_cascade_loses_more_than_its_bound() =>
        Gen.Select(Gen.Int[1, 62], Gen.Double[0.01, 5]).Sample((lost, buffer) =>
        {
            var (end, _) = Graph.Cascade(lost, Graph.Cheapest / (1 + buffer));
            var first = System.Numerics.BitOperations.PopCount((uint)lost) / 6.0;
            Assert.True(end <= RestakingGraph.Bound(buffer, first)[0] + 1e-12, $"{end} after {first} with {buffer}");
        });

    [Fact]
    public void Too_many_operators_are_refused() => Assert.Throws<ArgumentOutOfRangeException>(
        () => new RestakingGraph([.. Enumerable.Repeat(1 / 13.0, 13)], [(1, 0.5, 1)]));
}
