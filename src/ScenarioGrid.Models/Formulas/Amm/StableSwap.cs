namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// The StableSwap invariant for n coins with a par value of 1. The price is nearly flat around equal balances and
/// becomes steep as one coin runs out.
/// </summary>
/// <remarks>
/// <code>
/// Ann S + D = Ann D + D^(n+1) / (n^n product of x)         S = sum of x,  Ann = A n,  D_P = D^(n+1)/(n^n product of x)
/// D by Newton    D &lt;- (Ann S + n D_P) D / ((Ann - 1) D + (n + 1) D_P)
/// one balance    y^2 + b y = c,   b = S' + D/Ann - D,   c = D^(n+1) / (n^n product of x' Ann)     (' without y)
/// price of i in j = (Ann + D_P/x_i) / (Ann + D_P/x_j)                                            before fee
/// </code>
/// <para>
/// A follows Curve's convention and is stored as A n^(n-1). The contract solves the quadratic for y by Newton's method,
/// and the closed form used here gives the same result. The iteration for D is above the root after at most one step
/// and then converges from above. If it has not converged after <see cref="MaxIterations"/> steps, the result is NaN.
/// </para>
/// <para>Source: Egorov, "StableSwap" (2019); curve-contract @574f4402, tests/simulation.py.</para>
/// </remarks>
public static class StableSwap
{
    /// <summary>
    /// Maximum number of steps of any iteration. A dozen suffice while no coin exceeds 99.9 % of the pool.
    /// </summary>
    public const int MaxIterations = 100;

    /// <summary>
    /// Relative step size at which an iteration stops. The next Newton step would be of the order of its square.
    /// </summary>
    internal const double Tolerance = 1e-8;

    /// <summary>Range to which prices are clamped. Outside it, there is effectively nothing left to trade.</summary>
    internal const double MinPrice = 1e-12;
    internal const double MaxPrice = 1e12;

    /// <summary>Returns the positive root of y^2 + b y = c.</summary>
    public static Vec PositiveRoot(Vec b, Vec c)
    {
        var root = Vec.Sqrt(b * b + 4 * c);
        return Vec.Select(b > 0, 2 * c / (root + b), 0.5 * (root - b));
    }

    /// <summary>
    /// Returns the smaller root of o^2 - sum o + product = 0, with full precision even when it is tiny.
    /// </summary>
    public static Vec SmallRoot(Vec sum, Vec product) =>
        2 * product / (sum + Vec.Sqrt(Vec.Max(sum * sum - 4 * product, 0)));

    /// <summary>
    /// Returns the fall in the price of the first coin per unit rise in its share x/(x + y), along the curve. The
    /// balances are in units of D, and the price is the one at those balances.
    /// </summary>
    public static Vec PricePerShare<TCurve>(this TCurve curve, Vec x, Vec y, Vec price)
        where TCurve : struct, IStableCurve<TCurve>
    {
        var all = x + y;
        return price / curve.Elasticity(x, y) * all * all / (y + price * x);
    }
}

/// <summary>
/// A StableSwap curve expressed as the balance x of the first coin and the total balance y of all other coins, both
/// valued at par.
/// </summary>
/// <remarks>
/// Pools take the implementing struct as a type argument, so that a two-coin pool avoids the iterations that more coins
/// need.
/// </remarks>
public interface IStableCurve<TSelf>
    where TSelf : struct, IStableCurve<TSelf>
{
    /// <summary>Creates the curve for an Ann above 1 and a total number of coins, including the first.</summary>
    static abstract TSelf Create(double ann, int coins);

    /// <summary>
    /// Computes the invariant D of positive balances, or NaN if the iteration does not converge. As the guess, pass the
    /// previous D if the balances changed little, and otherwise their sum.
    /// </summary>
    Vec Invariant(Vec x, Vec y, Vec guess);

    /// <summary>Returns the price of the first coin in any of the others, before fees.</summary>
    Vec Price(Vec x, Vec y, Vec d);

    /// <summary>Returns the balance of the first coin, given the total balance of the others.</summary>
    Vec FirstBalance(Vec y, Vec d);

    /// <summary>Returns the total balance of the other coins, given the balance of the first.</summary>
    Vec OtherBalances(Vec x, Vec d);

    /// <summary>
    /// Swaps the first coin for the others, before fees. Returns the output and the remaining balance of the others,
    /// each with full precision even when it is tiny.
    /// </summary>
    (Vec Out, Vec Left) Sell(Vec input, Vec x, Vec y, Vec d);

    /// <summary>
    /// Swaps the other coins for the first, before fees. Returns the output and the remaining balance of the first
    /// coin.
    /// </summary>
    (Vec Out, Vec Left) Buy(Vec input, Vec x, Vec y, Vec d);

    /// <summary>
    /// Returns the balances, in units of D, at which the first coin has the given positive price, or NaN if the search
    /// does not converge.
    /// </summary>
    /// <param name="price">Price of the first coin.</param>
    /// <param name="ratio">
    /// Warm start for the search. Pass 1 at first and then keep the updated value, so that nearby prices need fewer
    /// steps.
    /// </param>
    (Vec First, Vec Others) BalancesAtPrice(Vec price, ref Vec ratio);

    /// <summary>
    /// Returns the amount of the first coin that the pool absorbs per unit fall in its log price, along the curve. The
    /// result and the balances are in units of D.
    /// </summary>
    Vec Elasticity(Vec x, Vec y);
}

