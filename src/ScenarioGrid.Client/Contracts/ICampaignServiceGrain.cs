namespace ScenarioGrid.Client.Contracts;

/// <summary>The campaign service on the silo that a client is connected to. Its key is ignored.</summary>
[Alias("ScenarioGrid.ICampaignServiceGrain")]
[GrainInterfaceType("ScenarioGrid.ICampaignServiceGrain")]
public interface ICampaignServiceGrain : ICampaignService, IGrainWithIntegerKey;
