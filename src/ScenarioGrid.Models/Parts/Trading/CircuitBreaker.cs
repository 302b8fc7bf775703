using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Parameters of a circuit breaker.</summary>
public sealed record CircuitBreakerParameters : PartParameters
{
    /// <summary>
    /// Absolute log return of the spot price over the look-back window that triggers a trading halt. Use none to
    /// disable the circuit breaker.
    /// </summary>
    [Bounds(0.0001, 5, AllowsNone = true)] [RiskTerm(Looser.Neither)]
    public Quantity<Number> BreakerThreshold { get; init; } = new(Quantity.None);

    /// <summary>Look-back window of the circuit breaker.</summary>
    [DelaysNoLosses]
    [Bounds(1, 604_800)] public Quantity<Second> BreakerWindow { get; init; } = new(300);

    /// <summary>Duration of a trading halt.</summary>
    [DelaysLosses]
    [Bounds(1, 604_800)] public Quantity<Second> HaltTime { get; init; } = new(900);
}

/// <summary>A circuit breaker that halts trading after a large price move.</summary>
/// <remarks>
/// <para>Trading halts for haltTime when this condition holds:</para>
/// <code>
/// |ln(spot(t) / spot(t - breakerWindow))| &gt; breakerThreshold
/// </code>
/// <para>
/// Reference prices are sampled every eighth of the window, and interpolated between ticks. In a tick that is longer
/// than the window, the reference is the price at its start.
/// </para>
/// </remarks>
public sealed class CircuitBreaker(CircuitBreakerParameters p) : Part
{
    // Eight intervals have nine end points.
    private const int SampleCount = 9;

    private double _maxPriceRatio;
    private double _lastSample;

    /// <summary>Time remaining in the current halt.</summary>
    public Lane<Second> HaltTimeRemaining { get; } = Lane.State<Second>();

    /// <summary>Spot prices at the most recent sampling times.</summary>
    public RingBuffer<UsdPerToken> ReferencePrices { get; } = new(p.BreakerThreshold.IsNone ? 1 : SampleCount, 1);

    /// <summary>Spot prices at the ends of the ticks that contain the sampling times.</summary>
    public RingBuffer<UsdPerToken> ClosingPrices { get; } = new(p.BreakerThreshold.IsNone ? 1 : SampleCount, 1);

    /// <summary>Time from each sampling time to the end of its tick.</summary>
    public RingBuffer<Second> ClosingDelays { get; } = new(p.BreakerThreshold.IsNone ? 1 : SampleCount);

    /// <summary>Price from which the current tick started.</summary>
    public Lane<UsdPerToken> LastObservedPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Time for which the circuit breaker can keep reacting to a price move, in seconds.</summary>
    public double ResponseTime => p.BreakerThreshold.IsNone ? 0 : p.BreakerWindow + p.HaltTime;

    private double SampleInterval => p.BreakerWindow / (SampleCount - 1);

    /// <summary>Returns the limit on the length of a tick, or null if the circuit breaker is disabled.</summary>
    public TickLimit? GetTickLimit(double blockSeconds) => p.BreakerThreshold.IsNone ? null : new TickLimit(
        Math.Max(Math.Min(p.BreakerWindow, p.HaltTime) / (SampleCount - 1), blockSeconds),
        "its circuit breaker checks the price and ends a halt only between ticks");

    /// <summary>Returns the paths on which trading is not halted.</summary>
    public Mask AllowsTrading(int i) => HaltTimeRemaining[i] <= 0;

    /// <summary>Sets all reference prices to the given price.</summary>
    public void Start(int i, Vec price)
    {
        ReferencePrices.Fill(i, price);
        ClosingPrices.Fill(i, price);
        LastObservedPrice[i] = price;
    }

    /// <summary>Determines which sampling times fall in this tick.</summary>
    public void Begin(in Tick tick)
    {
        if (p.BreakerThreshold.IsNone)
        {
            return;
        }

        // The tolerance keeps rounding errors from moving a sampling time into the next tick.
        const double Tolerance = 1e-9;
        _lastSample = Math.Floor(tick.End / SampleInterval + Tolerance);
        var previousSample = Math.Floor(tick.Start / SampleInterval + Tolerance);
        ReferencePrices.Begin(previousSample, _lastSample);
        ClosingPrices.Begin(previousSample, _lastSample);
        ClosingDelays.Begin(previousSample, _lastSample);
        _maxPriceRatio = LaneMath.Exp(p.BreakerThreshold);
    }

    /// <summary>
    /// Checks the spot price <paramref name="price"/> at the end of a tick, and starts or counts down a halt. During a
    /// halt, the reference prices are reset to the market price <paramref name="market"/>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Observe(in Tick tick, int i, Vec price, Vec market, Mask isUp)
    {
        if (!p.BreakerThreshold.IsNone)
        {
            CheckPrice(tick, i, price, market, isUp);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void CheckPrice(in Tick tick, int i, Vec price, Vec market, Mask isUp)
    {
        RecordSamples(tick, i, price);
        var oldest = tick.Seconds >= p.BreakerWindow ? LastObservedPrice[i] : GetPriceAtWindowStart(tick, i);
        var halted = HaltTimeRemaining[i] > 0;
        var triggers = !halted & ((price > _maxPriceRatio * oldest) | (price * _maxPriceRatio < oldest)) & isUp;
        HaltTimeRemaining[i] = Vec.Max(Vec.Select(triggers, p.HaltTime, HaltTimeRemaining[i] - tick.Seconds), 0);

        // Reset the references so that resuming at the market price does not trigger a second halt.
        ReferencePrices.Fill(i, market, halted | triggers);
        ClosingPrices.Fill(i, market, halted | triggers);
        LastObservedPrice[i] = Vec.Select(halted | triggers, market, price);
    }

    private void RecordSamples(in Tick tick, int i, Vec price)
    {
        for (var age = 0; age < ReferencePrices.OpenedCount; age++)
        {
            var delay = Math.Clamp(tick.End - (_lastSample - age) * SampleInterval, 0, tick.Seconds);
            ReferencePrices[age, i] = price + (LastObservedPrice[i] - price) * (delay / tick.Seconds);
            ClosingPrices[age, i] = price;
            ClosingDelays[age, i] = delay;
        }
    }

    /// <summary>Interpolates between the oldest sample and the end of its tick.</summary>
    private Vec GetPriceAtWindowStart(in Tick tick, int i)
    {
        const int Oldest = SampleCount - 1;
        var sinceSample = Math.Max(tick.End - _lastSample * SampleInterval, 0);
        var delay = ClosingDelays[Oldest, i];
        var weight = Vec.Select(delay > sinceSample, sinceSample / delay, 1);
        return ReferencePrices[Oldest, i] + (ClosingPrices[Oldest, i] - ReferencePrices[Oldest, i]) * weight;
    }
}
