using ScenarioGrid.Bench.Commands;
using ScenarioGrid.Engine.Simulation;

return args switch
{
    ["instances", var file, .. var rest] =>
        InstanceCosts.Run(file, ReferenceRun.Option(rest, "--block", ScenarioPlan.DefaultBlockPaths)),
    ["first", var file, .. var rest] =>
        FirstCells.Run(file, ReferenceRun.Option(rest, "--cells", 10), rest.Contains("--warm")),
    ["reference", .. var rest] => ReferenceRun.Run(rest),
    ["cells", .. var rest] => EmptyCells.Run(rest),
    ["advice", .. var rest] => AdviceRun.Run(rest),
    ["search", var folder] => SearchCheck.Run(folder),
    ["options"] => OptionRun.Run(),
    ["kernels", .. var rest] => KernelBenchmarks.Run(rest),
    _ => Usage(),
};

static int Usage()
{
    Console.Error.WriteLine("""
        usage: bench reference [--paths N] [--block N] [--workers N] [--filter] [--bare]  the reference campaign
               bench cells [--count N] [--workers N]                                      empty cells through the grains
               bench instances FILE [--block N]                                           cost of each instance
               bench first FILE [--cells N] [--warm]                                      first cells over later ones
               bench advice FILE... [--paths N] [--world-paths N] [--worlds N] [--seed N] worth of recommendations
               bench search RUN_FOLDER                                                    a search against a whole run
               bench options                                                              options priced, one thread
               bench kernels [BenchmarkDotNet options]                                    kernels by BenchmarkDotNet
        """);
    return 2;
}
