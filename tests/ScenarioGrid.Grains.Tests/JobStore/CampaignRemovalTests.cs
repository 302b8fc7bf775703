using System.Reflection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>Removals that break off, or stand still while others go on.</summary>
public sealed class CampaignRemovalTests
{
    private readonly LedgerFixture _grid = new();

    [Fact]
    public async Task A_removal_that_stood_still_leaves_the_next_campaign_of_its_id_alone()
    {
        await _grid.Compute(await _grid.Accept(600));
        await _grid.Campaigns.Cancel("job", "why");
        CampaignRecord? next = null;
        await Removing(async change =>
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
    public async Task What_is_handed_in_while_the_same_is_removed_is_a_new_campaign()
    {
        var submission = LedgerFixture.Submission("text");
        var old = await _grid.Campaigns.Accept(submission, "name", 600, "ann", "1");
        var record = (await _grid.Campaigns.Find(old.Campaign))!;
        await _grid.Compute(record);
        Assert.Equal(CampaignState.Completed, (await _grid.Audit(record))!.State);
        var second = LedgerKeys.Shard(old.Campaign, 1);
        await Assert.ThrowsAsync<StoreException>(() => Removing(change => change.Key == second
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
    public async Task An_id_is_free_when_its_campaign_is_gone_and_not_before()
    {
        await _grid.Accept(600);
        await _grid.Campaigns.Cancel("job", "why");
        var refused = "";
        await Removing(async change =>
        {
            refused = change.Key == LedgerKeys.Shard("job", 0)
                ? (await Assert.ThrowsAsync<GridException>(() => _grid.Accept(600))).Message : refused;
        }).Remove("job");
        Assert.StartsWith("the campaign of this id is being removed", refused, StringComparison.Ordinal);
        Assert.Equal(CampaignState.Running, (await _grid.Accept(600)).State);
    }

    /// <summary>A ledger for whose changes something else happens first.</summary>
    private CampaignLedger Removing(Func<StoreChange, Task> before)
    {
        var store = DispatchProxy.Create<ILedgerStore, Interrupted>();
        ((Interrupted)(object)store).Begin(_grid.Store, before);
        return new CampaignLedger(store, new AdmissionLimits());
    }

    /// <summary>A store whose changes wait for something else.</summary>
    public class Interrupted : DispatchProxy
    {
        private ILedgerStore _store = null!;
        private Func<StoreChange, Task> _before = null!;

        public void Begin(ILedgerStore store, Func<StoreChange, Task> before) => (_store, _before) = (store, before);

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
