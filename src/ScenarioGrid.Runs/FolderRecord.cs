using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>The record of a run in its folder.</summary>
public sealed class FolderRecord : RunRecord
{
    /// <summary>The files that every completed run had before the manifest listed them.</summary>
    private static readonly string[] Reports = [RunLayout.Report, RunLayout.Page, RunLayout.Post];

    private ResultStore? _results;

    internal FolderRecord(string folder, RunManifest manifest, ComponentCatalog catalog)
        : base(manifest, catalog) => Folder = folder;

    /// <summary>The path of the folder.</summary>
    public string Folder { get; }

    /// <summary>The name by which commands find the run: that of its folder, unless a cluster has the run.</summary>
    public override string Id => Manifest.Cluster is null ? new DirectoryInfo(Folder).Name : Manifest.Run;

    /// <inheritdoc/>
    public override long Count => Manifest.IsFinished ? Manifest.Cells : Shards.CountResults();

    private ShardFiles Shards => new(Folder, Manifest.Cells);

    /// <summary>Opens a folder. It reads only the manifest or, if that is damaged, the report.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="catalog">The kinds of this process.</param>
    /// <param name="warn">Receives one message for each file that is damaged or missing.</param>
    /// <exception cref="RunFolderException">The folder is not that of a run, or needs a later release.</exception>
    public static FolderRecord Open(string folder, ComponentCatalog catalog, Action<string>? warn = null)
    {
        var file = Path.Combine(folder, RunLayout.Manifest);
        var intact = RunManifest.ReadUnlessDamaged(file);
        var manifest = intact ?? StoredReport.TryRead(folder)?.RecoverManifest() ?? RunManifest.Read(file);
        RunLayout.RejectLinks(folder);
        var record = new FolderRecord(folder, manifest, catalog) { Warn = warn ?? (_ => { }) };
        if (intact is null)
        {
            record.Warn($"warning: {file} is missing or damaged, so the run's other files are not checked");
        }

        return record;
    }

    /// <summary>Creates a folder with only the campaign and the status of a run whose results cannot be named.
    /// </summary>
    /// <param name="root">The folder that contains the runs.</param>
    /// <param name="source">The campaign on its cluster.</param>
    public static async Task<FolderRecord> CreateStatusCopyAsync(string root, RunRecord source)
    {
        var draft = new RunDraft(source.Manifest, await source.ReadInputsAsync(), columns: null);
        var (manifest, runLock) = draft.Publish(root, source.Id);
        runLock.Dispose();
        return new FolderRecord(Path.Combine(root, source.Id), manifest, source.Catalog);
    }

    /// <summary>Returns true if no part of the results is missing, and every file that the manifest lists is intact.
    /// </summary>
    public bool IsIntact()
    {
        bool IsIntact(string file) => Manifest.Files?.GetValueOrDefault(file) is not { } checksum
            || RecordFile.ComputeChecksum(Read(file)) == checksum;

        return Shards.CountResults() == Manifest.Cells && RunLayout.FinalFiles.Append(RunLayout.Columns).All(IsIntact);
    }

    /// <summary>Adds a file that was derived from the others. An edited or damaged one is kept as a copy.</summary>
    /// <exception cref="RunFolderException">Another process writes this run right now.</exception>
    /// <exception cref="FileInUseException">The file was in use, and was saved under another name.</exception>
    public void Amend(RecordFile file)
    {
        using var runLock = RunLock.Acquire(Folder, Id);
        var latest = RunManifest.Read(Locate(RunLayout.Manifest));
        var guard = new RunContents(Folder, latest).Guard(file.Name, Warn);
        latest.WithFiles([new(file.Name, file.Save(Folder, AtomicFile.WriteResult, guard))]).Write(Folder);
    }

    /// <summary>Saves a report that is no part of the record, such as that of an unfinished run.</summary>
    /// <exception cref="FileInUseException">The file was in use, and was saved under another name.</exception>
    public void SaveUnlisted(RecordFile file)
    {
        var contents = new RunContents(Folder, Manifest);
        var checksum = file.Save(Folder, AtomicFile.WriteResult, contents.Guard(file.Name, Warn));
        contents.AddUnlisted([new(file.Name, checksum)]);
    }

