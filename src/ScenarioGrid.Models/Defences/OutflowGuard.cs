using ScenarioGrid.Models.Defences.Parts;

namespace ScenarioGrid.Models.Defences;

/// <summary>
/// Guardians that monitor a bridge's outflow with a CUSUM test and pause the bridge when the outflow is abnormally
/// high.
/// </summary>
/// <remarks>
/// <para>
/// The test is Page's cumulative sum (CUSUM), written S. A sample is the outflow during one sampleInterval. Its mean
/// and standard deviation are moving averages that exclude outliers. L is the average number of samples between false
/// alarms:
/// </para>
/// <code>
/// z-score       = (outflow - catch-up on the backlog - mean) / standard deviation
/// next S        = max(0, S + z-score - slack)
/// b             = threshold + 1.1652
/// L             = (exp(2 * slack * b) - 2 * slack * b - 1) / (2 * slack^2), or b^2 if slack is 0
/// false alarms  = samples per year / L
/// </code>
/// <para>
/// L is Siegmund's approximation. It is within 10 % of the exact value for every allowed slack and a threshold of 1 or
/// more. For lower thresholds, it overstates the false alarms by up to 70 %.
/// </para>
/// <para>
/// An alarm is raised when S exceeds threshold, and S then restarts from 0. For each sampleInterval in which nothing
/// could leave, the backlog grows by the mean plus one standard deviation. Later outflow above the mean first counts as
/// catching up on this backlog.
/// </para>
/// <para>
/// The pause starts at the first boundary of ticks at or after the decision, so a long tick never shortens a theft. If
/// several samples end in one tick, they are tested together, which misses some false alarms.
/// </para>
/// <para>
/// The guard raises no alarm during a warm-up of one tenth of averagingPeriod. L assumes normally distributed outflows,
/// so bursts of transfers cause more false alarms than it predicts. An attacker who steals no more than the normal
/// variation is not detected. A pause during a theft ends the theft, because the bridge rotates its keys.
/// </para>
/// <para>
/// A guard that freezes lenders also raises the alarm at every sample at which the bridge is publicly known to lack
/// backing. A bridge that has paused itself has no outflow, but the stolen tokens can still be pledged.
/// </para>
/// <para>
/// Source: Page, "Continuous inspection schemes" (1954), with the usual textbook defaults; Siegmund, "Sequential
/// Analysis" (1985), for L.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   bridge: {kind: multisig-bridge}
///   guard: {kind: outflow-guard, watched: bridge, targets: [bridge],
///     threshold: 5, reaction: 15m}
/// </code></example>
[Component("outflow-guard", Family.Defences)]
[RequiresAnySlot("targets", "freezes")]
[Slot("watched", "Bridge whose outflow is monitored.")]
[DefiningMechanism("the pause after an alarm", "threshold", "hold")]
[MainParameters("threshold", "reaction", "slack", "sampleInterval", "averagingPeriod", "hold", "pauseCost", "regions")]
[MainMeasures("pauses", "falsePauses", "guardCost")]
public sealed class OutflowGuard(OutflowGuard.Parameters p) : Component
{
    /// <summary>
    /// Number of standard deviations above the mean at which a sample is excluded from the moving averages.
    /// </summary>
    private const double OutlierCutoff = 3;

    /// <summary>Siegmund's correction for the mean overshoot at both boundaries of the sum.</summary>
    private const double Overshoot = 2 * 0.5826;

    /// <summary>Backing that counts as complete, allowing for rounding errors.</summary>
    private const double FullBacking = 1 - 1e-9;

    private readonly double _runLength = AverageRunLength(p.Slack, p.Threshold, shift: 0);

    /// <summary>Number of samples that end in the tick.</summary>
    private double _samples;

    /// <summary>Share of the tick that lies after the last of those samples.</summary>
    private double _carriedShare;

    private double _weight;
    private bool _isWarmingUp;

    public sealed record Parameters
    {
        /// <summary>Value of the cumulative sum, in standard deviations, above which an alarm is raised.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.1, 1000)] public Quantity<Number> Threshold { get; init; } = new(5);

