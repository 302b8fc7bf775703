using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>A run that is being computed, fetched or replayed. Its readers use a <see cref="RunRecord"/>.</summary>
public sealed class RunFolder : IDisposable
{
    /// <summary>
    /// The number of cells in a shard. Each complete shard is stored as one Parquet file, called a part.
    /// </summary>
    public const int CellsPerShard = 256;

    private readonly string? _path;
    private readonly ResultStore? _files;
    private readonly ComponentCatalog _catalog;
    private readonly Campaign? _campaign;
    private readonly Lock _manifestLock = new();
    private readonly ConcurrentQueue<string> _notices = new();
    private RunLock? _lock;
    private SweepDigest? _digest;
    private string? _hash;
    private StatusReason? _recordedReason;

    private RunFolder(
        string? path, RunManifest manifest, RunColumns? columns, ComponentCatalog catalog, Campaign? campaign)
    {
        _campaign = campaign;
        _path = path;
        _catalog = catalog;
        Manifest = manifest;
        Work.Add(manifest.Phases ?? []);
        Work.PhaseBegan += RecordPhase;
        Work.Advanced += () => RecordPhase(phase: null);
        _files = path is null ? null : new ResultStore(path, columns!, Repair);
    }

    /// <summary>The path of the folder.</summary>
    /// <exception cref="InvalidOperationException">The run is in memory. See <see cref="FindFile"/>.</exception>
    public string FullPath => _path ?? throw new InvalidOperationException($"{Id} is in memory and has no folder");

    /// <summary>The ID of the run.</summary>
    public string Id => Manifest.Run;

    /// <summary>The campaign that the run computes.</summary>
    /// <exception cref="RunFolderException">The folder is a copy of a campaign of another version.</exception>
    public Campaign Campaign => _campaign ?? Bind(FullPath, Manifest, _catalog);

    /// <summary>True if <see cref="Campaign"/> is available.</summary>
    public bool CanCompute => _campaign is not null;

    /// <summary>True if the reports of this attempt have been written or fetched.</summary>
    public bool HasRecord => Manifest.Files?.ContainsKey(RunLayout.Report) == true;

    /// <summary>The manifest, as it was last read or saved.</summary>
    public RunManifest Manifest { get; private set; }

    /// <summary>The cells of the campaign.</summary>
    public CellGrid Grid => field ??= new CellGrid(Campaign.Sweep, Campaign.Seed);

    /// <summary>The counter of the run's work, which <see cref="End"/> records in the manifest.</summary>
    public WorkMeter Work { get; } = new();

    /// <summary>True if this instance holds the lock and may write the run.</summary>
    public bool HasLock => _lock is not null;

    /// <summary>Whether the run exists only in memory. Such a run has its <see cref="Digest"/> and no files.</summary>
    public bool IsInMemory => _path is null;

    /// <summary>The number of cells with a result.</summary>
    public long Count => _files?.Count ?? Digest.Count;

    /// <summary>The shortlist, the counts and the hash. The results are read once, and again after a change.</summary>
    /// <exception cref="RunFolderException">A part is damaged.</exception>
    public SweepDigest Digest =>
        _digest ??= SweepDigest.ReadAsync(Campaign, Read().ToAsyncEnumerable()).GetAwaiter().GetResult();

    /// <summary>SHA-256 of the binary form of the results, in cell order.</summary>
    /// <remarks>A cluster's results need no digest, because the cluster has decided.</remarks>
    public string ResultHash =>
        _digest is null && Manifest.Cluster is not null ? _hash ??= CellResult.Hash(Read()) : Digest.Hash;

    /// <summary>The advice that follows the name of a damaged file.</summary>
    internal string Repair => RunCompatibility.DescribeRepair(Manifest, _catalog, _path ?? Id);

    private ResultStore Store => _files ?? throw new InvalidOperationException($"{Id} has only its shortlist");

    private RunContents Contents => new(FullPath, Manifest);

