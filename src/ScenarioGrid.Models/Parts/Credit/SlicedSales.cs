namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The trades that a sender plans in the course of a tick, between which the venue refills.</summary>
/// <remarks>
/// <para>
/// An amount q that is spread over m equal slices and starts at the displacement d moves the price in proportion to
/// 2 * d + q / m on average. The equivalent number of slices gives the whole order the same price impact:
/// </para>
/// <code>
/// slices = (sum of q)^2 / sum of q * (2 * d + q / m)
/// </code>
/// </remarks>
public struct SlicedSales
{
    /// <summary>Tokens of earlier ticks that the venue had not replaced at the start of this tick.</summary>
    public Vec Consumed;

    /// <summary>Change since then in the tokens that the venue has not replaced. It may be negative.</summary>
    public Vec Displacement;

    /// <summary>Total tokens traded.</summary>
    public Vec Total;

    private Vec _impact;

    /// <summary>Number of equal slices, each at full depth, that have the same price impact. It is at least 1.</summary>
    public readonly Vec Slices => Vec.Max(Vec.Where(_impact > 0, Total * Total / _impact), 1);

    /// <summary>Records a trade that is spread over a number of slices.</summary>
    public void Add(Vec tokens, Vec slices)
    {
        var slice = tokens / slices;
        _impact += tokens * (2 * Vec.Max(Displacement, 0) + slice);
        Total += tokens;
        Displacement += slice;
    }

    /// <summary>Lets the venue replace a share of the depth that has been taken.</summary>
    public void Refill(Vec share) => Displacement -= (Displacement + Consumed) * Vec.Min(share, 1);
}
