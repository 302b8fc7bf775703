using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.PoisonSilo;
using ScenarioGrid.Silo.Hosting;

// A silo for tests alone: it knows a component that breaks. With "rows URL TOKENFILE CAMPAIGN" it is no silo but prints
// what is stored of a campaign.
return args is ["rows", var url, var tokenFile, var campaign]
  ? await Rows.Print(url, tokenFile, campaign)
  : await SiloProgram.Run(args, new ComponentCatalog(BuiltInComponents.Assembly, typeof(Poison).Assembly));
