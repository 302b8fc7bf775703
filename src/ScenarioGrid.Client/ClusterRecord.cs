using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Client;

/// <summary>The record of a campaign on its cluster, as it was when it was opened. It writes no file.</summary>
public sealed class ClusterRecord : RunRecord
{
    private readonly RemoteCluster _cluster;
    private readonly string _text;
    private readonly RecordArchive? _archive;
    private RunInputs? _inputs;

    private ClusterRecord(
        RemoteCluster cluster, CampaignStatus status, CampaignSubmission submission, RecordArchive? archive)
        : base(CreateManifest(cluster, status, submission, archive), cluster.Catalog)
    {
        _cluster = cluster;
        _text = submission.Text;
        _archive = archive;
        Status = status;
    }

    /// <summary>The status of the campaign.</summary>
    public CampaignStatus Status { get; }

    /// <inheritdoc/>
    public override long Count => Status.Done;

    /// <summary>Replaces <see cref="FetchAsync"/> as the source of <see cref="OpenAsync()"/>, for a cache.</summary>
    public Func<ClusterRecord, Task<RunFolder>>? Opener { get; set; }

    /// <summary>Downloads the text and the stored files of a campaign, but none of its results.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="status">The status of the campaign.</param>
    /// <param name="warn">Receives one message for each file that is damaged or missing.</param>
    /// <exception cref="RunFolderException">The record needs a later release.</exception>
    public static async Task<ClusterRecord> OpenAsync(
        RemoteCluster cluster, CampaignStatus status, Action<string>? warn = null)
    {
        var submission = await cluster.Service.GetSubmissionAsync(status.Campaign, cluster.Caller);
        var stored = await cluster.Service.GetRecordAsync(status.Campaign, cluster.Caller);
        var archive = stored.Length == 0 ? null : RecordArchive.Open(stored);
        RunManifest.CheckSchema(status.Campaign, archive?.Index.Schema ?? 0, status.Engine);
        var record = new ClusterRecord(cluster, status, submission, archive) { Warn = warn ?? (_ => { }) };
        if (stored.Length > 0 && archive is null)
        {
            record.ReportDamage("the record");
        }

        return record;
    }

    /// <summary>Returns the files that the campaign stored when it completed. Damaged ones are left out.</summary>
    public async Task<List<RecordFile>> ListFinalFilesAsync()
    {
        var files = new List<RecordFile>();
        foreach (var name in RunLayout.FinalFiles)
        {
            files.AddRange(await ReadAsync(name) is { } content ? [RecordFile.From(name, content)] : []);
        }

        return files;
    }

    /// <inheritdoc/>
    public override Task<string> ReadCampaignTextAsync() => Task.FromResult(_text);

    /// <inheritdoc/>
    public override async Task<RunInputs> ReadInputsAsync() => _inputs ??= new RunInputs(
        Id, _text,
        await TableTransfer.DownloadAsync(_cluster.Service, TableReferences.Find(_text), Id, _cluster.Caller));

    /// <inheritdoc/>
    public override Task<RunFolder> OpenAsync() => Opener?.Invoke(this) ?? FetchAsync(null, CancellationToken.None);

    /// <summary>Reads the results that the cluster has now into their shortlist, with their evidence.</summary>
    /// <param name="campaign">The campaign if an earlier call has bound it, or null.</param>
    /// <param name="stop">Cancels the transfer.</param>
    /// <exception cref="GridException">The results are damaged or differ from the cluster's hash.</exception>
    /// <exception cref="RunFolderException">The campaign is a search, or was computed by another version.</exception>
    public async Task<RunFolder> FetchAsync(Campaign? campaign, CancellationToken stop)
    {
        if (Status.IsSearch)
        {
            throw new RunFolderException($"{Id} is a search without configurations; see: scenariogrid show {Id}");
        }

        campaign ??= await TryBindAsync();
        if (campaign is null)
        {
            var inputs = await ReadInputsAsync();
            campaign = RunCompatibility.Bind(Manifest, Catalog, folder: null, () => inputs);
        }

        var digest = await _cluster.Client.ReadDigestAsync(Status, campaign, stop);
        var folder = RunFolder.CreateInMemory(
            Id, campaign, Manifest.BlockPaths, DateTime.UtcNow, _cluster.GetOrigin(Status), digest);
        var run = new RemoteRun(_cluster, folder);
        await run.FetchEvidenceAsync(Status);
        folder.RecordDispute(Status.DisputedCells);
        run.RecordState(Status);
        return folder;
    }

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<CellResult>> ReadShardAsync(int shard)
    {
        var reader = new ResultReader(_cluster.Service, Id, _cluster.Caller);
        var results = await reader.ReadLatestAsync(shard, CancellationToken.None);
        return Manifest.IsFinished && results.Count < Math.Min(Shard.Capacity, Status.Cells - Shard.FirstCell(shard))
            ? throw new RunFolderException($"{Locate($"shard {shard}")} is damaged; {DescribeRepair()}")
            : [.. results.Values];
    }

    /// <inheritdoc/>
    protected override Task<byte[]> ReadEvidenceAsync() => _cluster.Client.GetDecisionAsync(Id);

    /// <inheritdoc/>
    protected override string DescribeRepair() => IsOfThisVersion
        ? $"compute it again with: scenariogrid retry {Id} --cluster {ShellCommand.Quote(_cluster.Address)}"
        : "restore the store from a backup";

    /// <inheritdoc/>
    protected override string Locate(string file) => $"{file} of {Id} at {_cluster.Address}";

    /// <inheritdoc/>
    protected override Task<byte[]?> ReadStoredAsync(string file)
    {
        var isListed = Manifest.Files!.ContainsKey(file);
        var content = isListed ? _archive!.Read(file) : null;
        if (isListed && content is null)
        {
            ReportDamage(file);
        }

        return Task.FromResult(content);
    }

    private static RunManifest CreateManifest(
        RemoteCluster cluster, CampaignStatus status, CampaignSubmission submission, RecordArchive? archive)
    {
        var text = Encoding.UTF8.GetBytes(submission.Text);
        var file = SpecReader.Read(status.Campaign, text, new DiagnosticBag()) as SpecMap;
        string? FindValue(string key) => file?.TryGet(key, out var node) == true ? (node as SpecScalar)?.Text : null;

        // Reports are written for undisputed results, and stay until a retry has replaced them.
        var hasReports = status is { State: CampaignState.Completed, DisputedCells: 0 }
            && archive?.Index.ResultHash == status.ResultHash;
        return new RunManifest
        {
            Run = status.Campaign,
            Campaign = FindValue("campaign") ?? status.Campaign,
            Engine = status.Engine,
            Layout = status.Layout ?? "",
            Seed = ulong.TryParse(FindValue("seed"), out var seed) ? seed : 1,
            Paths = int.TryParse(FindValue("paths"), out var paths) ? paths : 0,
            Cells = status.Cells,
            BlockPaths = submission.BlockPaths,
            InputHash = RunFolder.ComputeInputHash(text),
            Machine = $"cluster {cluster.Address}",
            Cluster = cluster.Address,
            State = RemoteRun.GetState(status),
            Reason = status.StatusReason,
            ResultHash = status.ResultHash,
            DisputedCells = status.DisputedCells,
            Attempts = [RunAttempt.Start(DateTime.UtcNow, cellsKnown: 0)],
            Files = archive?.Index.Files.Where(entry => hasReports || entry.Key == RunLayout.Columns).ToDictionary()
                ?? [],
        };
    }
}
