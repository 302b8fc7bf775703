using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>
/// The <c>plan</c> command: estimates the size and duration of a campaign by timing two blocks of paths.
/// </summary>
internal static class PlanCommand
{
    private const int MaxCellsShown = 5;

    public static Command Create()
    {
        var input = new CampaignArguments();
        var workers = CommonOptions.Workers();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("plan",
            "Estimate the size, memory and duration of a campaign.\n\n"
            + "Example: scenariogrid plan examples/oracle-window.yaml");
        input.AddTo(command);
        CommonOptions.AddTo(command, workers, output, noColor);
        command.SetAction(async (parsed, _) =>
        {
            var campaign = await input.ReadAsync(parsed);
            var workerCount = CommonOptions.CheckWorkers(parsed.GetValue(workers));
            var plan = new ScenarioPlan(campaign);
            var cost = RunCost.Measure(plan);
            Print(plan, cost, workerCount, parsed.GetValue(output)!, new Terminal(parsed.GetValue(noColor)));
            return ExitCode.Ok;
        });
        return command;
    }

    private static void Print(ScenarioPlan plan, RunCost cost, int workers, string output, Terminal terminal)
    {
        var usedCores = Math.Min(workers, Environment.ProcessorCount);
        var seconds = cost.EstimateSeconds(plan) / usedCores;
        if (output == "json")
        {
            PrintJson(plan, cost, usedCores, seconds);
            return;
        }

        if (output == "table")
        {
            PrintFacts(plan, cost, usedCores, seconds, terminal);
        }

        PrintCells(plan, output, terminal);
    }

    private static void PrintFacts(ScenarioPlan plan, RunCost cost, int usedCores, double seconds, Terminal terminal)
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
        var work = Text($"{Terminal.FormatCount(PathTicks(plan))} path-ticks of {cost.SecondsPerPathTick * 1e9:0} ns");
        var cores = Text($"{usedCores} of {Environment.ProcessorCount} cores");
        terminal.WriteParagraph(StyledText.Bold(campaign.Name));
        terminal.WriteItem("cells      ", Text($"{plan.Cells.Count:N0}  ({design})"));
        Terminal.WriteLine(Text($"paths      {campaign.PathsText} per cell, in blocks of {plan.BlockPaths}"));
        terminal.WriteItem("time grid  ", campaign.Grid.Describe());
        Terminal.WriteLine($"scenario   {ValidateCommand.CountParts(campaign)}");
        Terminal.WriteLine($"memory     {FormatBytes(cost.Bytes)} per worker");
        terminal.WriteItem("time       ", $"{Terminal.FormatDuration(seconds)} on {cores} ({work})");
        Terminal.WriteLine();
    }

    private static void PrintJson(ScenarioPlan plan, RunCost cost, int usedCores, double seconds) =>
        JsonOutput.Print(json => WriteJson(json, plan, cost, usedCores, seconds));

    private static void WriteJson(Utf8JsonWriter json, ScenarioPlan plan, RunCost cost, int usedCores, double seconds)
    {
        json.WriteString("campaign", plan.Campaign.Name);
        json.WriteNumber("cells", plan.Cells.Count);
        json.WriteNumber("paths", plan.Campaign.Paths);
        json.WriteNumber("ticks", plan.Campaign.Ticks);
        json.WriteString("timeGrid", plan.Campaign.Grid.Describe());
        json.WriteNumber("instances", plan.Campaign.Instances.Count);
        json.WriteNumber("shocks", plan.Campaign.Shocks.Count);
        json.WriteNumber("memoryBytesPerWorker", cost.Bytes);
        json.WriteNumber("workers", usedCores);
        json.WriteNumber("secondsEstimated", seconds);
        json.WriteNumber("pathTicks", PathTicks(plan));
        json.WriteNumber("nanosecondsPerPathTick", cost.SecondsPerPathTick * 1e9);
        json.WriteStartObject("axes");
        foreach (var axis in plan.Cells.Axes)
        {
            json.WriteNumber(axis.Name, axis.Levels);
        }

        json.WriteEndObject();
    }

    /// <summary>Returns the total work: the number of ticks on all paths of all cells.</summary>
    private static double PathTicks(ScenarioPlan plan) =>
        (double)plan.Cells.Count * plan.Campaign.Paths * plan.Campaign.Ticks;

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
            terminal.WriteMessage(Text($"showing {MaxCellsShown} of {plan.Cells.Count:N0} cells"));
        }
    }

    private static string FormatBytes(long bytes) => bytes < 1 << 20
        ? Text($"{bytes / 1024.0:0} KiB")
        : Text($"{bytes / 1048576.0:0.0} MiB");

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
