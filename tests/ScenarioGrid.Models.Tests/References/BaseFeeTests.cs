using ScenarioGrid.Models.Formulas.Fees;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/gas-fees.txt.
/// </summary>
public class BaseFeeTests
{
    [Fact]
    public void The_next_base_fee_matches_the_protocol()
    {
        const long Gwei = 1_000_000_000;
        const long Limit = 20_000_000;
        ReferenceCases.Check("E14", (double)BaseFee.Next(Gwei, Limit, 10_000_000),
            (double)BaseFee.Next(Gwei, Limit, 9_000_000), (double)BaseFee.Next(Gwei, Limit, 11_000_000));
        ReferenceCases.Check("E15", (double)BaseFee.Next(Gwei, 30_000_000, 30_000_000),
            (double)BaseFee.Next(7, 30_000_000, 15_000_001));
    }

    [Fact]
    public void The_exponential_and_the_blob_fee_match_the_protocol() => ReferenceCases.Check("E16",
        (double)BaseFee.FakeExponential(10, 8, 2), (double)BaseFee.Blob(2_314_057, BaseFee.CancunUpdateFraction),
        (double)BaseFee.Blob(2_314_058, BaseFee.CancunUpdateFraction));

    /// <summary>Source: go-ethereum, eip4844_test.</summary>
    [Theory]
    [InlineData(1, 2, 1, 6)]
    [InlineData(1, 4, 2, 6)]
    [InlineData(1, 3, 1, 16)]
    [InlineData(1, 8, 2, 50)]
    [InlineData(10, 8, 2, 542)]
    [InlineData(11, 8, 2, 596)]
    [InlineData(1, 50_000_000, 2_225_652, 5_709_098_764)]
    public void The_integer_exponential_matches_the_protocol(
        uint factor, uint numerator, uint denominator, ulong expected) =>
        Assert.Equal(expected, BaseFee.FakeExponential(factor, numerator, denominator));

    /// <summary>Source: go-ethereum, eip4844_test.</summary>
    [Theory]
    [InlineData(0, 1)]
    [InlineData(2_314_057, 1)]
    [InlineData(2_314_058, 2)]
    [InlineData(10 * 1024 * 1024, 23)]
    public void The_Cancun_blob_fee_matches_the_protocol(long excess, ulong expected) =>
        Assert.Equal(expected, BaseFee.Blob(excess, BaseFee.CancunUpdateFraction));

    /// <summary>
    /// The fee rises by a factor of at most 1.125 per block (EIP-1559), so a tenfold rise takes ceil(ln 10 / ln 1.125)
    /// = 20 full blocks.
    /// </summary>
    [Fact]
    public void A_tenfold_fee_takes_twenty_full_blocks()
    {
        UInt128 fee = 1_000_000_000_000;
        var start = fee;
        var blocks = 0;
        for (; fee < 10 * start; blocks++)
        {
            fee = BaseFee.Next(fee, 30_000_000, 30_000_000);
        }

        Assert.Equal(20, blocks);
    }

    [Fact]
    public void The_fee_follows_gas_usage_and_changes_by_at_most_an_eighth() =>
        Gen.Select(Gen.ULong[0, 1_000_000_000_000], Gen.Long[2, 100_000_000], Gen.Double[0, 1]).Sample(example =>
        {
            var (fee, limit, share) = example;
            var used = (long)(limit * share);
            var next = BaseFee.Next(fee, limit, used);
            var target = limit / 2;
            Assert.Equal(used > target, next > fee);
            Assert.True(next <= fee + UInt128.Max(1, (UInt128)fee * (ulong)(limit - target) / (ulong)target / 8));
            Assert.True(next >= fee - fee / 8);
        });

    [Fact]
    public void Excess_blob_gas_accumulates_usage_above_the_target_and_is_never_negative()
    {
        const long Target = 3 * BlobMarket.BlobGas;
        Assert.Equal(Target, BaseFee.NextExcessBlobGas(0, 2 * Target, Target));
        Assert.Equal(0, BaseFee.NextExcessBlobGas(BlobMarket.BlobGas, 0, Target));
    }

    [Fact]
    public void A_block_above_its_gas_limit_is_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => BaseFee.Next(1, 30_000_000, 30_000_001));

    [Fact]
    public void An_overflow_of_128_bits_throws() =>
        Assert.Throws<OverflowException>(() => BaseFee.FakeExponential(1, 1_000_000_000, 1));
}
