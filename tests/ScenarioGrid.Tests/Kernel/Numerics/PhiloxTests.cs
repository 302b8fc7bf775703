using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class PhiloxTests
{
    /// <summary>Source: Random123 (D. E. Shaw Research), tests/kat_vectors, philox4x32 with 10 rounds.</summary>
    [Theory]
    [InlineData(0u, 0u, 0u, 0u, 0u, 0u, 0x6627e8d5u, 0xe169c58du, 0xbc57ac4cu, 0x9b00dbd8u)]
    [InlineData(~0u, ~0u, ~0u, ~0u, ~0u, ~0u, 0x408f276du, 0x41c83b0eu, 0xa20bc7c6u, 0x6d5451fdu)]
    [InlineData(0x243f6a88u, 0x85a308d3u, 0x13198a2eu, 0x03707344u, 0xa4093822u, 0x299f31d0u,
        0xd16cfe09u, 0x94fdccebu, 0x5001e420u, 0x24126ea1u)]
    public void The_generator_matches_the_known_answer_vectors(
        uint c0, uint c1, uint c2, uint c3, uint k0, uint k1, uint w0, uint w1, uint w2, uint w3) =>
        Assert.Equal(new PhiloxBlock(w0, w1, w2, w3), Philox.Generate(new(c0, c1, c2, c3), new(k0, k1)));

    [Fact]
    public void The_vectorised_generator_matches_the_scalar_generator() =>
        Gen.Select(Gen.Int[0, 1 << 27], Gen.Int[0, int.MaxValue], Gen.Int[0, int.MaxValue], Gen.UInt, Gen.UInt)
            .Sample((block, index, draw, k0, k1) =>
            {
                var tick = new Tick(
                    index, count: int.MaxValue, seconds: 1, firstPath: 8 * block, paths: 8, new(k0, k1), new(k1, k0));
                var words = tick.Words(draw, 0);
                for (var path = 0; path < Vec.Width; path++)
                {
                    var counter = new PhiloxBlock((uint)(8 * block + path), (uint)index, (uint)draw, 0u);
                    var (w0, w1, w2, w3) = Philox.Generate(counter, new(k0, k1));
                    Assert.Equal(
                        (Coarse(w0), Coarse(w1), Coarse(w2), Coarse(w3)),
                        (words.Coarse0[path], words.Coarse1[path], words.Coarse2[path], words.Coarse3[path]));
                    Assert.Equal((Fine(w0, w1), Fine(w2, w3)), (words.Uniform0[path], words.Uniform1[path]));
                }
            });

    [Fact]
    public void Instance_shared_and_path_streams_differ_by_counter_or_key()
    {
        var tick = new Tick(index: 7, count: 8, seconds: 1, firstPath: 16, paths: 8, new(1, 2), sharedKey: new(3, 4));

        // A counter holds the path, the tick, the draw number (5 here), and 1 for a draw that is fixed per path.
        var (instance, _, _, _) = Philox.Generate(new(16, 7, 5, 0), new(1, 2));
        var (shared, _, _, _) = Philox.Generate(new(16, 7, 5, 0), new(3, 4));
        var (path, _, _, _) = Philox.Generate(new(16, uint.MaxValue, 5, 1), new(1, 2));
        Assert.Equal(Coarse(instance), tick.Uniform(5, 0)[0], 2.4e-10);
        Assert.Equal(Coarse(shared), tick.SharedUniform(5, 0)[0], 2.4e-10);
        Assert.Equal(Coarse(path), tick.PathUniform(5, 0)[0], 2.4e-10);
        Assert.Equal(Gaussian.Inverse(tick.Uniform(5, 0)[0]), tick.Normal(5, 0)[0]);
        Assert.Equal(Gaussian.Inverse(tick.SharedUniform(5, 0)[0]), tick.SharedNormal(5, 0)[0]);
    }

    [Fact]
    public void Uniforms_have_the_moments_of_the_uniform_distribution()
    {
        const int Paths = 100_000;
        var tick = new Tick(
            index: 3, count: 8, seconds: 1, firstPath: 0, Paths, PhiloxKey.Create(42, "market"), default);
        double sum = 0;
        double squares = 0;
        double neighbours = 0;
        double pairs = 0;
        for (var i = 0; i < tick.Vectors; i++)
        {
            var words = tick.Words(0, i);
            var first = words.Uniform0;
            var second = words.Uniform1;
            for (var path = 0; path < Vec.Width; path++)
            {
                var u = first[path];
                Assert.InRange(u, double.Epsilon, 1 - 1e-16);
                sum += u - 0.5;
                squares += (u - 0.5) * (u - 0.5) - 1.0 / 12;
                pairs += (u - 0.5) * (second[path] - 0.5);
                neighbours += (u - 0.5) * (first[(path + 1) % Vec.Width] - 0.5);
            }
        }

        // Each tolerance is five standard errors. The standard deviation of a term is 1/sqrt(12) in the sum,
        // 1/sqrt(180) in the squares and 1/12 in the two sums of products.
        var root = Math.Sqrt(Paths);
        Assert.InRange(sum / root, -5 / Math.Sqrt(12), 5 / Math.Sqrt(12));
        Assert.InRange(squares / root, -5 / Math.Sqrt(180), 5 / Math.Sqrt(180));
        Assert.InRange(pairs / root, -5 / 12.0, 5 / 12.0);
        Assert.InRange(neighbours / root, -5 / 12.0, 5 / 12.0);
    }

    [Fact]
    public void Keys_depend_on_seed_and_name() =>
        Gen.Select(Gen.ULong, Gen.ULong, Gen.String, Gen.String).Sample((seed1, seed2, name1, name2) =>
            Assert.Equal(
                seed1 == seed2 && name1 == name2, PhiloxKey.Create(seed1, name1) == PhiloxKey.Create(seed2, name2)));

    private static double Coarse(uint word) => (word + 0.5) / (1L << 32);

    private static double Fine(uint high, uint low) => ((((ulong)high << 20) | (low >> 12)) + 0.5) / (1L << 52);
}
