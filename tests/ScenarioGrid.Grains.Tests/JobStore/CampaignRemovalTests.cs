using System.Reflection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>Tests of removals that are interrupted, or delayed while other operations continue.</summary>
public sealed class CampaignRemovalTests
{
    private readonly LedgerFixture _grid = new();

    [Fact]
    public async Task A_delayed_removal_does_not_affect_a_new_campaign_with_the_same_id()
    {
        await _grid.Compute(await _grid.Accept(600));
        await _grid.Campaigns.Cancel("job", "why");
        CampaignRecord? next = null;
        await Intercept(async change =>
        {
            if (change.Key == LedgerKeys.Shard("job", 1) && next is null)
            {
                await _grid.Campaigns.Remove("job");
                next = await _grid.Accept(600);
                await _grid.Compute(next);
            }
        }).Remove("job");
        Assert.Equal(600, await _grid.Count(Counter.Done));
        for (var shard = 0; shard < 3; shard++)
        {
            Assert.True((await new ShardLedger(_grid.Store, next!, shard).Look()).IsComplete);
        }
    }

    [Fact]
    public async Task Resubmitting_a_campaign_during_its_removal_creates_a_new_campaign()
    {
        var submission = LedgerFixture.Submission("text");
        var old = await _grid.Campaigns.Accept(submission, "name", 600, "ann", "1");
        var record = (await _grid.Campaigns.Find(old.Campaign))!;
        await _grid.Compute(record);
        Assert.Equal(CampaignState.Completed, (await _grid.Audit(record))!.State);
        var second = LedgerKeys.Shard(old.Campaign, 1);
        await Assert.ThrowsAsync<StoreException>(() => Intercept(change => change.Key == second
            ? throw new StoreException("away") : Task.CompletedTask).Remove(old.Campaign));

        var next = await _grid.Campaigns.Accept(submission, "name", 600, "ann", "1");
        Assert.True(next.IsNew);
        Assert.NotEqual(old.Campaign, next.Campaign);
        await _grid.Campaigns.Remove(old.Campaign);
        Assert.Null(await _grid.Campaigns.Find(old.Campaign));
        var again = await _grid.Campaigns.Accept(submission, "name", 600, "ann", "1");
        Assert.Equal((next.Campaign, false), (again.Campaign, again.IsNew));
    }

    [Fact]
    public async Task An_id_becomes_available_only_when_the_removal_has_finished()
    {
        await _grid.Accept(600);
        await _grid.Campaigns.Cancel("job", "why");
        var rejection = "";
        await Intercept(async change =>
        {
            rejection = change.Key == LedgerKeys.Shard("job", 0)
                ? (await Assert.ThrowsAsync<GridException>(() => _grid.Accept(600))).Message : rejection;
        }).Remove("job");
        Assert.StartsWith("the campaign with this id is being removed", rejection, StringComparison.Ordinal);
        Assert.Equal(CampaignState.Running, (await _grid.Accept(600)).State);
    }

    /// <summary>Creates a repository that runs a callback before each change to the store.</summary>
    private CampaignLedger Intercept(Func<StoreChange, Task> before)
    {
        var store = DispatchProxy.Create<ILedgerStore, InterceptingStore>();
        ((InterceptingStore)(object)store).Initialise(_grid.Store, before);
        return new CampaignLedger(store, new AdmissionLimits());
    }

    /// <summary>A store proxy that awaits a callback before each change.</summary>
    public class InterceptingStore : DispatchProxy
    {
        private ILedgerStore _store = null!;
        private Func<StoreChange, Task> _before = null!;

        public void Initialise(ILedgerStore store, Func<StoreChange, Task> before)
        {
            _store = store;
            _before = before;
        }

        protected override object? Invoke(MethodInfo? method, object?[]? arguments) =>
            method!.Name == nameof(ILedgerStore.Apply)
                ? Apply((StoreChange)arguments![0]!) : method.Invoke(_store, arguments);

        private async Task<bool> Apply(StoreChange change)
        {
            await _before(change);
            return await _store.Apply(change);
        }
    }
}
