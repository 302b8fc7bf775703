using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <summary>Where parts of a spread scenario may be: on silos of the same engine that speak and stay.</summary>
public sealed class PartPlaces(
    Neighbours neighbours, ISiloStatusOracle members, ILocalSiloDetails local, SiloPulse pulse)
{
    /// <summary>This silo.</summary>
    public SiloAddress Own => local.SiloAddress;

    /// <summary>The silos, in one order; this one at least.</summary>
    public async Task<IReadOnlyList<SiloAddress>> Now()
    {
        Silos silos;
        try
        {
            silos = (await neighbours.Look(Neighbours.FreshFor)).Silos;
        }
        catch (StoreException)
        {
            silos = neighbours.Last.Silos;
        }

        return [.. members.GetActiveSilos().Append(Own).Distinct().Order().Where(s =>
            s.Equals(Own) || silos.MayHelp(s.ToParsableString(), pulse.Engine))];
    }
}
