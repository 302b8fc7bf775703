namespace ScenarioGrid.Models.Parts.Options;

/// <summary>
/// Rule-based option margin. Each leg is margined separately, and the total per expiry can be capped at that expiry's
/// maximum loss.
/// </summary>
/// <remarks>
/// <code>
/// long option    its mark value
/// short option   initial = max(initialRate - o, minInitialRate) P,   o: out-of-the-money amount divided by P
///                maintenance = maintenanceRate P, and for a put at least maintenanceRate times its value
///                a put's initial margin plus value is at least 1.05 times its maintenance margin plus value
/// expiry         at most value + max over x of the payout owed at price x + unpairedScale P (net short calls)
///                x: 0 and every strike
/// </code>
/// <para>
/// The margin is the equity required in addition to the cost of closing the positions. Source: Derive, standard manager
/// (v2-core).
/// </para>
/// </remarks>
/// <param name="InitialRate">Initial margin of a short at-the-money option, as a share of P.</param>
/// <param name="MinInitialRate">Minimum initial margin of a short option, as a share of P.</param>
/// <param name="MaintenanceRate">Maintenance margin of a short option, as a share of P.</param>
/// <param name="UnpairedInitialScale">Initial margin per unpaired short call, as a multiple of P.</param>
/// <param name="UnpairedMaintenanceScale">Maintenance margin per unpaired short call, as a multiple of P.</param>
internal sealed record StandardMargin(
    double InitialRate = 0.15,
    double MinInitialRate = 0.13,
    double MaintenanceRate = 0.09,
    double UnpairedInitialScale = 1.2,
    double UnpairedMaintenanceScale = 1.1)
{
    /// <summary>
    /// Computes the initial and maintenance margin of the positions in one expiry, at the book's marks. If
    /// <paramref name="offsetsSpreads"/> is true, the legs of a spread offset each other.
    /// </summary>
    public (Vec Initial, Vec Maintenance) Compute(
        OptionBook book, int i, Vec price, double[] held, int expiry, bool offsetsSpreads)
    {
        Vec initial = 0;
        Vec maintenance = 0;
        Vec value = 0;
        var netCalls = 0.0;
        for (var c = expiry * book.Strikes; c < (expiry + 1) * book.Strikes; c++)
        {
            var (shortInitial, shortMaintenance) = ComputeShortMargin(
                book.Mark[c, i], book.Strike[c, i], price, book.CallPutSign(c));
            var size = Math.Max(held[c], 0) * book.Mark[c, i];
            var sold = Math.Max(-held[c], 0);
            initial += size + sold * shortInitial;
            maintenance += size + sold * shortMaintenance;
            value += held[c] * book.Mark[c, i];
            netCalls += book.CallPutSign(c) > 0 ? held[c] : 0;
        }

        if (offsetsSpreads)
        {
            var worst = value + MaxPayoutOwed(book, i, held, expiry);
            initial = Vec.Min(initial, worst + UnpairedInitialScale * Math.Max(-netCalls, 0) * price);
            maintenance = Vec.Min(maintenance, worst + UnpairedMaintenanceScale * Math.Max(-netCalls, 0) * price);
        }

        return (initial, maintenance);
    }

    private (Vec Initial, Vec Maintenance) ComputeShortMargin(Vec mark, Vec strike, Vec price, double sign)
    {
        var initial = Vec.Max(InitialRate * price - Vec.Max(sign * (strike - price), 0), MinInitialRate * price);
        var isPut = sign < 0;
        var maintenance = MaintenanceRate * (isPut ? Vec.Max(price, mark) : price);
        return (isPut ? Vec.Max(initial, 1.05 * maintenance + 0.05 * mark) : initial, maintenance);
    }

    /// <summary>
    /// Returns the largest payout that the options of an expiry can owe, evaluated at a price of 0 and at every strike.
    /// A negative result means that they always pay the holder.
    /// </summary>
    private static Vec MaxPayoutOwed(OptionBook book, int i, double[] held, int expiry)
    {
        var start = expiry * book.Strikes;
        var end = (expiry + 1) * book.Strikes;
        Vec maxOwed = double.NegativeInfinity;
        for (var at = start - 1; at < end; at++)
        {
            var x = at < start ? Vec.Zero : book.Strike[at, i];
            var owed = Vec.Zero;
            for (var c = start; c < end; c++)
            {
                owed -= held[c] * Vec.Max(book.CallPutSign(c) * (x - book.Strike[c, i]), 0);
            }

            maxOwed = Vec.Max(maxOwed, owed);
        }

        return maxOwed;
    }
}
