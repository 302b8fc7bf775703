namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>What became of an order: what a venue tells all senders, and what each of them makes of it.</summary>
/// <remarks>
/// <code>
/// share = min(filled / offered, 1)      0 where nothing is offered, 1 where all but rounding is filled
/// given = order share                   and got at the average price
/// </code>
/// <para>Every sender has the same share of his order filled, at the average price of all, so that together they have
/// what the venue took. Source: own derivation.</para>
/// </remarks>
public static class OrderFill
{
    /// <summary>Share of an order that counts as all of it: the rest is rounding.</summary>
    private const double Whole = 1 - 1e-9;

    /// <summary>Share that was filled of what all senders together offered; both are at least 0.</summary>
    public static Vec Share(Vec filled, Vec offered) =>
        Vec.Select(
            filled >= offered * Whole,
            (offered > 0).AsOne(),
            Vec.Where(offered > 0, filled / offered));

    /// <summary>What a venue took of an order of tokens, or else of dollars, and what that brought.</summary>
    public static (Vec Given, Vec Got) Of(bool isSale, Vec order, Vec share, Vec price)
    {
        var given = order * share;
        return (given, isSale ? given * price : Vec.Where(given > 0, given / price));
    }

    /// <summary>Share of what was given that did not come back; 0 where nothing was given.</summary>
    public static Vec Shortfall(Vec given, Vec got) => Vec.Where(given > 0, Vec.Clamp(1 - got / given, 0, 1));
}
