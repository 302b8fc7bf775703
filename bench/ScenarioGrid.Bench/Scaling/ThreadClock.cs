using System.Runtime.InteropServices;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>A stopwatch for the CPU time of the calling thread. It needs 64-bit Linux.</summary>
internal sealed class ThreadClock
{
    private const int ThreadCpuClock = 3;

    private double _last = Read();

    /// <summary>Returns the seconds since the previous call, or since the clock was created.</summary>
    public double Lap()
    {
        var previous = _last;
        _last = Read();
        return _last - previous;
    }

    private static double Read()
    {
        var time = new long[2];
        return OperatingSystem.IsLinux() && GetTime(ThreadCpuClock, time) == 0
            ? time[0] + time[1] * 1e-9
            : throw new PlatformNotSupportedException("The CPU time of a thread can only be read on Linux.");
    }

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int GetTime(int clock, [Out] long[] time);
}
