using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Hosting.Tests.Web.Api;

/// <summary>
/// A campaign service with two campaigns: <c>mine</c> belongs to alice, who is the caller in the tests, and <c>hers</c>
/// belongs to carol.
/// </summary>
public sealed class FakeCampaignService : ICampaignService
{
    public const string Mine = "mine";
    public const string Hers = "hers";
    public const string Owner = "alice";
    public const string Text = "campaign: x\nname: \"<b>\"\n";

    private readonly TaskCompletionSource _submitting = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private long _done;

    /// <summary>The exception that every call throws, or null.</summary>
    public Exception? Fault { get; set; }

    /// <summary>A task that every call awaits before it returns.</summary>
    public Task Gate { get; set; } = Task.CompletedTask;

    /// <summary>A task that completes once a submission has reached the service.</summary>
    public Task Submitting => _submitting.Task;

    /// <summary>The submissions received so far.</summary>
    public ConcurrentQueue<(CampaignSubmission Submission, Caller Caller)> Submissions { get; } = [];

    /// <summary>Descriptions of the calls that changed a campaign or a silo.</summary>
    public ConcurrentQueue<string> Changes { get; } = [];

    public CampaignState State { get; set; } = CampaignState.Running;

    public long Done
    {
        get => Volatile.Read(ref _done);
        set => Volatile.Write(ref _done, value);
    }

    public async Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default)
    {
        _submitting.TrySetResult();
        await BeginCallAsync();
        Submissions.Enqueue((submission, caller));
        return new(submission.Id ?? "new", true, 36);
    }

    public async Task<int> WriteTableAsync(TableChunk chunk, Caller caller)
    {
        await BeginCallAsync();
        return chunk.Offset + chunk.Bytes.Length;
    }

    public async Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller)
    {
        await BeginCallAsync();
        return new(hash, 1, offset, [0]);
    }

    public async Task<CampaignStatus[]> ListAsync(Caller caller)
    {
        await BeginCallAsync();
        return caller.Role == Role.Operator ? [Status(Mine, Owner), Status(Hers, "carol")] : [Status(Mine, Owner)];
    }

    public async Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        return Status(campaign, Owner);
    }

    public async Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        return new(Text, 64);
    }

    public async Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        return new([[1, 2, 3], [], [(byte)shard]], from + 3, true);
    }

    public Task<byte[]> GetRecordAsync(string campaign, Caller caller) => GetDecisionAsync(campaign, caller);

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) => GetDecisionAsync(campaign, caller);

    public async Task<byte[]> GetDecisionAsync(string campaign, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        return [4, 5, 6];
    }

    public async Task<LogPage> GetLogAsync(string campaign, long from, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        return new([new(1_767_225_600_123, "accepted")], from + 1);
    }

    public async Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        Changes.Enqueue($"cancel {campaign}: {reason}");
        return Status(campaign, Owner) with { State = CampaignState.Cancelled, Reason = reason };
    }

    public async Task<CampaignStatus> RetryAsync(string campaign, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        Changes.Enqueue($"retry {campaign}");
        return Status(campaign, Owner);
    }

    public async Task RemoveAsync(string campaign, Caller caller)
    {
        await EnsureVisibleAsync(campaign, caller);
        Changes.Enqueue($"remove {campaign}");
    }

    public async Task<ClusterStatus> GetClusterStatusAsync(Caller caller)
    {
        await BeginCallAsync();
        var silo = new SiloSummary("s1", "0.1.0", 1_767_225_600_000, 12, "working", 5, 1e6, ["idle"], "host/1");
        return new([silo], 1, 31, 2, 1_767_225_601_000);
    }

    public async Task DrainAsync(string silo, Caller caller)
    {
        await BeginCallAsync();
        Changes.Enqueue($"drain {silo}");
    }

    private CampaignStatus Status(string campaign, string owner) => new(
        campaign, owner, State, 36, Done, 0, new() { ["done"] = Done }, null, null, 1_767_225_600_000, 0, "0.1.0",
        Priority.Normal, Layout: "0123456789abcdef");

    private async Task EnsureVisibleAsync(string campaign, Caller caller)
    {
        await BeginCallAsync();
        if (campaign != Mine && !(campaign == Hers && caller.Role == Role.Operator))
        {
            throw new GridException(GridErrorCode.UnknownCampaign, $"there is no campaign '{campaign}'");
        }
    }

    private async Task BeginCallAsync()
    {
        await Gate;
        if (Fault is { } error)
        {
            throw error;
        }
    }
}
