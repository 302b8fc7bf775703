using System.CommandLine;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Hosting;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>silo</c> command: runs one silo of a cluster in this process.</summary>
internal static class SiloCommand
{
    private const string Name = "silo";

    public static Command Create()
    {
        var settings = new Argument<string[]>("settings")
        {
            Description = "Settings as --name value; see: scenariogrid silo --help",
            HelpName = "settings",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var command = new Command(Name, "Run one silo (a cluster node) in this process.\n\n"
            + "Example: scenariogrid silo --redis 10.0.0.5:6379 --address 10.0.0.7 --certificate-file cluster.pfx "
            + "--tokens-file tokens") { settings };

        // A command line that starts with 'silo' never reaches this action.
        command.SetAction(int (_) => throw new CommandException(ExitCode.Usage, "write all options after 'silo'"));
        return command;
    }

    /// <summary>
    /// Returns whether the arguments start a silo, which parses its own settings and handles signals itself.
    /// </summary>
    public static bool Matches(string[] args) => args is [Name, ..];

    /// <summary>Runs the silo.</summary>
    public static Task<int> RunAsync(string[] args) => SiloProgram.RunAsync(args[1..], BuiltInComponents.Catalog);
}
