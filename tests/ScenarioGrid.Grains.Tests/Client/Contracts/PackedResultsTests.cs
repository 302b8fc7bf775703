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
        double[] special = [0, -0.0, 1, double.NaN, double.PositiveInfinity, double.MinValue, double.Epsilon];
        double ToNumber(byte code) => code % 2 == 0 ? special[code % special.Length] : Math.Tan(code);
        Estimate ToEstimate(byte[] c) => new(ToNumber(c[0]), ToNumber(c[1]), ToNumber(c[2]), ToNumber(c[3]), c[0]);

        Gen.Byte.Array[4, 4].Array[1, 20].Array[1, 4].Sample(cells =>
        {
            byte[][] results = [.. cells.Select(codes => Array.ConvertAll(codes, ToEstimate))
                .Select(list => new CellResult(1, list[1..], null) { StressCases = [[], list[..1]] }.ToBytes())];
            Assert.Equal(results, PackedResults.Unpack(PackedResults.Pack(results)));
        });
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