        /// <summary>
        /// Standard deviations subtracted from the sum for each sample. Set it to half of the increase that should be
        /// detected fastest. Above 1.1, the formula for false alarms would understate them by 10 % or more.
        /// </summary>
        [Bounds(0, 1.1)] public Quantity<Number> Slack { get; init; } = new(0.5);

        /// <summary>Time over which the outflow is summed for one sample of the test (assumed).</summary>
        [DelaysLosses(FollowsAttack = true)]
        [Bounds(1, 604_800)] public Quantity<Second> SampleInterval { get; init; } = new(3600);

        /// <summary>Period over which the normal outflow is averaged (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> AveragingPeriod { get; init; } = new(604_800);

        /// <summary>Guardians that respond to an alarm.</summary>
        public ResponderParameters Responders { get; init; } = new();
    }

    /// <summary>Value that leaves the bridge in a tick.</summary>
    public Lane<Usd> Outgoing { get; } = Lane.Input<Usd>("watched.outgoing");

    /// <summary>
    /// Cumulative value stolen from the bridge. It is used only to classify alarms as true or false afterwards.
    /// </summary>
    public Lane<Usd> BridgeStolen { get; } = Lane.Input<Usd>("watched.stolen");

    /// <summary>Publicly known backing of the bridge.</summary>
    public Lane<Fraction> BridgeBacking { get; } = Lane.Input<Fraction>("watched.knownBacking?", fallback: 1);

    /// <summary>True while the bridge is paused.</summary>
    public FlagLane BridgeIsPaused { get; } = FlagLane.Input("watched.isPaused");

    /// <summary>Seconds of the tick in which nothing could leave the bridge.</summary>
    public Lane<Second> BridgeDowntime { get; } = Lane.Input<Second>("watched.downtime?", fallback: 0);

    /// <summary>Outflow since the last sample.</summary>
    public Lane<Usd> SampleOutflow { get; } = Lane.State<Usd>();

    /// <summary>Time since the last sample in which nothing could leave.</summary>
    public Lane<Second> SampleDowntime { get; } = Lane.State<Second>();

    /// <summary>Guardians.</summary>
    public Responders Responders { get; } = new(p.Responders);

    /// <summary>Moving average of the outflow per sample.</summary>
    public Lane<Usd> MeanOutflow { get; } = Lane.State<Usd>();

    /// <summary>Moving variance of the outflow per sample.</summary>
    public Lane<Number> Variance { get; } = Lane.State<Number>();

    /// <summary>Outflow that was delayed by a stoppage and is expected to leave when it ends.</summary>
    public Lane<Usd> Backlog { get; } = Lane.State<Usd>();

    /// <summary>The cumulative sum.</summary>
    public Lane<Number> Sum { get; } = Lane.State<Number>();

    /// <summary>Cumulative value stolen when the latest pause started.</summary>
    public Lane<Usd> StolenBefore { get; } = Lane.State<Usd>();

