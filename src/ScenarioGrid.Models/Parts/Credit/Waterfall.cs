namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Who bears what a position owes beyond its margin or collateral: first the reserve that a market has earned,
/// then a fund that others put up. The rest falls on who is left.</summary>
public sealed class Waterfall : Part
{
    /// <summary>Money of the fund behind the reserve.</summary>
    [Holds("usd")] public Lane<Usd> Fund { get; } = Lane.State<Usd>();

    /// <summary>Losses beyond the margin or collateral of who owed them so far, whoever bore them; at the end also
    /// those of open positions, at the price of the venue.</summary>
    [Harm] [Bounds(0)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>The part of them that reserve and funds paid.</summary>
    [Bounds(0)] public Lane<Usd> InsuranceDraw { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Passes a loss on, of which a unit is worth so many dollars, and leaves its rest. The reserve pays
    /// first; nothing where it is below 0.</summary>
    /// <returns>What the fund has paid.</returns>
    public Vec Bear(ref Vec loss, ref Vec reserve, Vec worth, int i)
    {
        var byReserve = Pay(ref loss, Vec.Max(reserve, 0));
        var byFund = Pay(ref loss, Fund[i]);
        reserve -= byReserve;
        Fund[i] -= byFund;
        InsuranceDraw[i] += (byReserve + byFund) * worth;
        return byFund;
    }

    /// <summary>Lets the next in line bear a loss with what he has, both at least 0; the loss shrinks by it.</summary>
    /// <returns>What he pays.</returns>
    public static Vec Pay(ref Vec loss, Vec available)
    {
        var paid = Vec.Min(loss, available);
        loss -= paid;
        return paid;
    }
}
