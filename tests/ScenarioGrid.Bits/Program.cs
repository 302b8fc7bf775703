using System.Buffers.Binary;
using System.Numerics;
using System.Security.Cryptography;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

// Prints a SHA-256 hash of the outputs of LaneMath and Philox, and then whether SIMD instructions were used.
// LaneMathBitsTests runs this program with different instruction sets disabled, and checks that the hash is the same.
using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
var draws = new Tick(0, 1, 1, 0, 4_000, PhiloxKey.Create(2024, "bits"), PhiloxKey.Create(2024, "shared"));
for (var i = 0; i < draws.Vectors; i++)
{
    var first = draws.Words(0, i);
    var second = draws.Words(1, i);
    var u = first.Uniform0;
    var v = first.Uniform1;
    var w = second.Uniform0;
    var wide = (u - 0.5) * 1_600.0;
    var narrow = v * 2.0 - 1.0;
    var positive = LaneMath.Exp(wide);
    Add(Vec.Width,
    [
        u, v, w, first.Coarse0, first.Coarse1, first.Coarse2, first.Coarse3,
        positive, LaneMath.Exp(narrow), LaneMath.Expm1(wide), LaneMath.Expm1(narrow),
        LaneMath.Log(positive), LaneMath.Log(u), LaneMath.Log1p(narrow), LaneMath.Log1p(positive),
        LaneMath.Pow(u, wide), LaneMath.Pow(positive, narrow), LaneMath.Pow(positive, wide),
        Trigonometry.Sin(wide), Trigonometry.Cos(wide), Trigonometry.Sin(wide * 1e6), Trigonometry.Cos(wide * 1e6),
        Gaussian.Cdf(narrow * 40.0), Gaussian.Cdf(narrow * 3.0),
        draws.Normal(2, i), draws.SharedNormal(2, i),
        Gaussian.Inverse(u), Gaussian.Inverse(LaneMath.Exp(u * -700.0)),
        Counts.Poisson(v * 20.0, u), Counts.Poisson(v * 300.0, u),
        Counts.Binomial(Vec.Floor(w * 400.0), v, u), Counts.Binomial(Vec.Floor(w * 1e6), v * 1e-4, u),
    ]);
}

double[] edges = [0, -0.0, 1, -1, double.Epsilon, double.MaxValue, double.PositiveInfinity, double.NegativeInfinity,
    double.NaN, 1e-310, 709.5, 709.9, -744.9, -709, 2e9];
foreach (var x in edges)
{
    Add(1, [LaneMath.Exp(x), LaneMath.Expm1(x), LaneMath.Log(x), LaneMath.Log1p(x),
        Trigonometry.Sin(x), Trigonometry.Cos(x)]);
    Add(1, [Gaussian.Cdf(x), Gaussian.Inverse(x), Counts.Poisson(x, 0.5), Counts.Binomial(x, 0.5, 0.5)]);
    Add(1, [.. edges.Select(y => (Vec)LaneMath.Pow(x, y))]);
}

Console.WriteLine(Convert.ToHexString(hash.GetHashAndReset()));
Console.WriteLine(Vector.IsHardwareAccelerated);

// Hashes the outputs path by path, so that the order does not depend on the vector width.
void Add(int paths, ReadOnlySpan<Vec> outputs)
{
    Span<byte> bytes = stackalloc byte[sizeof(double)];
    for (var path = 0; path < paths; path++)
    {
        foreach (var output in outputs)
        {
            // The sign and payload of a NaN are unspecified, so every NaN is hashed as the same value.
            BinaryPrimitives.WriteDoubleLittleEndian(bytes, double.IsNaN(output[path]) ? double.NaN : output[path]);
            hash.AppendData(bytes);
        }
    }
}
