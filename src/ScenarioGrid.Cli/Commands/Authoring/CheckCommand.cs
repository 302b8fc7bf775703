using System.CommandLine;
using System.Diagnostics;
using System.Numerics;
using System.Text;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>scenariogrid check: every reachable state of a small model.</summary>
public static class CheckCommand
{
    private const string Description = "Visit every reachable state of a model, and find the shortest way to one that "
        + "breaks a rule. Ends with 99 where a rule is broken, with 98 where that is not proven or not tested.\n\n"
        + "Example: scenariogrid check models/lending.yaml --set G=1";

    public static Command Create()
    {
        var file = new Argument<string>("file")
        {
            Description = "model file (YAML), or - for standard input", HelpName = "file",
        };
        var set = new Option<string[]>("--set")
        {
            Description = "another value of a constant: --set W=7 (repeatable)", HelpName = "constant=n",
        };
        var threads = CommonOptions.Workers();
        var states = new Option<long>("--states")
        {
            Description = "states after which it gives up", HelpName = "n", DefaultValueFactory = _ => 500_000_000,
        };
        var memory = new Option<int>("--memory")
        {
            Description = "MiB for states in memory; older ones go to a file", HelpName = "MiB",
            DefaultValueFactory = _ => 2048,
        };
        var replay = new Option<string?>("--replay")
        {
            Description = "write a campaign in which the first counterexample happens", HelpName = "file",
        };
        var cluster = ClusterOption.Create("cluster whose silos share the states, such as local (default: none)");
        var output = CommonOptions.Output("table", "json");
        var noColor = CommonOptions.NoColor();
        var command = new Command("check", Description) { file };
        CommonOptions.AddTo(command, set, threads, states, memory, cluster, replay, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var path = parsed.GetValue(file)!;
            var bytes = CampaignInput.ReadBounded(path);
            var terminal = new Terminal(parsed.GetValue(noColor));
            var constants = Constants(parsed.GetValue(set) ?? []);
            var problems = new DiagnosticBag();
            var printer = new CheckPrinter(terminal, parsed.GetValue(output) == "json");
            await using var link = parsed.GetValue(cluster) is { } address
                ? await ClusterLink.OpenAsync(ClusterOption.Need(address), terminal, stop) : null;
            foreach (var point in Points(path, bytes, constants))
            {
                var values = new Dictionary<string, BigInteger>(constants, StringComparer.Ordinal);
                point.ForEach(p => values[p.Constant] = p.Value);
                var model = CheckFile.Read(path, bytes, values, problems) ?? throw new CommandException(problems);
                if (parsed.GetValue(replay) is not null)
                {
                    CheckReplay(model, parsed.GetCatalog());
                }

                var clock = Stopwatch.StartNew();
                void Show(ExplorationProgress now) => Progress(terminal, now, clock);
                var (outcome, time) = link is not null
                    ? await new ClusterCheck(link, parsed.GetCatalog(), terminal).RunAsync(
                        model, Question(bytes, values, parsed.GetValue(states)), Show, stop)
                    : (await RunCompletion.PromptlyAsync(() => Exploration.Run(
                        model, CommonOptions.CheckWorkers(parsed.GetValue(threads)), parsed.GetValue(states),
                        parsed.GetValue(memory) * 1024L * 1024, Show, stop), stop), clock.Elapsed);
                terminal.ClearLive();
                printer.Add(model, outcome, point, time);
                if (parsed.GetValue(replay) is { } to
                    && outcome.Rules.FirstOrDefault(r => r.Holds == false) is { } broken)
                {
                    Write(model, broken, parsed.GetCatalog(), to, terminal);
                }
            }

            printer.End();
            return printer.ExitCode;
        });
        return command;
    }

    private static CheckRequest Question(byte[] text, Dictionary<string, BigInteger> constants, long states) => new(
        Encoding.UTF8.GetString(text),
        [.. constants.Select(c => FormattableString.Invariant($"{c.Key}={c.Value}"))], states);

    /// <summary>Rejects a model whose counterexamples cannot be replayed, before time is spent on the search.</summary>
    private static void CheckReplay(CheckModel model, ComponentCatalog catalog)
    {
        CommonOptions.Check(model.Replay is not null, $"--replay: {model.Name} has no 'replay' section; add one that "
            + "maps its actions to shocks and attacks, or remove --replay");
        var problems = new DiagnosticBag();
        _ = Replay.CreateCampaign(model, [], catalog, problems);
        if (problems.HasErrors)
        {
            throw new CommandException(problems);
        }
    }

    /// <summary>Writes a counterexample as a campaign. A failure is only noted, so that the verdict is still shown.
    /// </summary>
    private static void Write(
        CheckModel model, RuleOutcome broken, ComponentCatalog catalog, string to, Terminal terminal)
    {
        var problems = new DiagnosticBag();
        if (Replay.CreateCampaign(model, broken.Trace, catalog, problems) is not { } campaign)
        {
            var reason = problems.HasErrors
                ? problems.ToString()
                : $"no action of the counterexample to {broken.Name} is listed under replay.actions";
            terminal.Note($"{to} was not written: {reason}");
            return;
        }

        File.WriteAllText(to, campaign.Text);
        terminal.Note($"{broken.Name} as a campaign: scenariogrid run {to}");
    }

    private static void Progress(Terminal terminal, ExplorationProgress now, Stopwatch clock)
    {
        if (terminal.IsLive)
        {
            terminal.Live(FormattableString.Invariant(
                $"{now.Distinct:N0} states, {now.Distinct / clock.Elapsed.TotalSeconds:N0}/s, depth {now.Depth}, ")
                + FormattableString.Invariant($"frontier {now.Frontier:N0}"));
        }
    }

    private static Dictionary<string, BigInteger> Constants(string[] set)
    {
        var constants = new Dictionary<string, BigInteger>(StringComparer.Ordinal);
        foreach (var text in set)
        {
            var (name, value) = CheckConstants.ParseOverride(text)
                ?? throw new CommandException(ExitCode.Usage, $"'{text}' is no constant; write name=number");
            CommonOptions.Check(constants.TryAdd(name, value), $"--set gives {name} twice; remove one");
        }

        return constants;
    }

    /// <summary>Every combination of the swept constants that are not set.</summary>
    private static IEnumerable<List<(string Constant, BigInteger Value)>> Points(
        string path, byte[] bytes, Dictionary<string, BigInteger> set)
    {
        var problems = new DiagnosticBag();
        var sweep = CheckConstants.ReadSweep(path, bytes, problems);
        return problems.HasErrors ? throw new CommandException(problems)
            : sweep.Where(s => !set.ContainsKey(s.Constant)).Aggregate(
                (IEnumerable<List<(string, BigInteger)>>)[[]], (points, axis) => points.SelectMany(
                    p => axis.Values.Select(v => new List<(string, BigInteger)>(p) { (axis.Constant, v) })));
    }
}
