using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The work of the coordinator of a campaign that is a search. Like a decision, it consists of cases.
/// </summary>
internal interface ISearchService
{
    /// <summary>Runs a search from its beginning.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cases">The queue through which the cluster's workers simulate cases.</param>
    /// <param name="journal">Receives the log and the variants.</param>
    /// <param name="stop">Is cancelled when the coordinator stops.</param>
    Task<SearchOutcome> RunAsync(
        CampaignRecord campaign, ICaseQueue cases, SearchJournal journal, CancellationToken stop);
}

/// <summary>The outcome of a search.</summary>
internal abstract record SearchOutcome;

/// <summary>The outcome of a reverse stress test.</summary>
/// <param name="Report">The stored form of its report.</param>
/// <param name="Reason">The reason for its status.</param>
internal sealed record StressOutcome(byte[] Report, StatusReason Reason) : SearchOutcome;

/// <summary>The outcome of a search of a sweep: the ordinary campaign of the cells that it has evaluated.</summary>
/// <param name="Submission">That campaign.</param>
/// <param name="Size">The size of its cells.</param>
/// <param name="Results">The result of each of its cells, in order and with any cell number.</param>
/// <param name="Authors">The silos that have supplied results which were not verified.</param>
internal sealed record FoundSweep(
    CampaignSubmission Submission, CellSize Size, IReadOnlyCollection<CellResult> Results, string[] Authors)
    : SearchOutcome
{
    /// <inheritdoc cref="CampaignRecord.Layout"/>
    public string? Layout { get; init; }

    /// <summary>The output of <see cref="RecordStore.Begin"/>, or null if this silo stores no records.</summary>
    public byte[]? Columns { get; init; }
}
