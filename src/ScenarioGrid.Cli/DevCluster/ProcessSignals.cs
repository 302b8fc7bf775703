using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Hosting;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Stops the processes of a development cluster.</summary>
internal static class ProcessSignals
{
    /// <summary>Asks the process to shut down, unless it has exited.</summary>
    /// <remarks>On Windows only a silo can be asked. A store is killed, which loses no acknowledged write.</remarks>
    public static void RequestStop(this ProcessStamp stamp)
    {
        if (!OperatingSystem.IsWindows())
        {
            stamp.Stop(process => process.Signal(PosixSignal.SIGTERM));
        }
        else if (stamp.IsAlive && !StopEvent.TrySet(stamp.Pid))
        {
            stamp.Kill();
        }
    }

    /// <summary>Ends the process immediately, unless it has exited.</summary>
    public static void Kill(this ProcessStamp stamp) => stamp.Stop(process => process.Kill());

    private static void Stop(this ProcessStamp stamp, Action<Process> signal)
    {
        try
        {
            using var process = Process.GetProcessById(stamp.Pid);
            if (stamp.IsAlive)
            {
                signal(process);
            }
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException or Win32Exception)
        {
            // It has just exited, or it has higher rights. IsAlive tells the caller which.
        }
    }
}
