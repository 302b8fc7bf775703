using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Services;

/// <summary>
/// A cloud provider, node provider or data source on which several systems depend. An outage affects all of them at
/// once, and an attacker who compromises the host can feed them false data.
/// </summary>
/// <remarks>
/// <code>
/// outage      starts at rate outageRate and lasts an exponential time with mean outageTime
/// compromise  starts at rate takeoverRate and lasts an exponential time with mean detectionTime
/// </code>
/// <para>
/// A compromised host reports prices with the log error priceError, and reports transfers that never happened. It
/// reports nothing during an outage.
/// </para>
/// <para>
/// Oracles, bridges and sequencers name the host in their <c>host</c> slot, and may also name a <c>secondHost</c>. They
/// keep running while either host is up. Naming the same host twice is the same as naming it once.
/// </para>
/// <para>
/// Push feeds, multisig bridges and optimistic bridges stop if their two hosts disagree. A compromised host deceives
/// them while the other host is down or compromised too. Sequencers and light clients do not trust a host's data, so a
/// compromise neither stops nor deceives them.
/// </para>
/// <para>
/// Hosts fail independently, so all regions of one provider are one host. Two regions of Google Cloud shared 0.9
/// incidents a year from 2022 to 2026, where independence gives 0.002. To test a joint outage of two providers, pause
/// both at the same time.
/// </para>
/// <para>
/// Sources: the outages of us-east-1 in December 2021 and October 2025, which lasted seven and fifteen hours. The
/// compromise parameters are assumed, not calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   cloud: {kind: shared-host, outageRate: 1 /yr, outageTime: 8h}
/// </code></example>
[Component("shared-host", Family.Services)]
[MainParameters("outageRate", "outageTime", "takeoverRate", "detectionTime", "priceError", "fee")]
[MainMeasures("isUp", "isReportingFalseData")]
public sealed class SharedHost(SharedHost.Parameters p) : Component
{
    private const int ClockDraw = 0;
    private const int IdDraw = 1;

    /// <summary>Long-run share of time in which the host is neither down nor compromised.</summary>
    private readonly double _healthyShare =
        Tick.SecondsPerYear / (Tick.SecondsPerYear + p.OutageRate * p.OutageTime + p.TakeoverRate * p.DetectionTime);

    public sealed record Parameters
    {
        /// <summary>Outages per year.</summary>
        [Bounds(0, 10_000), Uncertain("more outages", AdverseDirection.Higher)]
        public Quantity<PerYear> OutageRate { get; init; } = new(1);

        /// <summary>Mean length of an outage.</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> OutageTime { get; init; } = new(28_800);

        /// <summary>Number of times per year that an attacker compromises the host (assumed, not calibrated).</summary>
        [Bounds(0, 10_000), Uncertain("more takeovers", AdverseDirection.Higher)]
        public Quantity<PerYear> TakeoverRate { get; init; } = new(0.02);

        /// <summary>Mean time until a compromise is detected and ended (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> DetectionTime { get; init; } = new(7200);

        /// <summary>
        /// Log error of the prices that a compromised host reports (assumed, not calibrated). A positive error makes
        /// lending markets lend too much.
        /// </summary>
        [DisplayName("log error of false prices")]
        [Bounds(-10, 10)] public Quantity<Number> PriceError { get; init; } = new(1);

        /// <summary>
        /// Fee that each dependent system pays for the host. The default is 100,000 USD a year (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 100)] public Quantity<UsdPerSecond> Fee { get; init; } = new(1e5 / Tick.SecondsPerYear);
    }

    /// <summary>Clock for the starts and ends of outages and compromises.</summary>
    public HazardClock Clock { get; } = new();