    /// <summary>The evidence of the decision if this instance has computed or downloaded it, or null.</summary>
    internal byte[]? DecisionBytes { get; set; }

    /// <summary>The stress map if this instance has computed or downloaded it, or null.</summary>
    internal byte[]? MapBytes { get; set; }

    /// <summary>Creates the folder of a run that starts now, and locks it.</summary>
    /// <param name="root">The folder that contains the runs.</param>
    /// <param name="id">The name of the folder, or null for the campaign's name with the next free number.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="blockPaths">The number of paths in a block.</param>
    /// <param name="nowUtc">The current time.</param>
    /// <param name="origin">The cluster that computes the results, or null for a local run.</param>
    /// <exception cref="RunFolderException">The folder exists, or the cluster has another build of a plug-in.
    /// </exception>
    public static RunFolder Create(
        string root, string? id, Campaign campaign, int blockPaths, DateTime nowUtc, RunOrigin? origin = null)
    {
        var columns = RunColumns.From(campaign);
        var draft = new RunDraft(
            RunManifest.Create(id, campaign, blockPaths, nowUtc, origin), RunInputs.From(campaign),
            RecordFile.From(columns));
        var (manifest, runLock) = draft.Publish(root, id);
        var path = Path.Combine(root, manifest.Run);
        return new RunFolder(path, manifest, columns, campaign.Catalog, campaign) { _lock = runLock };
    }

    /// <summary>Checks that a run can be created with an id, before the work that precedes its creation.</summary>
    /// <exception cref="RunFolderException">The folder exists, or cannot have this name.</exception>
    public static void CheckFreeId(string root, string id) => RunDraft.CheckFreeId(root, id);

    /// <summary>Creates and locks the folder into which a campaign of any version is fetched from its cluster.
    /// </summary>
    /// <param name="root">The folder that contains the runs.</param>
    /// <param name="source">The campaign.</param>
    /// <exception cref="RunFolderException">The folder exists, or the results cannot be named.</exception>
    public static async Task<RunFolder> CreateCopyAsync(string root, RunRecord source)
    {
        var columns = await source.GetColumnsAsync();
        var inputs = await source.ReadInputsAsync();
        var campaign = await source.TryBindAsync();

        // Names that were derived for another version are not stored, because a later migration may do better.
        var names = await source.ReadAsync(RunLayout.Columns) is { } stored
            ? RecordFile.From(RunLayout.Columns, stored)
            : null;
        var started = source.Manifest with
        {
            Seed = columns.Seed,
            Paths = columns.Paths,
            Plugins = campaign is null ? null : RunCompatibility.GetPlugins(campaign, origin: null),
            Tables = RunTable.List(inputs, campaign),
            State = "running",
            Reason = null,
            ResultHash = null,
        };
        var draft = new RunDraft(started, inputs, names ?? (campaign is null ? null : RecordFile.From(columns)));
        var (manifest, runLock) = draft.Publish(root, source.Id);
        return new RunFolder(Path.Combine(root, source.Id), manifest, columns, source.Catalog, campaign)
        {
            _lock = runLock,
        };
    }

    /// <summary>Creates an in-memory run for results that a cluster has computed.</summary>
    /// <param name="id">The ID of the campaign on the cluster.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="blockPaths">The number of paths in a block.</param>
    /// <param name="nowUtc">The current time.</param>
    /// <param name="origin">The cluster that computes the results.</param>
    /// <param name="digest">The results.</param>
    public static RunFolder CreateInMemory(
        string id, Campaign campaign, int blockPaths, DateTime nowUtc, RunOrigin origin, SweepDigest digest) =>
        new(null, RunManifest.Create(id, campaign, blockPaths, nowUtc, origin), null, campaign.Catalog, campaign)
        {
            _digest = digest,
        };

