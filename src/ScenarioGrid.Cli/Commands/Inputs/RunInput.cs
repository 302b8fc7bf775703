using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The argument and options that select a run, which is fetched from a cluster if necessary.</summary>
internal sealed class RunInput
{
    /// <summary>The size above which the results of an earlier copy are checked only by commands that read them.
    /// </summary>
    private const int MaxCheckedCells = 4 * RunFolder.CellsPerShard;

    /// <summary>The retry timeout when --cluster was not given and a local copy of the run exists.</summary>
    private static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(3);

    public RunInput(Argument<string>? run = null) => Run = run ?? CommonOptions.Run();

    public Argument<string> Run { get; }

    public Option<string> Runs { get; } = CommonOptions.Runs();

    public Option<string?> Cluster { get; } = ClusterOption.Create();

    /// <summary>Adds argument and options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Arguments.Add(Run);
        CommonOptions.AddTo(command, Runs, Cluster);
    }

    /// <summary>Opens the run in order to compute, like
    /// <see cref="ReadAsync(ParseResult, Terminal, CancellationToken)"/>.
    /// </summary>
    /// <exception cref="RunFolderException">Another version has computed the run.</exception>
    public async Task<RunFolder> OpenAsync(ParseResult parsed, Terminal terminal, CancellationToken stop) =>
        await (await ReadAsync(parsed, terminal, stop)).OpenAsync();

    /// <summary>Opens the record of the run after fetching any missing results from the cluster.</summary>
    /// <exception cref="CommandException">No run matches, or several do.</exception>
    public Task<FolderRecord> ReadAsync(ParseResult parsed, Terminal terminal, CancellationToken stop) =>
        ReadAsync(parsed, parsed.GetValue(Run)!, terminal, stop);

    /// <summary>Opens the record of a run with another id, using the same options.</summary>
    public async Task<FolderRecord> ReadAsync(
        ParseResult parsed, string id, Terminal terminal, CancellationToken stop) =>
        (await ReadAsync(parsed, id, (_, search) => throw RejectSearch(search), terminal, stop))!;

    /// <summary>Opens the record of a run, or returns null for a search on the cluster, which has none.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="id">The id or the path of the run.</param>
    /// <param name="readSearch">Receives a search that is neither cancelled nor disputed.</param>
    /// <param name="terminal">Receives messages.</param>
    /// <param name="stop">Cancels the download.</param>
    public async Task<FolderRecord?> ReadAsync(
        ParseResult parsed, string id, Func<RemoteCluster, CampaignStatus, Task> readSearch, Terminal terminal,
        CancellationToken stop) => await FindOrFetchAsync(parsed, id, readSearch, terminal, stop) is { } folder
            ? FolderRecord.Open(folder, parsed.GetCatalog(), terminal.WriteMessage)
            : null;

    /// <summary>Returns the message for a search that is running.</summary>
    public static string DescribeSearch(CampaignStatus search) =>
        $"{search.Campaign} is still searching ({search.DescribeTasks()}); follow it with: "
        + $"scenariogrid watch {search.Campaign}";

    private static CommandException RejectSearch(CampaignStatus search) => new(ExitCode.Usage, search.HasEnded
        ? $"{search.Campaign} is a reverse stress test, which has no run; use: scenariogrid show {search.Campaign}"
        : DescribeSearch(search));

    /// <summary>Returns the folder of a run, or null for a search.</summary>
    private async Task<string?> FindOrFetchAsync(
        ParseResult parsed, string id, Func<RemoteCluster, CampaignStatus, Task> readSearch, Terminal terminal,
        CancellationToken stop)
    {
        var root = parsed.GetValue(Runs)!;
        var catalog = parsed.GetCatalog();
        var clusterText = parsed.GetValue(Cluster);
        var localPath = CommonOptions.FindRunPath(root, id);
        var hasLocalCopy = localPath is not null;
        if (CommonOptions.IsPath(id) || FindCluster(clusterText, hasLocalCopy) is not { } address)
        {
            return CommonOptions.GetRunPath(root, id);
        }

        // A run computed on this machine takes precedence unless --cluster is given.
        var isLocalRun = hasLocalCopy && FolderRecord.Open(localPath!, catalog).Manifest.Cluster is null;
        var isExplicit = clusterText is not null;
        if (isLocalRun && !isExplicit)
        {
            terminal.WriteMessage($"{id} is a local run; for the campaign with this id on the cluster, add --cluster "
                + $"{address}");
            return CommonOptions.GetRunPath(root, id);
        }

        try
        {
            await using var link = await ClusterConnection.OpenAsync(
                address, terminal, stop, hasLocalCopy && !isExplicit ? ShortTimeout : null);
            var status = await link.FindAsync(id);
            if (!status.IsSearch)
            {
                return await FetchAsync(link.ToRemoteCluster(catalog), status, root, terminal, stop);
            }

            ClusterSearch.CheckOutcome(status);
            await readSearch(link.ToRemoteCluster(catalog), status);
            return null;
        }
        catch (Exception e) when (hasLocalCopy && !isExplicit && e is CommandException { Code: ExitCode.NotFound }
            or ClusterConnectionException { Failure: ConnectionFailure.Unreachable })
        {
            terminal.WriteMessage($"{e.Message}; using the results fetched earlier");
            return CommonOptions.GetRunPath(root, id);
        }
        catch (GridException e) when (hasLocalCopy && !isExplicit
            && e.Code is GridErrorCode.Unauthenticated or GridErrorCode.Forbidden)
        {
            terminal.WriteMessage($"{e.CodeText}: {e.Message}; using the results fetched earlier");
            return CommonOptions.GetRunPath(root, id);
        }
    }

    /// <summary>Returns the cluster to ask, or null. That of another user does not hide a local run.</summary>
    private static ClusterAddress? FindCluster(string? option, bool hasLocalCopy)
    {
        try
        {
            return ClusterOption.Find(option);
        }
        catch (UnauthorizedAccessException) when (hasLocalCopy && option is null)
        {
            return null;
        }
    }

    /// <summary>Downloads what the cluster has now, unless another process is writing the run.</summary>
    private static async Task<string> FetchAsync(
        RemoteCluster cluster, CampaignStatus status, string root, Terminal terminal, CancellationToken stop)
    {
        if (!status.HasEnded)
        {
            new ClusterProgress(terminal).ReportProblem(status);
        }

        if (status.Tasks is not null)
        {
            terminal.WriteMessage($"{status.Campaign}: {status.DescribeTasks()}");
        }

        var source = await ClusterRecord.OpenAsync(cluster, status, terminal.WriteMessage);
        var copy = RemoteRun.FindCopy(source, root);
        var isUpToDate = copy is not null && await RemoteRun.IsUpToDateAsync(copy, source);
        if (isUpToDate && status.Cells > MaxCheckedCells)
        {
            return copy!.Folder;
        }

        if (await source.FindColumnsAsync() is null)
        {
            return (copy ?? await FolderRecord.CreateStatusCopyAsync(root, source)).Folder;
        }

        using var folder = await RemoteRun.OpenAsync(source, root);
        if ((isUpToDate && folder.Count == status.Cells) || (!folder.HasLock && RunFolder.IsLocked(folder.FullPath)))
        {
            return folder.FullPath;
        }

        folder.Continue(DateTime.UtcNow);
        if (status.Done > folder.Count)
        {
            var text = FormattableString.Invariant($"fetching {status.Done - folder.Count} configurations ...");
            terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Fetch, text));
        }

        var sweep = new FetchedSweep(new RemoteRun(cluster, folder), status);
        await new RunPipeline(folder, sweep, new SilentScreen()).RunAsync(stop);
        terminal.HideProgress();
        return folder.FullPath;
    }
}
