using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

public sealed class MemoryStoreTests : JobStoreContract
{
    protected override IJobStore Store { get; } = new MemoryStore(TimeProvider.System);
}
