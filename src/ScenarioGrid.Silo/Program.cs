using ScenarioGrid.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Silo;

WideVectors.RestartIfUnused();
return await SiloProgram.RunAsync(args, BuiltInComponents.Catalog, new ServerFeatures());
