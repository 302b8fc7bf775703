using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>A fixed, seeded sample of instantaneous shocks to the prices and thresholds of a book's assets.</summary>
/// <remarks>
/// <code>
/// factor return = common + dispersion * Z      Z is standard normal; the factor USD does not move
/// asset return  = factor return - depeg        depeg is 0, or exponentially distributed
/// </code>
/// <para>Returns are logarithmic. The dispersion of a shock is log-uniform from 2 % to 20 %, because a book does not
/// state how closely its factors are correlated. All sizes are assumed. They decide only which accounts are merged and
/// how the reduction error is measured.</para>
/// </remarks>
internal sealed class JointShocks
{
    /// <summary>The number of shocks in a sample.</summary>
    public const int Count = 1024;

    /// <summary>The number of shocks that are evaluated together. It is the same on every processor.</summary>
    public const int GroupSize = 4;

    /// <summary>The number of groups of shocks.</summary>
    public const int Groups = Count / GroupSize;

    private const double MinDispersion = 0.02;
    private const double DispersionRange = 10;
    private const double MaxThresholdCut = 0.15;
    private const double DepegProbability = 0.1;
    private const double FrequentDepegProbability = 0.4;
    private const double MeanDepeg = 0.05;
    private const double CollapseProbability = 0.4;
    private const double IsolatedMoveProbability = 0.25;
    private const double MaxIsolatedReturn = 0.916;

    private readonly IReadOnlyList<BookAsset> _assets;
    private readonly Vector256<double>[] _prices;
    private readonly Vector256<double>[] _thresholdCuts;

    private JointShocks(IReadOnlyList<BookAsset> assets, ulong seed, ShockType[] cycle)
    {
        _assets = assets;
        _prices = new Vector256<double>[assets.Count * Groups];
        _thresholdCuts = new Vector256<double>[assets.Count * Groups];
        var prices = MemoryMarshal.Cast<Vector256<double>, double>(_prices.AsSpan());
        var cuts = MemoryMarshal.Cast<Vector256<double>, double>(_thresholdCuts.AsSpan());
        var marketKey = PhiloxKey.Create(seed, "market");
        foreach (var (index, asset) in assets.Index())
        {
            var factorKey = PhiloxKey.Create(seed, $"factor {asset.Factor}");
            var assetKey = PhiloxKey.Create(seed, $"asset {asset.Name}");
            for (var shock = 0; shock < Count; shock++)
            {
                var type = cycle[shock % cycle.Length];
                var own = Draw(assetKey, shock);
                var factorReturn = asset.Factor == BookAsset.DollarFactor
                    ? 0
                    : ComputeFactorReturn(type, Draw(marketKey, shock), Draw(factorKey, shock));
                prices[index * Count + shock] = asset.Price * LaneMath.Exp(factorReturn - ComputeDepeg(type, own));
                var isCut = type == ShockType.ThresholdCuts && ToUniform(own.W2) < 0.5;
                cuts[index * Count + shock] = isCut ? MaxThresholdCut * ToUniform(own.W3) : 0;
            }
        }
    }

    private enum ShockType
    {
        /// <summary>A common fall of 5 % to 50 %.</summary>
        Fall,

        /// <summary>A common fall of up to 95 %.</summary>
        Collapse,

        /// <summary>Falls of up to 95 % in some factors, while the others stay.</summary>
        IsolatedCollapses,

        /// <summary>A common rise of up to 150 %.</summary>
        Rise,

        /// <summary>A common fall of up to 25 %, in which many assets lose their peg.</summary>
        Depegs,

        /// <summary>A common fall of up to 25 %, with the thresholds of half of the assets lowered.</summary>
        ThresholdCuts,

        /// <summary>A common move of up to 50 % in either direction, without depegs.</summary>
        CommonMove,

        /// <summary>Moves in either direction, from -60 % to +150 %, in some factors while the others stay.</summary>
        IsolatedMoves,
    }

    /// <summary>Creates the sample by which accounts are grouped.</summary>
    public static JointShocks CreateForGrouping(IReadOnlyList<BookAsset> assets) =>
        new(assets, seed: 1, [.. CreateCycle(ShockType.Collapse), .. CreateCycle(ShockType.IsolatedCollapses)]);

    /// <summary>Creates the independent sample on which the reduction error is measured.</summary>
    /// <remarks>It has no collapses. Their large losses are easy to reproduce and would hide other errors.</remarks>
    public static JointShocks CreateForTesting(IReadOnlyList<BookAsset> assets) =>
        new(assets, seed: 2, CreateCycle(ShockType.Fall));

