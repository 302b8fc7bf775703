using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>trace</c> command: replays one path and prints its event timeline or its values per tick.</summary>
public static class TraceCommand
{
    private const string CaseHelp = "Named case of the scenario (default: the first)";
    private const string StressHelp = "Number of a stress case, from 1 (default: none)";

    public static Command Create()
    {
        var source = new Argument<string>("run|file")
        {
            Description = "Run id or campaign file",
            HelpName = "run|file",
        };
        source.CompletionSources.Add(_ => RunFolder.ListIds(CommonOptions.DefaultRuns));
        var run = new RunInput(source);
        var cell = new Option<string>("--cell")
        {
            Description = "Configuration number, or current, recommended or the name of a preset",
            HelpName = "configuration",
            Required = true,
        };
        var path = new Option<string>("--path")
        {
            Description = "Path number, or worst or median according to the tightest limit",
            HelpName = "n",
            DefaultValueFactory = _ => PathChoice.Worst,
        };
        var ticks = new Option<string?>("--ticks")
        {
            Description = "Range to print, as times (2h..150m) or tick numbers (default: all)",
            HelpName = "a..b",
        };
        var instance = new Option<string?>("--instance")
        {
            Description = "Print the values of this instance only",
            HelpName = "name",
        };
        var namedCase = new Option<string?>("--case") { Description = CaseHelp, HelpName = "name" };
        var stress = new Option<int?>("--stress-case") { Description = StressHelp, HelpName = "n" };
        var state = new Option<bool>("--state") { Description = "Include internal state and inputs" };
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("trace", "Replay one simulated path and list its events.\n\n"
            + "The replay is bit-for-bit identical to the run. "
            + "With --ticks, --instance, --state or --output it prints the path tick by tick instead. "
            + "Ticks are shorter around shocks, so divide a flow by the column length before you compare rows.\n\n"
            + "Example: scenariogrid trace oracle-window-01 --cell 12\n"
            + "         scenariogrid trace oracle-window-01 --cell 12 --path 377 --instance twap --ticks 24h..25h"
            + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, cell, path, namedCase, stress, ticks, instance, state, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var (plan, number, ranking) =
                await PlanAsync(run, parsed, parsed.GetValue(cell)!, parsed.GetValue(stress), terminal, stop);
            plan = plan.InCase(FindCase(plan.Campaign, parsed.GetValue(namedCase)));
            var window = TickRange.Parse(parsed.GetValue(ticks), plan.Campaign.Grid);
            var columns = Columns(plan, number, parsed.GetValue(instance), parsed.GetValue(state));
            var traced = await Cancellable.RunAsync(
                () => ChoosePath(plan, number, parsed.GetValue(path)!, ranking), stop);
            Option[] tickOptions = [ticks, instance, state, output];
            if (!tickOptions.Any(o => parsed.GetResult(o) is { Implicit: false }))
            {
                return PrintTimeline(plan, number, traced, terminal, stop);
            }

            if (traced.Note is { } note)
            {
                terminal.WriteMessage(note);
            }

            return Replay(plan, number, traced.Path, window, columns, parsed.GetValue(output)!, terminal, stop);
        });
        return command;
    }

    private static async Task<TracedCell> PlanAsync(
        RunInput run, ParseResult parsed, string name, int? stress, Terminal terminal, CancellationToken stop)
    {
        if (parsed.GetValue(run.Run) is { } source && File.Exists(source))
        {
            // This command has a --state of its own, so it cannot name a state folder.
            var registry = new RegistryOptions(run.Cluster);
            var file = await CampaignArguments.ReadAsync(source, registry, parsed, stop);
            var stated = FindStressCase(file, stress) is { } position ? file.StressCases.All[position] : null;
            CommonOptions.Require(
                stated is not { Settings: null }, "only a run has the combined case; name the run, not its file");
            var unrun = new ScenarioPlan(file) { TracedCase = stated };
            return new TracedCell(unrun, CheckCell(unrun, CellName.Find(unrun.Campaign, name, source)), null);
        }

        using var folder = await run.OpenAsync(parsed, terminal, stop);
        var cell = await CellName.FindAsync(new RunViews(folder.ToRecord()), name);
        var campaign = StoredDecision.GetCampaign(folder, cell);
        var traced = FindStressCase(campaign, stress) is { } at ? TracedRun.GetStressCase(folder, cell, at) : null;
        var plan = new ScenarioPlan(campaign, folder.Manifest.BlockPaths) { TracedCase = traced };
        CheckCell(plan, cell);
        return new TracedCell(plan, cell, traced is null ? PathTable.ReadBaseCase(folder, cell) : null);
    }

    private static int? FindStressCase(Campaign campaign, int? number)
    {
        var known = campaign.StressCases.All.Select((stressCase, index) => $"{index + 1} ({stressCase.Name})").ToList();
        var remedy = known.Count == 0 ? "the campaign has none" : $"write one of {string.Join(", ", known)}";
        CommonOptions.Require(
            number is null || (number >= 1 && number <= known.Count),
            $"--stress-case: there is no stress case {number}; {remedy}");
        return number - 1;
    }

    private static int FindCase(Campaign campaign, string? name)
    {
        var names = campaign.NamedCases.Select(known => known.Name).ToList();
        var index = name is null ? 0 : names.IndexOf(name);
        var remedy = names is [""] ? "the scenario names no cases" : $"write one of {string.Join(", ", names)}";
        return index >= 0
            ? index
            : throw new CommandException(ExitCode.Usage, $"--case: there is no case '{name}'; {remedy}");
    }

    private static int PrintTimeline(
        ScenarioPlan plan, long cell, PathChoice traced, Terminal terminal, CancellationToken stop)
    {
        var settings = CellDetails.FormatSettings(plan.Cells, plan.Cells.Settings(cell));
        string?[] cases = [plan.Campaign.NamedCases[plan.NamedCase ?? 0].Name, plan.TracedCase?.Name];
        var place = string.Concat(cases.Where(name => !string.IsNullOrEmpty(name)).Select(name => $", in {name}"));
        terminal.WriteParagraph(StyledText.Bold(string.Create(CultureInfo.InvariantCulture, $"configuration {cell}"))
            + string.Create(CultureInfo.InvariantCulture, $" ({settings}){place}, path {traced.Path}{traced.Reason}"));
        var timeline = new PathTimeline(PathRecording.Record(plan, cell, traced.Path, stop));
        foreach (var line in timeline.Lines)
        {
            terminal.WriteParagraph(line);
        }

        if (timeline.Fault is null)
        {
            return ExitCode.Ok;
        }

        terminal.WriteMessage(timeline.Fault.Message);
        return ExitCode.Failed;
    }

    private static int Replay(
        ScenarioPlan plan, long cell, int path, TickRange window, List<Column> columns, string output,
        Terminal terminal, CancellationToken stop)
    {
        double[]? measures = null;
        var exit = ExitCode.Ok;
        using (var rows = new RowWriter(
            Console.Out, output, ["tick", "seconds", "length", .. columns.Select(c => c.Name)], terminal))
        {
            try
            {
                measures = PathTrace.Replay(plan, cell, path, (instances, lane, tick) =>
                {
                    stop.ThrowIfCancellationRequested();
                    if (window.Contains(tick))
                    {
                        var time = plan.Campaign.Grid[tick];
                        rows.Add([tick, CellValues.Quantity(time.End, Second.Info),
                            CellValues.Quantity(time.Seconds, Second.Info),
                            .. columns.Select(c => (object?)c.Read(instances, lane))]);
                    }
                });
            }
            catch (ScenarioFaultException fault)
            {
                terminal.WriteMessage(fault.Message);
                exit = ExitCode.Failed;
            }
        }

        if (measures is not null)
        {
            PrintMeasures(plan.Campaign, cell, path, measures, terminal);
        }

        return exit;
    }

    /// <summary>Prints the measures of the path to standard error, so that standard output remains one table.</summary>
    private static void PrintMeasures(Campaign campaign, long cell, int path, double[] measures, Terminal terminal)
    {
        terminal.WriteMessage(string.Create(
            CultureInfo.InvariantCulture, $"configuration {cell}, path {path}, measures of the whole path:"));
        var width = campaign.Measures.Max(m => m.Name.Length);
        for (var m = 0; m < measures.Length; m++)
        {
            var name = campaign.Measures[m].Name.PadRight(width);
            var unit = campaign.Measures[m].Port.Unit.Symbol;
            var line = string.Create(CultureInfo.InvariantCulture, $"  {name}  {measures[m]:R} {unit}");
            terminal.WriteMessage(line.TrimEnd());
        }
    }

    private static long CheckCell(ScenarioPlan plan, long cell) => cell < plan.Cells.Count
        ? cell
        : throw new CommandException(ExitCode.NotFound,
            FormattableString.Invariant($"there is no configuration {cell}; choose 0 to {plan.Cells.Count - 1}"));

    private static PathChoice ChoosePath(ScenarioPlan plan, long cell, string text, double[][]? ranking)
    {
        CommonOptions.Require(text is not (PathChoice.Worst or PathChoice.Median) || PathChoice.CanRank(plan.Campaign),
            $"the campaign has no limit or objective by which to choose the {text} path; specify a path number");
        RankedPath Find(PathRank rank) => RankedPath.Find(plan, cell, rank, ranking, int.MaxValue);
        return PathChoice.Select(plan.Campaign, cell, text, Find) ?? throw new CommandException(ExitCode.NotFound,
            FormattableString.Invariant(
                $"there is no path '{text}'; paths are 0 to {plan.Campaign.Paths - 1}, worst or median"));
    }

    private static List<Column> Columns(ScenarioPlan plan, long cell, string? instance, bool withState)
    {
        var campaign = plan.Campaign;
        var names = campaign.Instances.Select(i => i.Name).ToList();
        if (instance is not null && !names.Contains(instance))
        {
            throw new CommandException(
                ExitCode.NotFound, $"there is no instance '{instance}'{Suggestion.Text(instance, names)}");
        }

        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.Bind(plan, plan.GetTracedSettings(cell), instances, Vec.MaxWidth);
        var columns = new List<Column>();
        for (var i = 0; i < campaign.Instances.Count; i++)
        {
            var spec = campaign.Instances[i];
            var ports = campaign.Instances[i].Kind.Ports;
            for (var port = 0; port < ports.Count; port++)
            {
                if ((instance is null || spec.Name == instance)
                    && (withState || ports[port].Kind is LaneKind.Output or LaneKind.Push))
                {
                    columns.AddRange(
                        GetPortColumns(spec, ports[port], new LaneAddress(i, port, 0), instances[i].Lanes[port]));
                }
            }
        }

        return columns;
    }

    /// <summary>
    /// Returns the columns of a port. A lane can hold several values per path (rows), such as one per cohort, and each
    /// gets a column. For internal state, only the first row is included.
    /// </summary>
    private static IEnumerable<Column> GetPortColumns(InstanceSpec spec, PortInfo port, LaneAddress at, Lane[] lanes)
    {
        var rows = port.Kind == LaneKind.State ? 1 : lanes.Select(l => l.Rows).FirstOrDefault();
        foreach (var item in Enumerable.Range(0, lanes.Length))
        {
            var itemSuffix = port.IsList ? $"[{spec.DeclaredSlots[port.Route!.Slots[0]][item]}]" : "";
            for (var row = 0; row < rows; row++)
            {
                var rowSuffix = rows > 1 ? $"[{row}]" : "";
                var name = $"{spec.Name}.{port.Name}{itemSuffix}{rowSuffix}";
                yield return new Column(name, at with { Item = item }, row, port.Unit);
            }
        }
    }

    private sealed record Column(string Name, LaneAddress At, int Row, UnitInfo Unit)
    {
        public FormattedValue Read(IReadOnlyList<Instance> instances, int path)
        {
            var lane = instances[At.Instance].Lanes[At.Port][At.Item];
            var value = lane.AllRows[Row * lane.Paths + path];
            return new FormattedValue(value, Figures.FormatPrecise(value, Unit));
        }
    }

    /// <summary>A cell and, if the run stored them, the values by which its paths are ranked.</summary>
    private sealed record TracedCell(ScenarioPlan Plan, long Number, double[][]? Ranking);
}
