using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Storage;

/// <content>A run that exists only in memory, for processes that have no disk to spare.</content>
public sealed partial class RunFolder
{
    private long _maxResultBytes;

    /// <summary>Whether the run exists only in memory. Such a run reads and writes no file.</summary>
    public bool IsInMemory => _path is null;

    /// <summary>The approximate memory that the results occupy, in bytes. Zero for a large run.</summary>
    public long ResultBytes => _index.Bytes;

    /// <summary>Creates an in-memory run for results that a cluster has computed.</summary>
    /// <param name="id">The ID of the campaign on the cluster.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="blockPaths">The number of paths in a block.</param>
    /// <param name="nowUtc">The current time.</param>
    /// <param name="origin">The cluster that computes the results.</param>
    /// <param name="maxResultBytes">The memory limit for the results of all cells, in bytes. As soon as the results
    /// are projected to exceed it, the run drops them and counts as large (<see cref="IsLarge"/>).</param>
    public static RunFolder CreateInMemory(
        string id, Campaign campaign, int blockPaths, DateTime nowUtc, RunOrigin origin, long maxResultBytes) =>
        new(null, campaign, RunManifest.Create(id, campaign, blockPaths, nowUtc, origin))
        {
            _maxResultBytes = maxResultBytes,
        };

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

    /// <summary>Throws if the run is in memory and too large to hold its results.</summary>
    /// <exception cref="RunFolderException">The run has dropped its results.</exception>
    public void ThrowIfResultsWereDropped()
    {
        if (IsInMemory && IsLarge)
        {
            throw new RunFolderException($"the results of {Id} are too large for this server's memory. "
                + $"Fetch them to your machine with: scenariogrid show {Id} --cluster ADDRESS");
        }
    }
}
