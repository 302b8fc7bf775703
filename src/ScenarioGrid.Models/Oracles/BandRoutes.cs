using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Margin;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Models.Oracles;

/// <summary>The attack routes through a feed whose deviation band is wider than a lender's margin.</summary>
/// <remarks>
/// <para>
/// The attacker waits until the market is at the edge of the band, buys collateral, borrows against it and defaults.
/// The feeds of the collateral and of the borrowed asset have the bands c and b. With the lender's highest LTV, each
/// dollar that can be borrowed gains:
/// </para>
/// <code>
/// 1 + b - (1 - c) / LTV
/// </code>
/// </remarks>
internal static class BandRoutes
{
    /// <summary>Largest move within an hour for which an attacker can wait (assumed).</summary>
    private const double MaxHourlyMove = 0.1;

    private const string Note = "The attacker's fees and price impact are ignored, so the amount is an upper bound. "
        + "A narrower band or a lower LTV closes the route.";

    private const string Unread = "A lender has no parameter 'ltv' or 'liquidationThreshold', so it may lend the whole "
        + "value of the collateral.";

    /// <summary>Returns one route for all lenders at which a feed has the widest band that can be used.</summary>
    public static IEnumerable<AttackRoute> List(IWiredInstance self)
    {
        var byLender = FindLenders(self).Select(lender => ListLoans(lender).Where(loan => loan.Gain != 0).ToList())
            .Where(own => own.MaxBy(loan => loan.Widest.Width)?.Widest.Feed == self.Name);
        if (byLender.SelectMany(own => own).ToList() is not [_, ..] loans)
        {
            yield break;
        }

        var width = loans.Max(loan => loan.Widest.Width);
        var needs = FormattableString.Invariant($"a market {100 * width:0.##} % away from the feed's price");
        var gain = loans.Exists(loan => loan.Gain is null) ? null : loans.Sum(loan => loan.Gain);
        var isRead = loans.TrueForAll(loan => loan.Ltv is not null);
        var name = $"stale price {ManipulationRoutes.NameReaders(loans.Select(loan => loan.Lender))}";
        yield return new AttackRoute(name, needs, isRead ? gain : null, AnnualRate: null)
        {
            MaxTakes = isRead ? null : gain,
            Cost = 0,
            Note = isRead ? Note : Unread,
        };
    }

    /// <summary>Returns the lenders and exchanges whose collateral a feed prices, also through other oracles.
    /// </summary>
    private static IEnumerable<IWiredInstance> FindLenders(IWiredInstance feed)
    {
        List<IWiredInstance> found = [feed];
        for (var next = 0; next < found.Count; next++)
        {
            if (IsOracle(found[next]))
            {
                found.AddRange([.. EconomicRoutes.FindReaders(found[next]).Except(found)]);
            }
        }

        bool TakesTokens(IWiredInstance reader) => reader.GetTargets(Slots.CollateralOracle).Any(found.Contains);
        return found.Where(reader => reader.Kind.Family == Family.Lending || TakesTokens(reader));
    }

    private static bool IsOracle(IWiredInstance instance) => instance.Kind.Family == Family.Oracles;

    private static IEnumerable<IWiredInstance> ListOracles(IWiredInstance reader) =>
        reader.Kind.Slots.SelectMany(slot => reader.GetTargets(slot.Name)).Where(IsOracle);

    private static Band FindWidest(IEnumerable<IWiredInstance> oracles, params string[] readers) =>
        oracles.Select(oracle => FindBand(oracle, readers)).Append(Band.None)
            .MaxBy(band => Math.Max(band.Width, band.Above))!;

    /// <summary>Returns how far an oracle can stay behind the market, and the feed that decides that.</summary>
    /// <param name="oracle">The oracle.</param>
    /// <param name="readers">The oracles on the way from the lender, which a cycle would lead back to.</param>
    private static Band FindBand(IWiredInstance oracle, string[] readers)
    {
        if (readers.Contains(oracle.Name))
        {
            return Band.None;
        }

        string[] path = [.. readers, oracle.Name];
        var sources = oracle.Parameters is CompositeOracle.Parameters composite
            ? PushedReaders.ListLiveSources(oracle, composite)
            : [];
        switch (oracle.Parameters)
        {
            case PushFeed.Parameters feed:
                // Frequent pushes keep the market from reaching the edge of a wide band.
                var reach = MaxHourlyMove * Math.Sqrt(feed.Heartbeat / TimeSpan.SecondsPerHour);
                return new Band(oracle.Name, Math.Min(feed.Deviation, reach));
            case CompositeOracle.Parameters { Rule: CompositeOracle.Rule.Median } when sources.Count > 0:
                // The median of an even number of sources is the mean of the middle two.
                var bands = sources.Select(source => FindBand(source, path)).OrderBy(band => band.Width).ToList();
                var upper = bands[bands.Count / 2];
                return upper with { Width = (upper.Width + bands[(bands.Count - 1) / 2].Width) / 2 };
            case CompositeOracle.Parameters:
                return FindWidest(sources.Take(1), path);
            case FixedPriceOracle.Parameters { Price.IsNone: false }
                or ExchangeRateOracle.Parameters { ExchangeRate.IsNone: false }:
                return AddPremium(oracle, FindWidest(ListOracles(oracle), path));
            default:
                // An oracle of any other kind, including a plug-in's, is assumed to pass on the whole distance.
                return FindWidest(ListOracles(oracle), path);
        }
    }

