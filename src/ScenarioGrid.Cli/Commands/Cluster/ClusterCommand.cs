using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>cluster</c> command: manages a development cluster and inspects any cluster.</summary>
internal static class ClusterCommand
{
    private const int MaxSilos = 64;

    public static Command Create() => new(
        "cluster", "Start, stop or inspect a cluster.\n\n"
        + "Example: scenariogrid cluster up --silos 3")
    {
        Up(), Down(), ClusterStatusCommand.Create(), ClusterDrainCommand.Create(),
    };

    /// <summary>Creates the option for the folder of a development cluster.</summary>
    public static Option<string> Folder() => new("--dir")
    {
        Description = "Folder for the state, logs and data of the local cluster",
        HelpName = "folder",
        DefaultValueFactory = _ => ClusterFolder.Default.Path,
    };

    private static Command Up()
    {
        var silos = new Option<int?>("--silos")
        {
            Description = "Number of silo processes (default: 3)",
            HelpName = "n",
        };
        var port = new Option<int?>("--port")
        {
            Description = "HTTP port of the first silo; further silos use the next ports (default: free ports)",
            HelpName = "n",
        };
        var folder = Folder();
        var connections = ConnectionsOption.Create();
        var reset = new Option<bool>("--reset") { Description = "Forget the options of earlier starts" };
        var command = new Command("up", "Start a job store and silos on this machine.\n\n"
            + "Waits until they are ready. "
            + "Earlier campaigns are kept, and silos that have stopped are restarted. "
            + "An option that you omit keeps the value of the last start in that folder.\n\n"
            + "Example: scenariogrid cluster up --silos 3")
        {
            silos, port, folder, connections, reset,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var path = parsed.GetValue(folder)!;
            CommonOptions.Require(path.Length > 0, "--dir needs the name of a folder");
            var earlier = parsed.GetValue(reset) ? StartOptions.Default : StartOptions.Read(new ClusterFolder(path));
            var file = parsed.GetValue(connections)
                ?? Environment.GetEnvironmentVariable(Setting.ConnectionsFile.Environment);
            var plugins = Plugin.FindAll(parsed.GetCatalog());
            CommonOptions.Require(plugins.Count > 0 || earlier.Plugins.Count == 0, "this cluster was started with "
                + $"plug-ins; add --reset to drop them, or run: {earlier.FormatCommand(new ClusterFolder(path))}");
            var options = new StartOptions(
                parsed.GetValue(silos) ?? earlier.Silos, parsed.GetValue(port) ?? earlier.Port,
                string.IsNullOrEmpty(file) ? earlier.ConnectionsFile : Path.GetFullPath(file),
                [.. plugins.Select(plugin => plugin.FullPath)]);
            await UpAsync(new ClusterFolder(path), options, plugins, stop);
            return ExitCode.Ok;
        });
        return command;
    }

    private static async Task UpAsync(
        ClusterFolder folder, StartOptions options, IReadOnlyList<Plugin> plugins, CancellationToken stop)
    {
        CommonOptions.Require(options.Silos is >= 1 and <= MaxSilos, $"--silos must be between 1 and {MaxSilos}");
        CommonOptions.Require(options.Port is null or (>= 1024 and <= 65_000), "--port must be between 1024 and 65000");

        // Reading the settings here reports a mistake before any process starts.
        MonitoringSettingsReader.ReadLocal(options.ConnectionsFile);
        var terminal = new Terminal(noColor: true);
        var connected = options.ConnectionsFile is { } file ? $" with the connections in {file}" : "";
        terminal.WriteMessage($"starting a store and {options.Silos} silos{connected}; logs are in {folder.Path}");
        var manager = new DevClusterManager(folder.Path, terminal)
        {
            Plugins = plugins, ConnectionsFile = options.ConnectionsFile,
        };
        var state = await manager.UpAsync(options.Silos, options.Port, stop);
        (options with { Silos = state.Silos.Count }).Save(folder);
        Print(state);
        await PrintNextStepsAsync(folder, terminal);
    }

    private static Command Down()
    {
        var folder = Folder();
        var command = new Command("down", "Stop the processes that 'cluster up' started.\n\nThe data remains in the "
            + "folder.\n\nExample: scenariogrid cluster down")
        {
            folder,
        };
        command.SetAction(async parsed =>
        {
            var path = parsed.GetValue(folder)!;
            return await new DevClusterManager(path, new Terminal(noColor: true)).DownAsync()
                ? ExitCode.Ok
                : throw new CommandException(ExitCode.NotFound,
                    $"no cluster was started in {Path.GetFullPath(path)}; go to the folder in which you started it");
        });
        return command;
    }

    private static async Task PrintNextStepsAsync(ClusterFolder folder, Terminal terminal)
    {
        if (LocalCluster.FindAddress(folder) is { } address)
        {
            await PageLink.PrintAsync(address, "/", terminal);
        }

        string[] option = folder == ClusterFolder.Default ? [] : ["--cluster", LocalCluster.GetName(folder)];
        terminal.WriteMessage($"next: {ShellCommand.Format(["submit", "campaign.yaml", .. option])}, or: "
            + ShellCommand.Format(["cluster", "status", .. option]));
    }

    private static void Print(ClusterState state)
    {
        Terminal.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"store   pid {state.Store.Process.Pid,-8} 127.0.0.1:{state.Store.Port} ({state.Store.Program})"));
        foreach (var silo in state.Silos)
        {
            Terminal.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"silo {silo.Number}  pid {silo.Process.Pid,-8} {silo.Http.ToString().TrimEnd('/')}"));
        }
    }
}
