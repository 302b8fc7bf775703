using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The interest of each reserve, and its borrowers' response to the rate.</summary>
/// <remarks>
/// <code>
/// borrow rate_a             = curve_a(utilisation_a)
/// change in debt_a per year = -rateElasticity * (borrow rate_a - externalRate) * debt_a, at most lendable_a
/// </code>
/// <para>
/// Credit lines do not respond. Reserves that are not material accrue once per hour, so that a long list of assets
/// costs little. The lender's own rates are the weighted means of the material reserves.
/// </para>
/// </remarks>
internal sealed class ReserveInterest(
    Loans.Parameters p, AssetReserves reserves, ReserveLosses losses, PriceFactors factors, LoanPool pool)
{
    private const double MinorPeriod = 3600;

    /// <summary>Largest share of a debt that is repaid in one step, which the review schedule relies on.</summary>
    private const double MaxRepaidShare = 0.5;

    /// <summary>Weight in dollars that keeps the mean rates defined without any debt.</summary>
    private const double MinWeight = 1e-30;

    private readonly ReserveSetup[] _minor = [.. reserves.Lent.Except(reserves.Material)];

    /// <summary>Accrues the interest of a tick.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="room">The amount that the lender as a whole may still lend.</param>
    /// <param name="isUp">The paths on which borrowers can act.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <returns>The largest relative change of any debt.</returns>
    public Vec Accrue(in Tick tick, Vec room, Mask isUp, int i)
    {
        var change = Accrue(reserves.Material, tick.Seconds, ref room, isUp, i);
        if (_minor.Length == 0)
        {
            return change;
        }

        var from = Math.Floor(tick.Start / MinorPeriod) * MinorPeriod;
        var end = tick.Start + tick.Seconds;
        var to = tick.IsLast ? end : Math.Floor(end / MinorPeriod) * MinorPeriod;
        return to > from ? Vec.Max(change, Accrue(_minor, to - from, ref room, isUp, i)) : change;
    }

    private Vec Accrue(ReserveSetup[] group, double seconds, ref Vec room, Mask isUp, int i)
    {
        var isMaterial = group == reserves.Material;
        var response = Vec.Where(isUp, p.RateElasticity * (seconds / Second.PerYear));
        var sums = default(Sums);
        for (var index = 0; index < group.Length; index++)
        {
            var reserve = group[index];
            var rules = reserve.Rules;
            var debt = reserves.GetAccruingDebt(reserve, i);
            var utilisation = reserves.GetUtilisation(reserve, i);
            var rate = rules.Borrow.At(utilisation);
            var supplyRate = reserves.GetSupplyRate(reserve, utilisation, rate, i);
            var growth = RateCurve.Growth(rate, seconds);
            ref var deposits = ref reserves.AssetDeposits[reserve.Asset, i];

            // Where losses are socialised, the protocol's share is a deposit like any other.
            var depositorShare = rules.BadDebt == BadDebtRule.Socialised ? 1 : 1 - rules.ReserveFactor;
            var earned = rules.Supply is null
                ? debt * growth * depositorShare
                : deposits * RateCurve.Growth(supplyRate, seconds);
            deposits += earned;
            sums.Earned += earned;
            sums.Interest += debt * growth;
            sums.Debt += debt + MinWeight;
            sums.BorrowRates += (debt + MinWeight) * rate;
            sums.Deposits += deposits + MinWeight;
            sums.SupplyRates += (deposits + MinWeight) * supplyRate;

            var wanted = Vec.Max(response * (p.ExternalRate - rate), -MaxRepaidShare);
            room -= Vec.Max(GrowDebts(reserve, growth, wanted, room, ref sums, i), 0);
            if (isMaterial)
            {
                reserves.Measures[index].ReserveRate[i] = rate;
            }

            if (rules.BadDebt == BadDebtRule.Retained)
            {
                losses.AccrueDeficit(reserve, growth, i);
            }
        }

        pool.AddCash(-sums.Lent, i);
        pool.Deposits[i] += sums.Earned;
        pool.Reserve[i] += sums.Interest - sums.Earned;
        if (isMaterial)
        {
            pool.BorrowRate[i] = sums.BorrowRates / sums.Debt;
            pool.SupplyRate[i] = sums.SupplyRates / sums.Deposits;
        }

        return sums.LargestChange;
    }

    /// <summary>Adds interest and the wanted share of new loans to the debts, and returns the amount lent.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec GrowDebts(ReserveSetup reserve, Vec growth, Vec wanted, Vec room, ref Sums sums, int i)
    {
        var asset = reserve.Asset;
        ref var debt = ref reserves.AssetDebt[asset, i];
        ref var ofCreditLines = ref reserves.CreditLineDebt[asset, i];
        ref var debtIndex = ref reserves.DebtIndex[asset, i];
        var responsive = Vec.Max(debt - ofCreditLines, 0);
        var lent = Vec.Min(wanted * responsive, Vec.Min(reserves.GetLendable(reserve, i), room));
        var change = growth + Vec.Where(responsive > 0, lent / responsive);
        var added = debt * growth + lent;
        var unlisted = reserve.UnlistedDebt * debtIndex * change;
        debt += added;
        debtIndex *= 1 + change;
        ofCreditLines *= 1 + growth;
        reserves.InterestIndex[asset, i] *= 1 + growth;
        reserves.AssetCash[asset, i] -= lent;
        reserves.UnlistedDebt[i] += unlisted;
        factors.Balances[reserve.Factor].Owed[i] += added - unlisted;
        sums.Lent += lent;
        sums.LargestChange = Vec.Max(sums.LargestChange, Vec.Max(Vec.Abs(change), growth));
        return lent;
    }

    /// <summary>Totals over a group of reserves. Rates are multiplied by the debt or the deposits.</summary>
    private struct Sums
    {
        public Vec Debt;
        public Vec Deposits;
        public Vec BorrowRates;
        public Vec SupplyRates;
        public Vec Interest;
        public Vec Earned;
        public Vec Lent;
        public Vec LargestChange;
    }
}
