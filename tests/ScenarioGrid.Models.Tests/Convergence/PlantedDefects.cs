namespace ScenarioGrid.Models.Tests.Convergence;

/// <summary>A way in which a component can depend on the tick.</summary>
public enum Defect
{
    None,
    LimitPerTick,
    CachedTickLength,
    IndexTimesSeconds,
    DelayRoundedToTicks,
    ProbabilityPerTick,
    NoisePerTick,
    OnlyAtHours,
}

/// <summary>
/// A component with one output for each kind of dynamics, and a parameter that plants a defect in one.
/// </summary>
[Component("planted-defects", Family.Portfolios)]
public sealed class PlantedDefects(PlantedDefects.Parameters p) : Component
{
    private const double PaymentRate = 100;
    private const double Latency = 36;
    private const double MeanTimeBetweenFaults = 86_400;

    private double _firstSeconds;

    public sealed record Parameters
    {
        public Defect Defect { get; init; }

        [Bounds(1, 1e6)] public Quantity<Second> LongestTick { get; init; } = new(1e6);
    }

    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price");

    public Lane<Usd> Requests { get; } = Lane.Inbox<Usd>();

    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>();

    public Lane<Usd> Paid { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    public Lane<Usd> RunningCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    public Lane<Second> Age { get; } = Lane.Output<Second>(0, Aggregation.Final);

    /// <summary>Error of a quote that is published after a latency.</summary>
    public Lane<UsdPerToken> QuoteError { get; } = Lane.Output<UsdPerToken>();

    public Lane<Count> Faults { get; } = Lane.Output<Count>(0, Aggregation.Total);

    public Lane<Number> Noise { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [new(p.LongestTick, "of a test")];

    protected override void Start(in Tick tick, int i)
    {
        _firstSeconds = tick.Seconds;
        PreviousPrice[i] = Price[i];
    }

    protected override void Step(in Tick tick, int i)
    {
        var seconds = tick.Seconds;
        Paid[i] = Vec.Min(Requests[i], PaymentRate * Choose(Defect.LimitPerTick, 12, seconds));
        RunningCost[i] = 10 * Choose(Defect.CachedTickLength, _firstSeconds, seconds)
            * Choose(Defect.OnlyAtHours, 1 + seconds / 86_400, 1);
        Age[i] = Choose(Defect.IndexTimesSeconds, (tick.Index + 1) * seconds, tick.End);

        var latency = Choose(Defect.DelayRoundedToTicks, Math.Ceiling(Latency / seconds) * seconds, Latency);
        QuoteError[i] = (PreviousPrice[i] - Price[i]) * (latency / seconds);
        PreviousPrice[i] = Price[i];

        var faultProbability = Choose(Defect.ProbabilityPerTick, 0.01, seconds / MeanTimeBetweenFaults);
        Faults[i] = (tick.Uniform(0, i) < faultProbability).ToIndicator();
        Noise[i] += tick.Normal(1, i) * Math.Sqrt(Choose(Defect.NoisePerTick, 12, seconds));
    }

    private double Choose(Defect defect, double wrong, double right) => p.Defect == defect ? wrong : right;
}

/// <summary>An attack that is never attempted.</summary>
[Component("idle-attack", Family.Attacks)]
public sealed class IdleAttack : Attack;
