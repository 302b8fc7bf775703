using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Tests.JobStore;

namespace ScenarioGrid.Grains.Tests.Client.Contracts;

public sealed class PackedResultsTests
{
    [Fact]
    public void Unpacking_returns_the_results_that_were_packed() =>
        Gen.Byte.Array[0, 50].Array[0, 20].Sample(results =>
            Assert.Equal(results, PackedResults.Unpack(PackedResults.Pack(results))));

    [Fact]
    public void An_entry_with_one_flipped_bit_is_rejected()
    {
        var entry = PackedResults.Pack([.. Enumerable.Range(0, 9).Select(c => JobStoreFixture.Result(c).ToBytes())]);
        for (var bit = 0; bit < 8 * entry.Length; bit++)
        {
            var damaged = entry.ToArray();
            damaged[bit / 8] ^= (byte)(1 << (bit % 8));
            Assert.Throws<InvalidDataException>(() => PackedResults.Read(damaged));
        }
    }

    [Fact]
    public void A_damaged_entry_is_either_read_or_rejected_as_invalid_data() =>
        Gen.Select(Gen.Int[0, 400], Gen.Byte, Gen.Int[0, 400]).Sample((offset, value, maxLength) =>
        {
            var entry = PackedResults.Pack(
                [.. Enumerable.Range(0, 9).Select(c => JobStoreFixture.Result(c).ToBytes())]);
            entry[offset % entry.Length] = value;
            var damaged = entry[..Math.Min(entry.Length, maxLength)];
            var results = PackedResults.ReadOrEmpty(damaged);
            try
            {
                Assert.Equal(PackedResults.Read(damaged).Count, results.Count);
            }
            catch (InvalidDataException)
            {
                Assert.Empty(results);
            }
        });

    [Fact]
    public void Estimates_keep_their_bits()
    {
        var number = Gen.OneOf(Gen.Double, Gen.OneOfConst(0, -0.0, 1, double.NaN, double.PositiveInfinity));
        var list = number.Array[4].Select(n => new Estimate(n[0], n[1], n[2], n[3], 8)).Array[0, 9];
        var result = list.Array[1, 3].Select(l => new CellResult(1, l[0], null) { StressCases = l[1..] }.ToBytes());

        result.Array[1, 4].Sample(results => Assert.Equal(results, PackedResults.Unpack(PackedResults.Pack(results))));
    }

    [Fact]
    public void A_symmetric_interval_takes_little_more_than_two_numbers() =>
        Assert.InRange(PackSymmetric(estimates: 300).Length, 1, 300 * 18);

    [Fact]
    public void A_forged_entry_with_a_valid_checksum_is_read_or_rejected_as_invalid_data()
    {
        const int HeaderBytes = 9;
        var entry = PackSymmetric(estimates: 5);
        for (var bit = 8 * HeaderBytes; bit < 8 * entry.Length; bit++)
        {
            var forged = entry.ToArray();
            forged[bit / 8] ^= (byte)(1 << (bit % 8));
            BitConverter.TryWriteBytes(forged.AsSpan(1), PackedResults.ComputeHash(forged.AsSpan(HeaderBytes)));

            Assert.Null(Record.Exception(() => PackedResults.ReadOrEmpty(forged)));
        }
    }

    private static byte[] PackSymmetric(int estimates)
    {
        var list = Enumerable.Range(2, estimates).Select(i => Estimate.Symmetric(Math.Sqrt(i), 9.0 / i, 99, 100));
        return PackedResults.Pack([new CellResult(0, [.. list], null).ToBytes()]);
    }
}
