using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>The folder of a run, which holds its inputs, manifest, results and reports.</summary>
public sealed class RunFolder : IDisposable
{
    /// <summary>
    /// The number of cells in a shard. Each complete shard is stored as one Parquet file, called a part.
    /// </summary>
    public const int CellsPerShard = 256;

    private readonly string? _path;
    private readonly ResultStore? _files;
    private readonly Lock _manifestLock = new();
    private RunLock? _lock;
    private SweepDigest? _digest;

    private RunFolder(string? path, Campaign campaign, RunManifest manifest)
    {
        _path = path;
        Campaign = campaign;
        Manifest = manifest;
        Work.Add(manifest.Phases ?? []);
        Work.PhaseBegan += RecordPhase;
        Grid = new CellGrid(campaign.Sweep, campaign.Seed);
        _files = path is null ? null : new ResultStore(path, manifest, campaign, Grid);
    }

    /// <summary>The path of the folder.</summary>
    /// <exception cref="InvalidOperationException">The run is in memory. See <see cref="FindFile"/>.</exception>
    public string FullPath => _path ?? throw new InvalidOperationException($"{Id} is in memory and has no folder");

    /// <summary>The ID of the run.</summary>
    public string Id => Manifest.Run;

    /// <summary>The campaign that the run computes.</summary>
    public Campaign Campaign { get; }

    /// <summary>The manifest, as it was last read or saved.</summary>
    public RunManifest Manifest { get; private set; }

    /// <summary>The cells of the campaign.</summary>
    public CellGrid Grid { get; }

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
    public string ResultHash => Digest.Hash;

    private ResultStore Store => _files ?? throw new InvalidOperationException($"{Id} has only its shortlist");

    /// <summary>The evidence of the decision if this instance has computed or downloaded it, or null.</summary>
    internal byte[]? DecisionBytes { get; set; }

    /// <summary>The stress map if this instance has computed or downloaded it, or null.</summary>
    internal byte[]? MapBytes { get; set; }

