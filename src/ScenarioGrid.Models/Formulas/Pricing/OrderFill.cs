namespace ScenarioGrid.Models.Formulas.Pricing;

/// <summary>What became of an order: what a venue tells all senders, and what of theirs it is about.</summary>
/// <remarks>
/// <code>
/// share = min(filled / offered, 1)      0 where nothing is offered, 1 where all but rounding is filled
/// due   = flying - last order           behind a router, whose results come a tick later; else flying
/// </code>
/// <para>Every sender has the same share of his order filled, at the average price of all, so that together they have
/// what the venue took. Source: own derivation.</para>
/// </remarks>
public static class OrderFill
{
    /// <summary>Share of an order that counts as all of it: the rest is rounding.</summary>
    private const double Whole = 1 - 1e-9;

    /// <summary>Share of what is offered that was filled.</summary>
    /// <param name="filled">What the venue took, at least 0.</param>
    /// <param name="offered">What all senders together offered, at least 0.</param>
    public static Vec Share(Vec filled, Vec offered) =>
        Vec.Select(
            filled >= offered * Whole,
            (offered > 0).AsOne(),
            Vec.Where(offered > 0, filled / offered));

    /// <summary>What of a sender's open orders the share that he reads now is about.</summary>
    /// <param name="flying">His orders that are not settled.</param>
    /// <param name="last">The last one of them.</param>
    /// <param name="latency">Ticks until a result can be read.</param>
    public static Vec Due(Vec flying, Vec last, Vec latency) =>
        Vec.Max(flying - Vec.Where(latency >= 1.5, last), 0);

    /// <summary>Share of what was given that did not come back; 0 where nothing was given.</summary>
    public static Vec Shortfall(Vec given, Vec got) => Vec.Where(given > 0, Vec.Clamp(1 - got / given, 0, 1));
}
