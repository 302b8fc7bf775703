using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>This silo's cached view of the cluster's members, which it asks for their state on demand.</summary>
internal sealed class ClusterView(IClusterRuntime runtime, TimeProvider time)
{
    /// <summary>The age at which a view is normally refreshed.</summary>
    public static readonly TimeSpan RefreshAge = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Task<IReadOnlyList<SiloReport>>? _refresh;
    private IReadOnlyList<string> _members = [];
    private long _refreshedAt;

    /// <summary>The most recent view, ordered by the names of the silos.</summary>
    public IReadOnlyList<SiloReport> Last { get; private set; } = [];

    /// <summary>Returns the view, refreshed if it is too old. Concurrent callers share one refresh.</summary>
    public Task<IReadOnlyList<SiloReport>> GetAsync(TimeSpan maxAge)
    {
        lock (_lock)
        {
            var members = runtime.ActiveSilos;
            var isStale = time.GetElapsedTime(_refreshedAt) >= maxAge || !members.SequenceEqual(_members);
            if (_refresh is null || (_refresh.IsCompleted && isStale))
            {
                _members = members;
                _refresh = runtime.RunOutsideGrainAsync(RefreshAsync);
            }

            return _refresh;
        }
    }

    private async Task<IReadOnlyList<SiloReport>> RefreshAsync()
    {
        Last = await Task.WhenAll(_members.Order(StringComparer.Ordinal).Select(AskAsync));
        _refreshedAt = time.GetTimestamp();
        return Last;
    }

    private async Task<SiloReport> AskAsync(string silo)
    {
        try
        {
            return await runtime.GetReportAsync(silo);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var summary = new SiloSummary(silo, Engine: "", 0, 0, SiloSummary.Unresponsive, 0, 0, [], Host: "");
            if (Last.FirstOrDefault(report => report.Summary.Silo == silo)?.Summary is { } earlier)
            {
                var ageMs = earlier.ReportAgeMs + (long)time.GetElapsedTime(_refreshedAt).TotalMilliseconds;
                summary = earlier with { State = SiloSummary.Unresponsive, ReportAgeMs = ageMs };
            }

            return new SiloReport(summary, StoreUptime: TimeSpan.Zero);
        }
    }
}