    /// <summary>Switch that takes the host down.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Switch that hands the host to an attacker.</summary>
    [StartsLoss] public Lane<Fraction> Compromised { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>True during a random outage, as opposed to one caused by a shock.</summary>
    public FlagLane IsInOutage { get; } = FlagLane.State();

    /// <summary>True during a random compromise, as opposed to one caused by a shock.</summary>
    public FlagLane IsRandomlyCompromised { get; } = FlagLane.State();

    /// <summary>True if a shock held the host down in the previous tick.</summary>
    public FlagLane WasHalted { get; } = FlagLane.State();

    /// <summary>Random identifier that distinguishes this host from other hosts.</summary>
    public Lane<Number> HostId { get; } = Lane.Output<Number>();

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>True while the host is up.</summary>
    [DisplayName("share of time up")] public FlagLane IsUp { get; } = FlagLane.Output(true, Aggregation.Mean);

    /// <summary>True while the host reports false data.</summary>
    [DisplayName("share of time with false data")]
    public FlagLane IsReportingFalseData { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>True if the host reported false data at any time in the tick, however briefly.</summary>
    public FlagLane HasReportedFalseData { get; } = FlagLane.Output();

    /// <summary>True while the host is up and compromised by a shock of the scenario.</summary>
    public FlagLane IsAttacked { get; } = FlagLane.Output();

    /// <summary>Log error of the prices that the host reports.</summary>
    public Lane<Number> PriceError { get; } = Lane.Output<Number>();

    /// <summary>Expected number of compromises per year.</summary>
    public Lane<PerYear> Takeovers { get; } = Lane.Output<PerYear>(p.TakeoverRate);

    /// <summary>Expected share of time in which the host reports false data. It is 0 during a halt.</summary>
    [Bounds(0, 1)] public Lane<Fraction> FalseDataShare { get; } = Lane.Output<Fraction>();

    /// <summary>Expected number of outages per year. A halt counts as one outage in its first tick.</summary>
    public Lane<PerYear> Outages { get; } = Lane.Output<PerYear>();

    /// <summary>Expected share of time in which the host is down. It is 1 during a halt.</summary>
    [Bounds(0, 1)] public Lane<Fraction> DownShare { get; } = Lane.Output<Fraction>();

    /// <summary>Fee that each dependent system pays in one tick.</summary>
    public Lane<Usd> Price { get; } = Lane.Output<Usd>();

    protected override void Start(in Tick tick, int i)
    {
        Clock.Start(tick, i, ClockDraw);
        HostId[i] = tick.PathUniform(IdDraw, i);
        PublishExpectations(tick, i, isHalted: false);
    }

    protected override void Step(in Tick tick, int i)
    {
        Vec remainingYears = tick.Years;
        var wasCompromised = IsRandomlyCompromised[i];
        for (var draw = 0; draw < HazardClock.MaxEvents; draw++)
        {
            // The host is in exactly one of three states: healthy, down or compromised.
            var recoveryRate = IsInOutage[i].ToIndicator() * (Tick.SecondsPerYear / p.OutageTime)
                + IsRandomlyCompromised[i].ToIndicator() * (Tick.SecondsPerYear / p.DetectionTime);
            var isHealthy = recoveryRate <= 0;
            var hazard = Vec.Select(isHealthy, p.OutageRate + p.TakeoverRate, recoveryRate);
            var fires = Clock.NextEvent(tick, i, draw, hazard, ref remainingYears, out var selector);
            if (fires.None)
            {
                break;
            }

            var isOutage = selector * hazard < p.OutageRate;
            IsInOutage[i] = Mask.Select(fires, isHealthy & isOutage, IsInOutage[i]);
            IsRandomlyCompromised[i] = Mask.Select(fires, isHealthy & !isOutage, IsRandomlyCompromised[i]);
            wasCompromised |= IsRandomlyCompromised[i];
        }

        IsUp[i] = !IsInOutage[i] & !Halted.IsOn(i);
        IsReportingFalseData[i] = (IsRandomlyCompromised[i] | Compromised.IsOn(i)) & IsUp[i];
        Condition.IsOperating[i] = IsUp[i];
        Condition.ServedShare[i] = (!IsReportingFalseData[i]).ToIndicator();
        HasReportedFalseData[i] = IsReportingFalseData[i] | (wasCompromised & !Halted.IsOn(i));
        IsAttacked[i] = IsUp[i] & Compromised.IsOn(i);
        PriceError[i] = IsReportingFalseData[i].ToIndicator() * p.PriceError;
        Price[i] = p.Fee * tick.Seconds;
        PublishExpectations(tick, i, Halted.IsOn(i));
    }

    /// <summary>Publishes the rates and shares from which dependent systems compute their expected losses.</summary>
    private void PublishExpectations(in Tick tick, int i, Mask isHalted)
    {
        var outages = _healthyShare * p.OutageRate;
        var takeovers = _healthyShare * p.TakeoverRate;
        FalseDataShare[i] = Vec.Where(!isHalted, takeovers * p.DetectionTime / Tick.SecondsPerYear);
        DownShare[i] = Vec.Select(isHalted, 1, outages * p.OutageTime / Tick.SecondsPerYear);
        Outages[i] = Vec.Select(isHalted, Vec.Where(!WasHalted[i], _healthyShare / tick.Years), outages);
        WasHalted[i] = isHalted;
    }
}
