using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Network;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Manages a development cluster: a job store and silos that run as local processes on loopback.</summary>
/// <param name="folder">Folder of its state, logs and data.</param>
/// <param name="terminal">Receives progress messages.</param>
internal sealed class DevClusterManager(string folder, Terminal terminal)
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(15);

    private readonly ClusterFolder _files = new(folder);

    /// <summary>The plug-ins that new silos load.</summary>
    public IReadOnlyList<Plugin> Plugins { get; init; } = [];

    /// <summary>The full path of the connections file for new silos, or null to leave that setting to them.</summary>
    public string? ConnectionsFile { get; init; }

    private string PluginIds => string.Join(", ", Plugins.Select(plugin => plugin.Id));

    /// <summary>Starts processes until the store and the given number of silos are running.</summary>
    /// <param name="silos">The number of silos.</param>
    /// <param name="port">
    /// The HTTP port of the first silo, or null for free ports. Further silos use the next ports.
    /// </param>
    /// <param name="stop">Cancels the start and stops the processes that this call started.</param>
    /// <exception cref="CommandException">A process failed to start.</exception>
    public async Task<ClusterState> UpAsync(int silos, int? port, CancellationToken stop)
    {
        ClusterSecretFiles.PrepareFolder(_files);
        using var folderLock = Lock();
        var before = ClusterState.Read(folder);
        CommonOptions.Require(before is null or { Schema: ClusterState.CurrentSchema } or { Urls: [] },
            "the running silos are of an earlier release and have no token; stop them: scenariogrid cluster down");
        CheckPlugins(before);
        CheckConnections(before);
        ClusterSecretFiles.CreateMissing(_files);
        var started = new List<ProcessStamp>();
        try
        {
            var state = await StartAsync(before, silos, port, started, stop);
            await Task.WhenAll(state.Silos.Where(s => started.Contains(s.Process)).Select(s => ReadyAsync(s, stop)));
            return state;
        }
        catch
        {
            await Daemon.StopAsync(started, StopTimeout);
            Restore(before);
            throw;
        }
    }

    /// <summary>Stops all processes of the cluster, the store last, and keeps its data.</summary>
    /// <returns>False if there is no cluster in the folder.</returns>
    public async Task<bool> DownAsync()
    {
        if (ClusterState.Read(folder) is null)
        {
            return false;
        }

        using var folderLock = Lock();
        if (ClusterState.Read(folder) is not { } state)
        {
            return false;
        }

        var silos = state.Silos.Where(s => s.Process.IsAlive).ToList();
        var killed = await Daemon.StopAsync([.. silos.Select(s => s.Process)], StopTimeout);
        foreach (var silo in silos)
        {
            terminal.WriteMessage($"silo {silo.Number} (pid {silo.Process.Pid}) stopped"
                + (killed.Contains(silo.Process) ? ", killed after 15 s" : ""));
        }

        foreach (var silo in state.Silos.Except(silos))
        {
            terminal.WriteMessage($"silo {silo.Number} (pid {silo.Process.Pid}) had already exited");
        }

        var wasAlive = state.Store.Process.IsAlive;
        await Daemon.StopAsync([state.Store.Process], StopTimeout);
        terminal.WriteMessage($"store (pid {state.Store.Process.Pid}) {(wasAlive ? "stopped" : "had already exited")}");
        ClusterState.Delete(folder);
        return true;
    }

    /// <summary>
    /// Rejects plug-ins that differ from those of the running silos, because silos with different plug-ins cannot work
    /// on the same campaign.
    /// </summary>
    private void CheckPlugins(ClusterState? running)
    {
        if (running is { Urls: [_, ..] } && (running.Plugins ?? "") != PluginIds)
        {
            var loaded = string.IsNullOrEmpty(running.Plugins) ? "no plug-ins" : $"the plug-ins {running.Plugins}";
            throw new CommandException(ExitCode.Usage, $"the running silos have {loaded}; pass the same ones, or "
                + "stop the cluster first: scenariogrid cluster down");
        }
    }

    /// <summary>Rejects a connections file other than that of the running silos, because any silo can host any
    /// monitor.</summary>
    private void CheckConnections(ClusterState? running)
    {
        if (running is { Urls: [_, ..] } && running.ConnectionsFile != ConnectionsFile)
        {
            var used = running.ConnectionsFile is { } file
                ? $"with --connections-file {ShellCommand.Quote(file)}"
                : "without that option";
            throw new CommandException(ExitCode.Usage, "--connections-file differs from the running silos, which "
                + $"were started {used}; do the same, or stop the cluster first: scenariogrid cluster down");
        }
    }

    private async Task<ClusterState> StartAsync(
        ClusterState? before, int count, int? port, List<ProcessStamp> started, CancellationToken stop)
    {
        var store = before?.Store;
        if (store is null || !store.Process.IsAlive)
        {
            // Only running silos need the old port. After a reboot, another program may have it.
            var storePort = before is { Urls: [_, ..] } ? before.Store.Port : FreePort.Reserve();
            store = await StoreProgram.StartAsync(folder, storePort, terminal, stop);
            started.Add(store.Process);
        }

        var state = new ClusterState
        {
            ClusterId = before?.ClusterId ?? "laptop",
            Store = store,
            Plugins = PluginIds,
            ConnectionsFile = ConnectionsFile,
            Silos = [.. (before?.Silos ?? []).Where(s => s.Process.IsAlive)],
        };
        state.Save(folder);
        await StoreProgram.WaitUntilReadyAsync(folder, store, stop);

        for (var number = 1; state.Silos.Count < count; number++)
        {
            if (state.Silos.Any(s => s.Number == number))
            {
                continue;
            }

            // Open pages recover if a silo returns on its old port.
            var exited = before?.Silos.FirstOrDefault(s => s.Number == number);
            var httpPort = port + number - 1
                ?? (exited is null ? FreePort.Reserve() : FreePort.Prefer(exited.Http.Port));
            var ports = new SiloPorts(FreePort.Reserve(), FreePort.Reserve(), httpPort);
            var silo = StartSilo(state, number, ports, count);
            started.Add(silo.Process);
            state = state with { Silos = [.. state.Silos.Append(silo).OrderBy(s => s.Number)] };
            state.Save(folder);

            // Silos that find an empty cluster become members before they have connected to each other. On a busy
            // machine they then miss the first probes. A silo that finds a member connects to it before it is probed.
            if (state.Silos.Count == 1)
            {
                await ReadyAsync(silo, stop);
            }
        }

        return state;
    }

    private LocalSilo StartSilo(ClusterState state, int number, SiloPorts ports, int count)
    {
        var log = Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"silo-{number}.log"));
        var http = new Uri(FormattableString.Invariant($"http://127.0.0.1:{ports.Http}"));
        var workers = Math.Max(1, Environment.ProcessorCount / count);
        string[] connections = ConnectionsFile is null ? [] : [$"--{Setting.ConnectionsFile.Flag}", ConnectionsFile];
        var plugins = Plugins.SelectMany(plugin => (string[])[PluginOption.Name, plugin.FullPath]);
        var process = Daemon.Start(log,
        [
            .. Programs.GetCliCommand(), "silo", "--redis", $"127.0.0.1:{Programs.Format(state.Store.Port)}",
            .. ClusterSecretFiles.GetSiloArguments(_files),
            "--cluster-id", state.ClusterId, "--address", "127.0.0.1", "--silo-port", Programs.Format(ports.Silo),
            "--gateway-port", Programs.Format(ports.Gateway), "--http", http.ToString().TrimEnd('/'),
            "--workers", Programs.Format(workers), "--silo-name", $"silo-{Programs.Format(number)}",
            .. connections, .. plugins,
        ]);
        return new LocalSilo(number, process, ports.Silo, ports.Gateway, http, log);
    }

    private static async Task ReadyAsync(LocalSilo silo, CancellationToken stop)
    {
        using var http = new HttpClient(HttpHandlers.Create()) { Timeout = TimeSpan.FromSeconds(5) };
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < StartTimeout;)
        {
            try
            {
                using var response = await http.GetAsync(new Uri(silo.Http, "/health/ready"), stop);
                if (response.IsSuccessStatusCode)
                {
                    return;
                }
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
            {
                stop.ThrowIfCancellationRequested();
            }

            if (!silo.Process.IsAlive)
            {
                throw new CommandException(ExitCode.Failed,
                    $"silo {silo.Number} did not start ({silo.Log}):\n{Daemon.ReadLastLines(silo.Log)}");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), stop);
        }

        throw new CommandException(ExitCode.Failed, $"silo {silo.Number} is not ready after "
            + $"{StartTimeout.TotalSeconds:0} s ({silo.Log}):\n{Daemon.ReadLastLines(silo.Log)}");
    }

    /// <summary>Restores the previous state file after a failed start.</summary>
    private void Restore(ClusterState? before)
    {
        if (before is null)
        {
            ClusterState.Delete(folder);
        }
        else
        {
            before.Save(folder);
        }
    }

    private FileStream Lock()
    {
        try
        {
            return new FileStream(
                _files.GetFile(ClusterSecretFiles.LockFile), FileMode.OpenOrCreate, FileAccess.ReadWrite,
                FileShare.None);
        }
        catch (IOException e)
        {
            throw new CommandException(
                ExitCode.Usage, $"another command is using the cluster in {folder} ({e.Message})");
        }
    }

    private sealed record SiloPorts(int Silo, int Gateway, int Http);
}
