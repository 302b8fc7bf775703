using System.Globalization;
using System.Text;
using ScenarioGrid.Grains;
using ScenarioGrid.Reports.Runs;
using ScenarioGrid.Scenarios;

namespace ScenarioGrid.Silo;

/// <summary>The campaigns of a cluster. Results that somebody looks at are kept in folders of this process.</summary>
/// <param name="front">The cluster.</param>
/// <param name="address">Its address.</param>
/// <param name="time">Clock.</param>
public sealed class ClusterRuns(ICampaignFront front, string address, TimeProvider time) : IRunSource, IDisposable
{
    /// <summary>Most folders that are kept.</summary>
    private const int FoldersMost = 16;

    private readonly Lock _lock = new();
    private readonly Lazy<string> _root = new(() => Directory.CreateTempSubdirectory("scenariogrid-").FullName);

    public bool IsCluster => true;

    public async Task<IReadOnlyList<SeenRun>> All(
        IReadOnlyList<SeenRun> known, Caller caller, CancellationToken stop) =>
        [.. (await front.List(caller).WaitAsync(stop)).Select(Seen)];

    public async Task<RunFolder> Open(string id, Caller caller, CancellationToken stop)
    {
        var status = await front.Status(id, caller).WaitAsync(stop);
        var root = Path.Combine(_root.Value, RunFolder.HashOf(Encoding.UTF8.GetBytes(Seen(status).Key)));
        Keep(root);
        return await RemoteRun.Fetch(new(front, caller, address), status, root, _ => { }, stop);
    }

    public Task<SubmitAnswer> Start(string text, Caller caller) =>
        new CampaignClient(front, caller).Submit(new CampaignSubmission(text, ScenarioPlan.DefaultBlockPaths));

    public Task Cancel(string id, Caller caller) => front.Cancel(id, "ended from its page", caller);

    public async Task<ClusterStatus?> Cluster(Caller caller) => await front.Cluster(caller);

    public void Dispose()
    {
        if (_root.IsValueCreated)
        {
            Directory.Delete(_root.Value, recursive: true);
        }
    }

    /// <summary>Keeps a folder, in place of the one that nobody has asked for the longest.</summary>
    private void Keep(string folder)
    {
        lock (_lock)
        {
            Directory.CreateDirectory(folder).LastWriteTimeUtc = DateTime.UtcNow;
            foreach (var old in new DirectoryInfo(_root.Value).GetDirectories()
                .OrderByDescending(d => d.LastWriteTimeUtc).Skip(FoldersMost))
            {
                old.Delete(recursive: true);
            }
        }
    }

    private SeenRun Seen(CampaignStatus status)
    {
        var begun = DateTimeOffset.FromUnixTimeMilliseconds(status.SubmittedMs).UtcDateTime;
        var state = status.State is CampaignState.Running or CampaignState.Auditing ? "running"
            : status.State.ToString().ToLowerInvariant();
        var left = state == "running" && status.Done > 0
            ? (status.Cells - status.Done) * (time.GetUtcNow().UtcDateTime - begun).TotalSeconds / status.Done
            : (double?)null;
        var line = new RunLine(status.Campaign, status.Campaign, state, status.Cells, status.Done, null,
            begun.ToString("O", CultureInfo.InvariantCulture), VerdictOf(status) + FailuresOf(status))
        {
            Owner = status.Owner, Status = status.Status, Doubtful = status.Doubtful,
            SecondsLeft = left is { } seconds ? Math.Round(seconds) : null,
        };
        return new SeenRun(line, FormattableString.Invariant(
            $"{state}-{status.Done}-{status.Failed}-{status.Doubtful}-{status.ResultHash}"));
    }

    private static string FailuresOf(CampaignStatus status) =>
        status.Failed == 0 ? "" : FormattableString.Invariant($" ({status.Failed:N0} could not be computed)");

    private static string VerdictOf(CampaignStatus status) => status.Reason is { Length: > 0 } reason
        ? reason
        : RunLine.Describe(status.Status, status.State == CampaignState.Completed, status.Doubtful);
}
