using ScenarioGrid.Models;
using ScenarioGrid.Silo.Hosting;

return await SiloProgram.RunAsync(args, BuiltInComponents.Catalog);
