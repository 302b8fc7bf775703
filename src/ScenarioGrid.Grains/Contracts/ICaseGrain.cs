namespace ScenarioGrid.Grains.Contracts;

/// <summary>The simulation of one case after a sweep, such as a tactic of an attacker. Its key is random.</summary>
[Alias("ScenarioGrid.ICaseGrain")]
[GrainInterfaceType("ScenarioGrid.ICaseGrain")]
internal interface ICaseGrain : IGrainWithGuidKey
{
    /// <summary>Computes for one time slice. The first call starts the case.</summary>
    /// <param name="campaign">The id of the campaign.</param>
    /// <param name="contentHash">The hash of the submission.</param>
    /// <param name="request">The case as JSON. It must be the same in every call.</param>
    /// <returns>The serialised result, or null if the case is not finished.</returns>
    [Alias("Advance")]
    [ResponseTimeout("00:02:00")]
    Task<byte[]?> Advance(string campaign, string contentHash, string request);
}
