using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting;

/// <summary>Stops the silo with a given exit code, and forces the process to exit if a shutdown hangs.</summary>
internal sealed class SiloShutdown
{
    /// <summary>The time allowed for a graceful shutdown before the process is forced to exit.</summary>
    private static readonly TimeSpan GracefulTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The time allowed after a fatal error. The silo's tasks are void by then, so a quick restart matters more than a
    /// graceful shutdown.
    /// </summary>
    private static readonly TimeSpan FatalErrorTimeout = TimeSpan.FromSeconds(5);

    private readonly IHostApplicationLifetime _lifetime;
    private readonly TimeProvider _time;
    private readonly ILogger<SiloShutdown> _log;
    private readonly IEnumerable<ILoggerProvider> _logProviders;
    private int _code;

    /// <summary>Starts watching for the shutdown of the host.</summary>
    /// <param name="lifetime">The host's lifetime.</param>
    /// <param name="time">The clock.</param>
    /// <param name="log">The logger.</param>
    /// <param name="logProviders">The log providers, which are flushed before a forced exit.</param>
    public SiloShutdown(
        IHostApplicationLifetime lifetime, TimeProvider time, ILogger<SiloShutdown> log,
        IEnumerable<ILoggerProvider> logProviders)
    {
        _lifetime = lifetime;
        _time = time;
        _log = log;
        _logProviders = logProviders;

        // Orleans never finishes leaving a cluster whose membership table is unavailable.
        lifetime.ApplicationStopping.Register(() => _ = ForceExitAsync());
    }

    /// <summary>The exit code. It is 0 unless the silo stopped because of an error.</summary>
    public int ExitCode => _code;

    /// <summary>Stops the silo because of an error. Only the first call has an effect.</summary>
    public void Stop(int code, string reason)
    {
        if (Interlocked.CompareExchange(ref _code, code, 0) == 0)
        {
            _log.LogCritical("the silo is stopping with exit code {Code}: {Reason}", code, reason);
            _lifetime.StopApplication();
        }
    }

    /// <summary>Ends the process at once, because of an error that also prevents a graceful shutdown.</summary>
    public void Exit(int code, string reason)
    {
        _log.LogCritical("the silo is stopping with exit code {Code}: {Reason}", code, reason);

        // The console logger writes from a background queue. Disposing of its provider flushes the queue.
        foreach (var provider in _logProviders)
        {
            provider.Dispose();
        }

        Environment.Exit(code);
    }

    private async Task ForceExitAsync()
    {
        await Task.Delay(
            _code == SiloExitCode.Ok ? GracefulTimeout : FatalErrorTimeout, _time, _lifetime.ApplicationStopped)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_lifetime.ApplicationStopped.IsCancellationRequested)
        {
            return;
        }

        Exit(_code == SiloExitCode.Ok ? SiloExitCode.LostMembership : _code, "graceful shutdown timed out");
    }
}
