namespace ScenarioGrid.Kernel.Components;

/// <summary>The parameter record of a kind with a measure that is no evidence without the user's data.</summary>
public interface IRequiredData
{
    /// <summary>Returns the missing key, such as "bridge.transfers", or null if a limit can be tested.</summary>
    /// <param name="self">The instance that has these parameters.</param>
    /// <param name="owner">The instance that the limit measures, which may be another one.</param>
    /// <param name="measure">The port that the limit reads.</param>
    string? FindMissingData(IWiredInstance self, IWiredInstance owner, PortInfo measure);
}
