using ScenarioGrid.Models.Bridges.Parts;

namespace ScenarioGrid.Models.Tests.Bridges.Parts;

public class ConfirmationsTests
{
    [Theory]
    [InlineData(12, 11, 0)]
    [InlineData(12, 12, 1e6)]
    [InlineData(64, 63, 0)]
    [InlineData(64, 64, 1e6)]
    [InlineData(100_000, 80, 0)]
    [InlineData(100_000, 81, 1e6)]
    public void A_reorg_causes_a_loss_only_if_it_reaches_the_confirmation_depth(
        double confirmations, double reorgDepth, double lost)
    {
        // The deposit's own block is its first confirmation. A block is final after 80 blocks.
        var run = new Run(new() { Confirmations = new(confirmations), DoubleSpendAmount = new(1e6) });
        run.Harness.Set(run.Confirmations.ReorgDepth, reorgDepth).Step();
        Assert.Equal(lost, run.Confirmations.ReorgLoss.Span[0]);
    }

    [Fact]
    public void Deposits_are_credited_when_they_are_final_or_have_enough_confirmations()
    {
        double Wait(double confirmations, double finality)
        {
            var run = new Run(new() { Confirmations = new(confirmations) });
            run.Harness.Set(run.Confirmations.ChainFinality, finality).Step();
            return run.Waited.Span[0];
        }

        Assert.Equal((0, 31 * 12, 960), (Wait(1, 960), Wait(32, 960), Wait(300, 960)));
        Assert.Equal((299 * 12, 86_400), (Wait(300, 86_400), Wait(100_000, 86_400)));
    }

    [Fact]
    public void The_loss_is_capped_at_the_accessible_value()
    {
        var run = new Run(new() { Confirmations = new(1) }) { MaxPayout = 3e6 };
        run.Harness.Set(run.Confirmations.ReorgDepth, 2).Step();
        Assert.Equal(3e6, run.Confirmations.ReorgLoss.Span[0]);
    }

    private sealed class Run : Component
    {
        public Run(ConfirmationParameters p)
        {
            Confirmations = new Confirmations(p);
            Harness = new Harness(this).Start();
        }

        public Confirmations Confirmations { get; }

        public Lane<Second> Waited { get; } = Lane.State<Second>();

        public Harness Harness { get; }

        public double MaxPayout { get; init; } = 1e9;

        protected override void Step(in Tick tick, int i)
        {
            Waited[i] = Confirmations.ConfirmationTime(i);
            Confirmations.ApplyReorg(i, Waited[i] >= 0, MaxPayout);
        }
    }
}
