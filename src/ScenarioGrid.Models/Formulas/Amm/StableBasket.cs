namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// A StableSwap curve for n coins, in which the first coin has the balance x and each of the m = n - 1 other coins has
/// the same balance y/m.
/// </summary>
/// <remarks>
/// <code>
/// Ann (x + y) + D = Ann D + D G                     G = D^n / (n x (n y/m)^m)
/// price      = (Ann + D G/x) / (Ann + D G m/y)
/// x given y  : a quadratic, as in the contract
/// y given x  : Newton's method from below, which never overshoots because the function is concave
/// x, y given the price, in units of D:
///   with u = Ann x/G, w = Ann y/(m G):   price = (1 + 1/u)/(1 + 1/w),   u + m w = 1 + (Ann - 1)/G
///   a quadratic gives u and w for each G, and Newton's method in ln G solves G n x (n y/m)^m = 1
/// </code>
/// <para>Source: derived for this project from the invariant of <see cref="StableSwap"/>.</para>
/// </remarks>
internal readonly struct StableBasket(double ann, int coins) : IStableCurve<StableBasket>
{
    /// <summary>Share of a balance below which a difference of two balances loses at least one digit.</summary>
    private const double SmallShare = 0.1;

    private readonly int _others = coins - 1;
    private readonly double _even = coins / (coins - 1.0);

    public static StableBasket Create(double ann, int coins) => new(ann, coins);

    public Vec Invariant(Vec x, Vec y, Vec guess)
    {
        var sum = ann * (x + y);
        var d = guess;
        var isActive = x > 0;
        for (var step = 0; step < StableSwap.MaxIterations && isActive.Any; step++)
        {
            var dp = d * Product(x, y, d);
            var next = (sum + coins * dp) * d / ((ann - 1) * d + (coins + 1) * dp);
            var isLast = Vec.Abs(next - d) <= StableSwap.Tolerance * next;
            d = Vec.Select(isActive, next, d);
            isActive &= !isLast;
        }

        return Vec.Select(isActive | !(x > 0), double.NaN, d);
    }

    public Vec Price(Vec x, Vec y, Vec d)
    {
        var dp = d * Product(x, y, d);
        return (ann + dp / x) / (ann + dp * _others / y);
    }

    public Vec FirstBalance(Vec y, Vec d) => StableSwap.PositiveRoot(y + d * (1 / ann) - d, Constant(y, d));

    public Vec OtherBalances(Vec x, Vec d)
    {
        // With y the balance of one other coin in units of D, solve rise y + shift - c / y^m = 0, which is concave.
        var share = x / d;
        Vec rise = ann * _others;
        var shift = ann * (share - 1) + 1;
        var c = 1 / (share * Power(coins, coins));
        var y = LowerBound(rise, shift, c);
        var isActive = x > 0;
        for (var step = 0; step < StableSwap.MaxIterations && isActive.Any; step++)
        {
            var pull = c / Power(y, _others);
            var next = y - (rise * y + shift - pull) / (rise + _others * pull / y);
            var isLast = Vec.Abs(next - y) <= StableSwap.Tolerance * next;
            y = Vec.Select(isActive, next, y);
            isActive &= !isLast;
        }

        return Vec.Select(isActive, double.NaN, y * _others * d);
    }

    public (Vec Out, Vec Left) Sell(Vec input, Vec x, Vec y, Vec d)
    {
        // The share s that is paid out solves s = input (Ann + DG/(x + input)) / weight(s). One fixed-point step
        // recovers the digits lost in the subtraction.
        var after = x + input;
        var left = OtherBalances(after, d);
        var share = 1 - left / y;
        var kept = 1 - share;
        var dp = d * Product(x, y, d);
        var weight = ann * y + dp * x * Series(kept) / (after * Power(kept, _others));
        var smallOutput = input * (ann + dp / after) / weight * y;
        var isSmall = share < SmallShare;
        return (Vec.Select(isSmall, smallOutput, y - left), Vec.Select(isSmall, y - smallOutput, left));
    }

    public (Vec Out, Vec Left) Buy(Vec input, Vec x, Vec y, Vec d)
    {
        var after = y + input;
        var paid = StableSwap.SmallRoot(
            2 * x + after + d * (1 / ann) - d, input * (x + Constant(y, d) * Series(y / after) / after));
        var isSmall = paid < 0.5 * x;
        var left = FirstBalance(after, d);
        return (Vec.Select(isSmall, paid, x - left), Vec.Select(isSmall, x - paid, left));
    }

    /// <inheritdoc/>
    /// <remarks>The ratio is G, which is 1 where the pool is balanced.</remarks>
    public (Vec First, Vec Others) BalancesAtPrice(Vec price, ref Vec ratio)
    {
        price = Vec.Clamp(price, StableSwap.MinPrice, StableSwap.MaxPrice);
        var g = ratio;
        var isActive = price > 0;
        for (var step = 0; step < StableSwap.MaxIterations && isActive.Any; step++)
        {
            var (x, y, slope) = ComputeTrialPoint(price, g);
            var change = LaneMath.Log(Product(x, y, 1) / g) / slope;
            g = Vec.Select(isActive, g * LaneMath.Exp(change), g);
            isActive &= Vec.Abs(change) > StableSwap.Tolerance;
        }

        ratio = g;
        var (first, others, _) = ComputeTrialPoint(price, g);
        return (Vec.Select(isActive, double.NaN, first), Vec.Select(isActive, double.NaN, others));
    }

    public Vec Elasticity(Vec x, Vec y)
    {
        var g = Product(x, y, 1);
        var one = y / _others;
        var fx = ann + g / x;
        var fy = ann + g / one;
        var price = fx / fy;
        var dfx = g / x * (price / one - 2 / x);
        var dfy = g / one * (_even * price / one - 1 / x);
        return -fx / (dfx - price * dfy);
    }

    /// <summary>
    /// Returns a starting point that is below the root of rise y + shift = c/y^m and within a factor of two of it.
    /// </summary>
    private Vec LowerBound(Vec rise, Vec shift, Vec c)
    {
        var log = LaneMath.Log(c);
        var steep = LaneMath.Exp((log - LaneMath.Log(rise)) * (1.0 / coins));
        var isScarce = shift > 0;
        if (isScarce.None)
        {
            return Vec.Max(-shift / rise, steep);
        }

        var flat = LaneMath.Exp((log - LaneMath.Log(Vec.Select(isScarce, shift, 1))) * (1.0 / _others));
        return Vec.Select(isScarce, 0.5 * Vec.Min(steep, flat), Vec.Max(-shift / rise, steep));
    }

    /// <summary>
    /// Returns the balances that have the given price at a trial value of G. They need not lie on the curve.
    /// </summary>
    private TrialPoint ComputeTrialPoint(Vec price, Vec g)
    {
        // Solve for the more abundant coin to avoid cancellation. If the price is below 1, that is the first coin.
        var isCheap = price < 1;
        var k = Vec.Select(isCheap, price, 1 / price);
        var gap = 1 - k;
        var many = Vec.Select(isCheap, 1, _others);
        var few = Vec.Select(isCheap, _others, 1);
        var excess = (ann - 1) / g;
        var sum = 1 + excess;
        var b = many + few * k - sum * gap;
        var root = Vec.Sqrt(b * b + 4 * many * gap * sum);
        var more = Vec.Select(b > 0, 2 * sum / (root + b), 0.5 * (root - b) / (many * gap));
        var inverse = 1 / (1 + gap * more);
        var less = k * more * inverse;
        var slope = coins + 1 - (many + few * inverse) * excess / (many * more + few * less * inverse);
        var scale = g * (1 / ann);
        var first = Vec.Select(isCheap, more, less) * scale;
        var others = Vec.Select(isCheap, less, more) * _others * scale;
        return new TrialPoint(first, others, slope);
    }

    /// <summary>Returns D^n / (n x (n y/m)^m), which is 1 when all balances are equal.</summary>
    private Vec Product(Vec x, Vec y, Vec d) => d / (coins * x) * Power(d / (_even * y), _others);

    /// <summary>Returns the constant term of the quadratic in the first balance.</summary>
    private Vec Constant(Vec y, Vec d) => d * d * (1 / (coins * ann)) * Power(d / (_even * y), _others);

    /// <summary>Returns 1 + r + ... + r^(m-1), which equals (1 - r^m)/(1 - r).</summary>
    private Vec Series(Vec r)
    {
        Vec sum = 1;
        for (var k = 1; k < _others; k++)
        {
            sum = sum * r + 1;
        }

        return sum;
    }

    private static Vec Power(Vec x, int exponent)
    {
        var power = x;
        for (var k = 1; k < exponent; k++)
        {
            power *= x;
        }

        return power;
    }

    /// <summary>A trial point in the search for the balances at a price.</summary>
    /// <param name="First">Balance of the first coin, in units of D.</param>
    /// <param name="Others">Total balance of the other coins, in units of D.</param>
    /// <param name="Slope">Derivative of ln(G n x (n y/m)^m) with respect to ln G, between 1 and n + 1.</param>
    private readonly record struct TrialPoint(Vec First, Vec Others, Vec Slope);
}
