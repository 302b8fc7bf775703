using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Parameters of a circuit breaker.</summary>
public sealed record CircuitBreakerParameters : PartParameters
{
    /// <summary>
    /// Absolute log return of the spot price over the look-back window that triggers a trading halt. Use none to
    /// disable the circuit breaker.
    /// </summary>
    [Bounds(0.0001, 5, AllowsNone = true)]
    public Quantity<Number> BreakerThreshold { get; init; } = new(Quantity.None);

    /// <summary>Look-back window of the circuit breaker.</summary>
    [Bounds(1, 604_800)] public Quantity<Second> BreakerWindow { get; init; } = new(300);

    /// <summary>Duration of a trading halt.</summary>
    [Bounds(1, 604_800)] public Quantity<Second> HaltTime { get; init; } = new(900);
}

/// <summary>A circuit breaker that halts trading after a large price move.</summary>
/// <remarks>
/// <para>Trading halts for haltTime when this condition holds:</para>
/// <code>
/// |ln(spot(t) / spot(t - breakerWindow))| &gt; breakerThreshold
/// </code>
/// <para>The window is rounded up to whole ticks. Reference prices are sampled every eighth of the window.</para>
/// </remarks>
public sealed class CircuitBreaker(CircuitBreakerParameters p) : Part
{
    // Eight intervals have nine end points.
    private const int SampleCount = 9;

    private double _maxPriceRatio;

    /// <summary>Time remaining in the current halt.</summary>
    public Lane<Second> HaltTimeRemaining { get; } = Lane.State<Second>();

    /// <summary>Spot prices at the most recent sampling times.</summary>
    public RingBuffer<UsdPerToken> ReferencePrices { get; } = new(p.BreakerThreshold.IsNone ? 1 : SampleCount, 1);

    /// <summary>Returns the paths on which trading is not halted.</summary>
    public Mask AllowsTrading(int i) => HaltTimeRemaining[i] <= 0;

    /// <summary>Sets all reference prices to the given price.</summary>
    public void Start(int i, Vec price) => ReferencePrices.Fill(i, price);

    /// <summary>Determines which sampling times fall in this tick.</summary>
    public void Begin(in Tick tick)
    {
        if (p.BreakerThreshold.IsNone)
        {
            return;
        }

        // Count in whole ticks, because rounding errors in seconds would occasionally skip a sampling time.
        const double Intervals = SampleCount - 1;
        var windowTicks = Math.Ceiling(p.BreakerWindow / tick.Seconds - 1e-9);
        var previousSample = Math.Floor(tick.Index * Intervals / windowTicks);
        var currentSample = Math.Floor((tick.Index + 1) * Intervals / windowTicks);
        ReferencePrices.Begin(previousSample, currentSample);
        _maxPriceRatio = LaneMath.Exp(p.BreakerThreshold);
    }

    /// <summary>
    /// Checks the spot price <paramref name="price"/> at the end of a tick, and starts or counts down a halt. During a
    /// halt, the reference prices are reset to the market price <paramref name="market"/>.
    /// </summary>
    public void Observe(in Tick tick, int i, Vec price, Vec market, Mask isUp)
    {
        if (p.BreakerThreshold.IsNone)
        {
            return;
        }

        var oldest = ReferencePrices[SampleCount - 1, i];
        var halted = HaltTimeRemaining[i] > 0;
        var triggers = !halted & ((price > _maxPriceRatio * oldest) | (price * _maxPriceRatio < oldest)) & isUp;
        HaltTimeRemaining[i] = Vec.Max(Vec.Select(triggers, p.HaltTime, HaltTimeRemaining[i] - tick.Seconds), 0);
        ReferencePrices.Open(i, price);

        // Reset the references so that resuming at the market price does not trigger a second halt.
        ReferencePrices.Fill(i, market, halted | triggers);
    }
}
