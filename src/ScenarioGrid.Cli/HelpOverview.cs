using System.CommandLine;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli;

/// <summary>The output of <c>scenariogrid --help</c>, which fits one screen, and of <c>help --all</c>.</summary>
internal static class HelpOverview
{
    private const int LabelWidth = 18;

    /// <summary>The commands that have their own line in the short help. The others are only named.</summary>
    private static readonly string[] EverydayCommands =
        ["init", "import", "explain", "validate", "run", "reverse-stress", "show", "ui", "compare", "doctor"];

    private static readonly (int Code, string Meaning)[] ExitCodes =
    [
        (ExitCode.Ok, "pass, or the campaign has no limits"),
        (ExitCode.Failed, "incomplete or disputed results"),
        (ExitCode.Usage, "invalid arguments or input file"),
        (ExitCode.Unreachable, "cluster or node unreachable"),
        (ExitCode.NotFound, "not found, or damaged"),
        (ExitCode.NotAllowed, "not authorised"),
        (ExitCode.Internal, "internal error"),
        (ExitCode.CannotWrite, "cannot read or write a file"),
        (ExitCode.Busy, "cluster busy"),
        (ExitCode.Open, "open: neither a pass nor a failure"),
        (ExitCode.LimitViolated, "fail: a limit is violated"),
        (ExitCode.TimedOut, "timed out"),
        (ExitCode.Interrupted, "interrupted"),
    ];

    /// <summary>Prints the help of the root command, or of another command that has subcommands.</summary>
    public static void Print(Command command, IEnumerable<CommandGroup> groups, Terminal terminal)
    {
        if (command is RootCommand root)
        {
            PrintRoot(root, groups, showsAll: false, terminal);
            return;
        }

        terminal.WriteParagraph(command.Description!);
        PrintUsage($"scenariogrid {command.Name}", terminal);
        PrintGroup(new CommandGroup("Commands", [.. command.Subcommands]), terminal);
    }

    /// <summary>Prints the short or the full list of commands.</summary>
    public static void PrintRoot(Command root, IEnumerable<CommandGroup> groups, bool showsAll, Terminal terminal)
    {
        terminal.WriteParagraph("ScenarioGrid stress-tests the risk parameters of DeFi protocols.");
        Terminal.WriteLine();
        terminal.WriteItem(StyledText.Bold("First steps".PadRight(LabelWidth)), "scenariogrid init aave-v3");
        PrintItem("", "scenariogrid run campaign.yaml", terminal);
        if (showsAll)
        {
            PrintAll(root, groups, terminal);
            return;
        }

        Terminal.WriteLine();
        foreach (var group in groups)
        {
            PrintShortGroup(group, terminal);
        }

        Terminal.WriteLine();
        terminal.WriteItem("scenariogrid COMMAND --help   ", "Options and examples of a command");
        terminal.WriteItem("scenariogrid help --all       ", "All commands, common options and exit codes");
    }

    private static void PrintShortGroup(CommandGroup group, Terminal terminal)
    {
        terminal.WriteParagraph(StyledText.Bold(group.Title));
        var everyday = group.Commands.Where(command => EverydayCommands.Contains(command.Name)).ToList();
        everyday.ForEach(command => PrintSummary(command, terminal));
        var others = string.Join(", ", group.Commands.Except(everyday).Select(command => command.Name));
        terminal.WriteItem(StyledText.Faint(everyday.Count > 0 ? "  also: " : "  "), others);
    }

    private static void PrintSummary(Command command, Terminal terminal) =>
        PrintItem(command.Name, command.Description!.Split('\n')[0], terminal);

    private static void PrintAll(Command root, IEnumerable<CommandGroup> groups, Terminal terminal)
    {
        PrintUsage("scenariogrid", terminal);
        foreach (var group in groups)
        {
            PrintGroup(group, terminal);
        }

        PrintHeading("Options", terminal);
        foreach (var option in root.Options)
        {
            PrintItem(option.Name, option.Description ?? "", terminal);
        }

        PrintHeading("Exit codes", terminal);
        foreach (var (code, meaning) in ExitCodes)
        {
            terminal.WriteItem($"  {code,3} ", meaning);
        }
    }

    private static void PrintUsage(string prefix, Terminal terminal)
    {
        PrintHeading("Usage", terminal);
        Terminal.WriteLine($"  {prefix} <command> [options]");
        Terminal.WriteLine($"  {prefix} <command> --help");
    }

    /// <summary>Prints each command with the first paragraph of its description.</summary>
    private static void PrintGroup(CommandGroup group, Terminal terminal)
    {
        PrintHeading(group.Title, terminal);
        foreach (var command in group.Commands)
        {
            PrintSummary(command, terminal);
        }
    }

    private static void PrintHeading(string title, Terminal terminal)
    {
        Terminal.WriteLine();
        terminal.WriteParagraph(StyledText.Bold(title));
    }

    private static void PrintItem(string name, string text, Terminal terminal) =>
        terminal.WriteItem($"  {name}".PadRight(LabelWidth), text);
}
