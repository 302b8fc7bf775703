using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Storage;

/// <summary>The folder of a run, which holds its inputs, manifest, results and reports.</summary>
public sealed partial class RunFolder : IDisposable
{
    private readonly CellGrid _grid;
    private readonly ResultTable _table;
    private RunManifest _manifest;
    private FileStream? _lock;
    private string? _path;

    private RunFolder(string? path, Campaign campaign, RunManifest manifest)
    {
        _path = path;
        Campaign = campaign;
        _manifest = manifest;
        _grid = new CellGrid(campaign.Sweep, campaign.Seed);
        _table = new ResultTable(campaign, _grid);
        _index = new ResultIndex(_grid.Count);
    }

    /// <summary>The path of the folder.</summary>
    /// <exception cref="InvalidOperationException">The run is in memory. See <see cref="FindFile"/>.</exception>
    public string FullPath => _path ?? throw new InvalidOperationException($"{Id} is in memory and has no folder");

    public string Id => _manifest.Run;

    public Campaign Campaign { get; }

    public RunManifest Manifest => _manifest;

    public CellGrid Grid => _grid;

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
    /// <exception cref="RunFolderException">The folder exists.</exception>
    public static RunFolder Create(
        string root, string? id, Campaign campaign, int blockPaths, DateTime nowUtc, RunOrigin? origin = null)
    {
        Directory.CreateDirectory(root);
        var draft = Path.Combine(root, $".{Guid.NewGuid():N}.partial");
        var manifest = RunManifest.Create(id, campaign, blockPaths, nowUtc, origin);
        Directory.CreateDirectory(draft);
        var folder = new RunFolder(draft, campaign, manifest);
        try
        {
            RunInputs.Write(draft, campaign);
            folder.Lock();
            folder.MoveTo(root, id);
            return folder;
        }
        catch
        {
            folder.Dispose();
            if (Directory.Exists(draft))
            {
                Directory.Delete(draft, recursive: true);
            }

            throw;
        }
    }

    /// <summary>Opens a folder.</summary>
    /// <param name="path">The folder.</param>
    /// <param name="catalog">The kinds that instances may have.</param>
    /// <param name="repair">True to treat damaged results as missing, so that resuming computes them again.</param>
    /// <exception cref="RunFolderException">
    /// The folder is not a run folder, is damaged, has another schema version or contains an invalid campaign.
    /// </exception>
    public static async Task<RunFolder> OpenAsync(string path, ComponentCatalog catalog, bool repair = false)
    {
        var manifest = RunManifest.Read(Path.Combine(path, "manifest.json"));
        RunCompatibility.CheckPlugins(manifest, catalog);
        var campaign = RunInputs.Read(path, manifest.InputHash, catalog);
        RunCompatibility.CheckLayout(manifest, campaign);
        var folder = new RunFolder(path, campaign, manifest);
        await folder.LoadAsync(repair);
        return folder;
    }

    /// <summary>Locks the run, removes damaged results and records a new attempt in the manifest.</summary>
    /// <exception cref="RunFolderException">Another process computes this run right now.</exception>
    public void Resume(DateTime nowUtc)
    {
        Lock();
        _damaged.ToList().ForEach(shard => File.Delete(ShardFiles.GetPartPath(shard)));
        _damaged.Clear();
        WriteCompleteShards();
        RunAttempt[] attempts = [.. _manifest.Attempts, RunAttempt.Start(nowUtc, Count)];
        Save(_manifest with { State = "running", Status = null, Attempts = attempts });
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

    /// <summary>Records the end of the current attempt in the manifest.</summary>
    /// <param name="state">interrupted, cancelled or completed.</param>
    /// <param name="seconds">How long the attempt ran.</param>
    /// <param name="disputedCells">The number of disputed cells; null keeps the number in the manifest.</param>
    public void End(string state, double seconds, long? disputedCells = null)
    {
        var disputed = disputedCells ?? _manifest.DisputedCells;
        var summary = state == "completed" ? ResultSummary.Compute(Campaign, _grid, Read()) : null;
        var last = _manifest.Attempts[^1] with
        {
            Seconds = Math.Round(seconds, 3),
            CellsComputed = Count - _manifest.Attempts[^1].CellsKnown,
        };
        Save(_manifest with
        {
            State = state,
            Status = (summary?.Status ?? RunStatus.Incomplete).GivenProgress(summary is not null, disputed),
            ResultHash = summary?.Hash,
            DisputedCells = disputed,
            Attempts = [.. _manifest.Attempts.SkipLast(1), last],
        });
        if (state == "completed" && !IsInMemory && Directory.Exists(Path.Combine(FullPath, "journal")))
        {
            Directory.Delete(Path.Combine(FullPath, "journal"), recursive: true);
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

    public void Dispose()
    {
        foreach (var (journal, _) in _open.Values)
        {
            journal.Dispose();
        }

        _open.Clear();
        if (_lock is not null)
        {
            File.Delete(GetLockPath(FullPath));
            _lock.Dispose();
            _lock = null;
        }
    }

    /// <summary>Renames the draft folder. An existing run folder is never empty, so moving onto it fails.</summary>
    private void MoveTo(string root, string? id)
    {
        for (var number = 1; ; number++)
        {
            var name = id ?? SafeName.AppendNumber(Campaign.Name, number);
            var path = Path.Combine(root, name);
            if (id is null && Directory.Exists(path))
            {
                continue;
            }

            try
            {
                Save(_manifest with { Run = name });
                Directory.Move(FullPath, path);
                _path = path;
                return;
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

    private void Save(RunManifest manifest)
    {
        _manifest = manifest;
        if (!IsInMemory)
        {
            AtomicFile.Write(Path.Combine(FullPath, "manifest.json"), s => s.Write(manifest.ToBytes()));
        }
    }
}
