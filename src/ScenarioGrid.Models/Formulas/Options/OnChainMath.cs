using System.Numerics;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>Functions as contracts compute them: whole numbers that stand for 18 decimals, to the last digit.</summary>
/// <remarks>
/// <code>
/// exp      x = k ln 2 + r;  a rational approximation of exp(r), 2^k by a shift
/// ln       x = 2^k m;       a rational approximation of ln(m) + k ln 2
/// normal   density(x) times a rational approximation up to 7.07, then a continued fraction
/// approximate normal = density(x) / (0.226 + 0.64 x + 0.33 sqrt(x^2 + 3)) below 0
/// </code>
/// <para>These are slow and exact: for tables that are made once, never for a tick.</para>
/// <para>Sources: R. Bloemen, "2π.com: Numbers in fixed point" (exp, ln of Solady @ab96a830 and lyra-utils); J. F.
/// Hart, "Computer Approximations" (1968), in the form of G. West, "Better approximations to cumulative normal
/// functions", Wilmott (2005), for the normal distribution of lyra-utils; A. K. Choudhury, "A simple approximation to
/// the area under standard normal curve", Mathematics and Statistics 2 (2014), for that of Premia v2.</para>
/// </remarks>
public static class OnChainMath
{
    /// <summary>Scale of the fractions inside of exp and ln, in bits, and of those of the normal
    /// distribution.</summary>
    private const int Bits = 96, NormalBits = 64;

    private static readonly BigInteger FiveTo18 = BigInteger.Pow(5, 18);
    private static readonly BigInteger Log2 = Of("54916777467707473351141471128");

    private static readonly BigInteger RootOfTwoPi = Of("46239130270042206922");

    private static readonly BigInteger[] LogAbove = All(
        "3273285459638523848632254066296", "24828157081833163892658089445524", "43456485725739037958740375743393",
        "-11111509109440967052023855526967", "-45023709667254063763336534515857", "-14706773417378608786704636184526");

    private static readonly BigInteger[] LogBelow = All(
        "5573035233440673466300451813936", "71694874799317883764090561454958", "283447036172924575727196451306956",
        "401686690394027663651624208769553", "204048457590392012362485061816622", "31853899698501571402653359427138",
        "909429971244387300277376558375");

    private static readonly BigInteger[] ExpBelow = All(
        "-2855989394907223263936484059900", "50020603652535783019961831881945", "-533845033583426703283633433725380",
        "3604857256930695427073651918689429", "-14423608567350463180887372962807573",
        "26449188498355588339934803723976023");

    private static readonly BigInteger[] LyraExpAbove = All(
        "2772001395605857295435445496992", "44335888930127919016834873520032", "398888492587501845352592340339721",
        "1993839819670624470859228494792842");

    // As they are printed, from the highest power down.
    private static readonly BigInteger[] NormalAbove = Binary(
        352624965998911, 7003830644436880, 63739622035316500, 339128660783830000, 1120792914978710000,
        2212135961699310000, 2202068679123760000);

    private static readonly BigInteger[] NormalBelow = Binary(
        883883476483184, 17556671631826400, 160641775792070000, 867807322029461000, 2965642487796740000,
        6373336333788310000, 7938265125199480000, 4404137358247520000);

    /// <summary>One, in 18 decimals.</summary>
    public static BigInteger Unit { get; } = BigInteger.Pow(10, 18);

    /// <summary>exp(x) of Solady.</summary>
    /// <param name="x">Below 135.3, in 18 decimals.</param>
    public static BigInteger Exp(BigInteger x)
    {
        if (x <= Of("-41446531673892822313"))
        {
            return 0;
        }

        var (r, k) = Reduce(x);
        var y = r + Of("1346386616545796478920950773328");
        y = ((y * r) >> Bits) + Of("57155421227552351082224309758442");
        var p = y + r - Of("94201549194550492254356042504812");
        p = ((p * y) >> Bits) + Of("28719021644029726153956944680412240");
        p = (p * r) + (Of("4385272521454847904659076985693276") << Bits);
        return Scale(p / Horner(ExpBelow, r), k);
    }

