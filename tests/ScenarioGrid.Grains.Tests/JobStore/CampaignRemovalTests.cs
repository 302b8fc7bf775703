using System.Reflection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>Tests of removals that are interrupted, or delayed while other operations continue.</summary>
public sealed class CampaignRemovalTests
{
    private readonly JobStoreFixture _grid = new();

    [Fact]
    public async Task A_delayed_removal_does_not_affect_a_new_campaign_with_the_same_id()
    {
        await _grid.Compute(await _grid.Accept(cells: 600));
        await _grid.Campaigns.CancelAsync("job", "test");
        CampaignRecord? next = null;
        await Intercept(async change =>
        {
            if (change.Key == StoreKeys.Shard("job", 1) && next is null)
            {
                await _grid.Campaigns.RemoveAsync("job");
                next = await _grid.Accept(cells: 600);
                await _grid.Compute(next);
            }
        }).RemoveAsync("job");
        Assert.Equal(600, await _grid.GetCounter(CounterNames.Done));
        for (var shard = 0; shard < 3; shard++)
        {
            Assert.True((await new ShardReader(_grid.Store, next!).ReadRecordsAsync(shard))[0].IsComplete);
        }
    }

    [Fact]
    public async Task Resubmitting_a_campaign_during_its_removal_creates_a_new_campaign()
    {
        var submission = JobStoreFixture.Submission("text");
        var old = await _grid.Campaigns.AcceptAsync(submission, "name", cells: 600, "ann", engine: "1");
        var record = (await _grid.Campaigns.FindAsync(old.Campaign))!;
        await _grid.Compute(record);
        Assert.Equal(CampaignState.Completed, (await _grid.Audit(record))!.State);
        var secondShard = StoreKeys.Shard(old.Campaign, shard: 1);
        var failing = Intercept(
            change => change.Key == secondShard ? throw new StoreException("unavailable") : Task.CompletedTask);
        await Assert.ThrowsAsync<StoreException>(() => failing.RemoveAsync(old.Campaign));

        var next = await _grid.Campaigns.AcceptAsync(submission, "name", cells: 600, "ann", engine: "1");
        Assert.True(next.IsNew);
        Assert.NotEqual(old.Campaign, next.Campaign);
        await _grid.Campaigns.RemoveAsync(old.Campaign);
        Assert.Null(await _grid.Campaigns.FindAsync(old.Campaign));
        var again = await _grid.Campaigns.AcceptAsync(submission, "name", cells: 600, "ann", engine: "1");
        Assert.Equal((next.Campaign, false), (again.Campaign, again.IsNew));
    }

    [Fact]
    public async Task An_id_becomes_available_only_when_the_removal_has_finished()
    {
        await _grid.Accept(cells: 600);
        await _grid.Campaigns.CancelAsync("job", "test");
        var rejection = "";
        await Intercept(async change =>
        {
            if (change.Key == StoreKeys.Shard("job", shard: 0))
            {
                rejection = (await Assert.ThrowsAsync<GridException>(() => _grid.Accept(cells: 600))).Message;
            }
        }).RemoveAsync("job");
        Assert.StartsWith("the campaign with this id is being removed", rejection, StringComparison.Ordinal);
        Assert.Equal(CampaignState.Running, (await _grid.Accept(cells: 600)).State);
    }

    /// <summary>Creates a repository that runs a callback before each change to the store.</summary>
    private CampaignRepository Intercept(Func<StoreChange, Task> before)
    {
        var store = DispatchProxy.Create<IJobStore, InterceptingStore>();
        ((InterceptingStore)(object)store).Initialise(_grid.Store, before);
        return new CampaignRepository(store, new AdmissionLimits());
    }

    /// <summary>A store proxy that awaits a callback before each change.</summary>
    public class InterceptingStore : DispatchProxy
    {
        private IJobStore _store = null!;
        private Func<StoreChange, Task> _before = null!;

        public void Initialise(IJobStore store, Func<StoreChange, Task> before)
        {
            _store = store;
            _before = before;
        }

        protected override object? Invoke(MethodInfo? method, object?[]? arguments) =>
            method!.Name == nameof(IJobStore.ApplyAsync)
                ? Apply((StoreChange)arguments![0]!)
                : method.Invoke(_store, arguments);

        private async Task<bool> Apply(StoreChange change)
        {
            await _before(change);
            return await _store.ApplyAsync(change);
        }
    }
}
