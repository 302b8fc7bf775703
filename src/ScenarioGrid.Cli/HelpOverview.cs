using System.CommandLine;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli;

/// <summary>The output of <c>scenariogrid --help</c>: first steps, one line per command, and the exit codes.</summary>
internal static class HelpOverview
{
    private const int LabelWidth = 18;

    private static readonly (int Code, string Meaning)[] s_exitCodes =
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
        (ExitCode.Undecided, "undecided, or not tested"),
        (ExitCode.LimitViolated, "fail: a limit is violated"),
        (ExitCode.TimedOut, "timed out"),
        (ExitCode.Interrupted, "interrupted"),
    ];

    /// <summary>Prints the help of the root command, or of another command that has subcommands.</summary>
    public static void Print(Command command, IEnumerable<CommandGroup> groups, Terminal terminal)
    {
        if (command is RootCommand root)
        {
            PrintRoot(root, groups, terminal);
            return;
        }

        terminal.WriteParagraph(command.Description!);
        PrintUsage($"scenariogrid {command.Name}", terminal);
        PrintGroup(new CommandGroup("Commands", [.. command.Subcommands]), terminal);
    }

    private static void PrintRoot(RootCommand root, IEnumerable<CommandGroup> groups, Terminal terminal)
    {
        terminal.WriteParagraph("ScenarioGrid stress-tests DeFi protocols by Monte Carlo simulation. A campaign file "
            + "describes the system, the settings to compare and the risk limits. A run reports which configurations "
            + "meet the limits and recommends one.");
        PrintUsage("scenariogrid", terminal);
        PrintHeading("First steps", terminal);
        Terminal.WriteLine("  scenariogrid init");
        Terminal.WriteLine("  scenariogrid run campaign.yaml");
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
        foreach (var (code, meaning) in s_exitCodes)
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
            PrintItem(command.Name, command.Description!.Split('\n')[0], terminal);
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
