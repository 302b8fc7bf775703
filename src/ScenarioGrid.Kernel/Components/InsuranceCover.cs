using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Ports through which a protocol reports its users' shortfall and receives compensation from an insurer.
/// </summary>
/// <remarks>
/// An <c>insurance-fund</c> can cover any kind that has this part. It pays after the protocol's own reserves. A lender
/// or an escrow adds the payment to its assets. For other kinds, the fund reimburses those who bore the loss. The
/// measures of these kinds are before that payment, and the fund's unpaid is the loss that remains.
/// </remarks>
public sealed class InsuranceCover : Part
{
    /// <summary>Amount in dollars up to which a shortfall is a rounding error.</summary>
    private const double MinClaim = 1e-3;

    /// <summary>Compensation paid to the protocol's users in this tick.</summary>
    public Lane<Usd> CoverPaid { get; } = Lane.Inbox<Usd>();

    /// <summary>Remaining insurance cover. Users do not withdraw in panic because of a loss that is covered.</summary>
    public Lane<Usd> CoverLeft { get; } = Lane.Inbox<Usd>();

    /// <summary>
    /// Known user claims that are not backed by assets. At the end of the run it includes all unbacked claims.
    /// </summary>
    [Bounds(0)] public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>();

    /// <summary>Further shortfall had open losses stayed at their peak. It is set in the last tick.</summary>
    [Bounds(0)] public Lane<Usd> ErasedShortfall { get; } = Lane.Output<Usd>();

    /// <summary>Compensation that users have received outside the protocol so far.</summary>
    public Lane<Usd> Reimbursed { get; } = Lane.State<Usd>();

    /// <summary>Claims the part of the users' loss that has not been reimbursed. Call it once in every tick.</summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="totalLoss">The loss since the start, after the protocol's own reserves and before cover.</param>
    public void Claim(int i, Vec totalLoss)
    {
        Reimbursed[i] += CoverPaid[i];
        var outstanding = totalLoss - Reimbursed[i];
        Shortfall[i] = Vec.Where(outstanding > MinClaim, outstanding);
    }
}
