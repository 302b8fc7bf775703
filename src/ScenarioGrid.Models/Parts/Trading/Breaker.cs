namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>When trading halts.</summary>
public sealed record BreakerParameters : PartParameters
{
    /// <summary>Log-move of the spot over the breaker's window that halts the venue; 0 is no breaker.</summary>
    [Bounds(0, 5)] public Quantity<Number> BreakerThreshold { get; init; } = new(0);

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

    private double _first, _slot, _limit;

    /// <summary>Seconds that the halt still lasts.</summary>
    public Lane<Second> HaltLeft { get; } = Lane.State<Second>();

    /// <summary>Spot at the last times of the grid.</summary>
    public Lane<UsdPerToken> Reference { get; } =
        Lane.State<UsdPerToken>(1, p.BreakerThreshold > 0 ? References : 1);

    /// <summary>Paths on which nothing is halted.</summary>
    public Mask IsOpen(int i) => HaltLeft[i] <= 0;

    /// <summary>Forgets all prices but this one.</summary>
    public void Start(int i, Vec price)
    {
        for (var row = 0; row < Reference.Rows; row++)
        {
            Reference[row, i] = price;
        }
    }

    /// <summary>Works out which ends of the grid the tick passes.</summary>
    public void Begin(in Tick tick)
    {
        if (p.BreakerThreshold == 0)
        {
            return;
        }

        // Counted in whole ticks: seconds would round, and now and then miss an end.
        const double Parts = References - 1;
        var ticks = Math.Ceiling(p.BreakerWindow / tick.Seconds - 1e-9);
        _slot = Math.Floor((tick.Index + 1) * Parts / ticks);
        _first = Math.Max(Math.Floor(tick.Index * Parts / ticks), _slot - References);
        _limit = LaneMath.Exp(p.BreakerThreshold);
    }

    /// <summary>Looks at the price at the end of a tick.</summary>
    public void Watch(in Tick tick, int i, Vec price, Vec market, Mask isUp)
    {
        if (p.BreakerThreshold == 0)
        {
            return;
        }

        var oldest = Reference[(int)((_slot + 1) % References), i];
        var halted = HaltLeft[i] > 0;
        var moved = !halted & ((price > _limit * oldest) | (price * _limit < oldest)) & isUp;
        HaltLeft[i] = Vec.Max(Vec.Select(moved, p.HaltTime, HaltLeft[i] - tick.Seconds), 0);
        for (var row = _first + 1; row <= _slot; row++)
        {
            Reference[(int)(row % References), i] = price;
        }

        // The halt is not answered by a second one when trading resumes at the market's price.
        var reset = halted | moved;
        for (var row = 0; reset.Any && row < References; row++)
        {
            Reference[row, i] = Vec.Select(reset, market, Reference[row, i]);
        }
    }
}
