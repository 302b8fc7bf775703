namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// The StableSwap curve for two coins, which uses closed forms and a specialised search for everything except D.
/// </summary>
/// <remarks>The invariant D and the amplification Ann are defined in <see cref="StableSwap"/>.</remarks>
internal readonly struct StablePair(double ann) : IStableCurve<StablePair>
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
            var hasConverged = Vec.Abs(next - d) <= StableSwap.Tolerance * next;
            d = Vec.Select(isActive, next, d);
            isActive &= !hasConverged;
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
    /// <remarks>
    /// The output is the smaller root of a quadratic, which is solved directly so that small trades keep full
    /// precision.
    /// </remarks>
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
    /// <para>With the balances x and y in units of D, define:</para>
    /// <code>
    /// e = 1 / (4 * x * y) - 1
    /// v = sqrt(e)
    /// s = x + y = 1 + e / Ann
    /// d = |x - y| = v * sqrt(2 / Ann + e / Ann^2 + 1 / (1 + e))
    /// k = |1 - price| / (1 + price)
    /// </code>
    /// <para>
    /// The pool has the given price where d = k * (s + Ann / (2 * (1 + e)^2)), which is an equation in v alone. Its
    /// left side minus its right side increases with v. It is solved by Newton's method, with bisection whenever a step
    /// leaves the bracket. The method was derived for this project.
    /// </para>
    /// </remarks>
    public (Vec First, Vec Others) BalancesAtPrice(Vec price, ref Vec ratio)
    {
        price = Vec.Clamp(price, StableSwap.MinPrice, StableSwap.MaxPrice);
        var signedK = (1 - price) / (1 + price);
        var v = Solve(Vec.Abs(signedK), ref ratio);
        var e = v * v;
        var inverse = 1 / (1 + e);
        var s = 1 + e * (1 / ann);
        var d = v * Vec.Sqrt(2 / ann + e * (1 / (ann * ann)) + inverse);
        var abundant = 0.5 * (s + d);
        var scarce = 0.5 * inverse / (s + d);
        var isCheap = signedK > 0;
        return (Vec.Select(isCheap, abundant, scarce), Vec.Select(isCheap, scarce, abundant));
    }

    public Vec Elasticity(Vec x, Vec y)
    {
        // fx and fy are the derivatives of the invariant's equation with respect to x and y. dfx and dfy are their
        // derivatives along the curve.
        var dp = 0.25 / (x * y);
        var fx = ann + dp / x;
        var fy = ann + dp / y;
        var price = fx / fy;
        var dfx = dp / x * (price / y - 2 / x);
        var dfy = dp / y * (2 * price / y - 1 / x);
        return -fx / (dfx - price * dfy);
    }

    /// <summary>Returns v for a given k, both as defined in <see cref="BalancesAtPrice"/>.</summary>
    private Vec Solve(Vec k, ref Vec ratio)
    {
        // For a large Ann, g = 1 + e solves g^4 - g^3 = c^2. The initial guess matches the root for both small c (about
        // 1 + c^2) and large c (about sqrt(c)).
        var inverseAnn = 1 / ann;
        var twoOverAnn = 2 * inverseAnn;
        var inverseAnnSquared = inverseAnn * inverseAnn;
        var halfAnn = 0.5 * ann;
        var c = k * (halfAnn + 1);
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
            var inverseSquared = inverse * inverse;
            var s = 1 + e * inverseAnn;
            var w = Vec.Sqrt(twoOverAnn + e * inverseAnnSquared + inverse);
            var residual = v * w - k * (s + halfAnn * inverseSquared);
            var derivative = twoOverAnn * s + inverseSquared
                - 2 * w * v * k * (inverseAnn - ann * inverseSquared * inverse);
            low = Vec.Select(residual < 0, v, low);
            high = Vec.Select(residual < 0, high, v);
            var next = v - residual * w / derivative;
            var middle = Vec.Select(high < double.PositiveInfinity, 0.5 * (low + high), 2 * v);
            next = Vec.Select((next >= low) & (next <= high), next, middle);
            var hasConverged = (Vec.Abs(next - v) <= StableSwap.Tolerance * v) | Vec.Equal(residual, 0);
            v = Vec.Select(isActive, next, v);
            isActive &= !hasConverged;
        }

        v = Vec.Select(isActive, double.NaN, v);
        ratio = Vec.Select(guess > 0, v / guess, 1);
        return v;
    }
}
