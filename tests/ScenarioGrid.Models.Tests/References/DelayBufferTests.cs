using ScenarioGrid.Models.Rollups.Parts;

namespace ScenarioGrid.Models.Tests.References;

public class DelayBufferTests
{
    // Source: the contract tests of OffchainLabs/nitro-contracts at 6748733.
    [Theory]
    [InlineData(10, 10, 100, 20, 5, 1000, 333, 100)]
    [InlineData(10, 11, 100, 20, 5, 1000, 333, 99)]
    [InlineData(10, 15, 100, 20, 5, 1000, 333, 95)]
    [InlineData(10, 110, 100, 115, 5, 1000, 333, 5)]
    [InlineData(0, 15, 10, 6, 5, 1000, 333, 9)]
    [InlineData(10, 210, 100, 215, 5, 1000, 333, 5)]
    public void The_buffer_matches_the_contract(
        long start, long end, long buffer, long sequenced, long threshold, long max, long replenish, long expected) =>
        Assert.Equal(expected, DelayBuffer.Next(start, end, buffer, sequenced, threshold, max, replenish));

    [Fact]
    public void A_sequencer_that_is_always_late_depletes_the_buffer()
    {
        // The case uses Arbitrum One's full buffer of 14,400 blocks. Every message is 3000 blocks late.
        var buffer = 14_400L;
        var start = 0L;
        foreach (var expected in new long[] { 11_700, 9000, 6300, 3600, 900, 150 })
        {
            buffer = DelayBuffer.Next(
                start,
                start + 3000,
                buffer,
                start + 3000,
                threshold: 150,
                maxBuffer: 14_400,
                replenishBasisPoints: 500);
            start += 3000;
            Assert.Equal(expected, buffer);
        }
    }

    [Fact]
    public void The_rollup_model_matches_the_contract_to_within_one_block() =>
        Gen.Select(Gen.Int[0, 5000], Gen.Int[0, 14_400], Gen.Int[0, 5000]).Sample((elapsed, buffer, delay) =>
        {
            var exact = DelayBuffer.Next(
                start: 0,
                elapsed,
                Math.Max(buffer, 150),
                delay,
                threshold: 150,
                maxBuffer: 14_400,
                replenishBasisPoints: 500);
            var modelled = Sequencer.NextBuffer(new Vec(Math.Max(buffer, 150)), elapsed, delay, 150, 14_400, 0.05)[0];
            Assert.InRange(modelled - exact, -1e-9, 1 + 1e-9);
        });
}
