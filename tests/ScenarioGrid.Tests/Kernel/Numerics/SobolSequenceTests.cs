using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class SobolSequenceTests
{
    // The first ten points in three dimensions, as published on Joe and Kuo's web page with their generator.
    [Fact]
    public void The_first_points_are_those_of_Joe_and_Kuo()
    {
        double[][] expected =
        [
            [0, 0, 0], [.5, .5, .5], [.75, .25, .25], [.25, .75, .75], [.375, .375, .625], [.875, .875, .125],
            [.625, .125, .875], [.125, .625, .375], [.1875, .3125, .9375], [.6875, .8125, .4375],
        ];
        var sobol = new SobolSequence(3, seed: null);
        for (var i = 0; i < expected.Length; i++)
        {
            Assert.Equal(expected[i], Enumerable.Range(0, 3).Select(d => sobol.Word(i, d) / (double)(1L << 32)));
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData(1ul)]
    [InlineData(20200312ul)]
    public void Every_aligned_power_of_two_block_has_one_point_per_interval_in_every_dimension(ulong? seed)
    {
        var sobol = new SobolSequence(SobolSequence.MaxDimensions, seed);
        for (var dimension = 0; dimension < sobol.Dimensions; dimension++)
        {
            foreach (var (bits, start) in new[] { (1, 0), (3, 8), (6, 128), (10, 3 << 10) })
            {
                var occupied = Enumerable.Range(start, 1 << bits)
                    .Select(i => (int)(sobol.Coordinate(i, dimension) * (1 << bits))).Distinct().Count();
                Assert.Equal(1 << bits, occupied);
            }
        }
    }

    [Fact]
    public void No_two_dimensions_are_identical()
    {
        var sobol = new SobolSequence(SobolSequence.MaxDimensions, seed: null);
        var columns = Enumerable.Range(0, sobol.Dimensions)
            .Select(d => string.Join(',', Enumerable.Range(0, 1024).Select(i => sobol.Word(i, d)))).Distinct();
        Assert.Equal(sobol.Dimensions, columns.Count());
    }

    [Fact]
    public void Scrambled_points_match_previously_recorded_values()
    {
        var sobol = new SobolSequence(2, seed: 42);
        Assert.Equal(RecordedWords, Enumerable.Range(0, 4).Select(i => sobol.Word(i, i % 2)));
    }

    [Fact]
    public void Points_and_dimensions_beyond_the_table_are_rejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new SobolSequence(49, seed: 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new SobolSequence(1, seed: 1).Word(1L << 32, 0));
    }

    private static readonly uint[] RecordedWords = [1869144631, 865507180, 2802809419, 1808215103];
}
