namespace ScenarioGrid.Models.Parts.Services;

/// <summary>
/// The inputs that a system reads from the shared host in one of its slots. A host is the infrastructure on which the
/// system runs and from which it reads external data (see <see cref="Hosting"/>).
/// </summary>
/// <param name="slot">Name of the slot.</param>
/// <param name="isUp">Value of <see cref="IsUp"/> if the slot is not set.</param>
/// <param name="hostId">Value of <see cref="HostId"/> if the slot is not set.</param>
public sealed class HostPorts(string slot, bool isUp, double hostId) : Part
{
    /// <summary>True while the host is up.</summary>
    public FlagLane IsUp { get; } = FlagLane.Input(slot + ".isUp", fallback: isUp);

    /// <summary>True while the host reports false data.</summary>
    public FlagLane IsReportingFalseData { get; } = FlagLane.Input(slot + ".isReportingFalseData", fallback: false);

    /// <summary>True if the host reported false data at any time in the tick.</summary>
    public FlagLane HasReportedFalseData { get; } = FlagLane.Input(slot + ".hasReportedFalseData", fallback: false);

    /// <summary>True while the host is compromised by a shock of the scenario.</summary>
    public FlagLane IsAttacked { get; } = FlagLane.Input(slot + ".isAttacked", fallback: false);

    /// <summary>Log error of the prices that the host reports.</summary>
    public Lane<Number> PriceError { get; } = Lane.Input<Number>(slot + ".priceError", fallback: 0);

    /// <summary>Expected number of compromises of the host per year.</summary>
    public Lane<PerYear> Takeovers { get; } = Lane.Input<PerYear>(slot + ".takeovers", fallback: 0);

    /// <summary>Expected share of time in which the host reports false data.</summary>
    public Lane<Fraction> FalseDataShare { get; } = Lane.Input<Fraction>(slot + ".falseDataShare", fallback: 0);

    /// <summary>Expected number of outages of the host per year.</summary>
    public Lane<PerYear> Outages { get; } = Lane.Input<PerYear>(slot + ".outages", fallback: 0);

    /// <summary>Expected share of time in which the host is down.</summary>
    public Lane<Fraction> DownShare { get; } = Lane.Input<Fraction>(slot + ".downShare", fallback: 0);

    /// <summary>Identifier that distinguishes the host from other hosts.</summary>
    public Lane<Number> HostId { get; } = Lane.Input<Number>(slot + ".hostId", fallback: hostId);

    /// <summary>Fee of the host for one tick.</summary>
    public Lane<Usd> Price { get; } = Lane.Input<Usd>(slot + ".price", fallback: 0);

    /// <summary>Returns the probability that an outage of exponential length lasts for some more seconds.</summary>
    internal Vec GetPersistence(int i, double seconds)
    {
        var recoveryRate = Vec.Where(DownShare[i] > 0, Outages[i] / DownShare[i]);
        return LaneMath.Exp(-recoveryRate * (seconds / Tick.SecondsPerYear));
    }
}
