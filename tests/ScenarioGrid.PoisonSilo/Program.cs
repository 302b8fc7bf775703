using ScenarioGrid.Hosting;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.PoisonSilo;

// A silo for tests, which includes a component that fails on purpose. With the arguments "rows URL TOKENFILE CAMPAIGN",
// it prints the stored results of a campaign instead of starting a silo.
return args is ["rows", var url, var tokenFile, var campaign]
  ? await Rows.Print(url, tokenFile, campaign)
  : await SiloProgram.RunAsync(args, new ComponentCatalog(BuiltInComponents.Assembly, typeof(Poison).Assembly));
