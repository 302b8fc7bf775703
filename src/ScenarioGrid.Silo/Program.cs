using ScenarioGrid.Models;
using ScenarioGrid.Silo.Hosting;

return await SiloProgram.Run(args, BuiltInComponents.Catalog);
