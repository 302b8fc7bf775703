using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>The base class of trading venues. Other components interact with a venue only through its ports.</summary>
public abstract class Venue(VenuePorts ports) : QuotingComponent
{
    /// <summary>Ports for orders, execution results and depth.</summary>
    public VenuePorts VenuePorts { get; } = ports;
}
