using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>A coordinator's record of one silo that works on its campaign.</summary>
internal sealed class SiloSession(string name, TimeProvider time)
{
    /// <summary>The time without a call after which other silos may compute this silo's tasks as well.</summary>
    public static readonly TimeSpan UnresponsiveAfter = TimeSpan.FromSeconds(3);

    private const double SlownessFactor = 5;

    private readonly RecentDurations _cells = new();
    private readonly RecentDurations _cases = new();
    private long _lastSeen = time.GetTimestamp();

    public string Name => name;

    /// <summary>The silo's latest request, or null if it has made none to this coordinator.</summary>
    public TakeRequest? Request { get; set; }

    /// <summary>The assignments that the silo holds, by id.</summary>
    public Dictionary<long, ActiveAssignment> Assignments { get; } = [];

    /// <summary>The number of workers that take tasks.</summary>
    public int Workers => Request?.Workers ?? 0;

    /// <summary>The time since the silo's latest request.</summary>
    public TimeSpan SinceSeen => time.GetElapsedTime(_lastSeen);

    public bool IsResponsive => SinceSeen < UnresponsiveAfter;

    /// <summary>Restarts <see cref="SinceSeen"/>.</summary>
    public void MarkSeen() => _lastSeen = time.GetTimestamp();

    /// <summary>Returns true if another silo still takes tasks, and computes cells many times as fast.</summary>
    public bool ShouldHandOverTo(SiloSession other) => other is { IsResponsive: true, Workers: > 0 }
        && other._cells.IsRepresentative && _cells.LatestMin > SlownessFactor * other._cells.Mean;

    /// <summary>Returns the silo's recent times for a shard's kind of task: per cell, or per path of a case.</summary>
    public RecentDurations GetDurations(OpenShard shard) => shard.IsCase ? _cases : _cells;
}
