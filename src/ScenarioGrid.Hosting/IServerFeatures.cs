using Microsoft.AspNetCore.Routing;

namespace ScenarioGrid.Hosting;

/// <summary>The features of the silo's image that the command line leaves out, because they take 18 MB.</summary>
public interface IServerFeatures
{
    /// <summary>Registers the services of the Orleans dashboard.</summary>
    void AddDashboard(ISiloBuilder silo);

    /// <summary>Maps the routes of the Orleans dashboard.</summary>
    void MapDashboard(IEndpointRouteBuilder app);
}
