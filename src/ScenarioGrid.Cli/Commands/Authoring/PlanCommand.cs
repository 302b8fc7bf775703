using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>
/// The <c>plan</c> command: estimates the size and duration of a campaign by timing a few of its cells.
/// </summary>
internal static class PlanCommand
{
    private const int MaxCellsShown = 5;

    public static Command Create()
    {
        var input = new CampaignArguments();
        var workers = CommonOptions.Workers();
        workers.Description =
            "Number of workers, here or on a cluster, each with its own core (default: the cores here)";
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("plan",
            "Estimate the size, memory and duration of a campaign.\n\n"
            + "Times up to 24 configurations on 64 paths and a few cases of the checks, and assumes idle cores. The "
            + "work of the checks depends on what they find, so the time has a range. --workers predicts a cluster "
            + "of that size, including the rounds that wait for each other.\n\n"
            + "Example: scenariogrid plan campaign.yaml");
        input.AddTo(command);
        CommonOptions.AddTo(command, workers, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var workerCount = CommonOptions.CheckWorkers(parsed.GetValue(workers), RunForecast.MaxWorkers);
            var campaign = await input.ReadAsync(parsed, stop);
            input.SuggestEnoughPaths(parsed, campaign);
            var plan = new ScenarioPlan(campaign);
            var terminal = new Terminal(parsed.GetValue(noColor));
            var cost = terminal.ShowWhile("timing a sample of configurations", () => RunForecast.Measure(campaign));
            Print(plan, cost, workerCount, parsed.GetValue(output)!, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    private static void Print(ScenarioPlan plan, RunForecast cost, int workers, string output, Terminal terminal)
    {
        if (output == "json")
        {
            PrintJson(plan, cost, workers);
            return;
        }

        if (output == "table")
        {
            PrintFacts(plan, cost, workers, terminal);
        }

        PrintCells(plan, output, terminal);
    }

    private static void PrintFacts(ScenarioPlan plan, RunForecast cost, int workers, Terminal terminal)
    {
        var campaign = plan.Campaign;
        var axisNames = string.Join(", ", plan.Cells.SweptAxes.Select(a => a.Name));
        var presetNames = Enumerable.Range(0, (int)(plan.Cells.Count - plan.Cells.SweptCount))
            .Select(c => $", {campaign.GetCellName(plan.Cells.SweptCount + c)}").ToList();
        var design = campaign.Sweep.Design switch
        {
            Design.Sobol => $"Sobol points over {axisNames}",
            Design.Saltelli => $"pairs of Sobol points over {axisNames}",
            Design.LatinHypercube => $"Latin hypercube over {axisNames}",
            _ when axisNames.Length == 0 => "nothing is swept",
            _ => string.Join(" x ", plan.Cells.SweptAxes.Select(a => Text($"{a.Name} {a.Levels}"))),
        } + string.Concat(presetNames.Take(MaxCellsShown)) + (presetNames.Count > MaxCellsShown ? ", ..." : "");
        var cores = workers <= Environment.ProcessorCount
            ? Text($"{workers} of {Environment.ProcessorCount} cores")
            : Text($"a cluster of {workers:N0} cores like this machine's");
        terminal.WriteParagraph(StyledText.Bold(campaign.Name));
        terminal.WriteItem("sweep      ", Text($"{Prose.Count(plan.Cells.Count, "configuration")}  ({design})"));
        Terminal.WriteLine(Text($"paths      {campaign.PathsText} per configuration, in blocks of {plan.BlockPaths}"));
        terminal.WriteItem("time grid  ", campaign.Grid.Describe());
        Terminal.WriteLine($"scenario   {ValidateCommand.CountParts(campaign)}");
        terminal.WriteItem(
            "memory     ", $"{FormatBytes(WorkerMemory.Estimate(plan))} per worker, besides the program");
        terminal.WriteItem("CPU time   ", DescribeCpuTime(cost));
        terminal.WriteItem("time       ", $"about {Terminal.FormatDuration(cost.GetSeconds(workers))} on {cores}");
        terminal.WriteItem("range      ", DescribeRange(campaign, cost, workers));
        terminal.WriteItem("workers    ", DescribeUsefulWorkers(cost));
        terminal.WriteItem("left out   ", string.Join("; ", cost.Omissions));
        if (RobustSearch.SavesTime(campaign))
        {
            terminal.WriteItem("faster     ", RunHints.SearchAdvice);
        }

        Terminal.WriteLine();
    }

    private static string DescribeUsefulWorkers(RunForecast cost)
    {
        var useful = cost.CountUsefulWorkers();
        return Text($"up to {useful:N0} are useful, for about {Terminal.FormatDuration(cost.GetSeconds(useful))}; ")
            + Text($"more would save at most {RunForecast.MinSaving:P0}, because rounds wait for each other");
    }

    private static string DescribeRange(Campaign campaign, RunForecast cost, int workers)
    {
        var least = Terminal.FormatDuration(cost.GetLeastSeconds(workers));
        var most = Terminal.FormatDuration(cost.GetMostSeconds(workers));
        return campaign.Limits.Count > 0
            ? $"from {least} if no configuration meets the limits, to {most} if the checks reject several"
            : $"from {least} to {most}";
    }

    private static string DescribeCpuTime(RunForecast cost) =>
        $"{Terminal.FormatDuration(cost.SweepSeconds)} for the sweep "
        + Text($"({Terminal.FormatCount(cost.SweepPathTicks)} path-ticks of {cost.SecondsPerPathTick * 1e9:0} ns), ")
        + $"{Terminal.FormatDuration(cost.CheckSeconds)} for the checks, "
        + $"{Terminal.FormatDuration(cost.FixedSeconds)} for starting and reporting";

    private static void PrintJson(ScenarioPlan plan, RunForecast cost, int workers) => JsonOutput.PrintValue(new
    {
        Campaign = plan.Campaign.Name,
        Cells = plan.Cells.Count,
        plan.Campaign.Paths,
        plan.Campaign.Ticks,
        TimeGrid = plan.Campaign.Grid.Describe(),
        Instances = plan.Campaign.Instances.Count,
        Shocks = plan.Campaign.Shocks.Count,
        MemoryBytesPerWorker = WorkerMemory.Estimate(plan),
        Workers = workers,
        SecondsEstimated = cost.GetSeconds(workers),
        SecondsLeast = cost.GetLeastSeconds(workers),
        SecondsMost = cost.GetMostSeconds(workers),
        UsefulWorkers = cost.CountUsefulWorkers(),
        CpuSecondsEstimated = cost.CpuSeconds,
        LeftOut = cost.Omissions,
        PathTicks = Math.Round(cost.SweepPathTicks),
        NanosecondsPerPathTick = cost.SecondsPerPathTick * 1e9,
        Axes = plan.Cells.Axes.ToDictionary(axis => axis.Name, axis => axis.Levels),
    });

    private static void PrintCells(ScenarioPlan plan, string output, Terminal terminal)
    {
        var axes = plan.Cells.Axes;
        using (var rows = new RowWriter(Console.Out, output, ["cell", .. axes.Select(a => a.Name)], terminal))
        {
            for (var cell = 0L; cell < Math.Min(MaxCellsShown, plan.Cells.Count); cell++)
            {
                rows.Add([cell, .. plan.Cells.Settings(cell)
                    .Select((v, a) => (object?)CellValues.Setting(axes[a], v))]);
            }
        }

        if (plan.Cells.Count > MaxCellsShown)
        {
            terminal.WriteMessage(Text($"showing {MaxCellsShown} of {plan.Cells.Count:N0} configurations"));
        }
    }

    private static string FormatBytes(long bytes) => bytes < 1 << 20
        ? Text($"{bytes / 1024.0:0} KiB")
        : Text($"{bytes / 1048576.0:0.0} MiB");

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
