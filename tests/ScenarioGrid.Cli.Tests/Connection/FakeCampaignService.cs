using System.Collections.Concurrent;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>A campaign service that computes nothing. Tests set the states and results of its campaigns.</summary>
internal sealed class FakeCampaignService : ICampaignService
{
    private readonly ConcurrentDictionary<string, bool> _drained = new(StringComparer.Ordinal);

    public ConcurrentDictionary<string, FakeCampaign> Campaigns { get; } = new(StringComparer.Ordinal);

    /// <summary>The names of the methods that were called, in order.</summary>
    public ConcurrentQueue<string> Calls { get; } = new();

    /// <summary>Runs before each call; may throw or wait.</summary>
    public Func<string, Task> BeforeCall { get; set; } = _ => Task.CompletedTask;

    /// <summary>Creates the campaign for a submission.</summary>
    public Func<CampaignSubmission, FakeCampaign> OnSubmit { get; set; } = s => FakeCampaign.Running(s);

    /// <summary>The token of the latest submission.</summary>
    public CancellationToken SubmissionStop { get; private set; }

    public FakeCampaign this[string id] => Campaigns[id];

    public async Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default)
    {
        SubmissionStop = stop;
        await RecordCallAsync(nameof(SubmitAsync));
        var id = submission.Id ?? "small-01";
        var isNew = Campaigns.TryAdd(id, OnSubmit(submission));
        Campaigns[id].Status = Campaigns[id].Status with { Campaign = id, Owner = caller.Name };
        return new SubmitResponse(id, isNew, Campaigns[id].Status.Cells);
    }

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) => throw new NotSupportedException();

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        throw new NotSupportedException();

    public async Task<CampaignStatus[]> ListAsync(Caller caller)
    {
        await RecordCallAsync(nameof(ListAsync));
        return [.. Campaigns.Values.Select(c => c.Status).OrderBy(s => s.Campaign, StringComparer.Ordinal)];
    }

    public async Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller)
    {
        await RecordCallAsync(nameof(GetStatusAsync));
        return GetCampaign(campaign).Status;
    }

    public async Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller)
    {
        await RecordCallAsync(nameof(GetSubmissionAsync));
        return GetCampaign(campaign).Submission;
    }

    public async Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller)
    {
        await RecordCallAsync(nameof(GetResultsAsync));
        var known = GetCampaign(campaign);
        var entries = known.Entries(shard);
        return new ShardPage([.. entries.Skip((int)from)], entries.Count, known.Status.HasEnded);
    }

    /// <summary>Returns the stored evidence of the campaign with an id.</summary>
    public Func<FakeCampaign, byte[]> OnGetDecision { get; set; } = GatherEvidence;

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        Task.FromResult(OnGetDecision(Campaigns[campaign]));

    public Task<byte[]> GetRecordAsync(string campaign, Caller caller) => Task.FromResult<byte[]>([]);

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) => Task.FromResult<byte[]>([]);

    /// <summary>Returns the evidence that a cluster would have for a campaign with one shard.</summary>
    private static byte[] GatherEvidence(FakeCampaign completed)
    {
        var campaign = CampaignLoader.Parse(completed.Submission.Text, BuiltInComponents.Catalog);
        if (completed.Status.ResultHash is not { } hash || completed.Submission.FollowUp is not null)
        {
            return [];
        }

        var work = new SweepDecision(campaign);
        var newestFirst = completed.Entries(0).SelectMany(entry => PackedResults.Read(entry)).Reverse();
        newestFirst.DistinctBy(result => result.Cell).ToList().ForEach(work.Add);
        var evidence = work.GatherEvidence(new LocalCaseRunner(campaign, new()), forReport: true, default);
        return DecisionFormat.Write(evidence, hash);
    }

    public async Task<LogPage> GetLogAsync(string campaign, long from, Caller caller)
    {
        await RecordCallAsync(nameof(GetLogAsync));
        return new LogPage([.. GetCampaign(campaign).Log.Skip((int)from)], GetCampaign(campaign).Log.Count);
    }

    public async Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller)
    {
        await RecordCallAsync(nameof(CancelAsync));
        var known = GetCampaign(campaign);
        return known.Status = known.Status with { State = CampaignState.Cancelled, Reason = reason };
    }

    public async Task<CampaignStatus> RetryAsync(string campaign, Caller caller)
    {
        await RecordCallAsync(nameof(RetryAsync));
        var known = GetCampaign(campaign);
        known.Status = known.Status with
        {
            State = CampaignState.Running, Done = known.Status.Done - known.Status.Failed, Failed = 0,
            ResultHash = null,
        };
        return known.Status;
    }

    public async Task RemoveAsync(string campaign, Caller caller)
    {
        await RecordCallAsync(nameof(RemoveAsync));
        if (!GetCampaign(campaign).Status.HasEnded)
        {
            throw new GridException(GridErrorCode.NotEnded, $"campaign '{campaign}' is running; cancel it first");
        }

        Campaigns.TryRemove(campaign, out _);
    }

    public async Task<ClusterStatus> GetClusterStatusAsync(Caller caller)
    {
        await RecordCallAsync(nameof(GetClusterStatusAsync));
        SiloSummary Silo(string name, string state) => new(
            name, RunVersion.Compute(
                BuiltInComponents.Catalog), 0, 40, state, 17, 2e6, ["idle", "small-01 cell 3"], $"host/{name}");
        return new ClusterStatus(
            [.. new[] { Silo("a", "working"), Silo("b", "unresponsive") }.Where(s => !_drained.ContainsKey(s.Silo))],
            1, 42, 2, 90_000);
    }

    public async Task DrainAsync(string silo, Caller caller)
    {
        await RecordCallAsync(nameof(DrainAsync));
        _drained[silo] = true;
    }

    private FakeCampaign GetCampaign(string id) => Campaigns.TryGetValue(id, out var known)
        ? known
        : throw new GridException(GridErrorCode.UnknownCampaign, $"there is no campaign '{id}'");

    private async Task RecordCallAsync(string name)
    {
        Calls.Enqueue(name);
        await BeforeCall(name);
    }
}