    /// <summary>Creates the samples for grouping and for testing of a book that is as often short as long.</summary>
    public static (JointShocks Grouping, JointShocks Testing) CreateTwoSided(IReadOnlyList<BookAsset> assets)
    {
        ShockType[] cycle = [ShockType.CommonMove, ShockType.IsolatedMoves];
        return (new JointShocks(assets, seed: 1, cycle), new JointShocks(assets, seed: 2, cycle));
    }

    /// <summary>Values an account under every shock, in dollars.</summary>
    public void Evaluate(BookAccount account, ShockedValues values)
    {
        var collateral = values.Collateral.AsSpan(0, Groups);
        var limit = values.LiquidationLimit.AsSpan(0, Groups);
        var debt = values.Debt.AsSpan(0, Groups);
        collateral.Clear();
        limit.Clear();
        debt.Clear();
        for (var index = 0; index < account.Holdings.Count; index++)
        {
            var holding = account.Holdings[index];
            var prices = _prices.AsSpan(holding.Asset * Groups, Groups);
            var cuts = _thresholdCuts.AsSpan(holding.Asset * Groups, Groups);
            if (holding.Supplied > 0 && _assets[holding.Asset].IsPledged(holding.Threshold))
            {
                var supplied = Vector256.Create(holding.Supplied);
                var threshold = Vector256.Create(holding.Threshold ?? _assets[holding.Asset].Threshold);
                for (var group = 0; group < Groups; group++)
                {
                    var value = supplied * prices[group];
                    var lowered = threshold - cuts[group];
                    collateral[group] += value;
                    limit[group] += value * (lowered & Vector256.GreaterThan(lowered, Vector256<double>.Zero));
                }
            }

            if (holding.Borrowed > 0)
            {
                var borrowed = Vector256.Create(holding.Borrowed);
                for (var group = 0; group < Groups; group++)
                {
                    debt[group] += borrowed * prices[group];
                }
            }
        }
    }

    private static ShockType[] CreateCycle(ShockType last) =>
    [
        ShockType.Fall, ShockType.Fall, ShockType.Fall, ShockType.Fall, ShockType.Rise, ShockType.Depegs,
        ShockType.ThresholdCuts, last,
    ];

    private static double ComputeFactorReturn(ShockType type, PhiloxBlock market, PhiloxBlock factor)
    {
        if (type == ShockType.IsolatedCollapses)
        {
            return ToUniform(factor.W1) < CollapseProbability ? LaneMath.Log1p(-0.95 * ToUniform(factor.W2)) : 0;
        }

        if (type == ShockType.IsolatedMoves)
        {
            var moves = ToUniform(factor.W1) < IsolatedMoveProbability;
            return moves ? MaxIsolatedReturn * (2 * ToUniform(factor.W2) - 1) : 0;
        }

        var size = ToUniform(market.W0);
        var commonMove = type switch
        {
            ShockType.CommonMove => size - 0.5,
            ShockType.Fall => -0.05 - 0.45 * size,
            ShockType.Collapse => -0.95 * size,
            ShockType.Rise => 1.5 * size * size,
            _ => -0.25 * size * size,
        };
        var dispersion = MinDispersion * LaneMath.Pow(DispersionRange, ToUniform(market.W1));
        return LaneMath.Log1p(commonMove) + dispersion * Gaussian.Inverse(ToUniform(factor.W0));
    }

    private static double ComputeDepeg(ShockType type, PhiloxBlock draw)
    {
        var probability = type switch
        {
            ShockType.Depegs => FrequentDepegProbability,
            ShockType.CommonMove or ShockType.IsolatedMoves => 0,
            _ => DepegProbability,
        };
        return ToUniform(draw.W0) < probability ? -MeanDepeg * LaneMath.Log(ToUniform(draw.W1)) : 0;
    }

    private static PhiloxBlock Draw(PhiloxKey key, int shock) => Philox.Generate(new((uint)shock, 0, 0, 0), key);

    private static double ToUniform(uint word) => (word + 0.5) / (1L << 32);
}

/// <summary>A reusable buffer for the dollar values of one account under each of the <see cref="JointShocks"/>.
/// </summary>
internal sealed class ShockedValues
{
    public Vector256<double>[] Collateral { get; } = new Vector256<double>[JointShocks.Groups];

    public Vector256<double>[] LiquidationLimit { get; } = new Vector256<double>[JointShocks.Groups];

    public Vector256<double>[] Debt { get; } = new Vector256<double>[JointShocks.Groups];
}
