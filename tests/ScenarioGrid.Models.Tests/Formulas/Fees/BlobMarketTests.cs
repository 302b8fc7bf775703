using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Tests.Formulas.Fees;

public class BlobMarketTests
{
    private const long Target = 6 * BlobMarket.BlobGas;
    private const long Max = 9 * BlobMarket.BlobGas;

    /// <summary>
    /// Ethereum's blob market after the Prague upgrade, with demand specified at a fee of 1 gwei (1e9 wei).
    /// </summary>
    private static readonly BlobMarket Prague =
        new(target: 6, maxBlobs: 9, BaseFee.PragueUpdateFraction, elasticity: 0.5, reference: 1);

    [Theory]
    [InlineData(2)]
    [InlineData(0.5)]
    [InlineData(30)]
    public void The_fee_converges_to_the_level_at_which_demand_equals_the_target(double demand)
    {
        var equilibrium = Math.Log(1e9 * demand * demand);
        Vec shortTicks = Math.Log(1e9);
        var longTick = shortTicks;
        for (var tick = 0; tick < 1000; tick++)
        {
            shortTicks = Prague.Next(shortTicks, slots: 1, demand, proposing: 1);
        }

        longTick = Prague.Next(longTick, slots: 1000, demand, proposing: 1);
        Assert.Equal(equilibrium, shortTicks[0], 1e-9);
        Assert.Equal(equilibrium, longTick[0], 1e-9);
        Assert.Equal(equilibrium, Prague.EquilibriumLogFee(demand), 1e-12);
        Assert.Equal(demand * demand, BlobMarket.Fee(longTick)[0], 1e-8 * demand * demand);
    }

    /// <summary>
    /// The reference tracks integer excess gas block by block, with each block's demand rounded down to whole blob gas.
    /// </summary>
    [Fact]
    public void The_continuous_model_follows_the_per_block_rule() =>
        Gen.Select(Gen.Double[0.1, 20], Gen.Int[1, 400]).Sample((demand, blocks) =>
        {
            var excess = (long)(Math.Log(1e9) * BaseFee.PragueUpdateFraction);
            for (var block = 0; block < blocks; block++)
            {
                var fee = Math.Exp((double)excess / BaseFee.PragueUpdateFraction) * 1e-9;
                var used = Math.Min(Max, (long)(Target * demand * Math.Pow(fee, -0.5)));
                excess = BaseFee.NextExcessBlobGas(excess, used, Target);
            }

            var log = Prague.Next(Math.Log(1e9), blocks, demand, proposing: 1)[0];
            Assert.Equal((double)excess / BaseFee.PragueUpdateFraction, log, 0.06);
        });

    [Fact]
    public void Full_blocks_raise_the_fee_exactly_as_the_protocol_does()
    {
        long excess = 0;
        for (var block = 0; block < 100; block++)
        {
            excess = BaseFee.NextExcessBlobGas(excess, Max, Target);
        }

        var fee = BlobMarket.Fee(Prague.Next(logFee: 0, slots: 100, demand: 1e9, proposing: 1))[0];
        Assert.Equal((double)BaseFee.Blob(excess, BaseFee.PragueUpdateFraction), fee * 1e9, tolerance: 1.0);
        Assert.InRange(fee * 1e9, 2000, 4000);
    }

    [Fact]
    public void The_fee_falls_to_one_wei_without_demand_and_is_constant_in_a_halt()
    {
        Assert.Equal(0, Prague.Next(logFee: 3, slots: 1000, demand: 0, proposing: 1)[0]);
        Assert.Equal(3, Prague.Next(logFee: 3, slots: 1000, demand: 5, proposing: 0)[0]);
        Assert.Equal(1e-9, BlobMarket.Fee(0)[0]);
    }

    [Fact]
    public void Splitting_a_tick_does_not_change_the_fee() =>
        Gen.Select(Gen.Double[0.01, 100], Gen.Double[0, 30], Gen.Int[1, 200], Gen.Int[1, 200])
            .Sample((demand, log, first, second) =>
            {
                var once = Prague.Next(log, first + second, demand, proposing: 0.9)[0];
                var twice = Prague.Next(
                    Prague.Next(log, first, demand, proposing: 0.9), second, demand, proposing: 0.9)[0];
                Assert.Equal(once, twice, 1e-9 * (1 + once));
            });
}
