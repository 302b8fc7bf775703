using ScenarioGrid.Client.Contracts;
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
}
