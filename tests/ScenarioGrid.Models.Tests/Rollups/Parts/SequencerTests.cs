using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Rollups;
using ScenarioGrid.Models.Rollups.Parts;

namespace ScenarioGrid.Models.Tests.Rollups.Parts;

public class SequencerTests
{
    private const double Gwei = 1e-9;
    private const double Price = 2500;

    /// <summary>A sequencer that never fails.</summary>
    private static readonly SequencerParameters Reliable =
        new() { SequencerUptime = new(315_360_000), SequencerRepair = new(1) };

    /// <summary>
    /// Two million gas a second make 4000 transactions of 100 bytes, or 400,000 bytes, in a batch of 300 s.
    /// </summary>
    [Fact]
    public void A_calldata_batch_costs_sixteen_gas_a_byte_plus_the_batch_gas()
    {
        var rollup = new OptimisticRollup(new() { Sequencer = Reliable with { Data = DataLocation.Calldata } });
        var harness = Run(rollup, seconds: 30).Step(9);
        Assert.Equal((0.0, 270.0), (rollup.Sequencer.BatchCost.Span[0], rollup.Sequencer.UnpostedAge.Span[0]));

        harness.Step();
        Assert.Equal((16 * 400_000 + 200_000) * 20 * Gwei * Price, rollup.Sequencer.BatchCost.Span[0], 1e-6);
        Assert.Equal(rollup.Sequencer.BatchCost.Span[0] / 4000, rollup.Sequencer.TransactionCost.Span[0], 1e-12);
        Assert.Equal((300.0, 0.0), (rollup.Sequencer.UnpostedAge.Span[0], rollup.Sequencer.Bytes.Span[0]));
    }

    [Fact]
    public void Blobs_are_paid_for_in_whole_units_and_the_cheaper_location_is_chosen()
    {
        foreach (var blobFee in (double[])[1e-9, 3, 400])
        {
            var calldata = Cost(DataLocation.Calldata);
            var blobs = Cost(DataLocation.Blobs);
            Assert.Equal((4 * (double)BlobMarket.BlobGas * blobFee + 200_000 * 20) * Gwei * Price, blobs, 1e-6);
            Assert.Equal(Math.Min(calldata, blobs), Cost(DataLocation.Cheapest), 1e-12);

            double Cost(DataLocation location)
            {
                var rollup = new OptimisticRollup(new() { Sequencer = Reliable with { Data = location } });
                Run(rollup, seconds: 300).Set(rollup.Sequencer.BlobFee, blobFee).Step();
                return rollup.Sequencer.BatchCost.Span[0];
            }
        }
    }

    [Fact]
    public void Executed_transactions_are_posted_exactly_once_after_a_parent_chain_halt()
    {
        var rollup = new OptimisticRollup(new()
        {
            Sequencer = Reliable with { Data = DataLocation.Calldata, BatchGas = new(21_000) },
        });
        var harness = Run(rollup, seconds: 60).Step(3).Set(rollup.Sequencer.ChainIsUp, 0).Step(50);
        Assert.Equal((0.0, 3180.0), (rollup.Sequencer.BatchCost.Span[0], rollup.Sequencer.UnpostedAge.Span[0]));

        // The overdue batch is posted at once, and holds the three minutes of work from before the halt.
        harness.Set(rollup.Sequencer.ChainIsUp, 1).Step();
        Assert.Equal((16 * 3 * 80_000 + 21_000) * 20 * Gwei * Price, rollup.Sequencer.BatchCost.Span[0], 1e-6);
        Assert.Equal(rollup.Sequencer.Executed(0, 60)[0] * 100 / 150_000, rollup.Sequencer.Bytes.Span[0], 1e-6);
        harness.Step();
        Assert.Equal(0, rollup.Sequencer.BatchCost.Span[0]);
    }

    [Theory]
    [InlineData(10)]
    [InlineData(450)]
    [InlineData(3600)]
    public void The_cost_and_the_abandoned_transactions_of_a_halt_do_not_depend_on_the_tick(double seconds)
    {
        (double Cost, double Dropped) Totals(double tick)
        {
            var rollup = new OptimisticRollup(new() { Sequencer = Reliable with { Data = DataLocation.Calldata } });
            var harness = Run(rollup, tick);
            var cost = 0.0;
            var dropped = 0.0;
            while (harness.Tick.Start < 14_400)
            {
                var isHalted = harness.Tick.Start is >= 3600 and < 7200;
                harness.Set(rollup.Sequencer.ChainPorts.Halted, isHalted ? 1 : 0).Step();
                cost += rollup.Sequencer.BatchCost.Span[0];
                dropped += rollup.Sequencer.DroppedTransactions.Span[0];
            }

            return (cost, dropped);
        }

        var expected = Totals(1);
        Assert.Equal(expected.Cost, Totals(seconds).Cost, 0.01 * expected.Cost);
        Assert.Equal(expected.Dropped, Totals(seconds).Dropped, 1e-6 * expected.Dropped);
    }

