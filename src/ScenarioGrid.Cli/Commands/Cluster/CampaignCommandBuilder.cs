using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>Builds commands that act on one campaign of a cluster.</summary>
internal sealed class CampaignCommandBuilder
{
    public Argument<string> Campaign { get; } = new("id")
    {
        Description = "Campaign id, or a unique prefix of it",
        HelpName = "id",
    };

    public Option<string?> Cluster { get; } = ClusterOption.Create();

    /// <summary>Creates a command that connects to the cluster and then runs an action.</summary>
    /// <param name="name">The name of the command.</param>
    /// <param name="help">Its description, with an example.</param>
    /// <param name="action">The action, which returns the exit code.</param>
    /// <param name="options">Further options.</param>
    public Command Create(
        string name, string help, Func<GridClient, ParseResult, Terminal, CancellationToken, Task<int>> action,
        params Option[] options)
    {
        var noColor = CommonOptions.NoColor();
        var command = new Command(name, help + ClusterOption.Help) { Campaign, Cluster };
        CommonOptions.AddTo(command, [.. options, noColor]);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            await using var link = await ClusterConnection.OpenAsync(
                ClusterOption.GetRequired(parsed.GetValue(Cluster)), terminal, stop);
            return await action(link, parsed, terminal, stop);
        });
        return command;
    }
}