    /// <summary>Opens a folder in order to compute.</summary>
    /// <param name="path">The folder.</param>
    /// <param name="catalog">The kinds that instances may have.</param>
    /// <param name="repair">True to treat damaged results as missing, so that resuming computes them again.</param>
    /// <exception cref="RunFolderException">
    /// The folder is not a run folder, is damaged or was computed by another version.
    /// </exception>
    public static Task<RunFolder> OpenAsync(string path, ComponentCatalog catalog, bool repair = false)
    {
        var manifest = RunManifest.Read(Path.Combine(path, RunLayout.Manifest));
        RunLayout.RejectLinks(path);
        var campaign = Bind(path, manifest, catalog);
        return new RunFolder(path, manifest, RunColumns.From(campaign), catalog, campaign).LoadAsync(repair);
    }

    /// <summary>Opens the copy of a campaign of any version, to fetch its missing and damaged results.</summary>
    /// <param name="copy">The folder.</param>
    /// <param name="source">The campaign on its cluster.</param>
    public static async Task<RunFolder> OpenCopyAsync(FolderRecord copy, RunRecord source)
    {
        var columns = await source.GetColumnsAsync();
        var folder = new RunFolder(copy.Folder, copy.Manifest, columns, copy.Catalog, await copy.TryBindAsync());
        return await folder.LoadAsync(repair: true);
    }

    /// <summary>
    /// Returns true if a process is computing the run. The operating system releases the lock when that process ends.
    /// </summary>
    public static bool IsLocked(string path) => RunLock.IsHeld(path);

    /// <summary>Enumerates the results in cell order. A large run holds only one shard in memory at a time.</summary>
    /// <exception cref="RunFolderException">A part is damaged.</exception>
    public IEnumerable<CellResult> Read() => Store.Read();

    /// <summary>Returns the results of one shard in cell order.</summary>
    internal IReadOnlyList<CellResult> ReadShard(int shard) => Store.Read(shard);

    /// <summary>Returns the result of a cell, or null if it is not available.</summary>
    public CellResult? Find(long cell) =>
        IsInMemory ? Digest.Decision.Results.FirstOrDefault(result => result.Cell == cell) : Store.Find(cell);

    /// <summary>
    /// Returns true if every cell of a shard has a result without an error, so that none will be replaced.
    /// </summary>
    public bool IsSettled(int shard) => Store.IsSettled(shard);

    /// <summary>
    /// Stores results, replacing any earlier ones for the same cells. A shard's Parquet file is written when its last
    /// result arrives.
    /// </summary>
    /// <exception cref="IOException">The disk is full. Results that were stored earlier remain intact.</exception>
    public void Add(IReadOnlyList<CellResult> results)
    {
        if (results.Count > 0)
        {
            _digest = null;
            _hash = null;
        }

        Store.Add(results);
    }

    /// <summary>Returns the full path of a file of the run, or null if the run has no such file.</summary>
    /// <param name="relativePath">The path within the run's folder.</param>
    public string? FindFile(string relativePath)
    {
        if (IsInMemory)
        {
            return null;
        }

        var path = Path.Combine(FullPath, relativePath);
        return File.Exists(path) ? path : null;
    }

    /// <summary>Compares the hash of all results with the one recorded when the run completed.</summary>
    /// <exception cref="RunFolderException">They differ.</exception>
    public void CheckHash(string hash)
    {
        if (Manifest is { State: "completed", ResultHash: { } written } && written != hash)
        {
            throw Store.CreateDamageError(
                FullPath, $"its results have the hash {hash[..16]}, but the manifest records {written}");
        }
    }

    /// <summary>Locks the run, removes damaged results and records a new attempt in the manifest.</summary>
    /// <exception cref="RunFolderException">Another process computes this run right now.</exception>
    public void Resume(DateTime nowUtc)
    {
        _lock = RunLock.Acquire(FullPath, Id);
        Store.Recover();
        RunAttempt[] attempts = [.. Manifest.Attempts, RunAttempt.Start(nowUtc, Count)];
        Save(UnlistReports() with { State = "running", Reason = null, Attempts = attempts });
        if (CanCompute)
        {
            // The stored names may be damaged or missing too.
            SaveFiles([RecordFile.From(RunColumns.From(Campaign))], AtomicFile.Write);
        }
    }

