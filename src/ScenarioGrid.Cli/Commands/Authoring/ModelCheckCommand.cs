using System.CommandLine;
using System.Diagnostics;
using System.Numerics;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>model-check</c> command: explores every reachable state of a small model.</summary>
internal static class ModelCheckCommand
{
    private const string Description = "Check every reachable state of a protocol model.\n\n"
        + "Prints the shortest counterexample to each violated property. The exit code is 99 if a property is "
        + "violated, and 98 if one is not proven or not tested.\n\n"
        + "Example: scenariogrid model-check model.yaml --max-states 1000000";

    public static Command Create()
    {
        var file = new Argument<string>("file")
        {
            Description = "Model file (YAML), or - for standard input", HelpName = "file",
        };
        var set = new Option<string[]>("--set")
        {
            Description = "Override a constant, as in --set W=7 (repeatable)", HelpName = "constant=n",
        };
        var threads = CommonOptions.Workers();
        var stateLimit = CreateStateLimitOption();
        var memory = CreateMemoryOption();
        var replay = new Option<string?>("--replay")
        {
            Description = "Write a campaign that reproduces the first counterexample", HelpName = "file",
        };
        var output = CommonOptions.Output("table", "json");
        var noColor = CommonOptions.NoColor();
        var command = new Command("model-check", Description) { file };
        CommonOptions.AddTo(command, set, threads, stateLimit, memory, replay, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var path = parsed.GetValue(file)!;
            var bytes = CampaignArguments.ReadBounded(path);
            var replayFile = parsed.GetValue(replay) is { } name
                ? OutputFile.Reserve(name, OutputKind.Replay, replay.Name)
                : null;
            var terminal = new Terminal(parsed.GetValue(noColor));
            var constants = ParseConstants(parsed.GetValue(set) ?? []);
            var problems = new DiagnosticBag();
            var printer = new CheckPrinter(terminal, parsed.GetValue(output) == "json");
            foreach (var point in GetSweepPoints(path, bytes, constants))
            {
                var values = new Dictionary<string, BigInteger>(constants, StringComparer.Ordinal);
                point.ForEach(p => values[p.Constant] = p.Value);
                var model = CheckFile.Read(path, bytes, values, problems) ?? throw new CommandException(problems);
                if (replayFile is not null)
                {
                    CheckReplay(model, parsed.GetCatalog());
                }

                var clock = Stopwatch.StartNew();
                void Show(ExplorationProgress progress) => ShowProgress(terminal, progress, clock);
                var maxStates = parsed.GetValue(stateLimit);
                CheckOutcome Explore() => Exploration.Run(
                    model, CommonOptions.CheckWorkers(parsed.GetValue(threads)), maxStates,
                    parsed.GetValue(memory) * 1024L * 1024, Show, stop);
                var outcome = await Cancellable.RunAsync(Explore, stop);
                terminal.HideProgress();
                printer.Add(model, outcome, point, clock.Elapsed);
                if (replayFile is not null && outcome.Rules.FirstOrDefault(r => r.Holds == false) is { } violated)
                {
                    WriteReplay(model, violated, parsed.GetCatalog(), replayFile, terminal);
                }
            }

            printer.PrintResults();
            return printer.ExitCode;
        });
        return command;
    }

    private static Option<long> CreateStateLimitOption() => new("--max-states")
    {
        Description = "Stop after this many states",
        HelpName = "n",
        DefaultValueFactory = _ => 500_000_000,
    };

    private static Option<int> CreateMemoryOption() => new("--memory")
    {
        Description = "Memory for states; older states are moved to disk",
        HelpName = "MiB",
        DefaultValueFactory = _ => 2048,
    };

    /// <summary>Rejects a model whose counterexamples cannot be replayed, before time is spent on the search.</summary>
    private static void CheckReplay(CheckModel model, ComponentCatalog catalog)
    {
        CommonOptions.Require(model.Replay is not null, $"--replay: {model.Name} has no 'replay' section; add one that "
            + "maps its actions to shocks and attacks, or remove --replay");
        var problems = new DiagnosticBag();
        _ = Replay.CreateCampaign(model, [], catalog, problems);
        if (problems.HasErrors)
        {
            throw new CommandException(problems);
        }
    }

    /// <summary>
    /// Writes a counterexample as a campaign. If that is not possible, it prints the reason instead of throwing, so
    /// that the verdict is still shown.
    /// </summary>
    private static void WriteReplay(
        CheckModel model, RuleOutcome violated, ComponentCatalog catalog, OutputFile output, Terminal terminal)
    {
        var replayFile = output.Name;
        var problems = new DiagnosticBag();
        var campaign = Replay.CreateCampaign(model, violated.Trace, catalog, problems);
        Terminal.WriteWarnings(problems.Warnings);
        if (campaign is null)
        {
            var reason = problems.HasErrors
                ? problems.ToString()
                : $"no action of the counterexample to {violated.Name} is listed under replay.actions";
            terminal.WriteMessage($"{replayFile} was not written: {reason}");
            return;
        }

        output.Write($"{OutputKind.ReplayMarker}\n{campaign.Text}");
        if (model.Constants.Count > 0)
        {
            var constants = model.Constants.Select(constant => $"{constant.Key}={constant.Value}");
            terminal.WriteMessage($"{replayFile} ignores the constants {string.Join(", ", constants)}; "
                + "set the matching parameters under replay.campaign");
        }

        if (Replay.ListIgnoredActions(model, violated.Trace) is { Count: > 0 } ignored)
        {
            terminal.WriteMessage($"{replayFile} ignores the actions {string.Join(", ", ignored)}, "
                + "which replay.actions does not list");
        }

        terminal.WriteMessage($"simulate the counterexample to {violated.Name} with: "
            + ShellCommand.Format(["run", replayFile]));
    }

    private static void ShowProgress(Terminal terminal, ExplorationProgress progress, Stopwatch clock)
    {
        var statesPerSecond = progress.Distinct / clock.Elapsed.TotalSeconds;
        var text = FormattableString.Invariant($"{progress.Distinct:N0} states, {statesPerSecond:N0}/s, ")
            + FormattableString.Invariant($"depth {progress.Depth}, frontier {progress.Frontier:N0}");
        terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Explore, text, progress.Distinct));
    }

    private static Dictionary<string, BigInteger> ParseConstants(string[] overrides)
    {
        var constants = new Dictionary<string, BigInteger>(StringComparer.Ordinal);
        foreach (var text in overrides)
        {
            var (name, value) = CheckConstants.ParseOverride(text)
                ?? throw new CommandException(ExitCode.Usage, $"'{text}' is not a valid constant; write name=number");
            CommonOptions.Require(constants.TryAdd(name, value), $"--set gives {name} twice; remove one");
        }

        return constants;
    }

    /// <summary>Returns every combination of the swept constants that are not overridden.</summary>
    private static IEnumerable<List<(string Constant, BigInteger Value)>> GetSweepPoints(
        string path, byte[] bytes, Dictionary<string, BigInteger> overrides)
    {
        var problems = new DiagnosticBag();
        var sweep = CheckConstants.ReadSweep(path, bytes, problems);
        if (problems.HasErrors)
        {
            throw new CommandException(problems);
        }

        IEnumerable<List<(string Constant, BigInteger Value)>> points = [[]];
        foreach (var axis in sweep.Where(axis => !overrides.ContainsKey(axis.Constant)))
        {
            points = points.SelectMany(
                point => axis.Values.Select(value => point.Append((axis.Constant, value)).ToList()));
        }

        return points;
    }
}
