namespace ScenarioGrid.Client.Contracts;

/// <summary>The campaign service on the silo that a client is connected to. Its key is ignored.</summary>
[Alias("ScenarioGrid.ICampaignServiceGrain")]
[GrainInterfaceType("ScenarioGrid.ICampaignServiceGrain")]
public interface ICampaignServiceGrain : ICampaignService, IGrainWithIntegerKey
{
    /// <summary>Returns a part of the evidence for a decision, because all of it may not fit into a message.</summary>
    /// <returns>Some of the bytes that follow the offset. The array is empty at the end of the evidence.</returns>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN.</exception>
    [Alias("DecisionPart")]
    Task<byte[]> GetDecisionPartAsync(string campaign, int offset, Caller caller);

    /// <summary>Returns a part of the record in the same way.</summary>
    [Alias("RecordPart")]
    Task<byte[]> GetRecordPartAsync(string campaign, int offset, Caller caller);
}
