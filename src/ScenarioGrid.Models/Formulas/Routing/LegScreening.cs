namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>The trades that the venues of a split offer. Here w = 1 / sqrt(marginal output per input).</summary>
internal interface IVenueOffers
{
    /// <summary>Returns the marginal output per input before the trade, or 0 where the venue is not usable.</summary>
    Vec Price(int venue);

    /// <summary>Returns the input that a venue accepts until its marginal price reaches w, and its output.</summary>
    (Vec Input, Vec Output) TradeUntil(int venue, Vec w);
}

/// <summary>The choice of the venues that are worth their gas, for a split among many venues.</summary>
/// <remarks>
/// <para>
/// Dropping one leg at a time takes time in proportion to the square of the venues. Instead, a bisection finds the
/// marginal price mu at which the worthwhile venues just absorb the order:
/// </para>
/// <code>
/// surplus    = output - mu * input           of the trade that moves the venue to mu
/// worthwhile = surplus &gt;= gas
/// </code>
/// <para>
/// Of the venues that become worthwhile exactly at mu, only as many as the order needs are kept. This is the Lagrangian
/// relaxation of the fixed costs, so the net output is within the gas of one leg of the optimum.
/// </para>
/// </remarks>
internal static class LegScreening
{
    /// <summary>The most venues of a split that is not screened. It also bounds the legs dropped one by one.</summary>
    public const int FewVenues = 32;

    /// <summary>The ratio of the highest w of the search to the lowest. Prices fall by its square.</summary>
    private const double SearchRange = 1e6;

    private const int Bisections = 36;

    /// <summary>Removes the venues that are not worth their gas, unless there are few or none would remain.</summary>
    /// <param name="venues">The venues.</param>
    /// <param name="usable">1 where a venue can be used, else 0.</param>
    /// <param name="order">Input to split, at least 0.</param>
    /// <param name="gas">Cost of the leg to each venue, in units of the output, or one cost for all.</param>
    public static void Apply<TVenues>(TVenues venues, Span<Vec> usable, Vec order, ReadOnlySpan<Vec> gas)
        where TVenues : IVenueOffers, allows ref struct
    {
        if (usable.Length <= FewVenues)
        {
            return;
        }

        var bestPrice = Vec.Zero;
        for (var v = 0; v < usable.Length; v++)
        {
            bestPrice = Vec.Max(bestPrice, Vec.Where(usable[v] > 0, venues.Price(v)));
        }

        var low = 1 / Vec.Sqrt(bestPrice);
        var high = low * SearchRange;
        for (var step = 0; step < Bisections; step++)
        {
            var middle = Vec.Sqrt(low * high);
            var isEnough = GetTotalInput(venues, usable, middle, gas) >= order;
            low = Vec.Select(isEnough, low, middle);
            high = Vec.Select(isEnough, middle, high);
        }

        var applies = (order > 0) & (GetTotalInput(venues, usable, high, gas) > 0);
        var missing = order - GetTotalInput(venues, usable, low, gas);
        for (var v = 0; v < usable.Length; v++)
        {
            var isCertain = GetWorthwhileInput(venues, v, low, gas) > 0;
            var isNeeded = (usable[v] > 0) & !isCertain & (missing > 0);
            var added = Vec.Where(isNeeded, GetWorthwhileInput(venues, v, high, gas));
            missing -= added;
            usable[v] = Vec.Where(!applies | isCertain | (added > 0), usable[v]);
        }
    }

    private static Vec GetTotalInput<TVenues>(TVenues venues, ReadOnlySpan<Vec> usable, Vec w, ReadOnlySpan<Vec> gas)
        where TVenues : IVenueOffers, allows ref struct
    {
        var total = Vec.Zero;
        for (var v = 0; v < usable.Length; v++)
        {
            total += Vec.Where(usable[v] > 0, GetWorthwhileInput(venues, v, w, gas));
        }

        return total;
    }

    private static Vec GetWorthwhileInput<TVenues>(TVenues venues, int venue, Vec w, ReadOnlySpan<Vec> gas)
        where TVenues : IVenueOffers, allows ref struct
    {
        var (input, output) = venues.TradeUntil(venue, w);
        return Vec.Where(output - input / (w * w) >= gas[gas.Length == 1 ? 0 : venue], input);
    }
}
