using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>When trading halts.</summary>
public sealed record BreakerParameters : PartParameters
{
    /// <summary>Log-move of the spot over the breaker's window that halts the venue; none is no breaker.</summary>
    [Bounds(0.0001, 5, AllowsNone = true)]
    public Quantity<Number> BreakerThreshold { get; init; } = new(Quantity.None);

    /// <summary>Window of the breaker.</summary>
    [Bounds(1, 604_800)] public Quantity<Second> BreakerWindow { get; init; } = new(300);

    /// <summary>How long the breaker halts the venue.</summary>
    [Bounds(1, 604_800)] public Quantity<Second> HaltTime { get; init; } = new(900);
}

/// <summary>Halts trading when the price has moved too far.</summary>
/// <remarks>
/// <code>
/// halts for haltTime when |ln spot(t)/spot(t - breakerWindow)| is above breakerThreshold
/// </code>
/// <para>It looks back over its window in whole ticks, on a grid of an eighth of it.</para>
/// </remarks>
public sealed class Breaker(BreakerParameters p) : Part
{
    // The grid has eight parts, and so nine ends.
    private const int References = 9;

    private double _limit;

    /// <summary>Seconds that the halt still lasts.</summary>
    public Lane<Second> HaltLeft { get; } = Lane.State<Second>();

    /// <summary>Spot at the last times of the grid.</summary>
    public Ring<UsdPerToken> Reference { get; } = new(p.BreakerThreshold.IsNone ? 1 : References, 1);

    /// <summary>Paths on which nothing is halted.</summary>
    public Mask IsOpen(int i) => HaltLeft[i] <= 0;

    /// <summary>Forgets all prices but this one.</summary>
    public void Start(int i, Vec price) => Reference.Fill(i, price);

    /// <summary>Works out which ends of the grid the tick passes.</summary>
    public void Begin(in Tick tick)
    {
        if (p.BreakerThreshold.IsNone)
        {
            return;
        }

        // Counted in whole ticks: seconds would round, and now and then miss an end.
        const double Parts = References - 1;
        var ticks = Math.Ceiling(p.BreakerWindow / tick.Seconds - 1e-9);
        Reference.Begin(Math.Floor(tick.Index * Parts / ticks), Math.Floor((tick.Index + 1) * Parts / ticks));
        _limit = LaneMath.Exp(p.BreakerThreshold);
    }

    /// <summary>Looks at the price at the end of a tick.</summary>
    public void Watch(in Tick tick, int i, Vec price, Vec market, Mask isUp)
    {
        if (p.BreakerThreshold.IsNone)
        {
            return;
        }

        var oldest = Reference[References - 1, i];
        var halted = HaltLeft[i] > 0;
        var moved = !halted & ((price > _limit * oldest) | (price * _limit < oldest)) & isUp;
        HaltLeft[i] = Vec.Max(Vec.Select(moved, p.HaltTime, HaltLeft[i] - tick.Seconds), 0);
        Reference.Open(i, price);

        // The halt is not answered by a second one when trading resumes at the market's price.
        Reference.Fill(i, market, halted | moved);
    }
}
