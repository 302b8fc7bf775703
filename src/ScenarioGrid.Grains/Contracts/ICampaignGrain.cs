namespace ScenarioGrid.Grains.Contracts;

/// <summary>The coordinator of one campaign, from which silos take tasks and to which they report results.</summary>
/// <remarks>
/// The grain never calls a silo, so a silo that cannot reach it costs only its own workers. Every call may be repeated.
/// </remarks>
[Alias("ScenarioGrid.ICampaignGrain")]
[GrainInterfaceType("ScenarioGrid.ICampaignGrain")]
internal interface ICampaignGrain : IGrainWithStringKey
{
    /// <summary>Assigns tasks to a silo's free workers. A silo makes one such call at a time.</summary>
    [Alias("Take")]
    [ResponseTimeout("00:00:05")]
    Task<TakeResponse> Take(TakeRequest request);

    /// <summary>Records the outcomes of tasks, and returns once they are stored durably.</summary>
    [Alias("Report")]
    [ResponseTimeout("00:00:05")]
    Task Report(string silo, [Immutable] TaskOutcome[] outcomes);

    /// <summary>Receives a part of a result that is too large for one message. Offset 0 starts a result.</summary>
    [Alias("Upload")]
    Task Upload(string silo, int offset, [Immutable] byte[] part);
}
