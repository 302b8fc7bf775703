using System.Reflection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.JobStore;

namespace ScenarioGrid.Grains.Tests.Gateway;

public sealed class PrecheckTests
{
    private const string Engine = "1";

    private readonly HeldStore _link;
    private readonly CampaignRepository _campaigns;
    private readonly CampaignRepository _otherSilo;

    public PrecheckTests()
    {
        var limits = new AdmissionLimits(MaxCampaignsPerOwner: 1);
        var proxy = DispatchProxy.Create<IJobStore, HeldStore>();
        _link = (HeldStore)proxy;
        _link.Inner = new MemoryStore(TimeProvider.System);
        _campaigns = new CampaignRepository(proxy, limits);
        _otherSilo = new CampaignRepository(_link.Inner, limits);
    }

    [Theory]
    [InlineData(null), InlineData("second")]
    public async Task A_submission_above_the_quota_is_rejected_in_one_round_trip(string? id)
    {
        await AcceptAsync("first");
        await _campaigns.ListAsync(isActive: true);
        var replies = new TaskCompletionSource();
        _link.Replies = replies.Task;

        var precheck = PrecheckAsync("other text", id);
        _link.OnCall = (name, _) => Assert.Fail($"{name} needs a second round trip");
        replies.SetResult();

        Assert.Equal(GridErrorCode.Busy, (await Assert.ThrowsAsync<GridException>(() => precheck)).Code);
    }

    [Theory]
    [InlineData(null), InlineData("first")]
    public async Task A_repeated_submission_is_not_rejected_at_the_quota(string? id)
    {
        var accepted = await AcceptAsync(id);

        Assert.Equal(accepted with { IsNew = false }, (await PrecheckAsync("text", id)).Existing);
    }

    [Fact]
    public async Task The_quota_follows_the_changes_of_another_silo_at_once()
    {
        await AcceptAsync("first");
        await Assert.ThrowsAsync<GridException>(() => PrecheckAsync("text", "new"));

        await _otherSilo.CancelAsync("first", "test");
        Assert.Null((await PrecheckAsync("text", "new")).Existing);

        await AcceptAsync("second");
        await Assert.ThrowsAsync<GridException>(() => PrecheckAsync("text", "new"));
    }

    private Task<SubmitResponse> AcceptAsync(string? id) =>
        _otherSilo.AcceptAsync(JobStoreFixture.Submission("text", id), "name", cells: 10, "ann", Engine);

    private Task<SubmissionIdentity> PrecheckAsync(string text, string? id)
    {
        var caller = new Caller("ann", Role.Submitter);
        var pending = new CampaignIds(_campaigns).IdentifyAsync(JobStoreFixture.Submission(text, id), caller, Engine);
        return _campaigns.PrecheckAsync(pending, caller.Name, Engine);
    }

    /// <summary>A store that holds back its replies to reads until a task completes.</summary>
    public class HeldStore : SpyStore
    {
        public Task Replies { get; set; } = Task.CompletedTask;

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            base.Invoke(targetMethod, args) switch
            {
                Task<StoreRecord[]> records => HoldAsync(records),
                Task<string[]> members => HoldAsync(members),
                var other => other,
            };

        private async Task<T> HoldAsync<T>(Task<T> reply)
        {
            await Replies;
            return await reply;
        }
    }
}