    /// <summary>Returns true if the campaign on the run's cluster has intact evidence that this copy lacks.</summary>
    public async Task<bool> IsSupersededByAsync(RunRecord source)
    {
        var latest = await source.ReadEvidenceAsync();
        var own = await ReadEvidenceAsync();
        return !latest.AsSpan().SequenceEqual(own) && StoredDecision.IsIntact(latest, Manifest.ResultHash ?? "");
    }

    /// <inheritdoc/>
    public override Task<string> ReadCampaignTextAsync() =>
        Task.FromResult(RunInputs.ReadText(Folder, Manifest.InputHash));

    /// <inheritdoc/>
    public override Task<RunInputs> ReadInputsAsync() => Task.FromResult(RunInputs.Read(Folder, Manifest.InputHash));

    /// <inheritdoc/>
    public override Task<RunFolder> OpenAsync() => RunFolder.OpenAsync(Folder, Catalog);

    /// <inheritdoc/>
    protected internal override async Task<IReadOnlyList<CellResult>> ReadShardAsync(int shard)
    {
        _results ??= new ResultStore(Folder, await GetColumnsAsync(), DescribeRepair());
        var results = await _results.ReadShardAsync(shard);
        return Manifest.IsFinished && results.Count < Shards.CountCells(shard)
            ? throw new RunFolderException($"{Shards.GetPartPath(shard)} is missing; {DescribeRepair()}")
            : [.. results.Values.OrderBy(result => result.Cell)];
    }

    /// <inheritdoc/>
    protected internal override Task<byte[]> ReadEvidenceAsync() =>
        Task.FromResult(ChecksummedFile.Read(Locate(RunLayout.Evidence), Manifest.InputHash) ?? []);

    /// <inheritdoc/>
    protected internal override string DescribeRepair() => RunCompatibility.DescribeRepair(Manifest, Catalog, Folder);

    /// <inheritdoc/>
    protected internal override string Locate(string file) => Path.Combine(Folder, file);

    /// <inheritdoc/>
    protected override Task<byte[]?> ReadStoredAsync(string file) => Task.FromResult(ReadVerified(file));

    /// <inheritdoc/>
    protected override async Task<RunColumns?> NameByHeadingsAsync() =>
        await HeadingColumns.NameAsync(this, [.. Shards.FindParts().Order().Select(Shards.GetPartPath)]);

    /// <summary>Returns false if a report without a checksum was cut off. Other changes cannot be noticed.</summary>
    private static bool IsWhole(string file, ReadOnlySpan<byte> content) => file switch
    {
        RunLayout.Report => content.TrimEnd("\r\n"u8).EndsWith("\n}"u8),
        RunLayout.Page => content.TrimEnd("\r\n"u8).EndsWith("</html>"u8),
        _ => true,
    };

    private byte[]? Read(string file) => File.Exists(Locate(file)) ? BoundedFile.ReadToLength(Locate(file)) : null;

    private byte[]? ReadVerified(string file)
    {
        var listed = Manifest.Files?.GetValueOrDefault(file);
        if (Manifest.Files is not null && listed is null)
        {
            return null;
        }

        var content = Read(file);
        if (content is null && (listed is not null || Reports.Contains(file)))
        {
            ReportDamage(file, "is missing");
        }

        if (content is null
            || (listed is null ? IsWhole(file, content) : IsCurrent(file, RecordFile.ComputeChecksum(content))))
        {
            return content;
        }

        ReportDamage(file, "is damaged or was edited");
        return null;
    }

    /// <remarks>The stress map is added to a completed run, whose files then change before its manifest.</remarks>
    private bool IsCurrent(string file, string checksum) => Manifest.Files![file] == checksum
        || RunLock.IsHeld(Folder)
        || RunManifest.ReadUnlessDamaged(Locate(RunLayout.Manifest))?.Files?.GetValueOrDefault(file) == checksum;
}
