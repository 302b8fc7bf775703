using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Parts.Routes;

namespace ScenarioGrid.Models.Oracles;

/// <summary>The attack routes through a feed whose deviation band is wider than a lender's margin.</summary>
/// <remarks>
/// <para>
/// The attacker waits until the market is at the edge of the band, buys collateral, borrows against it and defaults.
/// With the band d and the lender's highest LTV, each dollar that can be borrowed gains:
/// </para>
/// <code>
/// the feed prices the collateral       1 - (1 - d) / LTV
/// the feed prices the borrowed asset   1 + d - 1 / LTV
/// </code>
/// </remarks>
internal static class BandRoutes
{
    /// <summary>Largest move within an hour for which an attacker can wait (assumed).</summary>
    private const double MaxHourlyMove = 0.1;

    private const string Note = "The attacker's fees and price impact are ignored, so the amount is an upper bound. "
        + "A narrower band or a lower LTV closes the route.";

    /// <summary>Returns a route for each lender that reads a feed, directly or through other oracles.</summary>
    /// <param name="self">The feed.</param>
    /// <param name="deviation">The relative move that triggers a push.</param>
    /// <param name="heartbeat">The longest time between pushes, in seconds.</param>
    public static IEnumerable<AttackRoute> List(IWiredInstance self, double deviation, double heartbeat)
    {
        // Frequent pushes keep the market from reaching the edge of a wide band.
        var band = Math.Min(deviation, MaxHourlyMove * Math.Sqrt(heartbeat / TimeSpan.SecondsPerHour));
        foreach (var (oracle, passThrough) in ManipulationRoutes.ListFollowers(self).Prepend(new(self, 1)))
        {
            var readers = EconomicRoutes.FindReaders(oracle);
            foreach (var lender in readers.Where(reader => reader.Kind.Family == Family.Lending))
            {
                if (GetGain(oracle, lender, band * passThrough) is > 0 and var gain)
                {
                    var needs = FormattableString.Invariant($"a market {100 * band:0.##} % away from the feed's price");
                    var route = new AttackRoute($"stale price at {lender.Name}", needs, gain, AnnualRate: null)
                    {
                        Cost = 0,
                        Note = Note,
                        Harms = [.. ManipulationRoutes.ListHarms(lender, gain)],
                    };
                    yield return route.WithInsurers(lender);
                }
            }
        }
    }

    private static double GetGain(IWiredInstance oracle, IWiredInstance lender, double band)
    {
        if (ManipulationRoutes.FindBook(lender) is { Pricing: not null } book)
        {
            return GetGain(BookReserves.Get(book), asset => ManipulationRoutes.Prices(oracle, lender, asset), band);
        }

        if (lender.Start() is not IPairLender { Loans: var loans })
        {
            // A plug-in's lender has no known cash, so its debt stands for the amount that can be borrowed.
            var stated = lender.FindValue("ltv") ?? lender.FindValue("liquidationThreshold");
            return stated > 0 ? lender.FindValue("debt") * (1 - (1 - band) / stated) ?? 0 : 0;
        }

        var ltv = loans.BorrowLimit[0][0];
        var pledgeable = loans.Caps.SupplyRoom[0][0] * loans.InitialPrice[0][0];
        return ltv > 0 ? Math.Min(loans.Caps.Lendable[0][0], pledgeable * ltv) * (1 - (1 - band) / ltv) : 0;
    }

    /// <summary>Returns the larger of the gains at the two edges of the band. Supply caps are ignored.</summary>
    private static double GetGain(BookReserves reserves, Func<BookAsset, bool> isPriced, double band)
    {
        double Borrow(Reserve debt, Func<double, double> getShare)
        {
            var collaterals = reserves.All
                .Where(pledged => isPriced(pledged.Asset) != isPriced(debt.Asset) && !pledged.Asset.IsFrozen);
            var ltv = collaterals.Select(pledged => reserves.GetMaxLtv(pledged.Index, debt.Index)).Append(0).Max();

            // Without a figure for the cash, all deposits may be lendable.
            var tokens = reserves.GetLendable(debt.Index);
            var lendable = (tokens < Quantity.None ? tokens : debt.Supplied) * debt.Asset.Price;
            return ltv > 0 ? lendable * Math.Max(getShare(ltv), 0) : 0;
        }

        var byIsPriced = reserves.All.ToLookup(reserve => isPriced(reserve.Asset));
        return Math.Max(
            byIsPriced[false].Sum(debt => Borrow(debt, ltv => 1 - (1 - band) / ltv)),
            byIsPriced[true].Sum(debt => Borrow(debt, ltv => 1 + band - 1 / ltv)));
    }
}
