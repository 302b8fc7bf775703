using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Defences.Parts;

namespace ScenarioGrid.Models.Defences;

/// <summary>Guardians that pause protocols when a price falls too fast or an oracle deviates from the market.</summary>
/// <remarks>
/// <para>
/// The average price is an exponential moving average with the half-life priceHalfLife. Either of these conditions
/// raises the alarm:
/// </para>
/// <code>
/// price &lt; average price * (1 - fall)
/// |ln(oracle price / market price)| &gt; deviation, while the oracle is valid
/// </code>
/// <para>
/// An alarm counts from the middle of its tick, and the pause starts at the boundary of ticks nearest to the decision.
/// It stops useful transactions as well as harmful ones, so a lender that is paused during a lasting fall liquidates
/// later and at worse prices. A halted oracle raises no alarm during the guardians' own pause, because an oracle that
/// they have paused would otherwise never be unpaused.
/// </para>
/// <para>Source: derived for this model. The defaults are assumed, not calibrated.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   lending: {kind: cdp-lending, oracle: feed, router: pool}
///   guard: {kind: pause-guard, market: eth, targets: [lending], fall: 20 %,
///     reaction: 15m}
/// </code></example>
[Component("pause-guard", Family.Defences)]
[RequiresAnySlot("market", "oracle")]
[RequiresAnySlot("targets", "freezes")]
[NeedsSlot("fall", "market", "no fall would raise the alarm", OffValue = 1)]
[NeedsSlot("deviation", "oracle", "no deviation would raise the alarm", OffValue = MaxDeviation)]
[Slot(
    "market",
    "Source of the price whose fall raises an alarm. A rise raises none. If this is an oracle, its lag delays the "
    + "alarm, and its errors can cause one.")]
[Slot(
    "oracle",
    "Oracle whose deviation from the market raises an alarm. A stale price raises one only once it deviates, and "
    + "an oracle that reverts raises none.")]
[DefiningMechanism("the pause after an alarm", "fall", "deviation", "hold")]
[MainParameters("fall", "reaction", "deviation", "hold", "priceHalfLife", "pauseCost", "regions")]
[MainMeasures("pauses", "isPaused", "guardCost")]
public sealed class PauseGuard(PauseGuard.Parameters p) : Component
{
    private const double MaxDeviation = 10;

    public sealed record Parameters
    {
        /// <summary>Fall in the price of <c>market</c> below its moving average that raises the alarm.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.001, 1)] public Quantity<Fraction> Fall { get; init; } = new(0.2);

        /// <summary>Half-life of past prices in the moving average.</summary>
        [DelaysLosses(Multiple = 4)]
        [Bounds(1, 31_536_000)] public Quantity<Second> PriceHalfLife { get; init; } = new(3600);

        /// <summary>Absolute log deviation of <c>oracle</c> from the market price that raises the alarm.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.001, MaxDeviation)] public Quantity<Number> Deviation { get; init; } = new(0.1);

        /// <summary>Guardians that respond to an alarm.</summary>
        public ResponderParameters Responders { get; init; } = new();
    }

    private double _updateWeight;

    /// <summary>Monitored price. It is constant if no market is connected.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price", fallback: 1);

    /// <summary>Log deviation of the oracle from the market price.</summary>
    public Lane<Number> OracleError { get; } = Lane.Input<Number>("oracle.error", fallback: 0);

    /// <summary>True while the oracle returns a price, and false while calls to it revert.</summary>
    public FlagLane OracleIsValid { get; } = FlagLane.Input("oracle.isValid", fallback: true);

    /// <summary>True while the oracle is halted.</summary>
    public FlagLane OracleIsHalted { get; } = FlagLane.Input("oracle.isHalted", fallback: false);

    /// <summary>Guardians.</summary>
    public Responders Responders { get; } = new(p.Responders);

    /// <summary>Moving average of the price.</summary>
    public Lane<UsdPerToken> AveragePrice { get; } = Lane.State<UsdPerToken>(1);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (p.Responders.Hold > 0)
        {
            yield return new(Math.Max(p.Responders.Hold / 4, blockSeconds), "a pause lasts for whole ticks");
        }

        yield return new(Math.Max(p.Responders.Reaction / 5, blockSeconds), "a pause starts at the nearest tick")
        {
            AppliesOnlyUnderStress = true,
        };
    }

    protected override void Start(in Tick tick, int i) => AveragePrice[i] = Price[i];

    protected override void BeginTick(in Tick tick)
    {
        _updateWeight = -LaneMath.Expm1(-LaneMath.Log(2) * tick.Seconds / p.PriceHalfLife);
        Responders.Begin(tick, alarmTime: tick.Start + 0.5 * tick.Seconds, lookAhead: 0.5 * tick.NextSeconds);
    }

    protected override void Step(in Tick tick, int i)
    {
        var isOwnHalt = OracleIsHalted[i] & Responders.IsPaused[i];
        var isDeviating = OracleIsValid[i] & !isOwnHalt & (Vec.Abs(OracleError[i]) > p.Deviation);
        var alarm = (Price[i] < (1 - p.Fall) * AveragePrice[i]) | isDeviating;
        AveragePrice[i] += _updateWeight * (Price[i] - AveragePrice[i]);

        Responders.Step(tick, i, alarm);
    }
}
