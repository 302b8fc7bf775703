using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Tests;

/// <summary>A measure of computational work that depends neither on the machine's load nor on its speed.</summary>
/// <remarks>It is the processor time of the calling thread, scaled to a reference processor by a calibration loop.
/// Windows falls back to elapsed time.</remarks>
internal static class WorkClock
{
    private const int CalibrationSteps = 20_000_000;

    /// <summary>The time of the calibration loop at six cycles per step and 2.5 GHz.</summary>
    private static readonly TimeSpan ReferenceTime = TimeSpan.FromSeconds(CalibrationSteps * 6 / 2.5e9);

    private static readonly Lazy<double> Slowdown = new(() => MeasureThreadTime(Calibrate) / ReferenceTime);

    private static ulong CalibrationState = 1;

    /// <summary>Returns the time that a synchronous action would take on the idle reference processor.</summary>
    public static TimeSpan Measure(Action action) => MeasureThreadTime(action) / Slowdown.Value;

    private static TimeSpan MeasureThreadTime(Action action)
    {
        var start = GetThreadTime();
        action();
        return GetThreadTime() - start;
    }

    private static void Calibrate()
    {
        var state = CalibrationState;
        for (var step = 0; step < CalibrationSteps; step++)
        {
            state ^= state << 13;
            state ^= state >> 7;
            state ^= state << 17;
        }

        CalibrationState = state;
    }

    private static TimeSpan GetThreadTime()
    {
        if (OperatingSystem.IsWindows())
        {
            return Stopwatch.GetElapsedTime(0);
        }

        var threadClock = OperatingSystem.IsMacOS() ? 16 : 3; // CLOCK_THREAD_CPUTIME_ID
        var time = new long[2];
        Assert.Equal(0, GetClockTime(threadClock, time));
        return TimeSpan.FromSeconds(time[0]) + TimeSpan.FromTicks(time[1] / TimeSpan.NanosecondsPerTick);
    }

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int GetClockTime(int clock, [Out] long[] secondsAndNanoseconds);
}
