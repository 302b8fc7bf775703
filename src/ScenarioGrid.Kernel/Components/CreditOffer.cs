using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The loss that anyone could inflict at a profit in one tick, and the price that contributes most.</summary>
/// <param name="Loss">The loss in dollars.</param>
/// <param name="Oracle">The index of the oracle in <see cref="FreeCredit.OracleSlots"/>.</param>
/// <param name="Ratio">The oracle's price divided by the market price.</param>
/// <param name="Asset">The index of the pledged asset in the lender's book, or -1 if it has only one.</param>
public readonly record struct CreditOffer(Vec Loss, Vec Oracle, Vec Ratio, Vec Asset)
{
    /// <summary>The dollars of the pledged collateral that liquidators would keep as their bonus.</summary>
    public Vec Bonus { get; init; }
}
