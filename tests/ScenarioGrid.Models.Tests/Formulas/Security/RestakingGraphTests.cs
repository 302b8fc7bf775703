using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Tests.Formulas.Security;

public class RestakingGraphTests
{
    private const double Value = 18;
    private const double Stake = 60;

    /// <summary>Six operators with a stake of 10 each, and three services worth 8, 7 and 3.</summary>
    private static readonly RestakingGraph Graph = new([.. Enumerable.Repeat(1 / 6.0, 6)],
    [
        new(8 / Value, 0.5, 0b001111), new(7 / Value, 0.5, 0b111100), new(3 / Value, 1 / 3.0, 0b010101),
    ]);

    /// <summary>The expected value was computed by independently enumerating all attacks.</summary>
    [Fact]
    public void The_cheapest_attack_determines_the_buffer() =>
        Assert.Equal(1 / 9.0, Graph.MinAttackCostRatio * Stake / Value - 1, 1e-12);

    /// <summary>
    /// After operators 0 and 1 lose their stake, a third operator attacks two services, and half of the stake is lost
    /// in total. After operators 0 and 5 lose theirs, no attack is profitable.
    /// </summary>
    [Theory]
    [InlineData(0b000011, 0.5, 11)]
    [InlineData(0b100001, 1 / 3.0, 0)]
    public void An_initial_loss_can_trigger_a_cascade(int lost, double stake, double taken)
    {
        var end = Graph.Cascade(lost, Value / Stake);
        Assert.Equal(stake, end.Stake, 1e-12);
        Assert.Equal(taken / Value, end.Value, 1e-12);
    }

    /// <summary>
    /// The example is from the abstract of Durvasula and Roughgarden. With a buffer of 10 %, an initial loss of 0.1 %
    /// leads to a total loss of at most 1.1 %.
    /// </summary>
    [Fact]
    public void A_buffer_bounds_the_total_loss() =>
        Assert.Equal(0.011, RestakingGraph.CascadeLossBound(0.1, 0.001)[0], 1e-15);

    [Fact]
    public void No_cascade_loses_more_than_its_bound() =>
        Gen.Select(Gen.Int[1, 62], Gen.Double[0.01, 5]).Sample((lost, buffer) =>
        {
            var (end, _) = Graph.Cascade(lost, Graph.MinAttackCostRatio / (1 + buffer));
            var initialLoss = System.Numerics.BitOperations.PopCount((uint)lost) / 6.0;
            Assert.True(end <= RestakingGraph.CascadeLossBound(buffer, initialLoss)[0] + 1e-12,
                $"total loss {end}, initial loss {initialLoss}, buffer {buffer}");
        });

    [Fact]
    public void Too_many_operators_are_rejected() => Assert.Throws<ArgumentOutOfRangeException>(
        () => new RestakingGraph([.. Enumerable.Repeat(1 / 13.0, 13)], [new(1, 0.5, 1)]));
}