    /// <summary>Stores the record of a run that is about to end as completed. It replaces any earlier one.</summary>
    /// <param name="files">The files.</param>
    /// <param name="reason">The verdict that they state.</param>
    public void SaveRecord(IEnumerable<RecordFile> files, StatusReason reason)
    {
        var written = SaveFiles(files, AtomicFile.Write);
        foreach (var stale in RunLayout.FinalFiles.Except(written))
        {
            if (FindFile(stale) is { } path)
            {
                Contents.Guard(stale, _notices.Enqueue).KeepEdits(path);
                File.Delete(path);
            }
        }

        Contents.ClearUnlisted();
        _recordedReason = reason;
    }

    /// <summary>Adds a file to the record of a completed run, or replaces one.</summary>
    /// <exception cref="RunFolderException">Another process writes this run right now.</exception>
    /// <exception cref="FileInUseException">The file was in use, and was saved under another name.</exception>
    public void AmendRecord(RecordFile file)
    {
        if (_lock is null)
        {
            _lock = RunLock.Acquire(FullPath, Id);
            Manifest = RunManifest.Read(Path.Combine(FullPath, RunLayout.Manifest));
        }

        SaveFiles([file], AtomicFile.WriteResult);
    }

    /// <summary>Reports, once each, the edited files that were kept as copies when the run replaced them.</summary>
    public void ReportKeptFiles(Action<string> warn)
    {
        while (_notices.TryDequeue(out var notice))
        {
            warn(notice);
        }
    }

    /// <summary>Returns the run as its readers see it now.</summary>
    public FolderRecord ToRecord() => new(FullPath, Manifest, _catalog);

    /// <summary>Resumes the run, unless this instance already holds its lock.</summary>
    /// <exception cref="RunFolderException">Another process writes this run right now.</exception>
    public void Continue(DateTime nowUtc)
    {
        if (!HasLock)
        {
            Resume(nowUtc);
        }
    }

    /// <summary>Records disputed cells at once, so that no interruption loses them. It never lowers their number.
    /// </summary>
    public void RecordDispute(long cells)
    {
        lock (_manifestLock)
        {
            if (cells > Manifest.DisputedCells)
            {
                Save(Manifest with { DisputedCells = cells });
            }
        }
    }

    /// <summary>Records the end of the current attempt in the manifest.</summary>
    /// <param name="state">interrupted, cancelled or completed.</param>
    /// <param name="seconds">How long the attempt ran.</param>
    /// <param name="disputedCells">The number of disputed cells; null keeps the number in the manifest.</param>
    /// <param name="reason">The verdict of a cluster, or null for that of the record that was saved.</param>
    public void End(string state, double seconds, long? disputedCells = null, StatusReason? reason = null)
    {
        var disputed = disputedCells ?? Manifest.DisputedCells;
        var hash = state == "completed" ? ResultHash : null;
        var last = Manifest.Attempts[^1] with
        {
            Seconds = Math.Round(seconds, 3),
            CellsComputed = Count - Manifest.Attempts[^1].CellsKnown,
        };
        var recorded = _recordedReason ?? Manifest.Reason ?? StatusReason.Unfinished;
        var final = (reason ?? recorded).GivenProgress(hash is not null, disputed);

        // Reports that state another verdict, such as a pass before a dispute, are no part of the record.
        Save((final == recorded ? Manifest : UnlistReports()) with
        {
            State = state,
            Reason = final,
            ResultHash = hash,
            DisputedCells = disputed,
            Attempts = [.. Manifest.Attempts.SkipLast(1), last],
            Phase = null,
            Outlook = null,
            Phases = Work.End(),
        });
        if (state == "completed")
        {
            _files?.DeleteJournals();
        }
    }

