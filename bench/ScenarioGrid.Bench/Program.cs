using ScenarioGrid.Bench.Commands;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

return args switch
{
    ["instances", var file, .. var rest] =>
        InstanceCosts.Run(file, ReferenceRun.GetIntOption(rest, "--block", ScenarioPlan.DefaultBlockPaths)),
    ["first", var file, .. var rest] =>
        FirstCells.Run(file, ReferenceRun.GetIntOption(rest, "--cells", 10), rest.Contains("--warm")),
    ["tail", var file, .. var rest] => TailGain.Run(
        file, ReferenceRun.GetIntOption(rest, "--cell", 0), ReferenceRun.GetIntOption(rest, "--seeds", 200)),
    ["reference", .. var rest] => ReferenceRun.Run(rest),
    ["cells", .. var rest] => EmptyCells.Run(rest),
    ["survival", .. var rest] => SurvivalRun.Run(rest),
    ["checks", var file, .. var overrides] => CheckCosts.Run(Load(file, overrides)),
    ["draws", var file, var count] => CheckCosts.RunDraws(Load(file, []), int.Parse(count)),
    ["search", var folder] => SearchCheck.Run(folder),
    ["first-pass", var file, .. var overrides] => FirstPass.Run(Load(file, overrides)),
    ["evaluate", var file, .. var overrides] => FirstPass.Serve(Load(file, overrides)),
    ["configurations", var file, var count, .. var overrides] =>
        ConfigurationCost.Run(Load(file, overrides), int.Parse(count)),
    ["book", .. var rest] => BookImport.Run(
        ReferenceRun.GetIntOption(rest, "--accounts", 500_000), ReferenceRun.GetIntOption(rest, "--rows", 128)),
    ["accounts", var folder, .. var rest] =>
        OptionAccountCosts.Run(ReferenceRun.GetIntOption(rest, "--accounts", 10_000), folder),
    ["rule"] => RuleCost.Run(),
    ["options"] => OptionRun.Run(),
    ["kernels", .. var rest] => KernelBenchmarks.Run(rest),
    _ => Usage(),
};

static Campaign Load(string file, string[] overrides)
{
    var problems = new DiagnosticBag();
    var root = (SpecMap)SpecReader.Read(file, File.ReadAllBytes(file), problems)!;
    return CampaignOverrides.Read(file, root, overrides, BuiltInComponents.Catalog, problems)
        ?? throw new InvalidOperationException(problems.ToString());
}

static int Usage()
{
    Console.Error.WriteLine("""
        usage: bench reference [--paths N] [--block N] [--workers N] [--filter] [--bare]  time the reference campaign
               bench cells [--count N] [--workers N]                                      measure overhead per cell
               bench instances FILE [--block N]                                           time each instance
               bench first FILE [--cells N] [--warm]                                      measure cold-start cost
               bench tail FILE [--cell N] [--seeds N]                                     test stratified sampling
               bench survival RUN_FOLDER... [--paths N] [--cases N] [--tactics N] [--seed N]
                                                                                          test recommendations
               bench checks FILE [KEY=VALUE...]                                           time each check
               bench draws FILE COUNT                                                     time continued draws
               bench search RUN_FOLDER                                                    compare search with full run
               bench first-pass FILE [KEY=VALUE...]                                       count evaluations to a pass
               bench evaluate FILE [KEY=VALUE...]                                         serve optuna_search.py
               bench configurations FILE COUNT [KEY=VALUE...]                             time one configuration
               bench book [--accounts N] [--rows N]                                       load and reduce a book
               bench accounts FOLDER [--accounts N]                                       time an options exchange
               bench rule                                                                 compare a rule with C#
               bench options                                                              time option pricing
               bench kernels [BenchmarkDotNet options]                                    time the numerical kernels
        """);
    return 2;
}
