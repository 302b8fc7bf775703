using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Storage;

/// <summary>
/// The folder of a run: results as they come, parts when a shard is whole, and at the end checks and report.
/// </summary>
public sealed partial class RunFolder : IDisposable
{
    private readonly CellGrid _grid;
    private readonly ResultTable _table;
    private RunManifest _manifest;
    private FileStream? _hold;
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

    /// <summary>Makes a new folder. It appears whole: no other process finds half of one, and of two that want the same
    /// name one gets it.</summary>
    /// <param name="root">Folder of runs.</param>
    /// <param name="id">Name of the folder, or null for the campaign's name with the next free number.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="blockPaths">Paths of a block.</param>
    /// <param name="nowUtc">Now.</param>
    /// <param name="origin">Where results come from, or null when this machine computes them.</param>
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
            folder.Hold();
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
    /// <param name="isMended">True for who goes on with the run: damaged results count as missing then.</param>
    /// <exception cref="RunFolderException">It is no run folder, damaged, of a newer schema, or its campaign is no
    /// longer valid.</exception>
    public static async Task<RunFolder> OpenAsync(string path, ComponentCatalog catalog, bool isMended = false)
    {
        var manifest = RunManifest.Read(Path.Combine(path, "manifest.json"));
        RunCompatibility.CheckPlugins(manifest, catalog);
        var campaign = RunInputs.Read(path, manifest.InputHash, catalog);
        RunCompatibility.CheckLayout(manifest, campaign);
        var folder = new RunFolder(path, campaign, manifest);
        await folder.LoadAsync(isMended);
        return folder;
    }

    /// <summary>Says in the manifest that the run goes on.</summary>
    /// <exception cref="RunFolderException">Another process computes this run right now.</exception>
    public void Resume(DateTime nowUtc)
    {
        Hold();
        _damaged.ToList().ForEach(shard => File.Delete(ShardFiles.GetPartPath(shard)));
        _damaged.Clear();
        WriteWholeShards();
        RunAttempt[] attempts = [.. _manifest.Attempts, RunAttempt.Start(nowUtc, Count)];
        Save(_manifest with { State = "running", Status = null, Attempts = attempts });
    }

    /// <summary>Goes on with a run, unless it was made just now.</summary>
    /// <exception cref="RunFolderException">Another process writes this run right now.</exception>
    public void Go(DateTime nowUtc)
    {
        if (!IsHolding)
        {
            Resume(nowUtc);
        }
    }

    /// <summary>Says in the manifest how the attempt ended.</summary>
    /// <param name="state">interrupted, cancelled or completed.</param>
    /// <param name="seconds">How long the attempt ran.</param>
    /// <param name="doubtful">The number of disputed cells; null keeps the number in the manifest.</param>
    public void End(string state, double seconds, long? doubtful = null)
    {
        var disputed = doubtful ?? _manifest.Doubtful;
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
            Doubtful = disputed,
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

    /// <summary>This machine, as far as it may matter to someone who compares results.</summary>
    public static string MachineText =>
        $"{RuntimeInformation.OSDescription.Split('#')[0].Trim()}, "
        + $"{RuntimeInformation.ProcessArchitecture}, {Environment.ProcessorCount} cores, "
        + $"{RuntimeInformation.FrameworkDescription}";

    /// <summary>SHA-256 of a campaign's text, in lower-case hexadecimal: what manifests call the input hash.</summary>
    public static string HashOf(byte[] text) => Convert.ToHexStringLower(SHA256.HashData(text));

    public void Dispose()
    {
        foreach (var (journal, _) in _open.Values)
        {
            journal.Dispose();
        }

        _open.Clear();
        if (_hold is not null)
        {
            File.Delete(HoldPath(FullPath));
            _hold.Dispose();
            _hold = null;
        }
    }

    /// <summary>Gives a draft its name. A folder of that name is never empty, so moving onto it fails.</summary>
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
