using System.Diagnostics;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Local;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Connection;

/// <summary>A command's access to the registered instances and monitors in a state folder.</summary>
/// <remarks>While <c>ui</c> serves the folder, the command uses its API. Otherwise the command locks the folder and
/// hosts the grains itself, without running the monitors. The caller is always <see cref="Caller.Local"/>.</remarks>
internal sealed class LocalMonitoring : IAsyncDisposable
{
    /// <summary>The time between attempts to lock a folder that another process uses.</summary>
    public static readonly TimeSpan LockInterval = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan NoticeDelay = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LockTimeout = TimeSpan.FromMinutes(2);

    private readonly FolderSilo? _silo;
    private readonly HttpCampaignService? _http;

    private LocalMonitoring(string folder, FolderSilo silo)
    {
        Address = folder;
        _silo = silo;
        Campaigns = silo.Campaigns;
        Registry = silo.Registry;
        Monitors = silo.Monitors;
    }

    private LocalMonitoring(string folder, HttpCampaignService http)
    {
        Address = folder;
        _http = http;
        Campaigns = http;
        Registry = new HttpRegistryService(http.Transport);
        Monitors = new HttpMonitorService(http.Transport);
    }

    /// <summary>The path of the state folder.</summary>
    public string Address { get; }

    /// <summary>The service that receives the tables of a monitor's campaign.</summary>
    public ICampaignService Campaigns { get; }

    public IRegistryService Registry { get; }

    public IMonitorService Monitors { get; }

    /// <summary>True if <c>ui</c> serves the folder, so that monitors and scheduled refreshes run.</summary>
    public bool IsRunning => _silo is null;

    /// <summary>Returns the default state folder for a folder of runs. Lists of runs skip it because of its dot.
    /// </summary>
    public static string GetDefaultFolder(string runs) => Path.Combine(runs, ".state");

    /// <summary>Returns true if a state folder, or the default one for null, has been created.</summary>
    public static bool Exists(string? stateFolder) => StateFolder.Exists(GetFolder(stateFolder));

    /// <summary>Reads the settings for a state folder. By default, imports keep their cache in it.</summary>
    /// <param name="folder">The state folder.</param>
    /// <param name="connectionsFile">A connections file that overrides the configured one, or null.</param>
    /// <exception cref="SettingException">A setting is not valid.</exception>
    public static MonitoringOptions ReadOptions(string folder, string? connectionsFile)
    {
        var options = MonitoringSettingsReader.ReadLocal(connectionsFile);
        return options with { ImportCacheFolder = options.ImportCacheFolder ?? Path.Combine(folder, "import-cache") };
    }

    /// <summary>Opens a state folder, and creates it if necessary. Waits while another command uses it.</summary>
    /// <param name="stateFolder">The folder, or null for the default one.</param>
    /// <param name="catalog">The kinds that instances may have.</param>
    /// <param name="terminal">Receives a notice if the wait is long.</param>
    /// <param name="stop">Cancels the wait.</param>
    /// <exception cref="CommandException">Another command does not release the folder.</exception>
    public static async Task<LocalMonitoring> OpenAsync(
        string? stateFolder, ComponentCatalog catalog, Terminal terminal, CancellationToken stop)
    {
        var path = GetFolder(stateFolder);
        var clock = Stopwatch.StartNew();
        var hasShownNotice = false;
        while (clock.Elapsed < LockTimeout)
        {
            if (await TryOpenAsync(path, catalog) is { } local)
            {
                return local;
            }

            if (!hasShownNotice && clock.Elapsed > NoticeDelay)
            {
                terminal.WriteMessage($"waiting for another command that is using {path}");
                hasShownNotice = true;
            }

            await Task.Delay(LockInterval, stop);
        }

        throw new CommandException(ExitCode.Busy, $"another command is still using {path}; try again when it has "
            + "ended, or keep 'scenariogrid ui' running, which serves several commands at once");
    }

    public async ValueTask DisposeAsync()
    {
        _http?.Dispose();
        if (_silo is not null)
        {
            await _silo.DisposeAsync();
        }
    }

    private static string GetFolder(string? stateFolder)
    {
        CommonOptions.Require(stateFolder is not "", "--state needs the name of a folder");
        return stateFolder ?? GetDefaultFolder(CommonOptions.DefaultRuns);
    }

    private static async Task<LocalMonitoring?> TryOpenAsync(string path, ComponentCatalog catalog)
    {
        if (StateFolder.TryLock(path) is not { } folder)
        {
            return StateFolder.ReadAccess(path) is var (url, token)
                ? new LocalMonitoring(path, new HttpCampaignService([url], token))
                : null;
        }

        try
        {
            var options = ReadOptions(path, connectionsFile: null) with { IsStorageOnly = true };
            return new LocalMonitoring(path, await FolderSilo.StartAsync(folder, catalog, options));
        }
        catch (SettingException)
        {
            folder.Dispose();
            throw;
        }
    }
}
