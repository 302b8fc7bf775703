namespace ScenarioGrid.Models.Parts.Options;

/// <summary>Margin of options by rules: every leg on its own, but never more than an expiry can cost.</summary>
/// <remarks>
/// <code>
/// long option    what it is worth
/// short option   initial = max(first - o, least) P,   o: how far it is out of the money, over P
///                maintenance = kept P;   of a put at least kept times its value, and initial 1.05 of all that
/// expiry         at most value + max over x of what its options owe at x + beyond P (calls short - calls long)
///                x: 0 and every strike
/// </code>
/// <para>What an account needs beside the money that closes its positions. Source: Derive, standard manager
/// (v2-core).</para>
/// </remarks>
/// <param name="First">Initial margin of a short option at the money, over P.</param>
/// <param name="Least">The least that it is.</param>
/// <param name="Kept">Maintenance margin.</param>
/// <param name="FirstBeyond">Fall of a short call that nothing covers, above the last strike, initial.</param>
/// <param name="KeptBeyond">The same for the maintenance margin.</param>
public sealed record StandardMargin(
    double First = 0.15, double Least = 0.13, double Kept = 0.09, double FirstBeyond = 1.2, double KeptBeyond = 1.1)
{
    /// <summary>Both margins of the contracts that somebody holds of an expiry, at the marks of the book; legs protect
    /// each other where it sees spreads.</summary>
    public (Vec Initial, Vec Maintenance) Of(
        OptionBook book, int i, Vec price, double[] held, int expiry, bool seesSpreads)
    {
        Vec initial = 0, maintenance = 0, value = 0;
        var netCalls = 0.0;
        for (var c = expiry * book.Strikes; c < (expiry + 1) * book.Strikes; c++)
        {
            var (first, kept) = Short(book.Mark[c, i], book.Strike[c, i], price, book.Sign(c));
            var (size, sold) = (Math.Max(held[c], 0) * book.Mark[c, i], Math.Max(-held[c], 0));
            initial += size + sold * first;
            maintenance += size + sold * kept;
            value += held[c] * book.Mark[c, i];
            netCalls += book.Sign(c) > 0 ? held[c] : 0;
        }

        if (seesSpreads)
        {
            var worst = value + Owed(book, i, held, expiry);
            initial = Vec.Min(initial, worst + FirstBeyond * Math.Max(-netCalls, 0) * price);
            maintenance = Vec.Min(maintenance, worst + KeptBeyond * Math.Max(-netCalls, 0) * price);
        }

        return (initial, maintenance);
    }

    private (Vec Initial, Vec Maintenance) Short(Vec mark, Vec strike, Vec price, double sign)
    {
        var initial = Vec.Max(First * price - Vec.Max(sign * (strike - price), 0), Least * price);
        var isPut = sign < 0;
        var maintenance = Kept * (isPut ? Vec.Max(price, mark) : price);
        return (isPut ? Vec.Max(initial, 1.05 * maintenance + 0.05 * mark) : initial, maintenance);
    }

    /// <summary>What the options of an expiry owe at most, at a price of 0 or at a strike; below 0 they pay.</summary>
    private static Vec Owed(OptionBook book, int i, double[] held, int expiry)
    {
        var (start, end) = (expiry * book.Strikes, (expiry + 1) * book.Strikes);
        Vec most = double.NegativeInfinity;
        for (var at = start - 1; at < end; at++)
        {
            var (x, owed) = (at < start ? Vec.Zero : book.Strike[at, i], Vec.Zero);
            for (var c = start; c < end; c++)
            {
                owed -= held[c] * Vec.Max(book.Sign(c) * (x - book.Strike[c, i]), 0);
            }

            most = Vec.Max(most, owed);
        }

        return most;
    }
}
