using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Reuse;

/// <summary>The identity of a simulation, or of another calculation that starts the instances of a campaign.</summary>
/// <param name="System">A hash that related calculations share. It only selects the files to search.</param>
/// <param name="Case">The hash of everything that the calculation reads.</param>
public readonly record struct SimulationKey(ulong System, UInt128 Case)
{
    /// <summary>The case that this calculation describes, or null. A remote store sends both together.</summary>
    public UInt128? Parent { get; init; }

    /// <summary>Returns the key of a calculation, or null if a part of its input cannot be hashed.</summary>
    /// <param name="campaign">The campaign, which selects the files.</param>
    /// <param name="input">All that the calculation reads.</param>
    internal static SimulationKey? Create(Campaign campaign, object input)
    {
        try
        {
            var kinds = campaign.Instances.Select(instance => instance.Kind).ToList();
            var system = (ulong)Fingerprint.Compute((campaign.Catalog, kinds));
            return new SimulationKey(system, Fingerprint.Compute(input));
        }
        catch (NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Returns the key of a calculation that also reads some plain values.</summary>
    internal SimulationKey Add(object input) => this with { Case = Fingerprint.Compute((Case, input)) };

    /// <summary>Returns the key of one of the many small calculations that describe this case.</summary>
    internal SimulationKey AddFact(object question) => Add(question) with { Parent = Case };
}
