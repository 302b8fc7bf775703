using System.Text;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The work after a sweep, with which a coordinator reaches the decision of a campaign.</summary>
internal interface IDecisionService
{
    /// <summary>Returns a decision without results, or null if the campaign was submitted as a sweep only.</summary>
    Task<SweepDecision?> BeginAsync(CampaignRecord campaign);

    /// <summary>Gathers the evidence for a decision that has received the result of every cell.</summary>
    /// <param name="decision">The decision.</param>
    /// <param name="cases">The queue through which the cluster's workers simulate cases.</param>
    /// <param name="stop">Is cancelled when the coordinator stops.</param>
    Task<DecisionEvidence> GatherEvidenceAsync(SweepDecision decision, ICaseQueue cases, CancellationToken stop);
}

/// <summary>The queue of a campaign's cases. Any thread may use it.</summary>
internal interface ICaseQueue
{
    /// <summary>The name of the decision's current step, which the status shows.</summary>
    string Step { get; set; }

    /// <summary>Schedules cases. Those that already have a stored result are not computed again.</summary>
    void Enqueue(CaseTask[] cases);
}

/// <summary>A case that the decision waits for.</summary>
/// <param name="Request">The request as JSON.</param>
/// <param name="Paths">The number of paths, from which its duration is estimated.</param>
/// <param name="Step">The step of the decision, to which its work is attributed.</param>
internal sealed record CaseTask(string Request, int Paths, string Step)
{
    /// <summary>The key within the campaign: the hash of the request, with the sign bit set.</summary>
    public long Key { get; } = (long)PackedResults.ComputeHash(Encoding.UTF8.GetBytes(Request)) | long.MinValue;

    /// <summary>Completes when the result is stored.</summary>
    public TaskCompletionSource<CellResult> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
}
