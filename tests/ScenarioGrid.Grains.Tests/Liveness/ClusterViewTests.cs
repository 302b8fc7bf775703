using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Tests.Coordination;

namespace ScenarioGrid.Grains.Tests.Liveness;

public sealed class ClusterViewTests
{
    [Fact]
    public async Task Concurrent_callers_share_one_refresh_and_all_see_every_member()
    {
        var response = new TaskCompletionSource<SiloReport>();
        var requests = 0;
        var runtime = new FakeRuntime
        {
            Members = { "bob", "ann" },
            Report = _ =>
            {
                Interlocked.Increment(ref requests);
                return response.Task;
            },
        };
        var cluster = new ClusterView(runtime, new ManualTime());
        var calls = new Task<IReadOnlyList<SiloReport>>[32];

        Parallel.For(0, calls.Length, caller => calls[caller] = cluster.GetAsync(TimeSpan.Zero));
        response.SetException(new TimeoutException());

        Assert.All(await Task.WhenAll(calls), view => Assert.Equal(["ann", "bob"], view.Select(r => r.Summary.Silo)));
        Assert.All(cluster.Last, report => Assert.Equal(SiloSummary.Unresponsive, report.Summary.State));
        Assert.Equal(2, requests);
    }
}
