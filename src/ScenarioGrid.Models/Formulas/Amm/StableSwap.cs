namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>The stableswap pool of n coins at par 1: flat near balance, steep where one coin runs out.</summary>
/// <remarks>
/// <code>
/// Ann S + D = Ann D + D^(n+1) / (n^n product of x)         S = sum of x,  Ann = A n,  D_P = D^(n+1)/(n^n product of x)
/// D by Newton    D &lt;- (Ann S + n D_P) D / ((Ann - 1) D + (n + 1) D_P)
/// one balance    y^2 + b y = c,   b = S' + D/Ann - D,   c = D^(n+1) / (n^n product of x' Ann)     (' without y)
/// price of i in j = (Ann + D_P/x_i) / (Ann + D_P/x_j)                                            before fee
/// </code>
/// <para>A is Curve's, stored as A n^(n-1). Newton's iteration for y solves the quadratic above; here it is solved in
/// closed form, which gives the same number. D starts above the root or is one step from being there, and falls to it
/// from above; what has not settled after <see cref="IterationsMax"/> steps is not a number.</para>
/// <para>Source: Egorov, "StableSwap" (2019); curve-contract @574f4402, tests/simulation.py.</para>
/// </remarks>
public static class StableSwap
{
    /// <summary>Most steps of any iteration here; a dozen are enough up to a share of 99.9 %.</summary>
    public const int IterationsMax = 100;

    /// <summary>A step this small is the last: Newton's next one would be of the order of its square.</summary>
    internal const double LastStep = 1e-8;

    /// <summary>Prices beyond these are taken as these: there is nothing left to trade.</summary>
    internal const double PriceMin = 1e-12, PriceMax = 1e12;

    /// <summary>The positive root of y^2 + b y = c.</summary>
    public static Vec PositiveRoot(Vec b, Vec c)
    {
        var root = Vec.Sqrt(b * b + 4 * c);
        return Vec.Select(b > 0, 2 * c / (root + b), 0.5 * (root - b));
    }

    /// <summary>The smaller root of o^2 - sum o + product = 0; no digits are lost however small it is.</summary>
    public static Vec SmallRoot(Vec sum, Vec product) =>
        2 * product / (sum + Vec.Sqrt(Vec.Max(sum * sum - 4 * product, 0)));

    /// <summary>How far the price of the first coin falls while its share x/(x + y) rises by one, along the curve; from
    /// the balances over D and the price there.</summary>
    public static Vec PricePerShare<TCurve>(this TCurve curve, Vec x, Vec y, Vec price)
        where TCurve : struct, IStableCurve<TCurve>
    {
        var all = x + y;
        return price / curve.Elasticity(x, y) * all * all / (y + price * x);
    }
}

/// <summary>A stableswap pool seen as one coin, x, against all others together, y: all balances are at par.</summary>
/// <remarks>A struct that pools take by type, so that a pool of two coins does not pay for the search that more coins
/// need.</remarks>
public interface IStableCurve<TSelf>
    where TSelf : struct, IStableCurve<TSelf>
{
    /// <summary>The curve of an Ann above 1 and so many coins, the first one among them.</summary>
    static abstract TSelf Of(double ann, int coins);

    /// <summary>The invariant D of positive balances, from the last one where they changed little, else from their sum;
    /// not a number where it does not converge.</summary>
    Vec Invariant(Vec x, Vec y, Vec guess);

    /// <summary>Price of the first coin in any of the others, before fee.</summary>
    Vec Price(Vec x, Vec y, Vec d);

    /// <summary>Balance of the first coin, given that of the others.</summary>
    Vec First(Vec y, Vec d);

    /// <summary>Balance of the others, given that of the first coin.</summary>
    Vec Others(Vec x, Vec d);

    /// <summary>What is paid out of the others for an input of the first coin, before fee, and what they are left
    /// with; neither loses digits however small it is.</summary>
    (Vec Out, Vec Left) Sell(Vec input, Vec x, Vec y, Vec d);

    /// <summary>The same for an input of the others, paid out in the first coin.</summary>
    (Vec Out, Vec Left) Buy(Vec input, Vec x, Vec y, Vec d);

    /// <summary>Balances over D where the first coin has a positive price; not a number where the search does not
    /// converge. The ratio is 1 at first, and then handed from one price to the next: near prices are found in fewer
    /// steps.</summary>
    (Vec First, Vec Others) At(Vec price, ref Vec ratio);

    /// <summary>How much of the first coin the pool takes while its log-price falls by one, along the curve; it and the
    /// balances are over D.</summary>
    Vec Elasticity(Vec x, Vec y);
}

