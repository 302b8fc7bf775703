using System.Numerics;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>
/// Fixed-point functions with 18 decimals that match their smart contract implementations to the last digit.
/// </summary>
/// <remarks>
/// <list type="bullet">
/// <item>exp splits x into k * ln(2) + r with an integer k. It approximates exp(r) by a rational function and
/// multiplies by 2^k with a bit shift.</item>
/// <item>ln splits x into 2^k * m. It approximates ln(m) by a rational function and adds k * ln(2).</item>
/// <item>The normal distribution function is the density times a rational function up to |x| = 7.07, and uses a
/// continued fraction beyond that.</item>
/// </list>
/// <para>The long integer constants are copied from the contracts.</para>
/// <para>These functions are exact but slow. Use them to precompute tables, never within a tick.</para>
/// <para>Sources: R. Bloemen, "2π.com: Numbers in fixed point" (exp, ln of Solady @ab96a830 and lyra-utils); J. F.
/// Hart, "Computer Approximations" (1968), in the form of G. West, "Better approximations to cumulative normal
/// functions", Wilmott (2005), for the normal distribution of lyra-utils.</para>
/// </remarks>
internal static class OnChainMath
{
    /// <summary>Number of fractional bits used inside exp and ln.</summary>
    private const int Bits = 96;

    /// <summary>Number of fractional bits used inside the normal distribution.</summary>
    private const int NormalBits = 64;

    private static readonly BigInteger FiveTo18 = BigInteger.Pow(5, 18);
    private static readonly BigInteger Log2 = Parse("54916777467707473351141471128");

    private static readonly BigInteger RootOfTwoPi = Parse("46239130270042206922");

    private static readonly BigInteger[] LogNumerator = ParseAll(
        "3273285459638523848632254066296", "24828157081833163892658089445524", "43456485725739037958740375743393",
        "-11111509109440967052023855526967", "-45023709667254063763336534515857", "-14706773417378608786704636184526");

    private static readonly BigInteger[] LogDenominator = ParseAll(
        "5573035233440673466300451813936", "71694874799317883764090561454958", "283447036172924575727196451306956",
        "401686690394027663651624208769553", "204048457590392012362485061816622", "31853899698501571402653359427138",
        "909429971244387300277376558375");

    private static readonly BigInteger[] ExpNumerator = ParseAll(
        "2772001395605857295435445496992", "44335888930127919016834873520032", "398888492587501845352592340339721",
        "1993839819670624470859228494792842");

    // The coefficients are in their published order, highest power first.
    private static readonly BigInteger[] NormalNumerator = ToBinary(
        352624965998911, 7003830644436880, 63739622035316500, 339128660783830000, 1120792914978710000,
        2212135961699310000, 2202068679123760000);

    private static readonly BigInteger[] NormalDenominator = ToBinary(
        883883476483184, 17556671631826400, 160641775792070000, 867807322029461000, 2965642487796740000,
        6373336333788310000, 7938265125199480000, 4404137358247520000);

    /// <summary>One, in 18 decimals.</summary>
    public static BigInteger Unit { get; } = BigInteger.Pow(10, 18);

    /// <summary>Computes exp(x) as lyra-utils does.</summary>
    /// <param name="x">Below 135.3, in 18 decimals.</param>
    public static BigInteger Exp(BigInteger x)
    {
        if (x <= Parse("-42139678854452767551"))
        {
            return 0;
        }

        var (r, k) = Reduce(x);
        var p = (Horner(ExpNumerator, r) * r) + (Parse("4385272521454847904632057985693276") << Bits);
        var z = r + Parse("750530180792738023273180420736");
        z = ((z * r) >> Bits) + Parse("32788456221302202726307501949080");
        var w = r - Parse("2218138959503481824038194425854");
        w = ((w * z) >> Bits) + Parse("892943633302991980437332862907700");
        var q = z + w - Parse("78174809823045304726920794422040");
        q = ((q * w) >> Bits) + Parse("4203224763890128580604056984195872");
        return Scale(p / q, k);
    }

