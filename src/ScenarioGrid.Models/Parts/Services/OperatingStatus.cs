namespace ScenarioGrid.Models.Parts.Services;

/// <summary>The port through which a protocol reports to a <c>service-level</c> whether it serves its users.</summary>
public sealed class OperatingStatus : Part
{
    /// <summary>False while the protocol is paused, its chain is halted, or it rejects an oracle's price.</summary>
    public FlagLane IsOperating { get; } = FlagLane.Output(true);
}
