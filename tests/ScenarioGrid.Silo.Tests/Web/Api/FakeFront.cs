using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Silo.Tests.Web.Api;

/// <summary>A grid of two campaigns: <c>mine</c> of alice, as whom the tests ask, and <c>hers</c> of carol.</summary>
public sealed class FakeFront : ICampaignService
{
    public const string Mine = "mine";
    public const string Hers = "hers";
    public const string Owner = "alice";
    public const string Text = "campaign: x\nname: \"<b>\"\n";

    private long _done;

    /// <summary>What is thrown instead of an answer.</summary>
    public Exception? Fault { get; set; }

    /// <summary>What an answer waits for.</summary>
    public Task Gate { get; set; } = Task.CompletedTask;

    /// <summary>What was handed in.</summary>
    public ConcurrentQueue<(CampaignSubmission Submission, Caller Caller)> Submissions { get; } = [];

    /// <summary>Calls that changed something.</summary>
    public ConcurrentQueue<string> Changes { get; } = [];

    public CampaignState State { get; set; } = CampaignState.Running;

    public long Done
    {
        get => Volatile.Read(ref _done);
        set => Volatile.Write(ref _done, value);
    }

    public async Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller)
    {
        await Answer();
        Submissions.Enqueue((submission, caller));
        return new(submission.Id ?? "new", true, 36);
    }

    public async Task<int> WriteTableAsync(TableChunk chunk, Caller caller)
    {
        await Answer();
        return chunk.Offset + chunk.Bytes.Length;
    }

    public async Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller)
    {
        await Answer();
        return new(hash, 1, offset, [0]);
    }

    public async Task<CampaignStatus[]> ListAsync(Caller caller)
    {
        await Answer();
        return caller.Role == Role.Operator ? [Status(Mine, Owner), Status(Hers, "carol")] : [Status(Mine, Owner)];
    }

    public async Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller)
    {
        await Known(campaign, caller);
        return Status(campaign, Owner);
    }

    public async Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller)
    {
        await Known(campaign, caller);
        return new(Text, 64);
    }

    public async Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller)
    {
        await Known(campaign, caller);
        return new([[1, 2, 3], [], [(byte)shard]], from + 3, true);
    }

    public async Task<LogPage> GetLogAsync(string campaign, long from, Caller caller)
    {
        await Known(campaign, caller);
        return new([new(1_767_225_600_123, "accepted")], from + 1);
    }

    public async Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller)
    {
        await Known(campaign, caller);
        Changes.Enqueue($"cancel {campaign}: {reason}");
        return Status(campaign, Owner) with { State = CampaignState.Cancelled, Reason = reason };
    }

    public async Task<CampaignStatus> RetryAsync(string campaign, Caller caller)
    {
        await Known(campaign, caller);
        Changes.Enqueue($"retry {campaign}");
        return Status(campaign, Owner);
    }

    public async Task RemoveAsync(string campaign, Caller caller)
    {
        await Known(campaign, caller);
        Changes.Enqueue($"remove {campaign}");
    }

    public async Task<ClusterStatus> GetClusterStatusAsync(Caller caller)
    {
        await Answer();
        var silo = new SiloSummary("s1", "0.1.0", 1_767_225_600_000, 12, "working", 5, 1e6, ["idle"], "host/1");
        return new([silo], 1, 31, 1_767_225_601_000);
    }

    public async Task DrainAsync(string silo, Caller caller)
    {
        await Answer();
        Changes.Enqueue($"drain {silo}");
    }

    public async Task<CheckJob> SubmitCheckAsync(CheckRequest request, Caller caller)
    {
        await Answer();
        var status = CheckStatus.From(new ExplorationProgress(request.Text.Length, request.StatesMost, 2, 3)) with
        {
            Rules = [.. request.Constants.Select(c => new CheckedRule(c, "", null, ["", "go"], ["0", "1"]))],
        };
        return RunningCheck(Mine) with { Status = status };
    }

    public async Task<CheckJob> PollCheckAsync(string check, Caller caller)
    {
        await Answer();
        return check == Mine
            ? RunningCheck(check) : throw new GridException(GridErrorCode.UnknownCheck, "no such check");
    }

    public async Task<CheckJob[]> ListChecksAsync(Caller caller) => [await PollCheckAsync(Mine, caller)];

    public async Task<CheckJob> CancelCheckAsync(string check, string reason, Caller caller) =>
        await PollCheckAsync(check, caller) with { State = CheckState.Cancelled, Reason = reason };

    private static CheckJob RunningCheck(string id) => new(id, Owner, CheckState.Running, 1000, "0.1.0");

    private CampaignStatus Status(string campaign, string owner) => new(
        campaign, owner, State, 36, Done, 0, new() { ["done"] = Done }, null, null, 1_767_225_600_000, 0, "0.1.0",
        Priority.Normal);

    private async Task Known(string campaign, Caller caller)
    {
        await Answer();
        if (campaign != Mine && !(campaign == Hers && caller.Role == Role.Operator))
        {
            throw new GridException(GridErrorCode.UnknownCampaign, $"there is no campaign '{campaign}'");
        }
    }

    private async Task Answer()
    {
        await Gate;
        if (Fault is { } fault)
        {
            throw fault;
        }
    }
}

/// <summary>Health as a test wants it.</summary>
public sealed class FakeHealth : ISiloHealth
{
    public bool IsWarm { get; set; } = true;

    public TimeSpan SinceHeartbeatAttempt { get; set; }

    public TimeSpan SinceProgress { get; set; }

    public bool IsDraining { get; set; }
}
