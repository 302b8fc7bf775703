using Microsoft.Extensions.Logging;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>A repeated step of a grain that interleaves with its calls and costs nothing while it waits.</summary>
internal sealed class WorkLoop
{
    private static readonly TimeSpan FirstRetryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromSeconds(30);

    private readonly IGrainBase _grain;
    private readonly Func<Task<TimeSpan?>> _step;
    private readonly ILogger _log;
    private readonly IGrainTimer _timer;
    private bool _isRequested;
    private bool _isStopped;
    private int _failures;

    /// <summary>Creates a loop that waits for <see cref="Request"/>.</summary>
    /// <param name="grain">The grain on whose scheduler the step runs.</param>
    /// <param name="step">Returns the time until it must run again, or null to wait for a request.</param>
    /// <param name="log">Receives the first of a sequence of failures. A failed step is repeated.</param>
    public WorkLoop(IGrainBase grain, Func<Task<TimeSpan?>> step, ILogger log)
    {
        _grain = grain;
        _step = step;
        _log = log;
        var never = Timeout.InfiniteTimeSpan;
        _timer = grain.RegisterGrainTimer(RunAsync, new GrainTimerCreationOptions(never, never) { Interleave = true });
    }

    /// <summary>Runs the step at once, or after the step in progress.</summary>
    public void Request()
    {
        _isRequested = true;
        Schedule(TimeSpan.Zero);
    }

    public void Stop() => _isStopped = true;

    private void Schedule(TimeSpan delay)
    {
        if (!_isStopped)
        {
            _timer.Change(delay, Timeout.InfiniteTimeSpan);
        }
    }

    private async Task RunAsync()
    {
        _isRequested = false;
        TimeSpan? delay;
        try
        {
            delay = await _step();
            _failures = 0;
        }
        catch (Exception e)
        {
            _failures++;
            delay = Backoff.GetDelay(_failures, FirstRetryDelay, MaxRetryDelay);
            if (_failures == 1)
            {
                _log.LogWarning("a step of {Grain} will be repeated: {Error}", _grain.GrainContext.GrainId, e.Message);
            }
        }

        Schedule(_isRequested ? TimeSpan.Zero : delay ?? Timeout.InfiniteTimeSpan);
    }
}
