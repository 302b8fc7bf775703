namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// All that a console can ask of a grid. One contract for the Orleans client inside the trust zone, for HTTP from
/// outside, and for the grid inside the console's own process.
/// </summary>
/// <remarks>
/// Every question says who asks. A campaign of another owner is answered like one that does not exist, except to an
/// operator. Every call is idempotent, so a caller whose answer was lost asks again.
/// </remarks>
public interface ICampaignFront
{
    /// <summary>
    /// Accepts a campaign: answered only after it is stored. The same text, paths of a block and engine by the same
    /// owner are the same campaign, and a second submission answers with its id.
    /// </summary>
    /// <exception cref="GridException">INVALID: the text is no valid campaign. CONFLICT: the wanted id has another
    /// text. BUSY: the owner or the cluster has as much work as it may. FORBIDDEN: a viewer asks.</exception>
    [Alias("Submit")]
    Task<SubmitAnswer> Submit(CampaignSubmission submission, Caller caller);

    /// <summary>Stores the next chunk of one of the caller's tables. Tables are uploaded before their campaign.
    /// </summary>
    /// <returns>The number of bytes stored, which is the offset of the next chunk. A chunk with another offset or
    /// without bytes changes nothing.</returns>
    /// <exception cref="GridException">INVALID: the chunk is malformed, or the table does not match its hash. BUSY: the
    /// owner's quota or the store is full. FORBIDDEN: the caller is a viewer.</exception>
    [Alias("WriteTable")]
    Task<int> WriteTable(TableChunk chunk, Caller caller);

    /// <summary>Returns the chunk at an offset of a table that a campaign refers to, or of one of the caller's own
    /// tables if the campaign is null.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, TABLE_MISSING, TABLE_DAMAGED, INVALID.</exception>
    [Alias("ReadTable")]
    Task<TableChunk> ReadTable(string hash, int offset, string? campaign, Caller caller);

    /// <summary>The campaigns that the caller may see, newest first: the last thousand.</summary>
    [Alias("List")]
    Task<CampaignStatus[]> List(Caller caller);

    /// <summary>How far a campaign is.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN. STORE_LOST: the store forgot what it had accepted.</exception>
    [Alias("Status")]
    Task<CampaignStatus> Status(string campaign, Caller caller);

    /// <summary>What was submitted.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Submission")]
    Task<CampaignSubmission> Submission(string campaign, Caller caller);

    /// <summary>Results of a shard in the order they came, from a position on; a later result of a cell replaces an
    /// earlier one.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Results")]
    Task<ShardPage> Results(string campaign, int shard, long from, Caller caller);

    /// <summary>What happened to a campaign, from a position on: accepted, hedged, quarantined, ended.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("Log")]
    Task<LogPage> Log(string campaign, long from, Caller caller);

    /// <summary>Ends a running campaign; finished cells stay readable. Does nothing to an ended one.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, FORBIDDEN.</exception>
    [Alias("Cancel")]
    Task<CampaignStatus> Cancel(string campaign, string reason, Caller caller);

    /// <summary>Runs the quarantined cells of a completed campaign again, and those whose stored results are
    /// damaged.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, FORBIDDEN, NOT_ENDED. BUSY: as for a submission.</exception>
    [Alias("Retry")]
    Task<CampaignStatus> Retry(string campaign, Caller caller);

    /// <summary>Forgets an ended campaign and its results.</summary>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, FORBIDDEN, NOT_ENDED.</exception>
    [Alias("Remove")]
    Task Remove(string campaign, Caller caller);

    /// <summary>The silos, their work and what waits.</summary>
    [Alias("Cluster")]
    Task<ClusterStatus> Cluster(Caller caller);

    /// <summary>Asks a silo to finish what it computes, take no more and end, as SIGTERM does.</summary>
    /// <exception cref="GridException">UNKNOWN_SILO, FORBIDDEN.</exception>
    [Alias("Drain")]
    Task Drain(string silo, Caller caller);

    /// <summary>Admits and starts a model check. If the caller's same check is running, returns that one.</summary>
    /// <remarks>A running check counts against the same quota as a running campaign.</remarks>
    /// <exception cref="GridException">INVALID: the text is too large. BUSY: the owner's quota is used up. FORBIDDEN:
    /// the caller is a viewer.</exception>
    [Alias("SubmitCheck")]
    Task<CheckJob> SubmitCheck(CheckQuestion question, Caller caller);

    /// <summary>Returns a model check with its progress or result. A check that is not polled for five minutes is
    /// cancelled.</summary>
    /// <exception cref="GridException">UNKNOWN_CHECK.</exception>
    [Alias("PollCheck")]
    Task<CheckJob> PollCheck(string check, Caller caller);

    /// <summary>Lists the running and recently ended model checks that the caller may see, newest first.</summary>
    [Alias("ListChecks")]
    Task<CheckJob[]> ListChecks(Caller caller);

    /// <summary>Cancels a running model check. Does nothing to an ended one.</summary>
    /// <exception cref="GridException">UNKNOWN_CHECK, FORBIDDEN.</exception>
    [Alias("CancelCheck")]
    Task<CheckJob> CancelCheck(string check, string reason, Caller caller);
}

/// <summary>The front of the silo that a client is connected to. Any key; the only grain that clients may
/// call.</summary>
[Alias("ScenarioGrid.IFrontGrain")]
public interface IFrontGrain : ICampaignFront, IGrainWithIntegerKey;
