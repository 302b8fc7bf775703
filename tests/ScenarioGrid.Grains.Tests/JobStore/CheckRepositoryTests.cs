using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

public class CheckRepositoryTests
{
    private const string Engine = "1";

    private readonly ManualTime _time = new();
    private readonly MemoryStore _store;
    private readonly CampaignRepository _campaigns;
    private readonly CheckRepository _checks;

    public CheckRepositoryTests()
    {
        _store = new MemoryStore(_time);
        _campaigns = new CampaignRepository(_store, new AdmissionLimits(MaxCampaignsPerOwner: 2));
        _checks = new CheckRepository(_store, _campaigns);
    }

    [Fact]
    public async Task Checks_and_campaigns_share_their_owners_quota()
    {
        await AcceptCampaignAsync("first");
        var check = await AcceptCheckAsync("first");

        await AssertBusyAsync(() => AcceptCheckAsync("second"));
        await AssertBusyAsync(() => AcceptCampaignAsync("second"));
        await AcceptCheckAsync("second", owner: "bob");

        await _checks.EndAsync(check, check.Job with { State = CheckState.Cancelled });
        await AcceptCampaignAsync("second");
    }

    [Fact]
    public async Task A_repeated_submission_returns_the_running_check_of_the_same_owner_only()
    {
        var first = await AcceptCheckAsync("model");

        Assert.Equal(first, await AcceptCheckAsync("model"));
        Assert.NotEqual(first.Job.Id, (await AcceptCheckAsync("model", owner: "bob")).Job.Id);
    }

    [Fact]
    public async Task A_check_that_is_not_polled_is_cancelled_and_frees_its_quota()
    {
        var polled = (await AcceptCheckAsync("polled")).Job.Id;
        var abandoned = (await AcceptCheckAsync("abandoned")).Job.Id;

        _time.Advance(CheckRecord.MaxIdleTime);
        await _checks.TouchAsync(polled);
        _time.Advance(TimeSpan.FromSeconds(1));
        await _checks.TouchAsync(abandoned);

        Assert.Equal(CheckState.Running, (await _checks.FindAsync(polled))!.Job.State);
        Assert.Equal(CheckState.Cancelled, (await _checks.FindAsync(abandoned))!.Job.State);
        await AcceptCampaignAsync("next");
    }

    [Fact]
    public async Task A_cancelled_attempt_cannot_complete_itself_or_its_successor()
    {
        var cancelled = await AcceptCheckAsync("model");
        var completed = cancelled.Job with { State = CheckState.Completed };
        await _checks.EndAsync(cancelled, cancelled.Job with { State = CheckState.Cancelled });

        await _checks.EndAsync(cancelled, completed);
        Assert.Equal(CheckState.Cancelled, (await _checks.FindAsync(completed.Id))!.Job.State);

        await AcceptCheckAsync("model");
        await _checks.EndAsync(cancelled, completed);
        Assert.Equal(CheckState.Running, (await _checks.FindAsync(completed.Id))!.Job.State);
    }

    [Fact]
    public async Task Old_checks_are_removed_from_the_store()
    {
        var old = (await AcceptCheckAsync("old")).Job.Id;
        _time.Advance(CheckRepository.Retention + TimeSpan.FromSeconds(1));

        var recent = await AcceptCheckAsync("recent");

        Assert.Equal([recent], await CheckRepository.ListAsync(_store));
        Assert.Null(await _checks.ReadRequestAsync(old));
    }

    private static async Task AssertBusyAsync(Func<Task> submit) =>
        Assert.Equal(GridErrorCode.Busy, (await Assert.ThrowsAsync<GridException>(submit)).Code);

    private Task<CheckRecord> AcceptCheckAsync(string text, string owner = "ann") =>
        _checks.AcceptAsync(new CheckRequest(text, [], 100), owner, Engine);

    private Task<SubmitResponse> AcceptCampaignAsync(string id) =>
        _campaigns.AcceptAsync(JobStoreFixture.Submission("text", id), "name", 1, "ann", Engine);
}