    /// <summary>Widens a band by the distance at which an oracle that ignores its market starts from it.</summary>
    private static Band AddPremium(IWiredInstance oracle, Band underlying)
    {
        var marketShare = oracle.Start() switch
        {
            FixedPriceOracle started => started.MarketPrice[0][0] / started.OracleAnswer.Price[0][0],
            ExchangeRateOracle started => started.MarketPrice[0][0] / started.OracleAnswer.Price[0][0],
            _ => 1,
        };
        var feed = Math.Abs(1 - marketShare) > underlying.Width ? oracle.Name : underlying.Feed;
        return new Band(feed, 1 - Math.Min(marketShare, 1) * (1 - underlying.Width))
        {
            Excess = Math.Max(marketShare, 1) * (1 + underlying.Above) - 1,
        };
    }

    private static IEnumerable<Loan> ListLoans(IWiredInstance lender)
    {
        if (ManipulationRoutes.FindBook(lender) is { Pricing: not null } book)
        {
            return ListLoans(lender, BookReserves.Get(book));
        }

        var oracles = lender.GetTargets(Slots.CollateralOracle);
        var band = FindWidest(oracles.Count > 0 ? oracles : ListOracles(lender));
        var started = lender.Start();
        if (started is IClearingHouseOwner { ClearingHouse.CollateralPledges: var pledges })
        {
            var limit = pledges.BorrowLimit[0][0];
            var supported = pledges.SupplyRoom[0][0] * pledges.PledgePrice[0][0] * limit;
            return [new Loan(lender, Math.Min(pledges.Lendable[0][0], supported), limit, band, Band.None)];
        }

        if (started is not IPairLender { Loans: var loans })
        {
            // A plug-in's lender has no known cash, so its debt stands for the amount that can be borrowed.
            var stated = lender.FindValue("ltv") ?? lender.FindValue("liquidationThreshold");
            var debt = lender.FindValue("debt") ?? started?.GetExposure(loss: null, horizon: 0);
            return [new Loan(lender, debt, stated, band, Band.None)];
        }

        var ltv = loans.BorrowLimit[0][0];
        var pledgeable = loans.Caps.SupplyRoom[0][0] * loans.InitialPrice[0][0];
        return [new Loan(lender, Math.Min(loans.Caps.Lendable[0][0], pledgeable * ltv), ltv, band, Band.None)];
    }

    /// <summary>Returns the most profitable loan of each asset. Supply caps are ignored.</summary>
    private static IEnumerable<Loan> ListLoans(IWiredInstance lender, BookReserves reserves)
    {
        var bands = reserves.All.ToDictionary(
            reserve => reserve.Index,
            reserve => FindWidest(lender.GetTargets($"{FactorPricing.OraclesKey}.{reserve.Asset.Factor}")));
        foreach (var debt in reserves.All)
        {
            // Without a figure for the cash, all deposits may be lendable.
            var tokens = reserves.GetLendable(debt.Index);
            var lendable = (tokens < Quantity.None ? tokens : debt.Supplied) * debt.Asset.Price;

            // An error cancels if one feed prices both assets.
            var loans =
                from pledged in reserves.All
                where !pledged.Asset.IsFrozen && bands[pledged.Index].Feed != bands[debt.Index].Feed
                let ltv = reserves.GetMaxLtv(pledged.Index, debt.Index)
                select new Loan(lender, lendable, ltv, bands[pledged.Index], bands[debt.Index]);
            if (loans.MaxBy(loan => loan.Gain) is { } best)
            {
                yield return best;
            }
        }
    }

    /// <summary>The share by which the market can differ from an oracle, and the feed that allows it.</summary>
    private sealed record Band(string? Feed, double Width)
    {
        public static Band None { get; } = new(Feed: null, Width: 0);

        /// <summary>The share by which the market can be above the oracle, if that differs from the width.</summary>
        public double? Excess { get; init; }

        public double Above => Excess ?? Width;
    }

    /// <summary>A loan of all the dollars that can be borrowed, at the edges of both bands. Null is unknown.</summary>
    private sealed record Loan(IWiredInstance Lender, double? Amount, double? Ltv, Band Collateral, Band Debt)
    {
        public double? Gain => Margin > 0 ? Amount * Margin : 0;

        private double Margin => Ltv == 0 ? 0 : 1 + Debt.Above - (1 - Collateral.Width) / (Ltv ?? 1);

        public Band Widest => Debt.Above > Collateral.Width ? Debt with { Width = Debt.Above } : Collateral;
    }
}
