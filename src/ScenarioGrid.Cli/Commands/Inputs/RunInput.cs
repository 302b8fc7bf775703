using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The argument and options that select a run, which is fetched from a cluster if necessary.</summary>
internal sealed class RunInput
{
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

    /// <summary>Warns that a run of another engine is described and replayed with this engine's defaults.</summary>
    public static void WarnOfOtherEngine(RunFolder folder, Terminal terminal)
    {
        if (!EngineVersion.Matches(folder.Manifest.Engine, folder.Campaign.Catalog))
        {
            terminal.WriteMessage($"{folder.Id} was computed by version {folder.Manifest.Engine}, whose defaults and "
                + "models may differ from those of this version; run the campaign again to be sure");
        }
    }

    /// <summary>Opens the run after fetching any missing results from the cluster.</summary>
    /// <exception cref="CommandException">No run matches, or several do.</exception>
    public Task<RunFolder> OpenAsync(ParseResult parsed, Terminal terminal, CancellationToken stop) =>
        OpenAsync(parsed, parsed.GetValue(Run)!, terminal, stop);

    /// <summary>Opens a run with another id, using the same options.</summary>
    public async Task<RunFolder> OpenAsync(ParseResult parsed, string id, Terminal terminal, CancellationToken stop)
    {
        var folder = await OpenOrFetchAsync(parsed, id, terminal, stop);
        if (StoredDecision.IsLost(folder))
        {
            terminal.WriteMessage(RunHints.DescribeLostEvidence(folder));
        }

        return folder;
    }

    private async Task<RunFolder> OpenOrFetchAsync(
        ParseResult parsed, string id, Terminal terminal, CancellationToken stop)
    {
        var root = parsed.GetValue(Runs)!;
        var catalog = parsed.GetCatalog();
        var clusterText = parsed.GetValue(Cluster);
        var localPath = CommonOptions.FindRunPath(root, id);
        var hasLocalCopy = localPath is not null;
        if (CommonOptions.IsPath(id) || ClusterOption.Find(clusterText) is not { } address)
        {
            return await CommonOptions.OpenAsync(root, id, catalog);
        }

        // A run computed on this machine takes precedence unless --cluster is given.
        var isLocalRun = hasLocalCopy && RunManifest.Read(Path.Combine(localPath!, RunLayout.Manifest)).Cluster is null;
        var isExplicit = clusterText is not null;
        if (isLocalRun && !isExplicit)
        {
            terminal.WriteMessage($"{id} is a local run; for the campaign with this id on the cluster, add --cluster "
                + $"{address}");
            return await CommonOptions.OpenAsync(root, id, catalog);
        }

        try
        {
            await using var link = await ClusterConnection.OpenAsync(
                address, terminal, stop, hasLocalCopy && !isExplicit ? ShortTimeout : null);
            return await FetchAsync(link.ToRemoteCluster(catalog), await link.FindAsync(id), root, terminal, stop);
        }
        catch (Exception e) when (hasLocalCopy && !isExplicit && e is CommandException { Code: ExitCode.NotFound }
            or ClusterConnectionException { Failure: ConnectionFailure.Unreachable })
        {
            terminal.WriteMessage($"{e.Message}; using the results fetched earlier");
            return await CommonOptions.OpenAsync(root, id, catalog);
        }
        catch (GridException e) when (hasLocalCopy && !isExplicit
            && e.Code is GridErrorCode.Unauthenticated or GridErrorCode.Forbidden)
        {
            terminal.WriteMessage($"{e.CodeText}: {e.Message}; using the results fetched earlier");
            return await CommonOptions.OpenAsync(root, id, catalog);
        }
    }

    /// <summary>Downloads what the cluster has now, unless another process is writing the run.</summary>
    private static async Task<RunFolder> FetchAsync(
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

        var folder = await RemoteRun.OpenAsync(cluster, status.Campaign, root);
        try
        {
            var remote = new RemoteRun(cluster.Client, folder);
            if (await remote.IsUpToDateAsync(status) || (!folder.HasLock && RunFolder.IsLocked(folder.FullPath)))
            {
                return folder;
            }

            folder.Continue(DateTime.UtcNow);
            if (status.Done > folder.Count)
            {
                var text = FormattableString.Invariant($"fetching {status.Done - folder.Count} configurations ...");
                terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Fetch, text));
            }

            await new RunPipeline(folder, new FetchedSweep(remote, status), new SilentScreen()).RunAsync(stop);
            terminal.HideProgress();
            return folder;
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }
}
