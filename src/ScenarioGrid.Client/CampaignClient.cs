using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Client;

/// <summary>
/// The client of a grid, which is a cluster or the silo inside this process. Runs and backtests both use this class.
/// </summary>
/// <remarks>This class contains the only code that collects results. It returns the status of a completed campaign only
/// after the collected results match the hash that the grid's audit recorded.</remarks>
/// <param name="service">The grid's API.</param>
/// <param name="caller">The user on whose behalf the client calls.</param>
/// <param name="address">The cluster's address for messages; null for a grid in this process.</param>
public sealed class CampaignClient(ICampaignService service, Caller caller, string? address = null)
{
    private const int ShownHashLength = 16;
    private const int TransientIdLength = 16;

    /// <summary>The longest pause between two polls. The default is one second.</summary>
    public TimeSpan MaxPollInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Submits a campaign and returns once it is stored.</summary>
    /// <param name="submission">The campaign.</param>
    /// <param name="tables">
    /// The data tables, such as price histories, to upload first. Pass null if the grid already has all that the
    /// campaign needs.
    /// </param>
    /// <exception cref="GridException">INVALID, CONFLICT, BUSY, FORBIDDEN.</exception>
    public Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, TableSet? tables = null) =>
        TableTransfer.SubmitAsync(service, submission, tables ?? TableSet.Empty, caller);

    /// <summary>Submits a campaign, and withdraws it if the cluster has another build of one of its plug-ins.</summary>
    /// <remarks>Silos can differ, so the build is known only after one of them has accepted the campaign.</remarks>
    /// <exception cref="ClusterConnectionException">The cluster lacks a plug-in or has another build.</exception>
    public async Task<SubmitResponse> SubmitCheckedAsync(CampaignSubmission submission, Campaign campaign)
    {
        var plugins = campaign.GetUsedPlugins();
        SubmitResponse response;
        try
        {
            response = await SubmitAsync(submission, campaign.Tables);
        }
        catch (GridException e) when (plugins.Count > 0 && e.Message.Contains("UNKNOWN_KIND", StringComparison.Ordinal))
        {
            var needed = string.Join(" and ", plugins.Select(plugin => plugin.Id));
            throw new ClusterConnectionException(ConnectionFailure.PluginMismatch,
                $"PLUGIN_MISSING: {campaign.Name} uses kinds of {needed} that the cluster does not have. "
                + "Start all of its silos with --plugin and the same build.");
        }

        if (plugins.Count == 0)
        {
            return response;
        }

        var status = await GetStatusAsync(response.Campaign);
        if (campaign.FindPluginMismatch(status.Engine) is not { } mismatch)
        {
            return response;
        }

        if (response.IsNew)
        {
            await DiscardAsync(response.Campaign, "its submitter has another build of a plug-in");
        }

        throw new ClusterConnectionException(ConnectionFailure.PluginMismatch, mismatch);
    }

    /// <summary>Returns the status of a campaign.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, STORE_LOST, STORE_DOWN.</exception>
    public Task<CampaignStatus> GetStatusAsync(string campaign) => service.GetStatusAsync(campaign, caller);

    /// <summary>Returns the evidence for the decision of a campaign, or nothing if other work replaced it.</summary>
    internal async Task<byte[]> GetDecisionAsync(string campaign) =>
        await service.GetDecisionAsync(campaign, caller) is [_, ..] evidence
        && (await service.GetSubmissionAsync(campaign, caller)).FollowUp is null ? evidence : [];

    /// <summary>Returns the stress map of a campaign, or nothing if the cluster has computed none.</summary>
    internal Task<byte[]> GetMapAsync(string campaign) => service.GetMapAsync(campaign, caller);

    /// <summary>Cancels a campaign. Its finished cells stay readable.</summary>
    public Task CancelAsync(string campaign, string reason) => service.CancelAsync(campaign, reason, caller);

    /// <summary>Returns the status of a campaign, or null if the grid does not have it.</summary>
    public async Task<CampaignStatus?> FindAsync(string campaign)
    {
        try
        {
            return await GetStatusAsync(campaign);
        }
        catch (GridException e) when (IsUnknown(e))
        {
            return null;
        }
    }

    /// <summary>Removes a campaign and its results, cancelling it first if it is running.</summary>
    /// <remarks>Does nothing if the grid does not have the campaign.</remarks>
    /// <param name="campaign">The campaign's id.</param>
    /// <param name="reason">The reason that is logged if the campaign has to be cancelled.</param>
    public async Task DiscardAsync(string campaign, string reason)
    {
        try
        {
            await service.RemoveAsync(campaign, caller);
        }
        catch (GridException e) when (e.Code == GridErrorCode.NotEnded)
        {
            await CancelAsync(campaign, reason);
            await service.RemoveAsync(campaign, caller);
        }
        catch (GridException e) when (IsUnknown(e))
        {
            // The campaign is gone, which is the requested state.
        }
    }

    /// <summary>Collects the results of a campaign until it ends, and verifies them if it completed.</summary>
    /// <param name="campaign">The campaign's id.</param>
    /// <param name="results">Receives the results.</param>
    /// <param name="progress">Receives the status after each poll; may be null.</param>
    /// <param name="stop">Stops collecting. The campaign keeps running.</param>
    /// <returns>The final status. The caller must still handle cancellation and disputed cells.</returns>
    /// <exception cref="GridException">RESULTS_DAMAGED, RESULTS_DIFFER.</exception>
    public async Task<CampaignStatus> FollowAsync(
        string campaign, IResultSink results, Func<CampaignStatus, Task>? progress, CancellationToken stop)
    {
        var reader = new ResultReader(service, campaign, caller, results.IsSettled);
        var backoff = new PollingBackoff(MaxPollInterval);
        while (true)
        {
            var status = await GetStatusAsync(campaign);
            var countBefore = results.Count;
            await CollectAsync(campaign, reader, status, results, stop);
            if (progress is not null)
            {
                await progress(status);
            }

            if (status.HasEnded)
            {
                return status;
            }

            await backoff.WaitAsync(results.Count > countBefore, stop);
        }
    }

    /// <summary>Collects the results that a campaign has now, and verifies them if it is completed.</summary>
    /// <param name="status">The campaign's current status.</param>
    /// <param name="results">Receives the results.</param>
    /// <param name="stop">Stops collecting.</param>
    /// <exception cref="GridException">RESULTS_DAMAGED, RESULTS_DIFFER.</exception>
    public Task FetchAsync(CampaignStatus status, IResultSink results, CancellationToken stop)
    {
        var reader = new ResultReader(service, status.Campaign, caller, results.IsSettled);
        return CollectAsync(status.Campaign, reader, status, results, stop);
    }

    /// <summary>Reads the results that a campaign has now, in cell order. One shard is in memory at a time.</summary>
    /// <remarks>The results are not compared with the campaign's hash.</remarks>
    /// <param name="status">The campaign's current status.</param>
    /// <param name="stop">Cancels the read.</param>
    public async IAsyncEnumerable<CellResult> ReadInOrderAsync(
        CampaignStatus status, [EnumeratorCancellation] CancellationToken stop)
    {
        var earlyShards = (status.FirstCells ?? []).Select(cell => cell / Shard.Capacity).ToHashSet();
        var hasReachedEnd = false;
        for (var shard = 0; shard < Shard.CountShards(status.Cells); shard++)
        {
            if (hasReachedEnd && !earlyShards.Contains(shard))
            {
                continue;
            }

            var results = await new ResultReader(service, status.Campaign, caller).ReadLatestAsync(shard, stop);

            // Shards are started in order, apart from those of the first cells.
            hasReachedEnd |= results.Count == 0 && !status.HasEnded;
            foreach (var result in results.Values)
            {
                yield return result;
            }
        }
    }

    /// <summary>Reads the results that a campaign has now into their shortlist, and verifies a completed campaign.
    /// </summary>
    /// <param name="status">The campaign's current status.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="stop">Cancels the read.</param>
    /// <exception cref="GridException">RESULTS_DAMAGED, RESULTS_DIFFER.</exception>
    public async Task<SweepDigest> ReadDigestAsync(CampaignStatus status, Campaign campaign, CancellationToken stop)
    {
        var digest = await SweepDigest.ReadAsync(campaign, ReadInOrderAsync(status, stop));
        if (status.State == CampaignState.Completed)
        {
            CheckCount(status, digest.Count);
            CheckHash(status, digest.Hash);
        }

        return digest;
    }

    /// <summary>Simulates the cells of a campaign without its decision, and leaves nothing on the cluster.</summary>
    /// <remarks>While it runs, it counts towards the owner's quota as any campaign does.</remarks>
    /// <param name="campaign">The campaign.</param>
    /// <param name="report">Receives the result of each cell once.</param>
    /// <param name="stop">Cancels the simulation.</param>
    /// <exception cref="GridException">INVALID, BUSY, FORBIDDEN. CANCELLED: an operator has stopped it.</exception>
    public async Task SimulateAsync(Campaign campaign, Action<IReadOnlyList<CellResult>> report, CancellationToken stop)
    {
        // Equal questions from two pages must not share a campaign, because each removes its own.
        var id = $"what-if-{RandomNumberGenerator.GetHexString(TransientIdLength, lowercase: true)}";
        var submission = new CampaignSubmission(campaign.Text, ScenarioPlan.DefaultBlockPaths, Id: id)
        {
            FollowUp = FollowUp.None,
        };
        await SubmitAsync(submission, campaign.Tables);
        try
        {
            using var sink = new StreamingSink([], report);
            var status = await FollowAsync(id, sink, progress: null, stop);
            if (status.State != CampaignState.Completed)
            {
                throw new GridException(GridErrorCode.Cancelled, $"{id} did not complete: {status.Reason}");
            }
        }
        finally
        {
            await DiscardAsync(id, "its results are no longer needed");
        }
    }

    private static bool IsUnknown(GridException e) =>
        e.Code is GridErrorCode.UnknownCampaign or GridErrorCode.StoreLost;

    private static async Task ReadAsync(
        ResultReader reader, CampaignStatus status, IResultSink results, CancellationToken stop)
    {
        reader.ReadEarly(status.FirstCells ?? []);
        await foreach (var page in reader.ReadAsync(status.Cells, status.HasEnded, stop))
        {
            results.Add(page);
        }
    }

    private async Task CollectAsync(
        string campaign, ResultReader reader, CampaignStatus status, IResultSink results, CancellationToken stop)
    {
        results.Observe(status);
        await ReadAsync(reader, status, results, stop);
        if (status.State != CampaignState.Completed || status.IsSearch)
        {
            return;
        }

        CheckCount(status, results.Count);
        if (status.ResultHash is not null && status.ResultHash != results.ComputeHash())
        {
            // The grid replaces the results of a faulty silo, possibly in shards that this client has already read.
            await ReadAsync(new ResultReader(service, campaign, caller), status, results, stop);
            CheckHash(status, results.ComputeHash());
        }
    }

    private void CheckCount(CampaignStatus status, long collected)
    {
        if (collected < status.Cells)
        {
            var clusterOption = address is null ? "" : $" --cluster {ShellCommand.Quote(address)}";
            throw new GridException(GridErrorCode.ResultsDamaged, FormattableString.Invariant(
                $"{status.Cells - collected} results of {status.Campaign} from {address ?? "the grid"} are damaged; ")
                + $"recompute them with: scenariogrid retry {status.Campaign}{clusterOption}");
        }
    }

    private static void CheckHash(CampaignStatus status, string collectedHash)
    {
        if (status.ResultHash is { } auditedHash && collectedHash != auditedHash)
        {
            throw new GridException(GridErrorCode.ResultsDiffer,
                $"the collected results of {status.Campaign} hash to {collectedHash[..ShownHashLength]}, those of the "
                + $"cluster to {auditedHash[..ShownHashLength]}; delete the local copy and fetch them again");
        }
    }
}

