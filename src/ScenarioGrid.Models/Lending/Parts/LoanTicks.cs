using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The longest tick at which a lender that liquidates at once is accurate.</summary>
/// <remarks>See <see cref="LiquidationTicks"/> for the reason and the measurements.</remarks>
internal static class LoanTicks
{
    /// <summary>Returns the limit, which depends on the policy of the borrowers.</summary>
    public static TickLimit GetLimit(Loans.Parameters loans) => loans.Borrowers.Policy == BorrowerPolicy.Band
        ? LiquidationTicks.StagedLoans with { Reason = "borrowers' bots rebalance at most once per tick" }
        : LiquidationTicks.StagedLoans with { LongestTick = 300 };
}
