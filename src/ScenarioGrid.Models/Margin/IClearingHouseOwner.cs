using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Models.Margin;

/// <summary>An exchange of the kind perpetual-margin, with any number of markets.</summary>
internal interface IClearingHouseOwner
{
    ClearingHouse ClearingHouse { get; }
}
