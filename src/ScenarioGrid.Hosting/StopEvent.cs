using System.Runtime.Versioning;

namespace ScenarioGrid.Hosting;

/// <summary>A named event that asks a silo to shut down. It takes the place of SIGTERM on Windows.</summary>
[SupportedOSPlatform("windows")]
public sealed class StopEvent : IDisposable
{
    private readonly EventWaitHandle _event = new(false, EventResetMode.ManualReset, GetName(Environment.ProcessId));
    private readonly RegisteredWaitHandle _wait;

    /// <summary>Creates the event of this process, and calls an action when another process sets it.</summary>
    internal StopEvent(Action stop) => _wait = ThreadPool.RegisterWaitForSingleObject(
        _event, (_, _) => stop(), state: null, Timeout.Infinite, executeOnlyOnce: true);

    /// <summary>Sets the event of a process. Returns false if that process has none, or has higher rights.</summary>
    public static bool TrySet(int processId)
    {
        try
        {
            using var handle = EventWaitHandle.OpenExisting(GetName(processId));
            return handle.Set();
        }
        catch (Exception e) when (e is WaitHandleCannotBeOpenedException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    public void Dispose()
    {
        _wait.Unregister(null);
        _event.Dispose();
    }

    private static string GetName(int processId) => FormattableString.Invariant($"scenariogrid-stop-{processId}");
}
