using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Lending;

/// <summary>A lender of one asset against one collateral.</summary>
internal interface IPairLender
{
    /// <summary>Its loans.</summary>
    Loans Loans { get; }
}