/// <summary>A campaign of <see cref="FakeCampaignService"/>.</summary>
internal sealed class FakeCampaign
{
    private readonly ConcurrentDictionary<int, List<byte[]>> _entries = new();

    public required CampaignSubmission Submission { get; init; }

    public required CampaignStatus Status { get; set; }

    public List<LogLine> Log { get; } = [new LogLine(1_000, "accepted"), new LogLine(61_500, "completed")];

    /// <summary>Returns the results of a shard as packed batches, in order of arrival.</summary>
    public Func<int, IReadOnlyList<byte[]>> Entries { get; set; } = _ => [];

    /// <summary>A campaign that was just accepted.</summary>
    public static FakeCampaign Running(CampaignSubmission submission)
    {
        var campaign = Read(submission);
        var cells = new CellGrid(campaign.Sweep, campaign.Seed).Count;
        var fake = new FakeCampaign
        {
            Submission = submission,
            Status = new CampaignStatus(submission.Id ?? "small-01", "ada", CampaignState.Running,
                cells, 0, 0, [], null, null,
                1_000, 0, RunVersion.Compute(BuiltInComponents.Catalog), Priority.Normal,
                Layout: ResultLayout.ComputeHash(campaign)),
        };
        fake.Entries = shard => fake._entries.TryGetValue(shard, out var list) ? list : [];
        return fake;
    }

    /// <summary>A campaign with all its results.</summary>
    public static FakeCampaign Completed(CampaignSubmission submission, IReadOnlyList<CellResult> results)
    {
        var fake = Running(submission);
        fake.AddResults(results);
        fake.Complete(results);
        return fake;
    }

    /// <summary>Adds results, as one batch per shard.</summary>
    public void AddResults(IEnumerable<CellResult> results)
    {
        foreach (var shard in results.GroupBy(r => (int)(r.Cell / Shard.Capacity)))
        {
            var list = _entries.GetOrAdd(shard.Key, _ => []);
            lock (list)
            {
                list.Add(PackedResults.Pack([.. shard.Select(r => r.ToBytes())]));
            }

            Status = Status with
            {
                Done = Status.Done + shard.Count(), Failed = Status.Failed + shard.Count(r => r.Error is not null),
            };
        }
    }

    /// <summary>
    /// Marks the campaign as completed, with the result hash and the verdict of the given results. It does not store
    /// them, so a test can serve results that do not match the hash.
    /// </summary>
    public void Complete(IReadOnlyList<CellResult> results)
    {
        var campaign = Read(Submission);
        var assessor = RunAssessor.Create(campaign, new CellGrid(campaign.Sweep, campaign.Seed));
        foreach (var result in results)
        {
            assessor.Add(result);
        }

        Status = Status with
        {
            State = CampaignState.Completed, EndedMs = 61_000,
            ResultHash = CellResult.Hash(results.OrderBy(r => r.Cell)),
            AuditedReason = assessor.Assess(isFinished: true, disputedCells: 0).Reason,
        };
    }

    private static Campaign Read(CampaignSubmission submission) => CampaignFile.Read(
        "test", System.Text.Encoding.UTF8.GetBytes(submission.Text), BuiltInComponents.Catalog, new DiagnosticBag())!;
}
