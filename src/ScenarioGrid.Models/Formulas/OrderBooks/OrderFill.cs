namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>Pro-rata allocation of a venue's fills among the orders sent to it.</summary>
/// <remarks>
/// <code>
/// share       = min(filled / offered, 1)
/// amount paid = order * share
/// </code>
/// <para>The share is 0 if nothing is offered, and 1 if only a rounding error is unfilled.</para>
/// <para>
/// Every sender has the same share of its order filled at the same average price, so the senders' fills add up to the
/// venue's. Source: derived for this project.
/// </para>
/// </remarks>
internal static class OrderFill
{
    /// <summary>Filled share from which an order counts as complete. The remainder is rounding error.</summary>
    private const double CompleteShare = 1 - 1e-9;

    /// <summary>Returns the filled share of the total amount offered. Both amounts must be at least 0.</summary>
    public static Vec Share(Vec filled, Vec offered) =>
        Vec.Select(
            filled >= offered * CompleteShare,
            (offered > 0).ToIndicator(),
            Vec.Where(offered > 0, filled / offered));

    /// <summary>
    /// Returns the amounts paid and received for an order. A sale is sized in tokens and a purchase in dollars.
    /// </summary>
    public static (Vec Given, Vec Got) Compute(bool isSale, Vec order, Vec share, Vec price)
    {
        var given = order * share;
        return (given, isSale ? given * price : Vec.Where(given > 0, given / price));
    }

    /// <summary>
    /// Returns the share of the value paid that was not received in return, or 0 if nothing was paid.
    /// </summary>
    public static Vec Shortfall(Vec given, Vec got) => Vec.Where(given > 0, Vec.Clamp(1 - got / given, 0, 1));
}
