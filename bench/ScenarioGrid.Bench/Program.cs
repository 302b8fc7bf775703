using ScenarioGrid.Bench.Commands;
using ScenarioGrid.Engine.Simulation;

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
    ["critical-path", var file, .. var workers] =>
        CriticalPath.Run(file, workers is [] ? [1, 64] : Array.ConvertAll(workers, int.Parse)),
    ["search", var folder] => SearchCheck.Run(folder),
    ["book", .. var rest] => BookImport.Run(
        ReferenceRun.GetIntOption(rest, "--accounts", 500_000), ReferenceRun.GetIntOption(rest, "--rows", 128)),
    ["accounts", var folder, .. var rest] =>
        OptionAccountCosts.Run(ReferenceRun.GetIntOption(rest, "--accounts", 10_000), folder),
    ["rule"] => RuleCost.Run(),
    ["options"] => OptionRun.Run(),
    ["kernels", .. var rest] => KernelBenchmarks.Run(rest),
    _ => Usage(),
};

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
               bench critical-path FILE [WORKERS...]                                      bound the speed-up
               bench search RUN_FOLDER                                                    compare search with full run
               bench book [--accounts N] [--rows N]                                       load and reduce a book
               bench accounts FOLDER [--accounts N]                                       time an options exchange
               bench rule                                                                 compare a rule with C#
               bench options                                                              time option pricing
               bench kernels [BenchmarkDotNet options]                                    time the numerical kernels
        """);
    return 2;
}
