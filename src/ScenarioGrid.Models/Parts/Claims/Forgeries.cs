namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>Parameters of <see cref="Forgeries"/>.</summary>
public sealed record ForgeryParameters : PartParameters
{
    /// <summary>Wait after a proof before value leaves (ZKsync: 21 h, then 3 h).</summary>
    [Bounds(0, 5_184_000)] public Quantity<Second> ExecutionDelay { get; init; } = new(75_600);

    /// <summary>Most false blocks per year, made while a false proof costs nothing (own assumption).</summary>
    [Bounds(0, 100_000), Chance("more fraud", Worse.Higher)]
    public Quantity<PerYear> FalseBlocks { get; init; } = new(12);

    /// <summary>Share of all value that a false block would take.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> ClaimShare { get; init; } = new(1);

    /// <summary>Exponent of the decision to forge: 0 is half of all whatever the odds, 32 nearly the rational
    /// ones.</summary>
    [Bounds(0, 32)] public Quantity<Number> Rationality { get; init; } = new(4);
}

/// <summary>False blocks whose proofs hold, and people who may freeze them before they pay.</summary>
/// <remarks>
/// <code>
/// false block at most falseBlocks a year, made where forging a proof costs less than fraudOdds x claimShare x value
/// fraudOdds   = o + (1 - o) exp(-D / m)                 1 without a council
/// frozen      from then on nobody leaves until an upgrade has brought proofs that nobody would forge
/// </code>
/// </remarks>
public sealed class Forgeries(ForgeryParameters p) : Part
{
    private const int DelayDraw = 1;

    private double _tried;

    /// <summary>Its proofs, and who may change the contracts.</summary>
    public Trust Trust { get; } = new();

    /// <summary>A false block on its way.</summary>
    public Reprieve FalseBlock { get; } = new();

    /// <summary>Chance that nobody freezes a false block of now in time.</summary>
    [Called("chance that a false block gets through")]
    [Bounds(0, 1)] public Lane<Fraction> FraudOdds { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>1 while nothing may leave.</summary>
    [Called("share of time frozen")]
    [Bounds(0, 1)] public Lane<Fraction> IsFrozen { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Begins with the proofs as they are.</summary>
    public void Start(int i)
    {
        Trust.Start(i);
        FraudOdds[i] = Trust.Unfrozen(i, p.ExecutionDelay);
    }

    /// <summary>Tells the time.</summary>
    public void Begin(in Tick tick) => _tried = -LaneMath.Expm1(-p.FalseBlocks * tick.Years);

    /// <summary>False blocks where they pay, and what becomes of them; paths on which one takes its share of the value.
    /// The delay runs for some seconds of the tick; others are losses of everything, per year.</summary>
    public Mask Step(in Tick tick, int i, Vec uniform, Vec running, Vec value, Vec others = default)
    {
        FraudOdds[i] = Trust.Unfrozen(i, p.ExecutionDelay);
        var prize = FraudOdds[i] * p.ClaimShare * value;

        // Without a prover there is nothing to forge.
        var tempted = Vec.Where(Trust.ProvingTime[i] > 0, Temptation.Share(Trust.Forgery[i], prize, p.Rationality));
        Trust.Publish(tick, i, value, p.FalseBlocks, tempted, FraudOdds[i] * p.ClaimShare, others);

        var lands = FalseBlock.Step(i, running, tick.Seconds, out var stopped);
        var frozen = stopped | lands | ((IsFrozen[i] > 0) & (tempted >= 0.5));
        IsFrozen[i] = frozen.AsOne();
        var starts = !frozen & (FalseBlock.IsPending[i] <= 0) & (uniform < _tried * tempted);
        if (starts.Any)
        {
            FalseBlock.Begin(i, starts, p.ExecutionDelay, Trust.Reaction[i], Trust.Overlooked[i],
                tick.Uniform(DelayDraw, i));
        }

        return lands;
    }
}
