namespace ScenarioGrid.Client.Monitoring;

/// <summary>The monitor service on the silo that a client is connected to. Its key is ignored.</summary>
[Alias("ScenarioGrid.IMonitorServiceGrain")]
[GrainInterfaceType("ScenarioGrid.IMonitorServiceGrain")]
public interface IMonitorServiceGrain : IMonitorService, IGrainWithIntegerKey;
