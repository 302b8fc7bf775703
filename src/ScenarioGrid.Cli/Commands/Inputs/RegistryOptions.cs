using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The options that select where instances and monitors are kept: on a cluster or in a local folder.</summary>
/// <param name="runCluster">The command's own <c>--cluster</c> option, if it runs work on a cluster.</param>
internal sealed class RegistryOptions(Option<string?>? runCluster = null)
{
    private readonly Option<string?> _cluster = runCluster ?? ClusterOption.Create(
        "Cluster with the registered instances, or none (default: SCENARIOGRID_CLUSTER, this folder's cluster, "
        + "or else the state folder)");

    private readonly Option<string?> _state = new("--state")
    {
        Description = "Local folder with the registered instances (default: .state in the folder of runs)",
        HelpName = "folder",
    };

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command) =>
        CommonOptions.AddTo(command, runCluster is null ? [_cluster, _state] : [_state]);

    /// <summary>Returns the name of a given option that serves only to find instances, or null.</summary>
    public string? FindGiven(ParseResult parsed)
    {
        if (parsed.GetValue(_state) is not null)
        {
            return _state.Name;
        }

        return runCluster is null && parsed.GetValue(_cluster) is not null ? _cluster.Name : null;
    }

    /// <summary>Connects to the cluster, or else opens the state folder, which is created if necessary.</summary>
    public async Task<MonitoringConnection> OpenAsync(ParseResult parsed, CancellationToken stop) =>
        await ConnectAsync(parsed, stop) ?? await OpenFolderAsync(parsed, stop);

    /// <summary>Connects to the cluster, or else opens an existing state folder.</summary>
    /// <returns>The connection, or null if there is neither.</returns>
    public async Task<MonitoringConnection?> FindAsync(ParseResult parsed, CancellationToken stop) =>
        await ConnectAsync(parsed, stop)
        ?? (LocalMonitoring.Exists(parsed.GetValue(_state)) ? await OpenFolderAsync(parsed, stop) : null);

    /// <summary>Connects like <see cref="FindAsync"/>, for a command that needs something that exists.</summary>
    /// <exception cref="CommandException">There is neither a cluster nor a state folder.</exception>
    public async Task<MonitoringConnection> OpenExistingAsync(ParseResult parsed, CancellationToken stop) =>
        await FindAsync(parsed, stop) ?? throw CreateMissingError(parsed.GetValue(_state));

    private static CommandException CreateMissingError(string? folder) => new(ExitCode.NotFound,
        $"no instance is registered in {folder ?? "the default state folder"}, and no cluster is specified; "
        + "use --cluster or --state, or register one with: scenariogrid instance push");

    private async Task<MonitoringConnection?> ConnectAsync(ParseResult parsed, CancellationToken stop)
    {
        var cluster = parsed.GetValue(_cluster);
        if (parsed.GetValue(_state) is not null)
        {
            CommonOptions.Require(runCluster is not null || cluster is null or ClusterAddress.None,
                "give --cluster or --state, but not both");
            return null;
        }

        return ClusterOption.FindRegistry(cluster) is { } address
            ? new MonitoringConnection(await ClusterConnection.OpenAsync(address, new Terminal(noColor: true), stop))
            : null;
    }

    private async Task<MonitoringConnection> OpenFolderAsync(ParseResult parsed, CancellationToken stop) => new(
        await LocalMonitoring.OpenAsync(
            parsed.GetValue(_state), parsed.GetCatalog(), new Terminal(noColor: true), stop));
}
