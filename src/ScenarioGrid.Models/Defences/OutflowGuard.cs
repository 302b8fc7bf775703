using ScenarioGrid.Models.Parts.Response;

namespace ScenarioGrid.Models.Defences;

/// <summary>Guardians who watch what leaves a bridge, and pause it when more leaves than chance explains.</summary>
/// <remarks>
/// <para>Page's cumulative sum, per path and tick of h seconds:</para>
/// <code>
/// x       = (outgoing - backlog - usual) / deviation     usual, deviation: over memory, without what looks like theft
/// backlog = usual + deviation for each tick in which nothing could leave, less what has left since
/// S'      = max(0, S + x - slack)                 alarm above threshold; from 0 again after it
/// false alarms a year = year / (h L),             L the mean run length of the sum where nothing happens
/// L       = (exp(2 d b) - 2 d b - 1) / (2 d^2),   d = slack - mean of x, b = threshold + 1.1652; b^2 for d = 0
/// </code>
/// <para>Shapes: every lane is [paths]. It learns for a tenth of its memory before it gives an alarm. Transfers that
/// come in bursts raise more false alarms than L, which takes them as normal; a thief who takes as little as chance
/// does is not seen. A pause during a theft finds the thieves: the bridge renews its keys.</para>
/// <para>Source: Page, "Continuous inspection schemes" (1954); the defaults are the textbook's. Siegmund,
/// "Sequential Analysis" (1985), for L.</para>
/// </remarks>
[Component("outflow-guard", Family.Defences)]
[Needs("targets")]
public sealed class OutflowGuard(OutflowGuard.Parameters p) : Component
{
    /// <summary>Deviations above the usual from which a tick teaches nothing.</summary>
    private const double Unusual = 3;

    /// <summary>How far the sum is above the threshold at an alarm, in the mean of both ends.</summary>
    private const double Overshoot = 2 * 0.5826;

    private readonly double _runLength = RunLength(p.Slack, p.Threshold, shift: 0);

    private double _weight;
    private Vec _learns;

    public sealed record Parameters
    {
        /// <summary>Deviations that add up to an alarm.</summary>
        [Bounds(0.1, 1000)] public Quantity<Number> Threshold { get; init; } = new(5);

        /// <summary>Deviations taken off each tick: half of the rise that is to be seen fastest.</summary>
        [Bounds(0, 5)] public Quantity<Number> Slack { get; init; } = new(0.5);

        /// <summary>Time over which the usual outflow is averaged (own assumption).</summary>
        [Bounds(60, 31_536_000)] public Quantity<Second> Memory { get; init; } = new(604_800);

        /// <summary>Who answers.</summary>
        public ResponderParameters Responders { get; init; } = new();
    }

    /// <summary>Value that leaves in a tick.</summary>
    public Lane<Usd> Outgoing { get; } = Lane.Input<Usd>("watched.outgoing");

    /// <summary>Value stolen from it so far: tells false alarms from true ones, when all is over.</summary>
    public Lane<Usd> StolenThere { get; } = Lane.Input<Usd>("watched.stolen");

    /// <summary>1 while nothing can leave it.</summary>
    public Lane<Fraction> IsPausedThere { get; } = Lane.Input<Fraction>("watched.isPaused");

    /// <summary>Guardians.</summary>
    public Responders Responders { get; } = new(p.Responders);

    /// <summary>Usual outflow of a tick.</summary>
    public Lane<Usd> Usual { get; } = Lane.State<Usd>();

    /// <summary>Mean square of its distance from the usual.</summary>
    public Lane<Number> Variance { get; } = Lane.State<Number>();

    /// <summary>What could not leave while all stood still, and will leave at once.</summary>
    public Lane<Usd> Backlog { get; } = Lane.State<Usd>();

    /// <summary>The cumulative sum.</summary>
    public Lane<Number> Sum { get; } = Lane.State<Number>();

    /// <summary>What was stolen when the last pause began.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Pauses begun though nothing had been stolen.</summary>
    [Bounds(0)] public Lane<Count> FalsePauses { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Alarms in a year in which nothing happens, were all transfers small and independent.</summary>
    [Called("expected false alarms a year")] [Bounds(0)]
    public Lane<PerYear> FalseAlarms { get; } = Lane.Output<PerYear>(0, Over.Final);

    protected override void Begin(in Tick tick)
    {
        // A plain mean until the memory is full, so that the first ticks do not weigh too much.
        _weight = Math.Max(1 / (tick.Index + 1.0), -LaneMath.Expm1(-tick.Seconds / p.Memory));
        _learns = tick.Start < 0.1 * p.Memory ? 1 : 0;
        Responders.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        Mask isLearning = _learns > 0, watches = (IsPausedThere[i] < 0.5) & (Outgoing[i] > 0);
        var deviation = Vec.Max(Vec.Sqrt(Variance[i]), 1);
        var late = Vec.Min(Backlog[i], Vec.Max(Outgoing[i] - Usual[i], 0));
        Backlog[i] = Vec.Select(watches, Backlog[i] - late, Backlog[i] + Usual[i] + deviation);
        var far = Outgoing[i] - late - Usual[i];
        var x = far / deviation;
        Sum[i] = Vec.Where(watches & !isLearning, Vec.Max(Sum[i] + x - p.Slack, 0));
        var alarm = Sum[i] > p.Threshold;
        Sum[i] = Vec.Where(!alarm, Sum[i]);
        var weight = Vec.Where(watches & (isLearning | (x < Unusual)), _weight);
        Usual[i] += weight * far;
        Variance[i] += weight * ((1 - weight) * far * far - Variance[i]);

        Responders.Step(tick, i, alarm);
        FalseAlarms[i] = 1 / (_runLength * tick.Years);
        FalsePauses[i] = Vec.Where(StolenThere[i] <= StolenBefore[i], Responders.Pauses[i]);
        StolenBefore[i] = Vec.Select(Responders.Pauses[i] > 0, StolenThere[i], StolenBefore[i]);
    }

    /// <summary>Mean number of ticks from a sum of 0 to an alarm, x normal with the mean shift and deviation 1; within
    /// 2 % of the exact one for shifts of up to a deviation.</summary>
    public static double RunLength(double slack, double threshold, double shift)
    {
        var (drift, height) = (slack - shift, threshold + Overshoot);
        var z = 2 * drift * height;
        return Math.Abs(z) < 1e-4 ? height * height : (LaneMath.Expm1(z) - z) / (2 * drift * drift);
    }
}