/// <summary>Two coins, for which all but D has a closed form or a search of its own.</summary>
public readonly struct StablePair(double ann) : IStableCurve<StablePair>
{
    public static StablePair Of(double ann, int coins) => new(ann);

    public Vec Invariant(Vec x, Vec y, Vec guess)
    {
        Vec sum = ann * (x + y), quarter = 0.25 / (x * y), d = guess;
        var isOpen = x > 0;
        for (var step = 0; step < StableSwap.IterationsMax && isOpen.Any; step++)
        {
            var dp = d * d * d * quarter;
            var next = Vec.Fma(2, dp, sum) * d / Vec.Fma(3, dp, (ann - 1) * d);
            var isLast = Vec.Abs(next - d) <= StableSwap.LastStep * next;
            d = Vec.Select(isOpen, next, d);
            isOpen &= !isLast;
        }

        return Vec.Select(isOpen | !(x > 0), double.NaN, d);
    }

    public Vec Price(Vec x, Vec y, Vec d)
    {
        var cube = 0.25 * d * d * d;
        Vec first = ann * x * x * y + cube, second = ann * x * y * y + cube;
        return first / second * (y / x);
    }

    public Vec First(Vec y, Vec d) => StableSwap.PositiveRoot(y + d * (1 / ann) - d, d * d * d / (4 * ann * y));

    public Vec Others(Vec x, Vec d) => First(x, d);

    /// <inheritdoc/>
    /// <remarks>With o paid out and i paid in, o^2 - o B + q = 0 for B = 2 y + b + i, q = i (y + c/(x + i)).</remarks>
    public (Vec Out, Vec Left) Sell(Vec input, Vec x, Vec y, Vec d)
    {
        var after = x + input;
        var paid = StableSwap.SmallRoot(
            2 * y + after + d * (1 / ann) - d, input * (y + d * d * d / (4 * ann * x * after)));
        var (isLittle, left) = (paid < 0.5 * y, Others(after, d));
        return (Vec.Select(isLittle, paid, y - left), Vec.Select(isLittle, y - paid, left));
    }

    public (Vec Out, Vec Left) Buy(Vec input, Vec x, Vec y, Vec d) => Sell(input, y, x, d);

    /// <inheritdoc/>
    /// <remarks>
    /// With x and y in units of D, g = 1/(4 x y) = 1 + e, s = x + y = 1 + e/Ann and d = x - y = sqrt(s^2 - 1/g), the
    /// price is (h + y)/(h + x) for h = Ann/(4 g^2). So d = k (s + Ann/(2 g^2)) with k = (1 - price)/(1 + price), an
    /// equation in e alone whose left side less its right side rises with e. It is solved for v = sqrt(e), in which d
    /// is v sqrt(2/Ann + e/Ann^2 + 1/g), by Newton's steps, halved where they leave the bracket. Own derivation.
    /// </remarks>
    public (Vec First, Vec Others) At(Vec price, ref Vec ratio)
    {
        price = Vec.Clamp(price, StableSwap.PriceMin, StableSwap.PriceMax);
        var slope = (1 - price) / (1 + price);
        var v = Solve(Vec.Abs(slope), ref ratio);
        var e = v * v;
        Vec inverse = 1 / (1 + e), s = 1 + e * (1 / ann);
        var d = v * Vec.Sqrt(2 / ann + e * (1 / (ann * ann)) + inverse);
        Vec more = 0.5 * (s + d), less = 0.5 * inverse / (s + d);
        var isCheap = slope > 0;
        return (Vec.Select(isCheap, more, less), Vec.Select(isCheap, less, more));
    }

    public Vec Elasticity(Vec x, Vec y)
    {
        var dp = 0.25 / (x * y);
        Vec fx = ann + dp / x, fy = ann + dp / y, price = fx / fy;
        var dfx = dp / x * (price / y - 2 / x);
        var dfy = dp / y * (2 * price / y - 1 / x);
        return -fx / (dfx - price * dfy);
    }

    private Vec Solve(Vec k, ref Vec ratio)
    {
        // For large Ann g^4 - g^3 = c^2, whose root is near 1 + c^2 for small c and near sqrt(c) for large c.
        double share = 1 / ann, twice = 2 * share, square = share * share, half = 0.5 * ann;
        var c = k * (half + 1);
        var root = Vec.Sqrt(1 + c * c);
        var fourth = Vec.Sqrt(root);
        var guess = c / (fourth * Vec.Sqrt(fourth));
        var v = guess * ratio;
        Vec low = 0, high = double.PositiveInfinity;
        var isOpen = k > 0;
        for (var step = 0; step < StableSwap.IterationsMax && isOpen.Any; step++)
        {
            var e = v * v;
            Vec inverse = 1 / (1 + e), squared = inverse * inverse, s = 1 + e * share;
            var w = Vec.Sqrt(twice + e * square + inverse);
            var gap = v * w - k * (s + half * squared);
            var rise = twice * s + squared - 2 * w * v * k * (share - ann * squared * inverse);
            low = Vec.Select(gap < 0, v, low);
            high = Vec.Select(gap < 0, high, v);
            var next = v - gap * w / rise;
            var middle = Vec.Select(high < double.PositiveInfinity, 0.5 * (low + high), 2 * v);
            next = Vec.Select((next >= low) & (next <= high), next, middle);
            var isLast = (Vec.Abs(next - v) <= StableSwap.LastStep * v) | Vec.Equal(gap, 0);
            v = Vec.Select(isOpen, next, v);
            isOpen &= !isLast;
        }

        v = Vec.Select(isOpen, double.NaN, v);
        ratio = Vec.Select(guess > 0, v / guess, 1);
        return v;
    }
}
