using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The balance sheet of each asset's reserve. Amounts are in dollars at the book's prices.</summary>
/// <remarks>
/// <code>
/// cash_a          = initial cash_a + deposited_a - paid out_a + repaid_a - lent_a
/// utilisation_a   = debt_a / (debt_a + cash_a)
/// lendable_a      = min(cash_a, borrowCap_a * borrowCapMultiple - debt_a), or 0 while the reserve is frozen
/// </code>
/// <para>Attackers can also borrow what vaults can move in. It becomes a deposit when they do.</para>
/// <para>The lender's own cash, deposits and utilisation are those of all reserves that lend.</para>
/// <para>Source: aave-v3-origin, ReserveLogic.sol, ValidationLogic.sol and LiquidationLogic.sol.</para>
/// </remarks>
/// <param name="list">The material reserves.</param>
/// <param name="setups">The reserve of each asset.</param>
/// <param name="pool">The lender's totals.</param>
/// <param name="caps">The stress input that scales all borrow caps.</param>
/// <param name="frozen">The guardian's switch.</param>
internal sealed class AssetReserves(
    ReserveList list, ReserveSetup[] setups, LoanPool pool, Caps caps, Lane<Fraction> frozen) : Part
{
    /// <summary>The measures of the reserves in <see cref="Material"/>.</summary>
    public PartMap<ReserveMeasures> Measures { get; } = new(list.GetKeys(list.Material), _ => new ReserveMeasures())
    {
        Labels = [.. list.Material.Select(asset => list.Configured.All[asset].Asset.Name)],
    };

    /// <summary>Amount that each reserve holds.</summary>
    public Lane<Usd> AssetCash { get; } = Lane.State<Usd>(0, setups.Length);

    /// <summary>Amount that attackers can still have vaults move into each reserve.</summary>
    public Lane<Usd> AssetReallocatable { get; } = Lane.State<Usd>(0, setups.Length);

    /// <summary>All open loans of each asset, including interest.</summary>
    public Lane<Usd> AssetDebt { get; } = Lane.State<Usd>(0, setups.Length);

    /// <summary>The part of each asset's debt that attackers and locked-in depositors owe.</summary>
    public Lane<Usd> CreditLineDebt { get; } = Lane.State<Usd>(0, setups.Length);

    /// <summary>Amount owed to the depositors of each asset.</summary>
    public Lane<Usd> AssetDeposits { get; } = Lane.State<Usd>(0, setups.Length);

    /// <summary>The part of each asset's deposits that backs loans.</summary>
    public Lane<Usd> AssetCollateral { get; } = Lane.State<Usd>(0, setups.Length);

    /// <summary>Realised bad debt in each asset that no fund has covered.</summary>
    public Lane<Usd> AssetDeficit { get; } = Lane.State<Usd>(0, setups.Length);

    /// <summary>Growth factor of the accounts' debts in each asset, from interest and their response to it.</summary>
    public Lane<Number> DebtIndex { get; } = Lane.State<Number>(1, setups.Length);

    /// <summary>Growth factor of debts in each asset from interest alone, which applies to credit lines.</summary>
    public Lane<Number> InterestIndex { get; } = Lane.State<Number>(1, setups.Length);

    /// <summary>Debt of the accounts that the book omits, in all assets.</summary>
    public Lane<Usd> UnlistedDebt { get; } = Lane.State<Usd>(setups.Sum(reserve => reserve.UnlistedDebt));

    /// <summary>The reserve of each asset.</summary>
    internal ReserveSetup[] All => setups;

    /// <summary>The reserves that lend.</summary>
    internal ReserveSetup[] Lent { get; } = Array.FindAll(setups, reserve => reserve.IsLent);

    /// <summary>The reserves that have measures.</summary>
    internal ReserveSetup[] Material { get; } = Array.ConvertAll(list.Material, asset => setups[asset]);

    /// <summary>Starts the reserves and the lender's totals.</summary>
    public void Start(int i)
    {
        var cash = 0.0;
        var debt = 0.0;
        foreach (var reserve in setups)
        {
            AssetCash[reserve.Asset, i] = reserve.Cash;
            AssetReallocatable[reserve.Asset, i] = reserve.Reallocatable;
            AssetDebt[reserve.Asset, i] = reserve.Debt;
            AssetDeposits[reserve.Asset, i] = reserve.Deposits;
            AssetCollateral[reserve.Asset, i] = reserve.Collateral;
            AssetDeficit[reserve.Asset, i] = 0;
            cash += reserve.IsLent ? reserve.Cash : 0;
            debt += reserve.Debt;
        }

        pool.Start(cash, debt, debt / (cash + debt), i);
    }

    /// <summary>Returns the measures of an asset, or null if its reserve is not material.</summary>
    public ReserveMeasures? FindMeasures(int asset) =>
        Array.IndexOf(list.Material, asset) is >= 0 and var index ? Measures[index] : null;

    /// <summary>Returns the collateral in an asset that can be paid out.</summary>
    public Vec GetPayableCollateral(int asset, int i) =>
        setups[asset].HoldsCollateral ? AssetCash[asset, i] : double.PositiveInfinity;

    /// <summary>Returns the paths on which a guardian has frozen a reserve.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Mask IsFrozen(ReserveSetup reserve, int i) => reserve.IsGuarded ? frozen.IsOn(i) : false;

    /// <summary>Returns the paths on which a guardian has frozen any collateral of a row.</summary>
    public Mask HasFrozenCollateral(BookRow row, int i)
    {
        Mask isFrozen = false;
        foreach (var leg in row.Assets)
        {
            isFrozen |= IsFrozen(setups[leg.Asset], i) & (leg.Supplied > 0);
        }

        return isFrozen;
    }

    /// <summary>Returns the amount that a reserve can lend within its cash and its cap.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec GetLendable(ReserveSetup reserve, int i) => LimitLoan(reserve, AssetCash[reserve.Asset, i], i);

    /// <summary>Returns the amount that a reserve can lend once vaults have moved in all that they can.</summary>
    public Vec GetLendableToAttackers(ReserveSetup reserve, int i) =>
        LimitLoan(reserve, AssetCash[reserve.Asset, i] + AssetReallocatable[reserve.Asset, i], i);

    /// <summary>Lets vaults deposit the part of a loan that the reserve's cash does not cover.</summary>
    public void Reallocate(int asset, Vec loan, int i)
    {
        if (setups[asset].Reallocatable > 0)
        {
            var movedIn = Vec.Clamp(loan - AssetCash[asset, i], 0, AssetReallocatable[asset, i]);
            AssetReallocatable[asset, i] -= movedIn;
            AddDeposits(asset, movedIn, i);
            AddCash(asset, movedIn, i);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec LimitLoan(ReserveSetup reserve, Vec available, int i)
    {
        var cash = Vec.Where(!IsFrozen(reserve, i), available);
        if (reserve.BorrowCap >= Quantity.None)
        {
            return cash;
        }

        var listed = Vec.Max(AssetDebt[reserve.Asset, i] - reserve.UnlistedDebt * DebtIndex[reserve.Asset, i], 0);
        var cap = Caps.Scale(reserve.BorrowCap, reserve.StatedBorrowCap, caps.BorrowCapMultiple[i]);
        return Vec.Clamp(cap - listed, 0, cash);
    }

    /// <summary>Returns the debt that pays interest, including bad debt that the protocol retains.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec GetAccruingDebt(ReserveSetup reserve, int i) => reserve.Rules.BadDebt == BadDebtRule.Retained
        ? AssetDebt[reserve.Asset, i] + AssetDeficit[reserve.Asset, i]
        : AssetDebt[reserve.Asset, i];

    /// <summary>Returns a reserve's debt divided by the sum of its debt and cash.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec GetUtilisation(ReserveSetup reserve, int i)
    {
        var debt = GetAccruingDebt(reserve, i);
        return Vec.Where(debt > 0, debt / (debt + AssetCash[reserve.Asset, i]));
    }

    /// <summary>Returns the interest rate that the depositors of a reserve earn.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec GetSupplyRate(ReserveSetup reserve, Vec utilisation, Vec borrowRate, int i)
    {
        var deficit = AssetDeficit[reserve.Asset, i];
        if (reserve.Rules.BadDebt == BadDebtRule.Deficit && (deficit > 0).Any)
        {
            var debt = AssetDebt[reserve.Asset, i];
            utilisation = Vec.Select(deficit > 0, debt / (debt + AssetCash[reserve.Asset, i] + deficit), utilisation);
        }

        return reserve.Rules.SupplyRateAt(utilisation, borrowRate);
    }

    /// <summary>Records tokens that were pledged and repaid. Negative amounts leave the reserve.</summary>
    public void RecordPayments(int asset, Vec pledged, Vec repaid, int i)
    {
        if (!setups[asset].HoldsCollateral)
        {
            AddCash(asset, repaid, i);
            return;
        }

        AssetCollateral[asset, i] = Vec.Max(AssetCollateral[asset, i] + pledged, 0);
        AddDeposits(asset, pledged, i);
        AddCash(asset, pledged + repaid, i);
    }

    /// <summary>Changes the cash of a reserve and the lender's total.</summary>
    public void AddCash(int asset, Vec amount, int i)
    {
        // Payments that use all the cash can exceed it by a rounding error.
        AssetCash[asset, i] = Vec.Max(AssetCash[asset, i] + amount, 0);
        if (setups[asset].IsLent)
        {
            pool.AddCash(amount, i);
        }
    }

    /// <summary>Changes the claims of a reserve's depositors and the lender's total.</summary>
    public void AddDeposits(int asset, Vec amount, int i)
    {
        AssetDeposits[asset, i] = Vec.Max(AssetDeposits[asset, i] + amount, 0);
        pool.Deposits[i] += setups[asset].IsLent ? amount : 0;
    }

    /// <summary>Changes the open loans of an asset.</summary>
    public void AddDebt(int asset, Vec amount, bool isCreditLine, int i)
    {
        AssetDebt[asset, i] = Vec.Max(AssetDebt[asset, i] + amount, 0);
        if (isCreditLine)
        {
            CreditLineDebt[asset, i] = Vec.Max(CreditLineDebt[asset, i] + amount, 0);
        }
    }

    /// <summary>Publishes the material reserves. One that is fully lent blocks the lender's withdrawals.</summary>
    public void Publish(int i)
    {
        var highest = Vec.Zero;
        for (var index = 0; index < Material.Length; index++)
        {
            var reserve = Material[index];
            var measures = Measures[index];
            var utilisation = GetUtilisation(reserve, i);
            highest = Vec.Max(highest, utilisation);
            measures.ReserveUtilisation[i] = utilisation;
            measures.Cash[i] = AssetCash[reserve.Asset, i];
            measures.Deposits[i] = AssetDeposits[reserve.Asset, i];
        }

        pool.WithdrawalsBlocked[i] |= highest >= LoanPool.BlockedUtilisation;
    }

    /// <summary>Publishes the shares of the deposits that are lost.</summary>
    public void PublishHaircuts(int i)
    {
        for (var index = 0; index < Material.Length && (pool.Waterfall.BadDebt[i] > 0).Any; index++)
        {
            var (asset, _, rules) = Material[index];
            var deposits = AssetDeposits[asset, i];
            Measures[index].Haircut[i] = rules.BadDebt == BadDebtRule.Socialised
                ? Measures[index].WrittenOffShare[i]
                : Vec.Where(deposits > 0, AssetDeficit[asset, i] / deposits);
        }
    }
}