    /// <summary>Computes ln(x) as both Solady and lyra-utils do.</summary>
    /// <param name="x">Above 0, in 18 decimals.</param>
    public static BigInteger Log(BigInteger x)
    {
        var k = (int)x.GetBitLength() - 1 - Bits;
        var m = k > 0 ? x >> k : x << -k;
        var p = (Horner(LogNumerator, m) * m) - (Parse("795164235651350426258249787498") << Bits);
        var r = p / Horner(LogDenominator, m) * Parse("1677202110996718588342820967067443963516166");
        r += k * Parse("16597577552685614221487285958193947469193820559219878177908093499208371");
        return (r + Parse("600920179829731861736702779321621459595472258049074101567377883020018308")) >> 174;
    }

    /// <summary>Computes the square root, rounded down.</summary>
    /// <param name="x">At least 0, in 18 decimals.</param>
    public static BigInteger Sqrt(BigInteger x)
    {
        var square = x * Unit;
        if (square.IsZero)
        {
            return 0;
        }

        // Newton's method from above.
        var root = BigInteger.One << (int)(square.GetBitLength() / 2 + 1);
        for (var next = (root + (square / root)) >> 1; next < root; next = (root + (square / root)) >> 1)
        {
            root = next;
        }

        return root;
    }

    /// <summary>Computes the standard normal density as lyra-utils does.</summary>
    public static BigInteger Density(BigInteger x) => Exp(-HalfSquare(x)) * Unit / 2506628274631000502;

    /// <summary>Computes the standard normal distribution function as lyra-utils does.</summary>
    public static BigInteger Normal(BigInteger x)
    {
        var size = BigInteger.Abs(x);
        if (size > 37 * Unit)
        {
            return x <= 0 ? 0 : Unit;
        }

        var e = (Exp(-HalfSquare(size)) << 46) / FiveTo18;
        var z = (size << 46) / FiveTo18;
        BigInteger tail;
        if (z < (7071067811865470000 * (BigInteger.One << 46)) / FiveTo18)
        {
            tail = Polynomial(NormalNumerator, z) * e / Polynomial(NormalDenominator, z);
        }
        else
        {
            var f = (new BigInteger(13) << NormalBits) / 20;
            for (var n = 4; n > 0; n--)
            {
                f = (new BigInteger(n) << (2 * NormalBits)) / (z + f);
            }

            tail = (e << NormalBits) / (((f + z) * RootOfTwoPi) >> NormalBits);
        }

        tail = (tail * FiveTo18) >> 46;
        return x <= 0 ? tail : Unit - tail;
    }

    private static BigInteger HalfSquare(BigInteger x) => (x >> 1) * x / Unit;

    /// <summary>
    /// Splits x into r + k * ln(2). Returns the remainder r in binary fixed point, and the integer k.
    /// </summary>
    private static (BigInteger Remainder, int Exponent) Reduce(BigInteger x)
    {
        var binary = (x << 78) / FiveTo18;
        var k = ((binary << Bits) / Log2 + (BigInteger.One << (Bits - 1))) >> Bits;
        return (binary - (k * Log2), (int)k);
    }

    private static BigInteger Scale(BigInteger r, int k) =>
        (r * Parse("3822833074963236453042738258902158003155416615667")) >> (195 - k);

    /// <summary>Evaluates a polynomial with a leading coefficient of 1 by Horner's method.</summary>
    private static BigInteger Horner(BigInteger[] coefficients, BigInteger x)
    {
        var sum = x + coefficients[0];
        foreach (var coefficient in coefficients.AsSpan(1))
        {
            sum = ((sum * x) >> Bits) + coefficient;
        }

        return sum;
    }

    private static BigInteger Polynomial(BigInteger[] coefficients, BigInteger x)
    {
        var sum = coefficients[0];
        foreach (var coefficient in coefficients.AsSpan(1))
        {
            sum = ((sum * x) >> NormalBits) + coefficient;
        }

        return sum;
    }

    private static BigInteger Parse(string digits) =>
        BigInteger.Parse(digits, System.Globalization.CultureInfo.InvariantCulture);

    private static BigInteger[] ParseAll(params string[] digits) => [.. digits.Select(Parse)];

    /// <summary>Converts numbers with 16 decimals to binary fixed point, rounding down.</summary>
    private static BigInteger[] ToBinary(params long[] decimals) =>
        [.. decimals.Select(d => (new BigInteger(d) << NormalBits) / BigInteger.Pow(10, 16))];
}
