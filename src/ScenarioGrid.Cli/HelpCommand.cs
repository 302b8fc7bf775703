using System.CommandLine;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli;

/// <summary>The <c>help</c> command: prints the overview, the full list or the help of one command.</summary>
internal static class HelpCommand
{
    public const string Name = "help";

    private const string All = "--all";

    public static Command Create()
    {
        var words = new Argument<string[]>("command") { Description = "Command to describe" };
        var all = new Option<bool>(All) { Description = "Describe every command, and list the exit codes" };
        var command = new Command(Name, "List the commands, or describe one.\n\nExample: scenariogrid help --all")
        {
            words, all,
        };
        command.SetAction(parsed =>
        {
            var root = parsed.RootCommandResult.Command;
            if (parsed.GetValue(words) is [var unknown, ..])
            {
                var suggestion = Suggestion.Text(unknown, root.Subcommands.Select(known => known.Name));
                throw new CommandException(ExitCode.Usage, $"there is no command '{unknown}'{suggestion}");
            }

            var terminal = new Terminal(noColor: false);
            HelpOverview.PrintRoot(root, CommandList.CreateGroups(), parsed.GetValue(all), terminal);
        });
        return command;
    }

    /// <summary>Rewrites the other ways to ask for help, such as <c>help run</c>, to those that the parser handles.
    /// </summary>
    public static string[] Normalise(RootCommand root, string[] args) => args switch
    {
        [] => ["--help"],
        ["--help" or "-h", All] => [Name, All],
        [Name, .. var rest] when root.Parse(rest).CommandResult.Command != root => [.. rest, "--help"],
        _ => args,
    };
}
