using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Silo.Hosting;

return await SiloProgram.Run(args, ComponentCatalog.Default);