    /// <summary>Number of pauses started although nothing had been stolen since the previous pause.</summary>
    [Bounds(0)] public Lane<Count> FalsePauses { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Expected number of false alarms per year, assuming that transfers are small and independent.</summary>
    [DisplayName("expected false alarms a year")] [Bounds(0)]
    public Lane<PerYear> FalseAlarms { get; } = Lane.Output<PerYear>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        yield return new(Math.Max(p.SampleInterval, blockSeconds), "it tests the outflow once per sampleInterval");
        if (p.Responders.Reaction > 0 && p.Responders.Reaction < p.SampleInterval)
        {
            yield return new(
                Math.Max(p.Responders.Reaction, blockSeconds), "a theft continues until the tick after the reaction");
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        var samplesBefore = Math.Floor(tick.Start / p.SampleInterval + 1e-9);
        var samplesAfter = Math.Floor(tick.End / p.SampleInterval + 1e-9);
        var sampleTime = samplesAfter * p.SampleInterval;
        _samples = samplesAfter - samplesBefore;
        _carriedShare = Math.Clamp((tick.End - sampleTime) / tick.Seconds, 0, 1);

        // Use a simple mean until the averaging period is full, so that the first samples are not overweighted.
        var decayWeight = -LaneMath.Expm1(-_samples * p.SampleInterval / p.AveragingPeriod);
        _weight = Math.Max(_samples / Math.Max(samplesAfter, 1), decayWeight);
        _isWarmingUp = samplesBefore * p.SampleInterval < 0.1 * p.AveragingPeriod;
        Responders.Begin(tick, sampleTime, lookAhead: 0);
    }

    protected override void Step(in Tick tick, int i)
    {
        var downtime = Vec.Select(BridgeIsPaused[i], tick.Seconds, BridgeDowntime[i]);
        SampleOutflow[i] += Outgoing[i];
        SampleDowntime[i] += downtime;
        Mask alarm = false;
        if (_samples > 0)
        {
            var carriedOutflow = Outgoing[i] * _carriedShare;
            var carriedDowntime = downtime * _carriedShare;
            alarm = TestSamples(i, SampleOutflow[i] - carriedOutflow, SampleDowntime[i] - carriedDowntime);
            alarm |= (BridgeBacking[i] < FullBacking) & (Responders.Frozen.Count > 0);
            SampleOutflow[i] = carriedOutflow;
            SampleDowntime[i] = carriedDowntime;
        }

        Responders.Step(tick, i, alarm);
        FalseAlarms[i] = Tick.SecondsPerYear / (_runLength * p.SampleInterval);
        FalsePauses[i] = Vec.Where(BridgeStolen[i] <= StolenBefore[i], Responders.Pauses[i]);
        StolenBefore[i] = Vec.Select(Responders.Pauses[i] > 0, BridgeStolen[i], StolenBefore[i]);
    }

    /// <summary>Tests the samples that end in the tick, and returns the paths on which they raise an alarm.</summary>
    private Mask TestSamples(int i, Vec outflow, Vec downtime)
    {
        var stopped = Vec.Select(outflow > 0, Vec.Min(downtime * (1 / p.SampleInterval), _samples), _samples);
        var isMonitoring = stopped < _samples * (1 - 1e-9);
        var stdDev = Vec.Max(Vec.Sqrt(Variance[i]), 1);
        var expected = MeanOutflow[i] * (_samples - stopped);
        Backlog[i] += stopped * (MeanOutflow[i] + stdDev);
        var catchUp = Vec.Where(isMonitoring, Vec.Min(Backlog[i], Vec.Max(outflow - expected, 0)));
        Backlog[i] -= catchUp;

        var excess = outflow - catchUp - expected;
        var zScoreSum = excess / stdDev;
        Sum[i] = Vec.Where(isMonitoring & !_isWarmingUp, Vec.Max(Sum[i] + zScoreSum - p.Slack * _samples, 0));
        var alarm = Sum[i] > p.Threshold;
        Sum[i] = Vec.Where(!alarm, Sum[i]);

        var isNormal = (zScoreSum < OutlierCutoff * Math.Sqrt(_samples)) | _isWarmingUp;
        var weight = Vec.Where(isMonitoring & (stopped <= 0) & isNormal, _weight);
        MeanOutflow[i] += weight * excess / _samples;
        Variance[i] += weight * ((1 - weight) * excess * excess / _samples - Variance[i]);
        return alarm;
    }

    /// <summary>
    /// Returns the average run length: the mean number of samples from a sum of 0 to an alarm, for normal z-scores
    /// with mean <paramref name="shift"/> and standard deviation 1. For thresholds of 1 or more, it is within 2 % of
    /// the exact value if slack - shift is 0 to 0.5. It is up to 9.4 % too long at 1.1, and 61 % too long at 2.
    /// </summary>
    public static double AverageRunLength(double slack, double threshold, double shift)
    {
        var drift = slack - shift;
        var height = threshold + Overshoot;
        var exponent = 2 * drift * height;
        return Math.Abs(exponent) < 1e-4
            ? height * height
            : (LaneMath.Expm1(exponent) - exponent) / (2 * drift * drift);
    }
}
