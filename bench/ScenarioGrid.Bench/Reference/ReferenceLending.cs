using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Bench.Reference;

/// <summary>
/// Lender of the reference campaign. Its 20 buckets of positions are liquidated into one pool.
/// </summary>
/// <remarks>
/// <para>
/// A bucket has collateral c, debt d and value v = c tw, where tw is the oracle price. It is liquidated when 0.85 v
/// &lt; d:
/// </para>
/// <code>
/// insolvent (v &lt; d):  sell c, claim d, c = d = 0
/// else:               repay = d/2, size = 1.08 repay/tw, both capped by c; only if the pool pays at least repay
/// </code>
/// <para>
/// The pool pays y g size / (x + g size), where x and y are its reserves and g is 1 minus its fee. The comparison is
/// rearranged to avoid the division.
/// </para>
/// </remarks>
[Component("reference-lending", Family.Lending)]
public sealed class ReferenceLending(ReferenceLending.Parameters p) : Component
{
    private const int Buckets = 20;
    private const double CollateralStart = 250;
    private const double PriceStart = 1000;
    private const double Threshold = 0.85;
    private const double CloseFactor = 0.5;
    private const double Bonus = 1.08;
    private const double Gamma = 0.997;

    public sealed record Parameters
    {
        /// <summary>Whether to skip vectors of paths in which no bucket can be liquidated.</summary>
        public bool SkipIdle { get; init; }

        /// <summary>Number of the copy, for campaigns that run the same cell once per worker.</summary>
        [Bounds(1, 1024)]
        public Quantity<Count> Copy { get; init; } = new(1);
    }

    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.mean");

    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    public Lane<Token> ReserveBase { get; } = Lane.Input<Token>("venue.reserveBase");

    public Lane<Usd> ReserveQuote { get; } = Lane.Input<Usd>("venue.reserveQuote");

    public Lane<UsdPerToken> FillPrice { get; } = Lane.Input<UsdPerToken>("venue.fillPrice");

    public Lane<Token> Collateral { get; } = Lane.State<Token>(CollateralStart, Buckets);

    public Lane<Usd> Debt { get; } = Lane.State<Usd>(0, Buckets);

    public Lane<UsdPerToken> Trigger { get; } = Lane.State<UsdPerToken>();

    public Lane<Token> SoldInsolvent { get; } = Lane.State<Token>();

    public Lane<Usd> Claimed { get; } = Lane.State<Usd>();

    public Lane<Token> Sale { get; } = Lane.Push<Token>("venue.sale");

    public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    public override void Start(in Tick tick)
    {
        for (var bucket = 0; bucket < Buckets; bucket++)
        {
            var debt = (0.45 + 0.37 * bucket / 19.0) * CollateralStart * PriceStart;
            Debt.AllRows.Slice(bucket * tick.Paths, tick.Paths).Fill(debt);
        }

        for (var i = 0; i < tick.Vectors; i++)
        {
            UpdateTriggerPrice(i);
        }
    }

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            var loss = Claimed[i] - SoldInsolvent[i] * FillPrice[i];
            BadDebt[i] += Vec.Max(loss, Vec.Zero);
            if (p.SkipIdle && (OraclePrice[i] >= Trigger[i]).All)
            {
                Sale[i] = Vec.Zero;
        SoldInsolvent[i] = Vec.Zero;
        Claimed[i] = Vec.Zero;
                continue;
            }

            Liquidate(i);
            if (p.SkipIdle)
            {
                UpdateTriggerPrice(i);
            }
        }

        if (tick.IsLast)
        {
            MarkToMarket(tick);
        }
    }

    private void Liquidate(int i)
    {
        var mean = OraclePrice[i];
        var x = ReserveBase[i];
        var y = ReserveQuote[i];
        var bonusOverPrice = Bonus / mean;
        var yGamma = y * Gamma;
        Vec threshold = Threshold;
        Vec bonusInverse = 1 / Bonus;
        Vec half = CloseFactor;
        Vec gamma = Gamma;
        var total = Vec.Zero;
        var insolventTotal = Vec.Zero;
        var claimedTotal = Vec.Zero;
        for (var bucket = 0; bucket < Buckets; bucket++)
        {
            var c = Collateral[bucket, i];
            var d = Debt[bucket, i];
            var v = c * mean;
            var unhealthy = v * threshold < d;
            var insolvent = v < d;
            var repay = half * d;
            var size = repay * bonusOverPrice;
            var capped = size > c;
            size = Vec.Select(capped, c, size);
            repay = Vec.Select(capped, v * bonusInverse, repay);
            var profitable = yGamma * size >= repay * Vec.Fma(gamma, size, x);
            var liquidates = unhealthy & (insolvent | profitable);
            var closed = unhealthy & insolvent;
            var sell = Vec.Where(liquidates, Vec.Select(insolvent, c, size));
            total += sell;
            insolventTotal += Vec.Where(closed, c);
            claimedTotal += Vec.Where(closed, d);
            Collateral[bucket, i] = c - sell;
            Debt[bucket, i] = Vec.Select(liquidates, Vec.Select(insolvent, Vec.Zero, d - repay), d);
        }

        Sale[i] = total;
        SoldInsolvent[i] = insolventTotal;
        Claimed[i] = claimedTotal;
    }

    private void UpdateTriggerPrice(int i)
    {
        var highest = Vec.Zero;
        for (var bucket = 0; bucket < Buckets; bucket++)
        {
            var c = Collateral[bucket, i];
            var at = Debt[bucket, i] / (c * Threshold) * (1 + 1e-12);
            highest = Vec.Max(highest, Vec.Where(c > Vec.Zero, at));
        }

        Trigger[i] = highest;
    }

    private void MarkToMarket(in Tick tick)
    {
        for (var bucket = 0; bucket < Buckets; bucket++)
        {
            for (var i = 0; i < tick.Vectors; i++)
            {
                BadDebt[i] += Vec.Max(Debt[bucket, i] - Collateral[bucket, i] * MarketPrice[i], Vec.Zero);
            }
        }
    }
}
