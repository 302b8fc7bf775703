namespace ScenarioGrid.Client.Monitoring;

/// <summary>The registry service on the silo that a client is connected to. Its key is ignored.</summary>
[Alias("ScenarioGrid.IRegistryServiceGrain")]
[GrainInterfaceType("ScenarioGrid.IRegistryServiceGrain")]
public interface IRegistryServiceGrain : IRegistryService, IGrainWithIntegerKey;
