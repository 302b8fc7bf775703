using System.CommandLine;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.LocalMonitors;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Local;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Hosting;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>ui</c> command: serves web pages for browsing and starting runs.</summary>
internal static class UiCommand
{
    private const int DefaultPort = 5090;

    public static Command Create()
    {
        var runs = CommonOptions.Runs();
        var port = new Option<int>("--port")
        {
            Description = "Local port, or 0 for any free port",
            HelpName = "n",
            DefaultValueFactory = _ => DefaultPort,
        };
        var cluster = ClusterOption.Create("Show the campaigns on this cluster instead of local runs");
        var data = new Option<string?>("--data")
        {
            Description = "Folder from which campaigns in the editor may read input files", HelpName = "folder",
        };
        var state = new Option<string?>("--state")
        {
            Description = "Folder of registered instances and monitors (default: .state in the folder of runs)",
            HelpName = "folder",
        };
        var connections = ConnectionsOption.Create();
        var command = new Command("ui", "Explore, edit and start runs in a browser.\n\n"
            + "Prints a URL that logs in one browser on this machine, and runs until Ctrl-C. "
            + "Local monitors run for as long as it does.\n\n"
            + "Example: scenariogrid ui")
        {
            runs, port, cluster, data, state, connections,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var server = new Server(parsed.GetValue(port), parsed.GetValue(data), parsed.GetDocumentedCatalog());
            CommonOptions.Require(server.Port is >= 0 and <= ushort.MaxValue, "--port must be between 0 and 65535");
            CommonOptions.Require(server.DataFolder is null || Directory.Exists(server.DataFolder),
                $"there is no folder {server.DataFolder}");
            CommonOptions.Require(parsed.GetValue(state) is not "", "--state needs the name of a folder");
            if (parsed.GetValue(cluster) is { } address and not ClusterAddress.None)
            {
                CommonOptions.Require(parsed.GetValue(state) is null && parsed.GetValue(connections) is null,
                    "--state and --connections-file apply to local monitors; omit them with --cluster");
                return await ServeClusterAsync(server, address, stop);
            }

            var root = parsed.GetValue(runs)!;
            var stateFolder = parsed.GetValue(state) ?? LocalMonitoring.GetDefaultFolder(root);
            return await ServeFolderAsync(server, root, stateFolder, parsed.GetValue(connections), stop);
        });
        return command;
    }

    /// <summary>Returns the runs of a folder as a source for the pages. New runs use all cores.</summary>
    public static FolderRuns OpenFolder(string root, ComponentCatalog catalog) =>
        new(root, catalog, ComputeAsync) { Store = UserCache.OpenSimulations() };

    private static async Task ComputeAsync(RunFolder folder, CancellationToken stop)
    {
        var sweep = new LocalSweep(folder, Environment.ProcessorCount, progress: _ => { });
        await new RunPipeline(folder, sweep, new SilentScreen { NeedsMap = true }).RunAsync(stop);
    }

    private static async Task<int> ServeClusterAsync(Server server, string address, CancellationToken stop)
    {
        var cluster = ClusterOption.GetRequired(address);
        await using var link = await ClusterConnection.OpenAsync(cluster, new Terminal(noColor: true), stop);
        var campaigns = new ClusterRuns(link.Service, server.Catalog, link.Address, TimeProvider.System);
        void AddServices(IServiceCollection services) =>
            services.AddSingleton(link.Registry).AddSingleton(link.Monitors);
        return await ServeAsync(server, campaigns, AddServices, _ => Task.Delay(Timeout.Infinite, stop), stop);
    }

    private static async Task<int> ServeFolderAsync(
        Server server, string root, string stateFolder, string? connectionsFile, CancellationToken stop)
    {
        // A user without monitors is not affected by their settings. Any other user learns of a mistake at once.
        var options = connectionsFile is not null || LocalMonitoring.Exists(stateFolder)
            ? LocalMonitoring.ReadOptions(stateFolder, connectionsFile)
            : null;
        if (connectionsFile is not null)
        {
            // This creates the folder. Otherwise the first command would open it itself, without the connections.
            StateFolder.TryLock(stateFolder)?.Dispose();
        }

        MonitoringOptions GetOptions(Uri pages)
        {
            var read = options ?? LocalMonitoring.ReadOptions(stateFolder, connectionsFile);
            return read with { PublicUrl = read.PublicUrl ?? pages };
        }

        var monitors = new MonitorHost(stateFolder, root, server.Catalog, new Terminal(noColor: true).WriteMessage);
        await using var folder = OpenFolder(root, server.Catalog);
        return await ServeAsync(
            server, folder, monitors.AddServices, pages => monitors.RunAsync(() => GetOptions(pages), stop), stop);
    }

    /// <summary>Serves the pages until Ctrl-C, or until the accompanying work fails.</summary>
    /// <param name="server">The settings of the server.</param>
    /// <param name="source">The runs to show.</param>
    /// <param name="addServices">Registers the services of registered instances and monitors.</param>
    /// <param name="work">The work that accompanies the server, given its URL. It runs until it is cancelled.</param>
    /// <param name="stop">Stops the server.</param>
    private static async Task<int> ServeAsync(
        Server server, IRunSource source, Action<IServiceCollection> addServices, Func<Uri, Task> work,
        CancellationToken stop)
    {
        using var cache = new RunCache(source, TimeProvider.System);
        var terminal = new Terminal(noColor: true);
        var address = "";
        string GetUrl(string secret) => $"{address}/?{PageAccess.Parameter}={secret}";
        var access = new PageAccess(
            nextSecret => terminal.WriteMessage($"A browser logged in. For another one: {GetUrl(nextSecret)}"));
        await using var app = PageServer.Build(cache, server.Port, access, server.DataFolder, addServices);
        try
        {
            await app.StartAsync(stop);
        }
        catch (IOException e) when (e.InnerException is AddressInUseException)
        {
            throw new CommandException(ExitCode.Usage, FormattableString.Invariant(
                $"port {server.Port} is in use; choose another with --port, or use --port 0 for any free port"));
        }

        address = HttpApi.GetUrl(app)!;
        Terminal.WriteLine(GetUrl(access.Secret));
        terminal.WriteMessage("This URL works once. Ctrl-C stops the server.");
        try
        {
            await work(new Uri(address));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Ctrl-C is the normal way to end this command.
        }

        await app.StopAsync(CancellationToken.None);
        return ExitCode.Ok;
    }

    /// <summary>The settings of the web server.</summary>
    private sealed record Server(int Port, string? DataFolder, ComponentCatalog Catalog);
}
