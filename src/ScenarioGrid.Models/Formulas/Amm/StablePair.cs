namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// The StableSwap curve for two coins, which uses closed forms and a specialised search for everything except D.
/// </summary>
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
