using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Reporting;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The run that a verb reads: here, or fetched from a cluster first.</summary>
public sealed class RunChoice
{
    /// <summary>Patience with a cluster that was not asked for, when there is a run folder to go on with.</summary>
    private static readonly TimeSpan ShortPatience = TimeSpan.FromSeconds(3);

    public RunChoice(Argument<string>? run = null) => Run = run ?? CommonOptions.Run();

    public Argument<string> Run { get; }

    public Option<string> Runs { get; } = CommonOptions.Runs();

    public Option<string?> Cluster { get; } = ClusterOption.Create();

    /// <summary>Adds argument and options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Arguments.Add(Run);
        CommonOptions.AddTo(command, Runs, Cluster);
    }

    /// <summary>Opens the run, with all results that the cluster has of it.</summary>
    /// <exception cref="CommandException">There is none, or several; the cluster does not answer.</exception>
    public Task<RunFolder> OpenAsync(ParseResult parsed, Terminal terminal, CancellationToken stop) =>
        OpenAsync(parsed, parsed.GetValue(Run)!, terminal, stop);

    /// <summary>Opens another run from the same place.</summary>
    public async Task<RunFolder> OpenAsync(ParseResult parsed, string id, Terminal terminal, CancellationToken stop)
    {
        var root = parsed.GetValue(Runs)!;
        var catalog = parsed.GetCatalog();
        var flag = parsed.GetValue(Cluster);
        var here = CommonOptions.Locate(root, id);
        var isHere = here is not null;
        if (id.Contains('/', StringComparison.Ordinal) || ClusterOption.Find(flag) is not { } address)
        {
            return await CommonOptions.OpenAsync(root, id, catalog);
        }

        // A run of this machine is not asked for elsewhere, unless somebody says so.
        var isOwn = isHere && RunManifest.Read(Path.Combine(here!, "manifest.json")).Cluster is null;
        var isWanted = flag is not null;
        if (isOwn && !isWanted)
        {
            terminal.Note($"{id} is a run of this machine; for a campaign of that id on the cluster, add --cluster "
                + $"{address}");
            return await CommonOptions.OpenAsync(root, id, catalog);
        }

        try
        {
            await using var link = await ClusterLink.OpenAsync(
                address, terminal, stop, isHere && !isWanted ? ShortPatience : null);
            return await FetchAsync(link.ToRemoteCluster(catalog), await link.FindAsync(id), root, terminal, stop);
        }
        catch (Exception e) when (isHere && !isWanted && e is CommandException { Code: ExitCode.NotFound }
            or ClusterConnectionException { Failure: ConnectionFailure.Unreachable })
        {
            terminal.Note($"{e.Message}; this is what was fetched before");
            return await CommonOptions.OpenAsync(root, id, catalog);
        }
        catch (GridException e) when (isHere && !isWanted
            && e.Code is GridErrorCode.Unauthenticated or GridErrorCode.Forbidden)
        {
            terminal.Note($"{e.CodeText}: {e.Message}; this is what was fetched before");
            return await CommonOptions.OpenAsync(root, id, catalog);
        }
    }
    private static async Task<RunFolder> FetchAsync(
        RemoteCluster cluster, CampaignStatus status, string root, Terminal terminal, CancellationToken stop)
    {
        if (!status.HasEnded)
        {
            new ClusterProgress(terminal).NoteTrouble(status);
        }

        var folder = await RemoteRun.FetchAsync(cluster, status, root, Pipeline.Finish, cells =>
        {
            if (terminal.IsLive && cells > 0)
            {
                terminal.Live(FormattableString.Invariant($"fetching {cells} cells ..."));
            }
        }, stop);
        terminal.ClearLive();
        return folder;
    }
}
