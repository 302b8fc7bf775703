namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// A StableSwap curve for n coins, in which the first coin has the balance x and each of the m = n - 1 other coins has
/// the same balance y/m.
/// </summary>
/// <remarks>
/// <para>
/// The invariant D and the amplification Ann are defined in <see cref="StableSwap"/>. G measures the imbalance of the
/// pool, and is 1 when all balances are equal.
/// </para>
/// <code>
/// G                 = D^n / (n * x * (n * y / m)^m)
/// Ann * (x + y) + D = Ann * D + D * G
/// price             = (Ann + D * G / x) / (Ann + D * G * m / y)
/// </code>
/// <para>
/// Given y, the balance x is the root of a quadratic, as in Curve's contract. Given x, Newton's method finds y from
/// below, and never overshoots because the function is concave. Given the price, and with x and y in units of D:
/// </para>
/// <code>
/// u         = Ann * x / G
/// w         = Ann * y / (m * G)
/// price     = (1 + 1/u) / (1 + 1/w)
/// u + m * w = 1 + (Ann - 1) / G
/// </code>
/// <para>
/// For a trial value of G, the last two equations give u and w, and therefore x and y. Newton's method in ln G finds
/// the value at which these balances satisfy the definition of G.
/// </para>
/// <para>Source: derived for this project from the invariant of <see cref="StableSwap"/>.</para>
/// </remarks>
internal readonly struct StableBasket(double ann, int coins) : IStableCurve<StableBasket>
{
    /// <summary>Share of a balance below which a difference of two balances loses at least one digit.</summary>
    private const double SmallShare = 0.1;

    private readonly int _otherCoins = coins - 1;
    private readonly double _coinsPerOther = coins / (coins - 1.0);

    public static StableBasket Create(double ann, int coins) => new(ann, coins);

    public Vec Invariant(Vec x, Vec y, Vec guess)
    {
        var sum = ann * (x + y);
        var d = guess;
        var isActive = x > 0;
        for (var step = 0; step < StableSwap.MaxIterations && isActive.Any; step++)
        {
            var dp = d * Imbalance(x, y, d);
            var next = (sum + coins * dp) * d / ((ann - 1) * d + (coins + 1) * dp);
            var hasConverged = Vec.Abs(next - d) <= StableSwap.Tolerance * next;
            d = Vec.Select(isActive, next, d);
            isActive &= !hasConverged;
        }

        return Vec.Select(isActive | !(x > 0), double.NaN, d);
    }

    public Vec Price(Vec x, Vec y, Vec d)
    {
        var dp = d * Imbalance(x, y, d);
        return (ann + dp / x) / (ann + dp * _otherCoins / y);
    }

    public Vec FirstBalance(Vec y, Vec d) => StableSwap.PositiveRoot(y + d * (1 / ann) - d, ConstantTerm(y, d));

    public Vec OtherBalances(Vec x, Vec d)
    {
        // Here y is the balance of one other coin, in units of D. Solve slope * y + shift - c / y^m = 0.
        var share = x / d;
        Vec slope = ann * _otherCoins;
        var shift = ann * (share - 1) + 1;
        var c = 1 / (share * Power(coins, coins));
        var y = LowerBound(slope, shift, c);
        var isActive = x > 0;
        for (var step = 0; step < StableSwap.MaxIterations && isActive.Any; step++)
        {
            var powerTerm = c / Power(y, _otherCoins);
            var next = y - (slope * y + shift - powerTerm) / (slope + _otherCoins * powerTerm / y);
            var hasConverged = Vec.Abs(next - y) <= StableSwap.Tolerance * next;
            y = Vec.Select(isActive, next, y);
            isActive &= !hasConverged;
        }

        return Vec.Select(isActive, double.NaN, y * _otherCoins * d);
    }

    public (Vec Out, Vec Left) Sell(Vec input, Vec x, Vec y, Vec d)
    {
        // Subtracting the new balance from y loses digits for a small trade. One fixed-point step of the invariant,
        // solved for the share of y that is paid out, recovers them.
        var after = x + input;
        var left = OtherBalances(after, d);
        var share = 1 - left / y;
        var kept = 1 - share;
        var dp = d * Imbalance(x, y, d);
        var weight = ann * y + dp * x * GeometricSum(kept) / (after * Power(kept, _otherCoins));
        var smallOutput = input * (ann + dp / after) / weight * y;
        var isSmall = share < SmallShare;
        return (Vec.Select(isSmall, smallOutput, y - left), Vec.Select(isSmall, y - smallOutput, left));
    }

    public (Vec Out, Vec Left) Buy(Vec input, Vec x, Vec y, Vec d)
    {
        var after = y + input;
        var paid = StableSwap.SmallRoot(
            2 * x + after + d * (1 / ann) - d, input * (x + ConstantTerm(y, d) * GeometricSum(y / after) / after));
        var isSmall = paid < 0.5 * x;
        var left = FirstBalance(after, d);
        return (Vec.Select(isSmall, paid, x - left), Vec.Select(isSmall, x - paid, left));
    }

    public CurveRung RungAt(Vec priceBelow, Vec priceAbove, ref Vec ratioBelow, ref Vec ratioAbove)
    {
        var (firstBelow, othersBelow) = BalancesAtPrice(priceBelow, ref ratioBelow);
        return new CurveRung(firstBelow, othersBelow, BalancesAtPrice(priceAbove, ref ratioAbove).Others);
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
            var change = LaneMath.Log(Imbalance(x, y, 1) / g) / slope;
            g = Vec.Select(isActive, g * LaneMath.Exp(change), g);
            isActive &= Vec.Abs(change) > StableSwap.Tolerance;
        }

        ratio = g;
        var (first, others, _) = ComputeTrialPoint(price, g);
        return (Vec.Select(isActive, double.NaN, first), Vec.Select(isActive, double.NaN, others));
    }

    public Vec Elasticity(Vec x, Vec y)
    {
        // fx and fy are the derivatives of the invariant's equation with respect to the first coin and one other coin.
        // dfx and dfy are their derivatives along the curve.
        var g = Imbalance(x, y, 1);
        var otherBalance = y / _otherCoins;
        var fx = ann + g / x;
        var fy = ann + g / otherBalance;
        var price = fx / fy;
        var dfx = g / x * (price / otherBalance - 2 / x);
        var dfy = g / otherBalance * (_coinsPerOther * price / otherBalance - 1 / x);
        return -fx / (dfx - price * dfy);
    }

    /// <summary>
    /// Returns a starting point that is below the root of slope * y + shift = c / y^m and within a factor of two of it.
    /// </summary>
    private Vec LowerBound(Vec slope, Vec shift, Vec c)
    {
        var log = LaneMath.Log(c);
        var rootWithoutShift = LaneMath.Exp((log - LaneMath.Log(slope)) * (1.0 / coins));
        var isScarce = shift > 0;
        if (isScarce.None)
        {
            return Vec.Max(-shift / slope, rootWithoutShift);
        }

        var rootWithoutSlope = LaneMath.Exp((log - LaneMath.Log(Vec.Select(isScarce, shift, 1))) * (1.0 / _otherCoins));
        var scarceBound = 0.5 * Vec.Min(rootWithoutShift, rootWithoutSlope);
        return Vec.Select(isScarce, scarceBound, Vec.Max(-shift / slope, rootWithoutShift));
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
        var abundantCoins = Vec.Select(isCheap, 1, _otherCoins);
        var scarceCoins = Vec.Select(isCheap, _otherCoins, 1);
        var excess = (ann - 1) / g;
        var sum = 1 + excess;
        var b = abundantCoins + scarceCoins * k - sum * gap;
        var root = Vec.Sqrt(b * b + 4 * abundantCoins * gap * sum);
        var abundant = Vec.Select(b > 0, 2 * sum / (root + b), 0.5 * (root - b) / (abundantCoins * gap));
        var inverse = 1 / (1 + gap * abundant);
        var scarce = k * abundant * inverse;
        var denominator = abundantCoins * abundant + scarceCoins * scarce * inverse;
        var slope = coins + 1 - (abundantCoins + scarceCoins * inverse) * excess / denominator;
        var scale = g * (1 / ann);
        var first = Vec.Select(isCheap, abundant, scarce) * scale;
        var others = Vec.Select(isCheap, scarce, abundant) * _otherCoins * scale;
        return new TrialPoint(first, others, slope);
    }

    /// <summary>Returns G, the imbalance of the pool.</summary>
    private Vec Imbalance(Vec x, Vec y, Vec d) => d / (coins * x) * Power(d / (_coinsPerOther * y), _otherCoins);

    /// <summary>Returns the constant term of the quadratic in the first balance.</summary>
    private Vec ConstantTerm(Vec y, Vec d) =>
        d * d * (1 / (coins * ann)) * Power(d / (_coinsPerOther * y), _otherCoins);

    /// <summary>Returns 1 + r + ... + r^(m-1), which equals (1 - r^m)/(1 - r).</summary>
    private Vec GeometricSum(Vec r)
    {
        Vec sum = 1;
        for (var k = 1; k < _otherCoins; k++)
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
