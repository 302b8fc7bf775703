namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The API of a grid. The same contract serves Orleans clients on the trusted network, HTTP clients outside it, and the
/// grid that is embedded in the CLI process.
/// </summary>
/// <remarks>
/// Every request identifies its caller. Unless the caller is an operator, another owner's campaign is reported as not
/// existing. Every call is safe to repeat after a lost response, although a repeated removal or retry may be rejected.
/// </remarks>
public interface ICampaignService
{
    /// <summary>Accepts a campaign and returns once it is stored.</summary>
    /// <remarks>
    /// Submissions with the same owner, text, block size, partitioning, requested id and engine version are the same
    /// campaign. Submitting it again returns the existing id. Cancelling the call stops the loading of the campaign,
    /// but does not withdraw one that has been loaded.
    /// </remarks>
    /// <exception cref="GridException">
    /// INVALID: the text is not a valid campaign. CONFLICT: the requested id belongs to a campaign with a different
    /// text. BUSY: the owner or the cluster has reached its quota. FORBIDDEN: the caller is a viewer.
    /// </exception>
    [Alias("Submit")]
    [ResponseTimeout(BindingTimeout.Text)]
    Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller, CancellationToken stop = default);

    /// <summary>
    /// Stores the next chunk of one of the caller's data tables, such as a price history. Tables are uploaded before
    /// the campaign that uses them.
    /// </summary>
    /// <returns>The number of bytes stored, which is the offset of the next chunk. A chunk with another offset or
    /// without bytes changes nothing.</returns>
    /// <exception cref="GridException">INVALID: the chunk is malformed, or the table does not match its hash. BUSY: the
    /// owner's quota or the store is full. FORBIDDEN: the caller is a viewer.</exception>
    [Alias("WriteTable")]
    Task<int> WriteTableAsync(TableChunk chunk, Caller caller);

    /// <summary>Returns the chunk at an offset of a table that a campaign refers to, or of one of the caller's own
    /// tables if the campaign is null.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, TABLE_MISSING, TABLE_DAMAGED, INVALID.</exception>
    [Alias("ReadTable")]
    Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller);

    /// <summary>Lists the latest 1,000 campaigns that the caller may see, newest first.</summary>
    [Alias("List")]
    Task<CampaignStatus[]> ListAsync(Caller caller);

    /// <summary>Returns the state and progress of a campaign.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN. STORE_LOST: the store has lost its data.</exception>
    [Alias("Status")]
    Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller);

    /// <summary>Returns a campaign as it was submitted.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Submission")]
    Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller);

    /// <summary>
    /// Returns a page of a shard's results in order of arrival. A later result for a cell replaces an earlier one. Pass
    /// 0 as <paramref name="from"/> for the first page, and <see cref="ShardPage.Next"/> for each later one.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Results")]
    Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller);

    /// <summary>
    /// Returns the evidence for the decision of a completed campaign, as <see cref="Runs.DecisionFormat"/> writes
    /// it. The array is empty if there is none.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Decision")]
    Task<byte[]> GetDecisionAsync(string campaign, Caller caller);

    /// <summary>
    /// Returns the record of a campaign as a <see cref="Runs.RecordArchive"/>: the names of its results and, once it
    /// has completed, its reports. The array is empty if there is none.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Record")]
    Task<byte[]> GetRecordAsync(string campaign, Caller caller);

    /// <summary>Returns the stress map of a completed campaign, or no bytes if none was computed.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Map")]
    Task<byte[]> GetMapAsync(string campaign, Caller caller);

    /// <summary>
    /// Returns a page of a campaign's log, starting at a position. The log records events such as acceptance, hedged
    /// tasks, quarantined cells and completion.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Log")]
    Task<LogPage> GetLogAsync(string campaign, long from, Caller caller);

    /// <summary>
    /// Cancels a running campaign. Finished cells stay readable. Does nothing if the campaign has ended.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, FORBIDDEN.</exception>
    [Alias("Cancel")]
    Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller);

    /// <summary>
    /// Recomputes the cells of a completed campaign that are quarantined or whose stored results are damaged.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, FORBIDDEN, NOT_ENDED. BUSY: a quota is used up.</exception>
    [Alias("Retry")]
    Task<CampaignStatus> RetryAsync(string campaign, Caller caller);

    /// <summary>Deletes a campaign that has ended, together with its results.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, FORBIDDEN, NOT_ENDED.</exception>
    [Alias("Remove")]
    Task RemoveAsync(string campaign, Caller caller);

    /// <summary>Returns the state of the silos and the amount of queued work.</summary>
    [Alias("Cluster")]
    Task<ClusterStatus> GetClusterStatusAsync(Caller caller);

    /// <summary>
    /// Asks a silo to finish its current work, take no new work and shut down, as it does on SIGTERM.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_SILO, FORBIDDEN.</exception>
    [Alias("Drain")]
    Task DrainAsync(string silo, Caller caller);
}
