using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>Where others trade: all that they read and write is at its exchange.</summary>
public abstract class Venue(Exchange exchange) : Component
{
    /// <summary>Where orders go, what became of them, and how deep it is.</summary>
    public Exchange Exchange { get; } = exchange;
}
