using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Settings;
using static ScenarioGrid.Grains.Snapshots.SnapshotRules;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The rules for selecting, adding and dropping the versions of an instance.</summary>
internal static class VersionHistory
{
    /// <summary>Returns the version that a selector chooses.</summary>
    /// <exception cref="GridException">UNKNOWN_SNAPSHOT, INVALID.</exception>
    public static StoredVersion Select(InstanceState state, SnapshotSelector selector, string name)
    {
        Require(selector is { Version: null } or { At: null }, "give a version or a time, but not both");
        var versions = state.Versions;
        var found = selector switch
        {
            { Version: { } number } => Array.Find(versions, version => version.Summary.Version == number),
            { At: { } time } => Array.FindLast(versions, version => version.Summary.DataTime <= time),
            _ => versions.LastOrDefault(),
        };
        return found ?? throw new GridException(GridErrorCode.UnknownSnapshot, DescribeMissing(state, selector, name));
    }

    /// <summary>Returns the version that a push repeats or confirms, or null if the push is a new version.</summary>
    /// <exception cref="GridException">CONFLICT: the data is older than the latest version.</exception>
    public static StoredVersion? FindRepeated(InstanceState state, SnapshotContent content, string hash, string name)
    {
        if (state.Versions is not [.., var latest])
        {
            return null;
        }

        var block = state.Versions.Select(version => version.Summary.ConfirmedBlock).LastOrDefault(b => b is not null);

        if (!IsOlder(content, latest.Summary) && !(content.Block?.Number < block?.Number))
        {
            return latest.Summary.Hash == hash ? latest : null;
        }

        var newest = Describe(latest.Summary.ConfirmedBlock, latest.Summary.ConfirmedTime);
        return latest.Summary.Hash == hash ? latest : throw Conflict(
            $"the snapshot of {Describe(content.Block, content.DataTime)} is older than the latest one of {name}, of "
            + $"{newest}, which stays in use; import a later block, or push a YAML file with a later --time");
    }

    /// <summary>Renews the age of the latest version, if the repeated content is newer.</summary>
    public static InstanceState Confirm(InstanceState state, StoredVersion repeated, SnapshotContent content)
    {
        var summary = repeated.Summary;
        var confirmed = summary with
        {
            ConfirmedTime = content.DataTime,
            ConfirmedBlock = content.Block ?? summary.ConfirmedBlock,
        };
        return IsOlder(content, summary) || confirmed == summary
            ? state
            : state with { Versions = [.. state.Versions[..^1], repeated with { Summary = confirmed }] };
    }

    /// <summary>Drops the oldest versions beyond the limit, and those that expired. The latest always stays.</summary>
    public static InstanceState Trim(InstanceState state, MonitoringOptions options, DateTimeOffset now)
    {
        while (state.Versions.Length > 1
            && (state.Versions.Length > options.MaxVersionsPerInstance || GetNextExpiry(state, options) <= now))
        {
            state = state with { Versions = state.Versions[1..], HasDroppedVersions = true };
        }

        return state;
    }

    /// <summary>Returns how many of the oldest versions must be dropped to free a number of bytes. It is 0 if even
    /// all but the latest would not free enough.</summary>
    /// <param name="versions">The versions, oldest first.</param>
    /// <param name="bytes">The number of bytes to free.</param>
    /// <param name="keptTables">The hashes of tables that stay in any case.</param>
    public static int CountVersionsToEvict(StoredVersion[] versions, long bytes, string[] keptTables)
    {
        // A table is deleted with the last version that uses it.
        var seen = keptTables.ToHashSet();
        var freed = new long[versions.Length];
        for (var index = versions.Length - 1; index >= 0; index--)
        {
            freed[index] = versions[index].Tables.Where(table => seen.Add(table.Key)).Sum(table => (long)table.Value);
        }

        var count = 0;
        while (bytes > 0 && count < versions.Length - 1)
        {
            bytes -= freed[count];
            count++;
        }

        return bytes > 0 ? 0 : count;
    }

    /// <summary>Returns the time at which the oldest version expires. It is counted from the version's replacement.
    /// </summary>
    public static DateTimeOffset? GetNextExpiry(InstanceState state, MonitoringOptions options) =>
        state.Versions.Length > 1 && options.EffectiveRetention is { Ticks: > 0 } period
            ? state.Versions[1].Summary.StoredAt + period
            : null;

    public static GridException Conflict(string message) => new(GridErrorCode.Conflict, message);

    private static bool IsOlder(SnapshotContent content, SnapshotSummary summary) =>
        content.DataTime < summary.ConfirmedTime || content.Block?.Number < summary.ConfirmedBlock?.Number;

    private static string Describe(SnapshotBlock? block, DateTimeOffset time) =>
        block is null ? Format(time) : $"block {block.Number} ({Format(time)})";

    private static string DescribeMissing(InstanceState state, SnapshotSelector selector, string name)
    {
        if (state.Versions.Length == 0)
        {
            return $"{name} has no snapshot yet, because no refresh has succeeded";
        }

        var oldest = state.Versions[0].Summary;
        return selector.At is { } time
            ? $"{name} has no snapshot as of {Format(time)}; its oldest has data of {Format(oldest.DataTime)}"
            : $"{name} has no version {selector.Version}; it has versions {oldest.Version} to {state.LastVersion}";
    }
}
