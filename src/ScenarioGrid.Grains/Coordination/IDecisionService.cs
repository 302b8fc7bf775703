using System.Text;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The work of a coordinator that consists of cases: divided cells, the decision and the map.</summary>
internal interface IDecisionService
{
    /// <summary>Returns a decision without results, or null if the campaign was submitted as a sweep only.</summary>
    Task<SweepDecision?> BeginAsync(CampaignRecord campaign);

    /// <summary>Computes a cell from ranges of its paths.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">The cell number.</param>
    /// <param name="cases">The queue through which the cluster's workers simulate cases.</param>
    /// <param name="stop">Is cancelled when the coordinator stops.</param>
    Task<TaskOutcome> JoinCellAsync(CampaignRecord campaign, long cell, ICaseQueue cases, CancellationToken stop);

    /// <summary>Gathers the evidence for a decision that has received the result of every cell.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="decision">The decision.</param>
    /// <param name="cases">The queue through which the cluster's workers simulate cases.</param>
    /// <param name="stop">Is cancelled when the coordinator stops.</param>
    Task<DecisionEvidence> GatherEvidenceAsync(
        CampaignRecord campaign, SweepDecision decision, ICaseQueue cases, CancellationToken stop);

    /// <summary>Returns the serialised stress map of a decision, or null if none is wanted or it has failed.</summary>
    Task<byte[]?> DrawMapAsync(
        CampaignRecord campaign, DecisionState state, string resultHash, ICaseQueue cases, CancellationToken stop);
}

/// <summary>The queue of a campaign's cases. Any thread may use it.</summary>
internal interface ICaseQueue
{
    /// <summary>The name of the decision's current step, which the status shows.</summary>
    string Step { get; set; }

    /// <summary>The function that returns what remains of the decision, which the status shows too.</summary>
    Func<Outlook?> GetOutlook { get; set; }

    /// <summary>The number of workers that a batch can expect.</summary>
    int Workers { get; }

    /// <summary>The measured speed of the campaign's tasks.</summary>
    WorkRate Rate { get; }

    /// <summary>Returns the first range size that any coordinator has proposed for a request.</summary>
    int KeepDivision(string request, int rangePaths);

    /// <summary>Schedules cases. Those that already have a stored result are not computed again.</summary>
    void Enqueue(CaseTask[] cases);
}

/// <summary>A case, or a range of its paths, that the decision or a divided cell waits for.</summary>
/// <param name="Request">The request as JSON.</param>
/// <param name="Paths">The number of paths, from which its duration is estimated.</param>
/// <param name="Step">The step of the decision, to which its work is attributed.</param>
internal sealed record CaseTask(string Request, int Paths, string Step)
{
    /// <summary>The key within the campaign.</summary>
    public long Key { get; } = GetKey(Request);

    /// <summary>True if the result consists of the values of paths, for which the store has limited room.</summary>
    public bool IsRange { get; init; }

    /// <summary>Is cancelled when the result is no longer needed.</summary>
    public CancellationToken Abandoned { get; init; }

    /// <summary>The guess that asks for the case, or null if it is needed.</summary>
    public Guess? Guess { get; init; }

    /// <summary>The estimated path-ticks, by which the work on guesses is bounded.</summary>
    public double PathTicks { get; init; }

    /// <summary>The silo that has supplied the result, or null if two silos have agreed on it.</summary>
    public string? Author { get; set; }

    /// <summary>Completes when the result is stored.</summary>
    public TaskCompletionSource<CellResult> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Creates the task of a request.</summary>
    public static CaseTask Create(CaseRequest request, string step, CancellationToken abandoned = default) =>
        new(request.ToJson(), request.Paths - (request.ValuesFrom ?? 0), step)
        {
            IsRange = request.ValuesFrom is not null,
            Abandoned = abandoned,
        };

    /// <summary>Returns the hash of a request, with the sign bit set.</summary>
    public static long GetKey(string request) =>
        (long)PackedResults.ComputeHash(Encoding.UTF8.GetBytes(request)) | long.MinValue;
}