    /// <summary>exp(x) of lyra-utils: another way to the same approximation, which gives one less at 0.</summary>
    /// <inheritdoc cref="Exp(BigInteger)"/>
    public static BigInteger LyraExp(BigInteger x)
    {
        if (x <= Of("-42139678854452767551"))
        {
            return 0;
        }

        var (r, k) = Reduce(x);
        var p = (Horner(LyraExpAbove, r) * r) + (Of("4385272521454847904632057985693276") << Bits);
        var z = r + Of("750530180792738023273180420736");
        z = ((z * r) >> Bits) + Of("32788456221302202726307501949080");
        var w = r - Of("2218138959503481824038194425854");
        w = ((w * z) >> Bits) + Of("892943633302991980437332862907700");
        var q = z + w - Of("78174809823045304726920794422040");
        q = ((q * w) >> Bits) + Of("4203224763890128580604056984195872");
        return Scale(p / q, k);
    }

    /// <summary>ln(x) of both.</summary>
    /// <param name="x">Above 0, in 18 decimals.</param>
    public static BigInteger Log(BigInteger x)
    {
        var k = (int)x.GetBitLength() - 1 - Bits;
        var m = k > 0 ? x >> k : x << -k;
        var p = (Horner(LogAbove, m) * m) - (Of("795164235651350426258249787498") << Bits);
        var r = p / Horner(LogBelow, m) * Of("1677202110996718588342820967067443963516166");
        r += k * Of("16597577552685614221487285958193947469193820559219878177908093499208371");
        return (r + Of("600920179829731861736702779321621459595472258049074101567377883020018308")) >> 174;
    }

    /// <summary>Square root, rounded down.</summary>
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

    /// <summary>Density of the standard normal distribution, of lyra-utils.</summary>
    public static BigInteger Density(BigInteger x) => LyraExp(-HalfSquare(x)) * Unit / 2506628274631000502;

    /// <summary>Standard normal distribution of lyra-utils.</summary>
    public static BigInteger Normal(BigInteger x)
    {
        var size = BigInteger.Abs(x);
        if (size > 37 * Unit)
        {
            return x <= 0 ? 0 : Unit;
        }

        var e = (LyraExp(-HalfSquare(size)) << 46) / FiveTo18;
        var z = (size << 46) / FiveTo18;
        BigInteger tail;
        if (z < (7071067811865470000 * (BigInteger.One << 46)) / FiveTo18)
        {
            tail = Polynomial(NormalAbove, z) * e / Polynomial(NormalBelow, z);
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

    /// <summary>The distribution by which Premia v2 prices: up to 0.00014 off. Its fractions are binary there; here
    /// they have 18 decimals, which changes less than the last ten of them.</summary>
    public static BigInteger NormalApproximate(BigInteger x)
    {
        var size = BigInteger.Abs(x);
        var below = (2260 * Unit) + (6400 * size) + (3300 * Sqrt((size * size / Unit) + (3 * Unit)));
        var tail = 3989 * Unit * Exp(-HalfSquare(size)) / below;
        return x <= 0 ? tail : Unit - tail;
    }

    private static BigInteger HalfSquare(BigInteger x) => (x >> 1) * x / Unit;

    /// <summary>Remainder of x over ln 2, in binary, and how often it goes into x.</summary>
    private static (BigInteger Left, int Times) Reduce(BigInteger x)
    {
        var binary = (x << 78) / FiveTo18;
        var k = ((binary << Bits) / Log2 + (BigInteger.One << (Bits - 1))) >> Bits;
        return (binary - (k * Log2), (int)k);
    }

    private static BigInteger Scale(BigInteger r, int k) =>
        (r * Of("3822833074963236453042738258902158003155416615667")) >> (195 - k);

    /// <summary>A polynomial whose highest power has the factor 1.</summary>
    private static BigInteger Horner(BigInteger[] factors, BigInteger x)
    {
        var sum = x + factors[0];
        foreach (var factor in factors.AsSpan(1))
        {
            sum = ((sum * x) >> Bits) + factor;
        }

        return sum;
    }

    private static BigInteger Polynomial(BigInteger[] factors, BigInteger x)
    {
        var sum = factors[0];
        foreach (var factor in factors.AsSpan(1))
        {
            sum = ((sum * x) >> NormalBits) + factor;
        }

        return sum;
    }

    private static BigInteger Of(string digits) =>
        BigInteger.Parse(digits, System.Globalization.CultureInfo.InvariantCulture);

    private static BigInteger[] All(params string[] digits) => [.. digits.Select(Of)];

    /// <summary>Fractions with 16 decimals as binary ones, rounded down.</summary>
    private static BigInteger[] Binary(params long[] decimals) =>
        [.. decimals.Select(d => (new BigInteger(d) << NormalBits) / BigInteger.Pow(10, 16))];
}
