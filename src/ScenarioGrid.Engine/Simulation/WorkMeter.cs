namespace ScenarioGrid.Engine.Simulation;

/// <summary>The work of one phase of a run.</summary>
/// <param name="Name">The name of the phase, such as "sweep" or "tactics".</param>
/// <param name="PathTicks">The ticks of all paths of its finished tasks.</param>
/// <param name="CpuSeconds">The CPU time of the process or, on a cluster, the total duration of the tasks.</param>
public sealed record PhaseWork(string Name, long PathTicks, double CpuSeconds);

/// <summary>The counter of a run's path-ticks and CPU time by phase. Any thread may use it.</summary>
public sealed class WorkMeter
{
    /// <summary>The phase in which the process starts and reads the campaign.</summary>
    public const string StartUp = "start-up";

    /// <summary>The phase in which the cells are computed.</summary>
    public const string Sweep = "sweep";

    /// <summary>The phase in which the report's time series are simulated and its files are written.</summary>
    public const string Report = "report";

    /// <summary>The phase in which a cluster simulates the stress map.</summary>
    public const string Map = "stress map";

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<string, PhaseWork> _phases = [];
    private string? _current;
    private TimeSpan _countedCpuTime;
    private long _advancedAt;

    /// <summary>Occurs when another phase begins, with its name.</summary>
    public event Action<string>? PhaseBegan;

    /// <summary>Occurs on any thread when path-ticks are counted, at most once a second.</summary>
    public event Action? Advanced;

    /// <summary>The function that returns what remains of the checks, or null outside them.</summary>
    public Func<Outlook?> GetOutlook { get; set; } = () => null;

    /// <summary>Attributes the further CPU time of this process to a phase. A phase may begin several times.</summary>
    public void Begin(string phase)
    {
        if (SwitchTo(phase) != phase)
        {
            PhaseBegan?.Invoke(phase);
        }
    }

    /// <summary>Adds path-ticks to the current phase, if there is one.</summary>
    public void Add(long pathTicks)
    {
        if (Volatile.Read(ref _current) is { } phase)
        {
            Add([new PhaseWork(phase, pathTicks, CpuSeconds: 0)]);
        }

        ReportAdvance();
    }

    /// <summary>Adds work that was counted elsewhere.</summary>
    public void Add(IEnumerable<PhaseWork> phases)
    {
        lock (_lock)
        {
            foreach (var (name, pathTicks, cpuSeconds) in phases)
            {
                var known = _phases.GetValueOrDefault(name) ?? new PhaseWork(name, PathTicks: 0, CpuSeconds: 0);
                _phases[name] = new PhaseWork(name, known.PathTicks + pathTicks, known.CpuSeconds + cpuSeconds);
            }
        }
    }

    /// <summary>Replaces all work with the totals of another counter.</summary>
    public void Reset(IEnumerable<PhaseWork> phases)
    {
        lock (_lock)
        {
            _current = null;
            _phases.Clear();
            Add(phases);
        }
    }

    /// <summary>Ends the current phase, and returns all phases in the order in which they first began.</summary>
    public PhaseWork[] End()
    {
        lock (_lock)
        {
            SwitchTo(null);
            return [.. _phases.Values.Select(phase => phase with { CpuSeconds = Math.Round(phase.CpuSeconds, 2) })];
        }
    }

    /// <summary>Raises <see cref="Advanced"/>, for work that is counted elsewhere.</summary>
    public void ReportAdvance()
    {
        var second = Environment.TickCount64 / TimeSpan.MillisecondsPerSecond;
        if (Interlocked.Exchange(ref _advancedAt, second) != second)
        {
            Advanced?.Invoke();
        }
    }

    /// <summary>Changes the current phase, and returns the previous one.</summary>
    private string? SwitchTo(string? phase)
    {
        lock (_lock)
        {
            var previous = _current;
            var cpuTime = Environment.CpuUsage.TotalTime;
            if (previous is not null)
            {
                Add([new PhaseWork(previous, PathTicks: 0, (cpuTime - _countedCpuTime).TotalSeconds)]);
            }

            _countedCpuTime = cpuTime;
            _current = phase;
            return previous;
        }
    }
}
