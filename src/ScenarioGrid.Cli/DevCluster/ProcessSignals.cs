using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Hosting;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Stops the processes of a development cluster.</summary>
internal static class ProcessSignals
{
    private const int Sigterm = 15;

    /// <summary>Asks the process to shut down, unless it has exited.</summary>
    /// <remarks>On Windows only a silo can be asked. A store is killed, which loses no acknowledged write.</remarks>
    public static void RequestStop(this ProcessStamp stamp)
    {
        if (!stamp.IsAlive)
        {
            return;
        }

        if (!OperatingSystem.IsWindows())
        {
            _ = SendSignal(stamp.Pid, Sigterm);
        }
        else if (!StopEvent.TrySet(stamp.Pid))
        {
            stamp.Kill();
        }
    }

    /// <summary>Ends the process immediately, unless it has exited.</summary>
    public static void Kill(this ProcessStamp stamp)
    {
        try
        {
            using var process = Process.GetProcessById(stamp.Pid);
            if (stamp.IsAlive)
            {
                process.Kill();
            }
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException or Win32Exception)
        {
            // It has just exited, or it has higher rights. IsAlive tells the caller which.
        }
    }

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SendSignal(int pid, int signal);
}