/// <summary>
/// The StableSwap curve for two coins, which uses closed forms and a specialised search for everything except D.
/// </summary>
public readonly struct StablePair(double ann) : IStableCurve<StablePair>
{
    public static StablePair Create(double ann, int coins) => new(ann);

    public Vec Invariant(Vec x, Vec y, Vec guess)
    {
        var sum = ann * (x + y);
        var quarter = 0.25 / (x * y);
        var d = guess;
        var isActive = x > 0;
        for (var step = 0; step < StableSwap.MaxIterations && isActive.Any; step++)
        {
            var dp = d * d * d * quarter;
            var next = Vec.Fma(2, dp, sum) * d / Vec.Fma(3, dp, (ann - 1) * d);
            var isLast = Vec.Abs(next - d) <= StableSwap.Tolerance * next;
            d = Vec.Select(isActive, next, d);
            isActive &= !isLast;
        }

        return Vec.Select(isActive | !(x > 0), double.NaN, d);
    }

    public Vec Price(Vec x, Vec y, Vec d)
    {
        var cube = 0.25 * d * d * d;
        var first = ann * x * x * y + cube;
        var second = ann * x * y * y + cube;
        return first / second * (y / x);
    }

    public Vec FirstBalance(Vec y, Vec d) => StableSwap.PositiveRoot(y + d * (1 / ann) - d, d * d * d / (4 * ann * y));

    public Vec OtherBalances(Vec x, Vec d) => FirstBalance(x, d);

    /// <inheritdoc/>
    /// <remarks>With o paid out and i paid in, o^2 - o B + q = 0 for B = 2 y + b + i, q = i (y + c/(x + i)).</remarks>
    public (Vec Out, Vec Left) Sell(Vec input, Vec x, Vec y, Vec d)
    {
        var after = x + input;
        var paid = StableSwap.SmallRoot(
            2 * y + after + d * (1 / ann) - d, input * (y + d * d * d / (4 * ann * x * after)));
        var isSmall = paid < 0.5 * y;
        var left = OtherBalances(after, d);
        return (Vec.Select(isSmall, paid, y - left), Vec.Select(isSmall, y - paid, left));
    }

    public (Vec Out, Vec Left) Buy(Vec input, Vec x, Vec y, Vec d) => Sell(input, y, x, d);

    /// <inheritdoc/>
    /// <remarks>
    /// With x and y in units of D, g = 1/(4 x y) = 1 + e, s = x + y = 1 + e/Ann and d = x - y = sqrt(s^2 - 1/g), the
    /// price is (h + y)/(h + x) for h = Ann/(4 g^2). So d = k (s + Ann/(2 g^2)) with k = (1 - price)/(1 + price), an
    /// equation in e alone. Its left side minus its right side increases with e. It is solved for v = sqrt(e), where d
    /// = v sqrt(2/Ann + e/Ann^2 + 1/g), by Newton's method with bisection whenever a step leaves the bracket. The
    /// method was derived for this project.
    /// </remarks>
    public (Vec First, Vec Others) BalancesAtPrice(Vec price, ref Vec ratio)
    {
        price = Vec.Clamp(price, StableSwap.MinPrice, StableSwap.MaxPrice);
        var slope = (1 - price) / (1 + price);
        var v = Solve(Vec.Abs(slope), ref ratio);
        var e = v * v;
        var inverse = 1 / (1 + e);
        var s = 1 + e * (1 / ann);
        var d = v * Vec.Sqrt(2 / ann + e * (1 / (ann * ann)) + inverse);
        var more = 0.5 * (s + d);
        var less = 0.5 * inverse / (s + d);
        var isCheap = slope > 0;
        return (Vec.Select(isCheap, more, less), Vec.Select(isCheap, less, more));
    }

    public Vec Elasticity(Vec x, Vec y)
    {
        var dp = 0.25 / (x * y);
        var fx = ann + dp / x;
        var fy = ann + dp / y;
        var price = fx / fy;
        var dfx = dp / x * (price / y - 2 / x);
        var dfy = dp / y * (2 * price / y - 1 / x);
        return -fx / (dfx - price * dfy);
    }

    private Vec Solve(Vec k, ref Vec ratio)
    {
        // For large Ann g^4 - g^3 = c^2, whose root is near 1 + c^2 for small c and near sqrt(c) for large c.
        var share = 1 / ann;
        var twice = 2 * share;
        var square = share * share;
        var half = 0.5 * ann;
        var c = k * (half + 1);
        var root = Vec.Sqrt(1 + c * c);
        var fourth = Vec.Sqrt(root);
        var guess = c / (fourth * Vec.Sqrt(fourth));
        var v = guess * ratio;
        Vec low = 0;
        Vec high = double.PositiveInfinity;
        var isActive = k > 0;
        for (var step = 0; step < StableSwap.MaxIterations && isActive.Any; step++)
        {
            var e = v * v;
            var inverse = 1 / (1 + e);
            var squared = inverse * inverse;
            var s = 1 + e * share;
            var w = Vec.Sqrt(twice + e * square + inverse);
            var gap = v * w - k * (s + half * squared);
            var rise = twice * s + squared - 2 * w * v * k * (share - ann * squared * inverse);
            low = Vec.Select(gap < 0, v, low);
            high = Vec.Select(gap < 0, high, v);
            var next = v - gap * w / rise;
            var middle = Vec.Select(high < double.PositiveInfinity, 0.5 * (low + high), 2 * v);
            next = Vec.Select((next >= low) & (next <= high), next, middle);
            var isLast = (Vec.Abs(next - v) <= StableSwap.Tolerance * v) | Vec.Equal(gap, 0);
            v = Vec.Select(isActive, next, v);
            isActive &= !isLast;
        }

        v = Vec.Select(isActive, double.NaN, v);
        ratio = Vec.Select(guess > 0, v / guess, 1);
        return v;
    }
}
