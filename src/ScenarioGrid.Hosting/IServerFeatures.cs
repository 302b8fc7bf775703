using Microsoft.AspNetCore.Routing;

namespace ScenarioGrid.Hosting;

/// <summary>The features of the silo's image that the command line leaves out, because they take 29 MB.</summary>
public interface IServerFeatures
{
    /// <summary>Keeps the membership of the cluster in line with its pods.</summary>
    void UseKubernetes(ISiloBuilder silo);

    /// <summary>Registers the services of the Orleans dashboard.</summary>
    void AddDashboard(ISiloBuilder silo);

    /// <summary>Maps the routes of the Orleans dashboard.</summary>
    void MapDashboard(IEndpointRouteBuilder app);
}
