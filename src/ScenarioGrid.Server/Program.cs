using ScenarioGrid.Models;
using ScenarioGrid.Server;
using ScenarioGrid.Silo.Hosting;

WideVectors.RestartIfUnused();
return await SiloProgram.RunAsync(args, BuiltInComponents.Catalog, new ServerFeatures());
