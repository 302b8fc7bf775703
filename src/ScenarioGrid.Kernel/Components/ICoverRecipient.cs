namespace ScenarioGrid.Kernel.Components;

/// <summary>A component with an <see cref="InsuranceCover"/> that reports measures after the insurer's payments.
/// </summary>
/// <remarks>
/// The insurer steps after the component, whose next step receives the payment. Without this interface, a measure
/// would include the latest shortfall although it has been paid, and would never see the payment of the last tick.
/// </remarks>
public interface ICoverRecipient
{
    /// <summary>Updates the measures with the payment that the insurer has made in this tick.</summary>
    /// <remarks>
    /// <see cref="InsuranceCover.CoverPaid"/> keeps its value for the next step, so balances may change only in the
    /// last tick. The engine calls this method only if the component has an insurer.
    /// </remarks>
    void SettleCover(in Tick tick, int i);
}