    /// <summary>
    /// Creates a run folder atomically. Other processes never see it incomplete, and only one of several that request
    /// the same name succeeds.
    /// </summary>
    /// <param name="root">The folder that contains the runs.</param>
    /// <param name="id">The name of the folder, or null for the campaign's name with the next free number.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="blockPaths">The number of paths in a block.</param>
    /// <param name="nowUtc">The current time.</param>
    /// <param name="origin">The cluster that computes the results, or null for a local run.</param>
    /// <exception cref="RunFolderException">
    /// The folder exists, or this process cannot read the results of the cluster.
    /// </exception>
    public static RunFolder Create(
        string root, string? id, Campaign campaign, int blockPaths, DateTime nowUtc, RunOrigin? origin = null)
    {
        Directory.CreateDirectory(root);
        var draft = Path.Combine(root, $".{Guid.NewGuid():N}.partial");
        var manifest = RunManifest.Create(id, campaign, blockPaths, nowUtc, origin);
        Directory.CreateDirectory(draft);
        RunLock? runLock = null;
        try
        {
            RunInputs.Write(draft, campaign);
            runLock = RunLock.Acquire(draft, manifest.Run);
            var name = ClaimName(root, id, campaign.Name, candidate =>
            {
                WriteManifest(draft, manifest with { Run = candidate });
                runLock.MoveFolder(Path.Combine(root, candidate));
            });
            return new RunFolder(Path.Combine(root, name), campaign, manifest with { Run = name }) { _lock = runLock };
        }
        catch
        {
            runLock?.Dispose();
            if (Directory.Exists(draft))
            {
                Directory.Delete(draft, recursive: true);
            }

            throw;
        }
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
        new(null, campaign, RunManifest.Create(id, campaign, blockPaths, nowUtc, origin)) { _digest = digest };

    /// <summary>Opens a folder.</summary>
    /// <param name="path">The folder.</param>
    /// <param name="catalog">The kinds that instances may have.</param>
    /// <param name="repair">True to treat damaged results as missing, so that resuming computes them again.</param>
    /// <exception cref="RunFolderException">
    /// The folder is not a run folder, is damaged, has another schema version or contains an invalid campaign.
    /// </exception>
    public static async Task<RunFolder> OpenAsync(string path, ComponentCatalog catalog, bool repair = false)
    {
        var manifest = RunManifest.Read(Path.Combine(path, RunLayout.Manifest));
        RunCompatibility.CheckPlugins(manifest, catalog);
        var campaign = RunInputs.Read(path, manifest.InputHash, catalog);
        RunCompatibility.CheckLayout(manifest, campaign);
        var folder = new RunFolder(path, campaign, manifest);
        await folder.Store.LoadAsync(repair);

        // Reading a large run takes minutes, so its hash is otherwise checked while its results are used.
        if ((folder.Store.HoldsResults || repair) && manifest.State == "completed")
        {
            folder.CheckAll(repair);
        }

        return folder;
    }

    /// <summary>
    /// Returns true if a process is computing the run. The operating system releases the lock when that process ends.
    /// </summary>
    public static bool IsLocked(string path) => RunLock.IsHeld(path);

    /// <summary>Enumerates the results in cell order. A large run holds only one shard in memory at a time.</summary>
    /// <exception cref="RunFolderException">A part is damaged.</exception>
    public IEnumerable<CellResult> Read() => Store.Read();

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
        _digest = results.Count > 0 ? null : _digest;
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
        Save(Manifest with { State = "running", Reason = null, Attempts = attempts });
    }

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
    public void End(string state, double seconds, long? disputedCells = null)
    {
        var disputed = disputedCells ?? Manifest.DisputedCells;
        var hash = state == "completed" ? ResultHash : null;
        var evidence = hash is null ? null : StoredDecision.ReadOrPending(this, hash);
        var assessment = evidence is null ? null : Digest.Decision.Assess(evidence, isFinished: true, disputedCells: 0);
        var last = Manifest.Attempts[^1] with
        {
            Seconds = Math.Round(seconds, 3),
            CellsComputed = Count - Manifest.Attempts[^1].CellsKnown,
        };
        Save(Manifest with
        {
            State = state,
            Reason = (assessment?.Reason ?? StatusReason.Unfinished).GivenProgress(hash is not null, disputed),
            ResultHash = hash,
            DisputedCells = disputed,
            Attempts = [.. Manifest.Attempts.SkipLast(1), last],
            Phase = null,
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

    /// <summary>Closes the run's files and releases its lock.</summary>
    public void Dispose()
    {
        _files?.Dispose();
        _lock?.Dispose();
        _lock = null;
    }

    /// <summary>Moves a draft folder to the requested name or to the first free one, and returns that name.</summary>
    /// <param name="root">The folder that contains the runs.</param>
    /// <param name="id">The requested name, or null for the campaign's name with the next free number.</param>
    /// <param name="campaignName">The name of the campaign.</param>
    /// <param name="moveDraft">Moves the draft. A run folder is never empty, so moving onto one fails.</param>
    private static string ClaimName(string root, string? id, string campaignName, Action<string> moveDraft)
    {
        for (var number = 1; ; number++)
        {
            var name = id ?? SafeName.AppendNumber(campaignName, number);
            if (OperatingSystem.IsWindows() && SafeName.IsReservedOnWindows(name))
            {
                throw new RunFolderException($"Windows allows no folder named '{name}'; choose another name with --id");
            }

            var path = Path.Combine(root, name);
            if (id is null && Directory.Exists(path))
            {
                continue;
            }

            try
            {
                moveDraft(name);
                return name;
            }
            catch (IOException) when (Directory.Exists(path) || File.Exists(path))
            {
                if (id is not null)
                {
                    throw new RunFolderException(
                        $"{path} exists; resume it with 'scenariogrid resume {id}' or choose another name with --id");
                }
            }
        }
    }

    private static void WriteManifest(string folder, RunManifest manifest) =>
        AtomicFile.Write(Path.Combine(folder, RunLayout.Manifest), stream => stream.Write(manifest.ToBytes()));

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
            if (Count == Grid.Count)
            {
                Store.MarkAllDamaged();
                _digest = null;
            }
        }
    }

    /// <summary>Publishes the phase for other processes. An abandoned decision may call this after the end.</summary>
    private void RecordPhase(string phase)
    {
        lock (_manifestLock)
        {
            if (HasLock && Manifest.State == "running")
            {
                Save(Manifest with { Phase = phase });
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
                WriteManifest(FullPath, manifest);
            }
        }
    }
}
