using System.Diagnostics;

namespace ScenarioGrid;

internal static class ChildProcess
{
    /// <summary>Starts a process that ends with the tests' own, so that an aborted test leaves no server behind.
    /// </summary>
    public static Process Start(ProcessStartInfo start)
    {
        if (OperatingSystem.IsLinux() || OperatingSystem.IsWindows())
        {
            start.KillOnParentExit = true;
        }

        return Process.Start(start)!;
    }
}
