using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client;

/// <summary>The client of a grid, embedded or remote. Runs, searches and model checks all use it.</summary>
/// <remarks>This class contains the only code that collects results. It returns the status of a completed campaign only
/// after the collected results match the hash that the grid's audit recorded.</remarks>
/// <param name="front">The grid's API.</param>
/// <param name="caller">The user on whose behalf the client calls.</param>
/// <param name="address">The cluster's address for messages; null for a grid in this process.</param>
public sealed class CampaignClient(ICampaignFront front, Caller caller, string? address = null)
{
    /// <summary>Error code: the campaign is completed, but some of its stored results cannot be read.</summary>
    public const string ResultsDamaged = "RESULTS_DAMAGED";

    /// <summary>Error code: the collected results do not match the audited hash.</summary>
    public const string ResultsDiffer = "RESULTS_DIFFER";

    private const int ShownHashLength = 16;

    /// <summary>Submits a campaign and returns once it is stored.</summary>
    /// <param name="submission">The campaign.</param>
    /// <param name="tables">The tables to upload first, or null if the grid has all that the campaign needs.</param>
    /// <exception cref="GridException">INVALID, CONFLICT, BUSY, FORBIDDEN.</exception>
    public Task<SubmitAnswer> Submit(CampaignSubmission submission, TableSet? tables = null) =>
        TableTransfer.SubmitAsync(front, submission, tables ?? TableSet.Empty, caller);

    /// <summary>Returns the status of a campaign.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, STORE_LOST, STORE_DOWN.</exception>
    public Task<CampaignStatus> Status(string campaign) => front.Status(campaign, caller);

    /// <summary>Cancels a campaign. Its finished cells stay readable.</summary>
    public Task Cancel(string campaign, string reason) => front.Cancel(campaign, reason, caller);

