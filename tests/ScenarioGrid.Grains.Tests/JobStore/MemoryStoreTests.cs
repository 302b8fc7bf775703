using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

public sealed class MemoryStoreTests : JobStoreContract
{
    private readonly TestClock _clock = new();
    private readonly MemoryStore _store;

    public MemoryStoreTests() => _store = new(_clock);

    protected override IJobStore Store => _store;

    [Fact]
    public async Task The_age_of_a_heartbeat_follows_the_clock()
    {
        await Store.WriteHeartbeatAsync("silo", []);
        _clock.Advance(TimeSpan.FromSeconds(7));
        Assert.Equal(7000, Assert.Single(await Store.GetHeartbeatsAsync()).AgeMs);
    }

    private sealed class TestClock : TimeProvider
    {
        private DateTimeOffset _now = DateTimeOffset.UnixEpoch.AddYears(50);

        public override DateTimeOffset GetUtcNow() => _now;

        public void Advance(TimeSpan by) => _now += by;
    }
}
