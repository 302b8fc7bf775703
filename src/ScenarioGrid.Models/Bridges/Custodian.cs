namespace ScenarioGrid.Models.Bridges;

/// <summary>Keeper of other people's money who ventures a part of it, and proves now and then what he owes: whoever is
/// left out of a proof can tell.</summary>
/// <remarks>
/// <para>Per path and tick of D years; L what he owes, S what he keeps, V what he ventures, P the price of the
/// market:</para>
/// <code>
/// V       = V P / P of the last tick
/// missing = max(L - S - V, 0)
/// chased  = min(S, chase missing D)                     from S to V: who has lost ventures more
/// left out = missing / account                          accounts that a proof must lack to hide it
/// odds    = 1 - (1 - checkers)^(left out)               of one proof
/// found   in one of the proofs of the tick, or by a leak with probability 1 - exp(-leakRate D)
/// backing = min((S + V) / L, 1)                         1 as the public knows it, until the hole is found
/// </code>
/// <para>A proof is the root of a Merkle tree whose nodes carry sums, and reserves that all can see. An account that is
/// missing or too small is noticed by its owner and nobody else. Once the hole is found all that is ventured is sold,
/// and the rest is shared out.</para>
/// <para>Shapes: every lane is [paths]. Assumes that he leaves out the largest accounts, whose owners check as often as
/// others, and that nobody else deposits or withdraws. A price that comes back fills the hole unseen.</para>
/// <para>Sources: Ji and Chalkias, "Generalized proof of liabilities" (2021); FTX, November 2022; own
/// derivation.</para>
/// </remarks>
[Component("custodian", Family.Bridges)]
public sealed class Custodian(Custodian.Parameters p) : Component
{
    private const int ProofDraw = 0, LeakDraw = 1;

    private readonly double _silence = LaneMath.Log(Math.Max(1 - p.Checkers, 1e-300));

    private double _proofs, _leak;

    public sealed record Parameters
    {
        /// <summary>What he owes.</summary>
        [Bounds(1, 1e13)] public Quantity<Usd> Owed { get; init; } = new(1e9);

        /// <summary>Share of it that he ventures at the start (own assumption; more than half at FTX).</summary>
        [Bounds(0, 1), Chance("bolder custodians", Worse.Higher)]
        public Quantity<Fraction> Ventured { get; init; } = new(0.2);

        /// <summary>Value that he ventures besides, per year and dollar missing (own assumption).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> Chase { get; init; } = new(12);

        /// <summary>Time from proof to proof.</summary>
        [Bounds(3600, 315_360_000)] public Quantity<Second> ProofInterval { get; init; } = new(2_592_000);

        /// <summary>Share of the accounts whose owners check a proof (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Checkers { get; init; } = new(0.01);

        /// <summary>Value of the accounts that he would leave out (own assumption).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> LargestAccount { get; init; } = new(1e6);

        /// <summary>What a proof costs: audit of the reserves, and questions of customers (own assumption).</summary>
        [Bounds(0, 1e9)] public Quantity<Usd> ProofCost { get; init; } = new(100_000);

        /// <summary>Leaks per year that show a hole without a proof (own assumption).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> LeakRate { get; init; } = new(0.5);
    }

    /// <summary>Price of what he ventures in.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>That of the last tick.</summary>
    public Lane<UsdPerToken> PriceLast { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Money that he keeps.</summary>
    [Bounds(0)] public Lane<Usd> Kept { get; } = Lane.State<Usd>();

    /// <summary>Value of what he ventures.</summary>
    [Bounds(0)] public Lane<Usd> Ventured { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>What he owes and has not, whether anybody knows or not.</summary>
    [Called("customers' money missing")]
    [Bounds(0)] public Lane<Usd> Missing { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Chance that the next proof shows it.</summary>
    [Called("chance that a proof shows the hole")]
    [Bounds(0, 1)] public Lane<Fraction> Odds { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>1 once the hole is found.</summary>
    [Called("a hole found", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsFound { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>What customers lose once it is found.</summary>
    [Harm] [Called("customers' money lost")]
    [Bounds(0)] public Lane<Usd> Lost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Share of what he owes that he has.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Backing { get; } = Lane.Output<Fraction>(1);

    /// <summary>The same as the public knows it.</summary>
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Cost of the proofs.</summary>
    [Called("cost of proofs")]
    [Bounds(0)] public Lane<Usd> RunningCost { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i)
    {
        PriceLast[i] = MarketPrice[i];
        Ventured[i] = p.Owed * p.Ventured;
        Kept[i] = p.Owed * (1 - p.Ventured);
    }

    protected override void Begin(in Tick tick)
    {
        _proofs = Math.Floor((tick.Start + tick.Seconds) / p.ProofInterval) - Math.Floor(tick.Start / p.ProofInterval);
        _leak = -LaneMath.Expm1(-p.LeakRate * tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        Ventured[i] *= MarketPrice[i] / Vec.Max(PriceLast[i], 1e-300);
        PriceLast[i] = MarketPrice[i];
        var missing = Vec.Max(p.Owed - Kept[i] - Ventured[i], 0);
        var isHidden = (missing > 0) & (IsFound[i] <= 0);
        var chased = Vec.Where(isHidden, Vec.Min(Kept[i], missing * (p.Chase * tick.Years)));
        Kept[i] -= chased;
        Ventured[i] += chased;

        var silence = missing * (_silence / p.LargestAccount);
        Odds[i] = Vec.Where(isHidden, -LaneMath.Expm1(silence));
        var isFound = isHidden & ((tick.Uniform(ProofDraw, i) < -LaneMath.Expm1(silence * _proofs))
            | (tick.Uniform(LeakDraw, i) < _leak));
        IsFound[i] = Vec.Select(isFound, 1, IsFound[i]);
        Kept[i] += Vec.Where(isFound, Ventured[i]);
        Ventured[i] = Vec.Where(!isFound, Ventured[i]);
        Missing[i] = Vec.Max(p.Owed - Kept[i] - Ventured[i], 0);
        Lost[i] = Vec.Where(IsFound[i] > 0, Missing[i]);
        Backing[i] = 1 - Vec.Min(Missing[i] / p.Owed, 1);
        KnownBacking[i] = 1 - Vec.Min(Lost[i] / p.Owed, 1);
        RunningCost[i] = Vec.Where(IsFound[i] <= 0, _proofs * p.ProofCost);
    }
}
