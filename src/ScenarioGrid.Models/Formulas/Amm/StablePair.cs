using System.Runtime.CompilerServices;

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
        var search = new Search(ann, price, ratio);
        for (var step = 0; step < StableSwap.MaxIterations && search.IsActive.Any; step++)
        {
            search.Step();
        }

        return search.Finish(out ratio);
    }

    /// <inheritdoc/>
    /// <remarks>Each step waits for its own divisions, so the processor overlaps those of the two searches.</remarks>
    public CurveRung RungAt(Vec priceBelow, Vec priceAbove, ref Vec ratioBelow, ref Vec ratioAbove)
    {
        var below = new Search(ann, priceBelow, ratioBelow);
        var above = new Search(ann, priceAbove, ratioAbove);
        for (var step = 0; step < StableSwap.MaxIterations && (below.IsActive | above.IsActive).Any; step++)
        {
            below.Step();
            above.Step();
        }

        var (firstBelow, othersBelow) = below.Finish(out ratioBelow);
        return new CurveRung(firstBelow, othersBelow, above.Finish(out ratioAbove).Others);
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

    /// <summary>The search for v at a price, as defined in <see cref="BalancesAtPrice"/>.</summary>
    private struct Search
    {
        private readonly double _ann;
        private readonly double _inverseAnn;
        private readonly Mask _isCheap;
        private readonly Vec _k;
        private readonly Vec _guess;
        private Vec _v;
        private Vec _low;
        private Vec _high;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Search(double ann, Vec price, Vec ratio)
        {
            price = Vec.Clamp(price, StableSwap.MinPrice, StableSwap.MaxPrice);
            var signedK = (1 - price) / (1 + price);
            _ann = ann;
            _inverseAnn = 1 / ann;
            _isCheap = signedK > 0;
            _k = Vec.Abs(signedK);

            // For a large Ann, g = 1 + e solves g^4 - g^3 = c^2. The initial guess matches the root for both small c
            // (about 1 + c^2) and large c (about sqrt(c)).
            var c = _k * (0.5 * ann + 1);
            var fourth = Vec.Sqrt(Vec.Sqrt(1 + c * c));
            _guess = c / (fourth * Vec.Sqrt(fourth));
            _v = _guess * ratio;
            _low = 0;
            _high = double.PositiveInfinity;
            IsActive = _k > 0;
        }

        /// <summary>The paths that have not converged. A step leaves the others unchanged.</summary>
        public Mask IsActive { get; private set; }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Step()
        {
            var v = _v;
            var twoOverAnn = 2 * _inverseAnn;
            var e = v * v;
            var inverse = 1 / (1 + e);
            var inverseSquared = inverse * inverse;
            var s = 1 + e * _inverseAnn;
            var w = Vec.Sqrt(twoOverAnn + e * (_inverseAnn * _inverseAnn) + inverse);
            var residual = v * w - _k * (s + 0.5 * _ann * inverseSquared);
            var derivative = twoOverAnn * s + inverseSquared
                - 2 * w * v * _k * (_inverseAnn - _ann * inverseSquared * inverse);
            _low = Vec.Select(residual < 0, v, _low);
            _high = Vec.Select(residual < 0, _high, v);
            var next = v - residual * w / derivative;
            var middle = Vec.Select(_high < double.PositiveInfinity, 0.5 * (_low + _high), 2 * v);
            next = Vec.Select((next >= _low) & (next <= _high), next, middle);
            var hasConverged = (Vec.Abs(next - v) <= StableSwap.Tolerance * v) | Vec.Equal(residual, 0);
            _v = Vec.Select(IsActive, next, v);
            IsActive &= !hasConverged;
        }

        /// <summary>Returns the balances, and the ratio of the root to its guess.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public readonly (Vec First, Vec Others) Finish(out Vec ratio)
        {
            var v = Vec.Select(IsActive, double.NaN, _v);
            ratio = Vec.Select(_guess > 0, v / _guess, 1);
            var e = v * v;
            var inverse = 1 / (1 + e);
            var s = 1 + e * _inverseAnn;
            var d = v * Vec.Sqrt(2 / _ann + e * (1 / (_ann * _ann)) + inverse);
            var abundant = 0.5 * (s + d);
            var scarce = 0.5 * inverse / (s + d);
            return (Vec.Select(_isCheap, abundant, scarce), Vec.Select(_isCheap, scarce, abundant));
        }
    }
}
