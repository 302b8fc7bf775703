using Orleans.CodeGeneration;

namespace ScenarioGrid.Monitoring.Registry;

/// <summary>The users who have ever registered an instance, for operators. The key is 0.</summary>
[Alias("ScenarioGrid.IInstanceOwnersGrain")]
[Version(1)]
internal interface IInstanceOwnersGrain : IGrainWithIntegerKey
{
    [Alias("Add")]
    Task AddAsync(string owner);

    [Alias("List")]
    Task<string[]> ListAsync();
}

/// <summary>The persistent list of owners.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceOwnersState")]
[Immutable]
internal sealed record InstanceOwnersState
{
    [Id(0)]
    public string[] Owners { get; init; } = [];
}

[GrainType("instance-owners")]
internal sealed class InstanceOwnersGrain(
    [PersistentState("instanceOwners")] IPersistentState<InstanceOwnersState> storage) : Grain, IInstanceOwnersGrain
{
    private readonly StateCell<InstanceOwnersState> _state = new(storage);

    public async Task AddAsync(string owner)
    {
        var owners = await ListAsync();
        if (!owners.Contains(owner))
        {
            await _state.WriteAsync(new InstanceOwnersState { Owners = [.. owners, owner] });
        }
    }

    public async Task<string[]> ListAsync() => (await _state.ReadAsync()).Owners;
}