    /// <summary>Returns the status of a campaign, or null if the grid does not have it.</summary>
    public async Task<CampaignStatus?> FindAsync(string campaign)
    {
        try
        {
            return await Status(campaign);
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
            await front.Remove(campaign, caller);
        }
        catch (GridException e) when (e.Code == "NOT_ENDED")
        {
            await Cancel(campaign, reason);
            await front.Remove(campaign, caller);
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
        var reader = new ResultReader(front, campaign, caller, results.IsSettled);
        var pace = new PollPace();
        while (true)
        {
            var status = await Status(campaign);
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

            await pace.Wait(results.Count > countBefore, stop);
        }
    }

    /// <summary>Collects the results that a campaign has now, and verifies them if it is completed.</summary>
    /// <param name="status">The campaign's current status.</param>
    /// <param name="results">Receives the results.</param>
    /// <param name="stop">Stops collecting.</param>
    /// <exception cref="GridException">RESULTS_DAMAGED, RESULTS_DIFFER.</exception>
    public Task FetchAsync(CampaignStatus status, IResultSink results, CancellationToken stop)
    {
        var reader = new ResultReader(front, status.Campaign, caller, results.IsSettled);
        return CollectAsync(status.Campaign, reader, status, results, stop);
    }

    /// <summary>Submits a model check and returns once it is admitted.</summary>
    /// <exception cref="GridException">INVALID, BUSY, FORBIDDEN.</exception>
    public Task<CheckJob> SubmitCheckAsync(CheckQuestion question) => front.SubmitCheck(question, caller);

    /// <summary>Cancels a model check.</summary>
    /// <exception cref="GridException">UNKNOWN_CHECK, FORBIDDEN.</exception>
    public Task<CheckJob> CancelCheckAsync(string check, string reason) => front.CancelCheck(check, reason, caller);

    /// <summary>Polls a model check until it has completed.</summary>
    /// <param name="check">The check's id.</param>
    /// <param name="progress">Receives the counts after each poll.</param>
    /// <param name="stop">Stops polling. The check keeps running.</param>
    /// <returns>The completed check with its result.</returns>
    /// <exception cref="GridException">CANCELLED, or the error that ended the check, such as INVALID or
    /// BUSY.</exception>
    public async Task<CheckJob> FollowCheckAsync(string check, Action<CheckStatus> progress, CancellationToken stop)
    {
        var pace = new PollPace();
        var statesBefore = 0L;
        while (true)
        {
            var job = await front.PollCheck(check, caller);
            switch (job.State)
            {
                case CheckState.Completed:
                    return job;
                case CheckState.Failed:
                    throw new GridException(job.ErrorCode!, job.Reason!);
                case CheckState.Cancelled:
                    throw new GridException("CANCELLED", $"{check} was cancelled: {job.Reason}");
            }

            var status = job.Status!;
            progress(status);
            await pace.Wait(status.Distinct > statesBefore, stop);
            statesBefore = status.Distinct;
        }
    }

    private static bool IsUnknown(GridException e) => e.Code is "UNKNOWN_CAMPAIGN" or ErrorCodes.StoreLost;

    private static async Task ReadAsync(
        ResultReader reader, CampaignStatus status, IResultSink results, CancellationToken stop)
    {
        await foreach (var page in reader.Read(status.Cells, status.HasEnded, stop))
        {
            results.Add(page);
        }
    }

    private async Task CollectAsync(
        string campaign, ResultReader reader, CampaignStatus status, IResultSink results, CancellationToken stop)
    {
        await ReadAsync(reader, status, results, stop);
        if (status.State != CampaignState.Completed)
        {
            return;
        }

        var missing = status.Cells - results.Count;
        if (missing > 0)
        {
            var clusterOption = address is null ? "" : $" --cluster {address}";
            throw new GridException(ResultsDamaged, FormattableString.Invariant(
                $"{missing} results of {campaign} came damaged from {address ?? "the grid"}; ")
                + $"have them computed again with: scenariogrid retry {campaign}{clusterOption}");
        }

        if (status.ResultHash is not { } auditedHash || auditedHash == results.ComputeHash())
        {
            return;
        }

        // The grid replaces the results of a faulty silo, possibly in shards that this client has already read.
        await ReadAsync(new ResultReader(front, campaign, caller), status, results, stop);
        var collectedHash = results.ComputeHash();
        if (collectedHash != auditedHash)
        {
            throw new GridException(ResultsDiffer,
                $"the collected results of {campaign} hash to {collectedHash[..ShownHashLength]}, those of the "
                + $"cluster to {auditedHash[..ShownHashLength]}; delete the local copy and fetch them again");
        }
    }
}

/// <summary>Reads the results of a campaign shard by shard, each entry once.</summary>
/// <param name="front">The way to the grid.</param>
/// <param name="campaign">The campaign.</param>
/// <param name="caller">Who asks.</param>
/// <param name="isKnown">True for a shard that need not be read; null for none.</param>
public sealed class ResultReader(
    ICampaignFront front, string campaign, Caller caller, Func<int, bool>? isKnown = null)
{
    private readonly SortedDictionary<int, long> _open = [];
    private int _nextShard;

    /// <summary>What came since the last call.</summary>
    /// <param name="cells">Cells of the campaign.</param>
    /// <param name="isEnd">True when no more will come: then everything is read.</param>
    /// <param name="stop">Stops.</param>
    public async IAsyncEnumerable<IReadOnlyList<CellResult>> Read(
        long cells, bool isEnd, [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken stop)
    {
        foreach (var shard in _open.Keys.ToList())
        {
            await foreach (var page in ReadShard(shard, stop))
            {
                yield return page;
            }
        }

        // Shards are begun in order: a fresh one without results means that the later ones have none yet.
        for (var isQuiet = false; _nextShard < Shard.Of(cells) && (isEnd || !isQuiet);)
        {
            var shard = _nextShard++;
            if (isKnown?.Invoke(shard) == true)
            {
                continue;
            }

            _open[shard] = 0;
            await foreach (var page in ReadShard(shard, stop))
            {
                yield return page;
            }

            isQuiet = _open.TryGetValue(shard, out var from) && from == 0;
        }
    }

    private async IAsyncEnumerable<IReadOnlyList<CellResult>> ReadShard(
        int shard, [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken stop)
    {
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            var page = await front.Results(campaign, shard, _open[shard], caller);
            _open[shard] = page.Next;
            var results = page.Batches.SelectMany(PackedResults.ReadSound).ToList();
            if (results.Count > 0)
            {
                yield return results;
            }

            if (page.IsComplete)
            {
                _open.Remove(shard);
                yield break;
            }

            if (page.Batches.Length == 0)
            {
                yield break;
            }
        }
    }
}
