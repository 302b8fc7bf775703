using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.Coordination;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.JobStore;

public sealed class CampaignRepositoryTests
{
    private readonly JobStoreFixture _grid = new();

    [Fact]
    public async Task Concurrent_identical_submissions_create_one_campaign()
    {
        var responses = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => Task.Run(() =>
            _grid.Campaigns.AcceptAsync(JobStoreFixture.Submission("text"), "name", cells: 10, "ann", engine: "1"))));
        Assert.Single(responses.Select(a => a.Campaign).Distinct());
        Assert.Single(responses, a => a.IsNew);
        Assert.Single(await _grid.Campaigns.ListAsync(isActive: true));
    }

    [Fact]
    public async Task Only_one_of_several_different_submissions_with_the_same_id_is_accepted()
    {
        var responses = await Task.WhenAll(Enumerable.Range(0, 8).Select(n => Task.Run(async () =>
        {
            try
            {
                await _grid.Campaigns.AcceptAsync(
                    JobStoreFixture.Submission($"text {n}", "job"), "name", cells: 10, "ann", engine: "1");
                return "";
            }
            catch (GridException e)
            {
                return e.CodeText;
            }
        })));
        Assert.Equal(7, responses.Count(a => a == "CONFLICT"));
        Assert.Single(responses, a => a.Length == 0);
    }

    [Fact]
    public async Task A_generated_id_skips_an_id_that_a_user_chose()
    {
        await _grid.Accept(cells: 10, "name-01");
        var response = await _grid.Campaigns.AcceptAsync(JobStoreFixture.Submission("other"), "name", 20, "ann", "1");
        Assert.Equal(("name-02", 10L), (response.Campaign, (await _grid.Campaigns.FindAsync("name-01"))!.Cells));
    }

    [Fact]
    public async Task Resubmitting_a_cancelled_campaign_creates_a_new_one_that_survives_removal_of_the_old_one()
    {
        var old = await _grid.Campaigns.AcceptAsync(JobStoreFixture.Submission("text"), "name", 10, "ann", "1");
        await _grid.Campaigns.CancelAsync(old.Campaign, "test");
        var next = await _grid.Campaigns.AcceptAsync(JobStoreFixture.Submission("text"), "name", 10, "ann", "1");
        Assert.True(next.IsNew);
        Assert.NotEqual(old.Campaign, next.Campaign);
        await _grid.Campaigns.RemoveAsync(old.Campaign);
        var again = await _grid.Campaigns.AcceptAsync(JobStoreFixture.Submission("text"), "name", 10, "ann", "1");
        Assert.Equal((next.Campaign, false), (again.Campaign, again.IsNew));
    }

    [Fact]
    public async Task Work_above_the_admission_limits_is_rejected()
    {
        var limited = new CampaignRepository(
            _grid.Store, new AdmissionLimits(MaxCampaignsPerOwner: 2, MaxQueuedCells: 100));
        Task<SubmitResponse> SubmitAsync(string text, string owner, long cells) =>
            limited.AcceptAsync(JobStoreFixture.Submission(text), text, cells, owner, engine: "1");
        async Task<GridErrorCode> RejectAsync(string owner, long cells) =>
            (await Assert.ThrowsAsync<GridException>(() => SubmitAsync("refused", owner, cells))).Code;

        await SubmitAsync("a", "ann", 80);
        Assert.Equal(GridErrorCode.Busy, await RejectAsync("ann", 21));
        await SubmitAsync("b", "ann", 10);
        Assert.Equal(GridErrorCode.Busy, await RejectAsync("ann", 1));

        // Ann's work takes nothing from the quota of another owner. Waiting would not help a larger campaign.
        Assert.Equal(GridErrorCode.Invalid, await RejectAsync("bob", 101));
        Assert.True((await SubmitAsync("c", "bob", 100)).IsNew);
    }

    [Fact]
    public async Task Campaigns_of_a_replaced_engine_do_not_count_against_the_limits()
    {
        var limited = new CampaignRepository(
            _grid.Store, new AdmissionLimits(MaxCampaignsPerOwner: 1, MaxQueuedCells: 100));
        await limited.AcceptAsync(JobStoreFixture.Submission("a"), "a", cells: 90, "ann", engine: "1");
        var response = await limited.AcceptAsync(JobStoreFixture.Submission("a"), "a", cells: 90, "ann", engine: "2");
        Assert.True(response.IsNew);
    }

    [Fact]
    public async Task Adding_a_comment_does_not_create_a_new_campaign()
    {
        var first = await _grid.Campaigns.AcceptAsync(JobStoreFixture.Submission("a: 1"), "a", 9, "ann", "1");
        var again = await _grid.Campaigns.AcceptAsync(JobStoreFixture.Submission("# why\na: 1\n"), "a", 9, "ann", "1");
        Assert.Equal((first.Campaign, false), (again.Campaign, again.IsNew));
    }

    [Fact]
    public async Task A_race_between_cancellation_and_completion_ends_in_one_final_state()
    {
        for (var round = 0; round < 20; round++)
        {
            var id = $"job{round}";
            var campaign = await _grid.Accept(cells: 3, id, id);
            await _grid.Compute(campaign);
            await Task.WhenAll(
                Task.Run(() => _grid.Campaigns.CancelAsync(id, "test")), Task.Run(() => _grid.Audit(campaign)));
            var ended = (await _grid.Campaigns.FindAsync(id))!;
            Assert.True(ended.State == CampaignState.Completed ? ended.Reason is null : ended.ResultHash is null);
            Assert.Equal(ended, await _grid.Campaigns.CancelAsync(id, "later"));
            Assert.Null(await _grid.Audit(campaign));
        }
    }

    [Fact]
    public async Task A_slow_coordinator_cannot_write_to_a_removed_campaign()
    {
        var campaign = await _grid.Accept(cells: 600);
        var slow = await _grid.Coordinate(campaign);
        await _grid.Compute(campaign);
        await _grid.Campaigns.CancelAsync("job", "test");
        await _grid.Campaigns.RemoveAsync("job");
        await Assert.ThrowsAsync<CoordinatorReplacedException>(() => slow.Report("ann", SteppedCoordinator.Outcome(0)));
        await AssertEmpty("job", campaign);
    }

    [Fact]
    public async Task The_coordinator_of_a_removed_campaign_cannot_change_a_new_campaign_with_the_same_id()
    {
        var slow = await _grid.Coordinate(await _grid.Accept(cells: 10));
        await _grid.Campaigns.CancelAsync("job", "test");
        await _grid.Campaigns.RemoveAsync("job");
        await _grid.Accept(cells: 10, text: "another text");
        await Assert.ThrowsAsync<CoordinatorReplacedException>(() => slow.Report("ann", SteppedCoordinator.Outcome(0)));
        Assert.Equal(0, await _grid.GetCounter(CounterNames.Done));
    }

    [Fact]
    public async Task A_campaign_whose_text_was_damaged_in_the_store_is_not_computed()
    {
        var engine = RunVersion.Compute(BuiltInComponents.Catalog);
        var submission = JobStoreFixture.Submission("seed: 1", "job");
        await _grid.Campaigns.AcceptAsync(submission, "name", cells: 1, "ann", engine);
        Assert.Equal("seed: 1", (await _grid.Campaigns.FindWithSubmissionAsync("job", engine))!.Value.Submission.Text);
        var bytes = (await _grid.Store.ReadAsync(StoreKeys.Submission("job")))[0].Value!;
        bytes = [.. bytes.Select(b => b == (byte)'1' ? (byte)'3' : b)];
        await _grid.ApplyEffectsAsync(new StoreEffect.Put(StoreKeys.Submission("job"), bytes));

        var error = await Assert.ThrowsAsync<GridException>(
            () => _grid.Campaigns.FindWithSubmissionAsync("job", engine));
        Assert.Equal(GridErrorCode.CampaignDamaged, error.Code);
    }

    [Fact]
    public async Task A_running_campaign_cannot_be_removed_or_retried()
    {
        await _grid.Accept(cells: 10);
        Assert.Equal(GridErrorCode.NotEnded,
            (await Assert.ThrowsAsync<GridException>(() => _grid.Campaigns.RemoveAsync("job"))).Code);
        Assert.Equal(GridErrorCode.NotEnded,
            (await Assert.ThrowsAsync<GridException>(() => _grid.Campaigns.RetryAsync("job"))).Code);
        await _grid.Campaigns.RemoveAsync("nobody");
    }

    [Fact]
    public async Task A_retry_that_is_cancelled_before_it_starts_cannot_be_repeated()
    {
        await Complete("job", "text");
        await _grid.Campaigns.RetryAsync("job");
        await _grid.Campaigns.CancelAsync("job", "test");
        Assert.Equal(GridErrorCode.NotEnded,
            (await Assert.ThrowsAsync<GridException>(() => _grid.Campaigns.RetryAsync("job"))).Code);
    }

    /// <summary>Each retry adds two failed cells to the queue, so either pair of limits admits two retries.</summary>
    [Theory]
    [InlineData(2, 100)]
    [InlineData(9, 4)]
    public async Task Concurrent_retries_do_not_exceed_the_limits(int maxCampaigns, int maxQueuedCells)
    {
        string[] ids = ["a", "b", "c", "d", "e"];
        foreach (var id in ids)
        {
            await Complete(id, id);
        }

        var limited = new CampaignRepository(_grid.Store, new AdmissionLimits(maxCampaigns, maxQueuedCells));
        var errorCodes = await Task.WhenAll(ids.Select(id => Task.Run(async () =>
        {
            try
            {
                await limited.RetryAsync(id);
                return null;
            }
            catch (GridException e)
            {
                return e.CodeText;
            }
        })));
        Assert.Equal(3, errorCodes.Count(code => code == "BUSY"));
        var running = await limited.ListAsync(isActive: true);
        Assert.Equal(2, running.Count);
        Assert.Equal(running[0], await limited.RetryAsync(running[0].Id));
        await limited.CancelAsync(running[0].Id, "room");
        var rejectedId = ids.First(id => running.All(r => r.Id != id));
        Assert.Equal(CampaignState.Running, (await limited.RetryAsync(rejectedId))!.State);
    }

    /// <summary>Creates a completed campaign of ten cells, two of which failed.</summary>
    private async Task Complete(string id, string text)
    {
        var campaign = await _grid.Accept(cells: 10, id, text);
        await _grid.Compute(campaign, fails: c => c < 2);
        await _grid.Audit(campaign);
    }

    private async Task AssertEmpty(string id, CampaignRecord campaign)
    {
        string[] records = [StoreKeys.Campaign(id), StoreKeys.Submission(id), StoreKeys.Head(id),
            StoreKeys.Accepted(campaign.ContentHash), .. Enumerable.Range(0, 3).Select(s => StoreKeys.Shard(id, s))];
        Assert.All(await _grid.Store.ReadAsync(records), r => Assert.Equal(default, r));
        Assert.Empty(await _grid.Store.GetCountersAsync(StoreKeys.Counters(id)));
        Assert.Empty(await _grid.Store.GetMembersAsync(StoreKeys.Cases(id)));
        Assert.Empty(await _grid.Store.GetMembersAsync(StoreKeys.Campaigns));
        Assert.Empty(await _grid.Store.GetMembersAsync(StoreKeys.Active));
        Assert.Empty((await _grid.Store.GetEntriesAsync(StoreKeys.Log(id), 0, 10)).Values);
        for (var shard = 0; shard < 3; shard++)
        {
            Assert.Empty((await _grid.Store.GetEntriesAsync(StoreKeys.Results(id, shard), 0, 10)).Values);
        }
    }
}
