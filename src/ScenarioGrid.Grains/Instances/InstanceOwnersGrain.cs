using Orleans.CodeGeneration;
using ScenarioGrid.Grains.Persistence;

namespace ScenarioGrid.Grains.Instances;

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

[GrainType("instance-owners")]
internal sealed class InstanceOwnersGrain(
    [PersistentState("instanceOwners")] IPersistentState<StoredValueState<string[]>> storage)
    : Grain, IInstanceOwnersGrain
{
    private StoredValue<string[]> Owners => field ??= new(storage);

    public async Task AddAsync(string owner)
    {
        var owners = await ListAsync();
        if (!owners.Contains(owner))
        {
            await Owners.SetAsync([.. owners, owner]);
        }
    }

    public async Task<string[]> ListAsync() => await Owners.GetAsync() ?? [];
}