    [Fact]
    public void Long_ticks_pay_for_every_batch_in_them()
    {
        var rollup = new OptimisticRollup(new() { Sequencer = Reliable with { Data = DataLocation.Calldata } });
        Run(rollup, seconds: 3600).Step();
        Assert.Equal(12 * (16 * 400_000 + 200_000) * 20 * Gwei * Price, rollup.Sequencer.BatchCost.Span[0], 1e-5);
    }

    [Fact]
    public void Transactions_above_the_capacity_queue_and_are_abandoned()
    {
        var rollup = new OptimisticRollup(new() { Sequencer = Reliable with { BacklogLife = new(600) } });
        Run(rollup, seconds: 60).Set(rollup.Sequencer.DemandMultiple, 5).Step(400);
        Assert.Equal(1, rollup.Sequencer.Utilisation.Span[0]);

        // Demand exceeds capacity by 3M gas per second, which waits for 600 s on average. In the steady state, the
        // whole excess is abandoned.
        Assert.Equal(3e6 * 600, rollup.Sequencer.Queue.Span[0], 1);
        Assert.Equal(180e6 / 150_000, rollup.Sequencer.DroppedTransactions.Span[0], 1e-6);
        Assert.Equal(0.25 / rollup.Sequencer.ChainPorts.Delay.Span[0], rollup.Sequencer.ChainPorts.Inclusion.Span[0],
            1e-12);
    }

    [Fact]
    public void All_gas_demanded_is_executed_queued_or_abandoned() =>
        Gen.Select(Gen.Double[0, 6], Gen.Double[0, 1], Gen.Double[1, 3000]).Sample((multiple, up, seconds) =>
        {
            var rollup = new OptimisticRollup(new() { Sequencer = Reliable });
            var harness = Run(rollup, seconds).Set(rollup.Sequencer.DemandMultiple, multiple)
                .Set(rollup.Sequencer.ChainIsUp, up);
            var demanded = 0.0;
            var removed = 0.0;
            for (var tick = 0; tick < 20; tick++)
            {
                harness.Step();
                demanded += 2e6 * multiple * seconds;
                removed += rollup.Sequencer.Utilisation.Span[0] * 7e6 * seconds
                    + rollup.Sequencer.DroppedTransactions.Span[0] * 150_000;
            }

            Assert.Equal(demanded, removed + rollup.Sequencer.Queue.Span[0], 1e-9 * (1 + demanded));
        });

    [Fact]
    public void A_higher_gas_price_never_makes_a_batch_cheaper() =>
        Gen.Select(Gen.Enum<DataLocation>(), Gen.Double[0, 500], Gen.Double[1, 4]).Sample((location, gas, factor) =>
        {
            Assert.True(Cost(gas * factor) >= Cost(gas));

            double Cost(double price)
            {
                var rollup = new OptimisticRollup(new() { Sequencer = Reliable with { Data = location } });
                Run(rollup, seconds: 300).Set(rollup.Sequencer.Parent.GasPrice, price).Step();
                return rollup.Sequencer.BatchCost.Span[0];
            }
        });

    [Fact]
    public void Results_match_the_pinned_values()
    {
        var rollup = new OptimisticRollup(new() { Sequencer = Reliable with { BatchInterval = new(70) } });
        Run(rollup, seconds: 12).Set(rollup.Sequencer.DemandMultiple, 3.7).Set(rollup.Sequencer.BlobFee, 0.3).Step(6);
        double[] pinned = [rollup.Sequencer.BatchCost.Span[0], rollup.Sequencer.TransactionCost.Span[0],
            rollup.Sequencer.Queue.Span[0]];
        Assert.Equal(Pinned, pinned);
    }

    private static readonly double[] Pinned = [10.294912, 0.0031515036734693878, 28231603.810327291];

    private static Harness Run(OptimisticRollup rollup, double seconds) =>
        new Harness(rollup, seconds: seconds).Set(rollup.Sequencer.Parent.GasPrice, 20)
            .Set(rollup.Sequencer.Parent.NativePrice, Price).Set(rollup.Sequencer.ChainIsUp, 1)
            .Set(rollup.Sequencer.BlobFee, 1e-9).Start();
}
