using System.Collections.ObjectModel;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>A buffer for the results of a lease that have not been stored yet.</summary>
internal sealed class PendingResults(WorkItem work, TimeProvider time)
{
    private static readonly TimeSpan FlushInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    private readonly List<byte[]> _results = [];
    private readonly Dictionary<long, string[]> _partitionHosts = [];
    private TimeSpan _flushAfter = FlushInterval;
    private long _pathTicks;
    private long _bufferingSince = time.GetTimestamp();
    private long _lastResultAt = time.GetTimestamp();

    /// <summary>The cells that were finished in the latest report.</summary>
    public IReadOnlyList<long> LastCells { get; private set; } = [];

    /// <summary>Number of buffered results.</summary>
    public int Count => _results.Count;

    /// <summary>Number of buffered results that are errors.</summary>
    public int Failed { get; private set; }

    /// <summary>True if the buffered results are due to be stored.</summary>
    public bool IsDue => _results.Count > 0 && time.GetElapsedTime(_bufferingSince) > _flushAfter;

    /// <summary>The buffered results as a batch.</summary>
    public ResultBatch Batch => new([.. _results], _pathTicks) { PartitionHosts = _partitionHosts.ToDictionary() };

    /// <summary>Adds the finished results of a report to the buffer.</summary>
    public void Add(WorkReport report)
    {
        if (_results.Count == 0)
        {
            _bufferingSince = time.GetTimestamp();
        }

        var results = report.Finished.Results.Select(r => CellResult.Read(r)).ToList();
        LastCells = [.. results.Select(r => r.Cell)];
        Failed += results.Count(r => r.Error is not null);
        _results.AddRange(report.Finished.Results);
        _pathTicks += report.Finished.PathTicks;
        foreach (var (cell, hosts) in report.Finished.PartitionHosts ?? ReadOnlyDictionary<long, string[]>.Empty)
        {
            _partitionHosts[cell] = hosts;
        }

        if (results.Count > 0)
        {
            var milliseconds = time.GetElapsedTime(_lastResultAt).TotalMilliseconds;
            _lastResultAt = time.GetTimestamp();
            work.Campaign.RecordFinished(results.Count, milliseconds);
            GridMeter.CellSeconds.Record(milliseconds / 1000 / results.Count);
        }
    }

    /// <summary>
    /// Delays the next attempt to store the results after a failed write. Computation continues in the meantime.
    /// </summary>
    public void Postpone() => _flushAfter = time.GetElapsedTime(_bufferingSince) + RetryDelay;

    /// <summary>Empties the buffer after its results have been stored.</summary>
    public void Clear()
    {
        _results.Clear();
        _partitionHosts.Clear();
        _pathTicks = 0;
        Failed = 0;
        _flushAfter = FlushInterval;
    }
}