/// <summary>
/// An incremental reader for the results of a campaign. It reads shard by shard, and reads each entry once.
/// </summary>
/// <param name="service">The grid's API.</param>
/// <param name="campaign">The campaign's id.</param>
/// <param name="caller">The user on whose behalf the results are read.</param>
/// <param name="canSkip">Returns true for a shard that need not be read. Pass null to read all shards.</param>
internal sealed class ResultReader(
    ICampaignService service, string campaign, Caller caller, Func<int, bool>? canSkip = null)
{
    private readonly SortedDictionary<int, long> _readPositions = [];
    private readonly HashSet<int> _earlyShards = [];
    private int _nextShard;

    /// <summary>Reads the shards of some cells from now on, without waiting for the shards before them.</summary>
    public void ReadEarly(IEnumerable<long> cells)
    {
        foreach (var shard in cells.Select(cell => (int)(cell / Shard.Capacity)))
        {
            if (shard >= _nextShard && _earlyShards.Add(shard) && canSkip?.Invoke(shard) != true)
            {
                _readPositions[shard] = 0;
            }
        }
    }

    /// <summary>Reads the results that have arrived since the previous call.</summary>
    /// <param name="cells">Number of cells in the campaign.</param>
    /// <param name="hasEnded">True if the campaign has ended. All remaining shards are then read.</param>
    /// <param name="stop">Cancels the read.</param>
    public async IAsyncEnumerable<IReadOnlyList<CellResult>> ReadAsync(
        long cells, bool hasEnded, [EnumeratorCancellation] CancellationToken stop)
    {
        foreach (var shard in _readPositions.Keys.ToList())
        {
            await foreach (var page in ReadShardAsync(shard, stop))
            {
                yield return page;
            }
        }

        // Shards are started in order, so reading stops for now at the first new shard that has no results.
        for (var isEmpty = false; _nextShard < Shard.CountShards(cells) && (hasEnded || !isEmpty);)
        {
            var shard = _nextShard++;
            if (_earlyShards.Contains(shard) || canSkip?.Invoke(shard) == true)
            {
                continue;
            }

            _readPositions[shard] = 0;
            await foreach (var page in ReadShardAsync(shard, stop))
            {
                yield return page;
            }

            isEmpty = _readPositions.TryGetValue(shard, out var from) && from == 0;
        }
    }

    /// <summary>Reads the latest result of each cell of one shard.</summary>
    public async Task<SortedList<long, CellResult>> ReadLatestAsync(int shard, CancellationToken stop)
    {
        var latest = new SortedList<long, CellResult>();
        _readPositions[shard] = 0;
        await foreach (var page in ReadShardAsync(shard, stop))
        {
            foreach (var result in page)
            {
                latest[result.Cell] = result;
            }
        }

        return latest;
    }

    private async IAsyncEnumerable<IReadOnlyList<CellResult>> ReadShardAsync(
        int shard, [EnumeratorCancellation] CancellationToken stop)
    {
        // A batch can expand a thousandfold, so a large page is not unpacked all at once.
        const int MaxPackedBytes = 256 << 10;
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            var page = await service.GetResultsAsync(campaign, shard, _readPositions[shard], caller);
            var results = new List<CellResult>();
            var packedBytes = 0L;
            foreach (var batch in page.Batches)
            {
                if (packedBytes > MaxPackedBytes && results.Count > 0)
                {
                    yield return results;
                    results = [];
                    packedBytes = 0;
                }

                results.AddRange(PackedResults.ReadOrEmpty(batch));
                packedBytes += batch.Length;
            }

            _readPositions[shard] = page.Next;
            if (results.Count > 0)
            {
                yield return results;
            }

            if (page.IsComplete)
            {
                _readPositions.Remove(shard);
                yield break;
            }

            if (page.Batches.Length == 0)
            {
                yield break;
            }
        }
    }
}
