using System.CommandLine;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The <c>--cluster</c> option, which selects the cluster that a command connects to.</summary>
internal static class ClusterOption
{
    /// <summary>The environment variable that provides the default cluster.</summary>
    public const string Variable = "SCENARIOGRID_CLUSTER";

    /// <summary>Help text on cluster addresses and secrets.</summary>
    public const string Help = "\n\nCluster addresses:\n"
        + "- http(s)://host:port, with a token in SCENARIOGRID_TOKEN_FILE\n"
        + "- redis://host:port[/clusterId], on a trusted network, with a password in SCENARIOGRID_REDIS_PASSWORD_FILE\n"
        + "- local, the cluster that 'cluster up' started in this folder, or local:FOLDER for one with --dir";

    /// <summary>Help text for commands that read a run.</summary>
    public const string RunHelp = "\n\nIf the run is not on this machine, or was fetched from a cluster, its missing "
        + "results are fetched from the cluster first. Use --cluster none to read only local files.";

    /// <summary>Creates the option.</summary>
    /// <param name="description">A description that replaces the default one.</param>
    public static Option<string?> Create(string? description = null) => new("--cluster", "-c")
    {
        Description = description ?? "Cluster address (default: SCENARIOGRID_CLUSTER, otherwise local)",
        HelpName = "address",
    };

    /// <summary>Returns the cluster for a command that requires one.</summary>
    /// <exception cref="CommandException">No cluster is specified and no local cluster is running.</exception>
    public static ClusterAddress GetRequired(string? flag) => Find(flag) ?? throw new CommandException(ExitCode.Usage,
        "no cluster is specified or running in this folder; use --cluster, go to the folder in which you started one, "
        + "or start one with: scenariogrid cluster up");

    /// <summary>Returns the specified cluster, otherwise the running local cluster, otherwise null.</summary>
    public static ClusterAddress? Find(string? flag) =>
        string.IsNullOrEmpty(GetSpecified(flag))
            ? LocalCluster.FindAddress(ClusterFolder.Default)
            : FindSpecified(flag);

    /// <summary>Returns the cluster that keeps the instances and monitors, or null if the state folder does.</summary>
    /// <exception cref="CommandException">None is specified, and the cluster of this folder is stopped.</exception>
    public static ClusterAddress? FindRegistry(string? flag)
    {
        var address = Find(flag);

        // The password is created with the store, and outlasts 'cluster down' as the data does.
        var folder = ClusterFolder.Default;
        return address is null && string.IsNullOrEmpty(GetSpecified(flag)) && File.Exists(folder.PasswordFile)
            ? throw new CommandException(ExitCode.Unreachable,
                $"the cluster in {folder.Path}, which keeps this folder's instances and monitors, is stopped; start it "
                + "with 'scenariogrid cluster up', or add '--cluster none' to use the separate state folder")
            : address;
    }

    /// <summary>Returns the cluster specified by the option or the environment variable, or null.</summary>
    public static ClusterAddress? FindSpecified(string? flag) =>
        GetSpecified(flag) is { Length: > 0 } text && text != ClusterAddress.None ? LocalCluster.Resolve(text) : null;

    private static string? GetSpecified(string? flag) => flag ?? Environment.GetEnvironmentVariable(Variable);
}
