using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;
using Orleans.Metadata;
using Orleans.Runtime.GrainDirectory;
using ScenarioGrid.Grains.Coordination;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The rule that registers campaign grains in a directory of their own.</summary>
/// <remarks>The default directory deactivates a healthy grain when the silo that holds its entry is lost.</remarks>
internal sealed class CampaignDirectoryResolver(
    [FromKeyedServices(GridHosting.CampaignDirectory)] IGrainDirectory directory) : IGrainDirectoryResolver
{
    public bool TryResolveGrainDirectory(
        GrainType grainType, GrainProperties? properties, out IGrainDirectory grainDirectory)
    {
        grainDirectory = directory;
        return grainType == GrainType.Create(CampaignGrain.TypeName);
    }
}
