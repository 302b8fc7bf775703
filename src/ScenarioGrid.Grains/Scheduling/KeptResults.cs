using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>Results of a lease that are not stored yet.</summary>
public sealed class KeptResults(Work work, TimeProvider time)
{
    private static readonly TimeSpan StoreEvery = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(5);

    private readonly List<byte[]> _results = [];
    private TimeSpan _wait = StoreEvery;
    private long _pathTicks;
    private long _since = time.GetTimestamp();
    private long _lastResult = time.GetTimestamp();

    /// <summary>Cells of the last report.</summary>
    public IReadOnlyList<long> LastCells { get; private set; } = [];

    /// <summary>Results that are kept.</summary>
    public int Count => _results.Count;

    /// <summary>Kept results that are errors.</summary>
    public int Failed { get; private set; }

    /// <summary>True when it is time to store what is kept.</summary>
    public bool IsDue => _results.Count > 0 && time.GetElapsedTime(_since) > _wait;

    /// <summary>What is kept, as a batch.</summary>
    public ResultBatch Batch => new([.. _results], _pathTicks);

    /// <summary>Keeps what a scenario has finished.</summary>
    public void Add(WorkReport report)
    {
        if (_results.Count == 0)
        {
            _since = time.GetTimestamp();
        }

        var results = report.Finished.Results.Select(r => CellResult.Read(r)).ToList();
        LastCells = [.. results.Select(r => r.Cell)];
        Failed += results.Count(r => r.Error is not null);
        _results.AddRange(report.Finished.Results);
        _pathTicks += report.Finished.PathTicks;
        if (results.Count > 0)
        {
            var milliseconds = time.GetElapsedTime(_lastResult).TotalMilliseconds;
            _lastResult = time.GetTimestamp();
            work.Campaign.Finished(results.Count, milliseconds);
            GridMeter.CellSeconds.Record(milliseconds / 1000 / results.Count);
        }
    }

    /// <summary>The store did not take what is kept: the next try is later, and computing goes on.</summary>
    public void Postpone() => _wait = time.GetElapsedTime(_since) + AgainAfter;

    /// <summary>Forgets what was stored.</summary>
    public void Clear()
    {
        _results.Clear();
        (_pathTicks, Failed, _wait) = (0, 0, StoreEvery);
    }
}
