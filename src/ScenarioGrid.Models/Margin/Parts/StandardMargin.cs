using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>
/// Rule-based option margin. Each leg is margined separately, and the total per expiry can be capped at that expiry's
/// maximum loss.
/// </summary>
/// <remarks>
/// <para>P is the price of the underlying:</para>
/// <code>
/// long option                its mark value
/// short option, initial      max(initialRate * P - out-of-the-money amount, minInitialRate * P)
/// short call, maintenance    maintenanceRate * P
/// short put, maintenance     maintenanceRate * max(P, mark value)
/// short put, initial         at least 1.05 * maintenance margin + 0.05 * mark value
/// cap per expiry             mark value + largest payout owed + unpaired scale * P * unpaired short calls
/// </code>
/// <para>
/// A short call is unpaired if no long call of the same expiry offsets it. The margin is the equity required in
/// addition to the cost of closing the positions. Source: the standard margin of the exchange Derive (v2-core).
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
    /// Computes the initial and maintenance margin of the positions in one expiry, at the listed marks. If
    /// <paramref name="offsetsSpreads"/> is true, the legs of a spread offset each other.
    /// </summary>
    public (Vec Initial, Vec Maintenance) Compute(
        ReadOnlySpan<DeriveOption> listed, Vec price, ReadOnlySpan<Holding> held, bool offsetsSpreads)
    {
        Vec initial = 0;
        Vec maintenance = 0;
        Vec value = 0;
        var netCalls = 0.0;
        foreach (var (contract, size) in held)
        {
            ref readonly var option = ref listed[contract];
            var (shortInitial, shortMaintenance) = ComputeShortMargin(option.Mark, option.Strike, price, option.Sign);
            var longValue = Math.Max(size, 0) * option.Mark;
            var shortSize = Math.Max(-size, 0);
            initial += longValue + shortSize * shortInitial;
            maintenance += longValue + shortSize * shortMaintenance;
            value += size * option.Mark;
            netCalls += option.Sign > 0 ? size : 0;
        }

        if (offsetsSpreads)
        {
            var maxLoss = value + MaxPayoutOwed(listed, held);
            initial = Vec.Min(initial, maxLoss + UnpairedInitialScale * Math.Max(-netCalls, 0) * price);
            maintenance = Vec.Min(maintenance, maxLoss + UnpairedMaintenanceScale * Math.Max(-netCalls, 0) * price);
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
    private static Vec MaxPayoutOwed(ReadOnlySpan<DeriveOption> listed, ReadOnlySpan<Holding> held)
    {
        Vec maxOwed = double.NegativeInfinity;
        for (var h = -1; h < held.Length; h++)
        {
            var price = h < 0 ? Vec.Zero : listed[held[h].Contract].Strike;
            var owed = Vec.Zero;
            foreach (var (contract, size) in held)
            {
                owed -= size * Vec.Max(listed[contract].Sign * (price - listed[contract].Strike), 0);
            }

            maxOwed = Vec.Max(maxOwed, owed);
        }

        return maxOwed;
    }
}