    /// <summary>Returns the ids of the runs in a folder, sorted. A name that starts with a dot is a run that is still
    /// being created, and is left out.</summary>
    public static IReadOnlyList<string> ListIds(string root)
    {
        if (!Directory.Exists(root))
        {
            return [];
        }

        var names = Directory.GetDirectories(root).Select(path => Path.GetFileName(path));
        return [.. names.Where(name => name[0] != '.').Order(StringComparer.Ordinal)];
    }

    /// <summary>A description of this machine's operating system, processor and runtime.</summary>
    public static string MachineText =>
        $"{RuntimeInformation.OSDescription.Split('#')[0].Trim()}, "
        + $"{RuntimeInformation.ProcessArchitecture}, {Environment.ProcessorCount} cores, "
        + $"{RuntimeInformation.FrameworkDescription}";

    /// <summary>Computes the input hash of a campaign file: its SHA-256 in lower-case hexadecimal.</summary>
    public static string ComputeInputHash(byte[] text) => Convert.ToHexStringLower(SHA256.HashData(text));

    /// <summary>Returns a store that also keeps values in the run's folder, for as long as the run is locked.</summary>
    public SimulationStore KeepValues(SimulationStore shared) =>
        _lock is { } held ? shared.WithRun(FullPath, held.Release) : shared;

    /// <summary>Closes the run's files and releases its lock.</summary>
    public void Dispose()
    {
        _files?.Dispose();
        _lock?.Dispose();
        _lock = null;
    }

    private static Campaign Bind(string path, RunManifest manifest, ComponentCatalog catalog) =>
        RunCompatibility.Bind(manifest, catalog, path, () => RunInputs.Read(path, manifest.InputHash));

    private async Task<RunFolder> LoadAsync(bool repair)
    {
        await Store.LoadAsync(repair);

        // Reading a large run takes minutes, so its hash is otherwise checked while its results are used.
        if ((Store.HoldsResults || repair) && Manifest.IsFinished)
        {
            CheckAll(repair);
        }

        return this;
    }

    /// <summary>Returns the manifest without its reports. They stay in the folder, so their checksums are kept.
    /// </summary>
    private RunManifest UnlistReports()
    {
        var manifest = Manifest.WithoutReports();
        if (!IsInMemory && Manifest.Files is { } listed)
        {
            Contents.AddUnlisted(listed.Except(manifest.Files!));
        }

        return manifest;
    }

    /// <summary>Writes files, lists their checksums in the manifest, and returns their names.</summary>
    private List<string> SaveFiles(IEnumerable<RecordFile> files, Action<string, Action<Stream>, EditGuard> write)
    {
        var written = files.ToDictionary(
            file => file.Name, file => file.Save(FullPath, write, Contents.Guard(file.Name, _notices.Enqueue)));
        lock (_manifestLock)
        {
            Save(Manifest.WithFiles(written));
        }

        return [.. written.Keys];
    }

    /// <summary>
    /// Verifies the hash of all results. A mismatch does not show which results are wrong, so a repair discards all of
    /// them.
    /// </summary>
    private void CheckAll(bool repair)
    {
        try
        {
            CheckHash(ResultHash);
        }
        catch (RunFolderException) when (repair)
        {
            if (Count == Manifest.Cells)
            {
                Store.MarkAllDamaged();
                _digest = null;
                _hash = null;
            }
        }
    }

    /// <summary>Publishes the phase for other processes. An abandoned decision may call this after the end.</summary>
    /// <param name="phase">The phase that has begun, or null if only the outlook may have changed.</param>
    private void RecordPhase(string? phase)
    {
        var outlook = Work.GetOutlook();
        lock (_manifestLock)
        {
            if (HasLock && Manifest.State == "running" && (phase is not null || outlook != Manifest.Outlook))
            {
                Save(Manifest with { Phase = phase ?? Manifest.Phase, Outlook = outlook });
            }
        }
    }

    private void Save(RunManifest manifest)
    {
        lock (_manifestLock)
        {
            Manifest = manifest;
            if (!IsInMemory)
            {
                manifest.Write(FullPath);
            }
        }
    }
}
