namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The trades that a sender plans in the course of a tick, between which the venue refills.</summary>
/// <remarks>
/// <para>
/// An amount q that is spread over m equal slices and starts at the displacement d moves the venue to d + q / m. The
/// first slice of the whole order is the mean of these displacements, so it sets the mean limit price:
/// </para>
/// <code>
/// first slice = sum of q * (d + q / m) / sum of q
/// </code>
/// </remarks>
public struct SlicedSales
{
    /// <summary>Smallest share of the total in the first slice. It applies if all trades wait for a refill.</summary>
    private const double MinFirstShare = 1e-9;

    /// <summary>The total up to which an order has no slices. A smaller one would underflow in the division.</summary>
    private const double MinTotal = 1e-100;

    /// <summary>Tokens of earlier ticks that the venue had not replaced at the start of this tick.</summary>
    public Vec Consumed;

    /// <summary>Change since then in the tokens that the venue has not replaced. It may be negative.</summary>
    public Vec Displacement;

    /// <summary>Total tokens traded.</summary>
    public Vec Total;

    private Vec _impact;

    /// <summary>The total divided by the first slice. It is at least 1, or 0 without a trade.</summary>
    public readonly Vec Slices
    {
        get
        {
            var firstShare = _impact / Total / Total;
            return Vec.Where(Total > MinTotal, 1 / Vec.Clamp(firstShare, MinFirstShare, 1));
        }
    }

    /// <summary>Records a trade that is spread over a number of slices.</summary>
    public void Add(Vec tokens, Vec slices)
    {
        var slice = tokens / slices;
        _impact += tokens * (Displacement + slice);
        Total += tokens;
        Displacement += slice;
    }

    /// <summary>Lets the venue replace a share of the depth that has been taken.</summary>
    public void Refill(Vec share) => Displacement -= (Displacement + Consumed) * Vec.Min(share, 1);
}
