using System.Runtime.InteropServices;

namespace ScenarioGrid.Cli.Output;

/// <summary>A bound on the time between a signal and the end of a command.</summary>
/// <remarks>Native code, libraries and long computations do not observe a cancellation token. Work that has not stopped
/// after a grace period is abandoned and ends with the process. Run folders stay valid, as they do after a crash.
/// </remarks>
internal static class Interruption
{
    /// <summary>The grace period of a command that saves results or stops other processes.</summary>
    /// <remarks>It is below the 30 s after which Kubernetes kills a process.</remarks>
    private static readonly TimeSpan CleanupGrace = TimeSpan.FromSeconds(25);

    private static readonly TimeSpan DefaultGrace = TimeSpan.FromSeconds(3);

    private static readonly string[] CommandsWithCleanup =
        ["run", "resume", "balance", "reverse-stress", "model-check", "submit", "watch", "ui", "up", "down"];

    private static volatile bool HasAbandonedWork;

    /// <summary>Returns the time that a command has to stop after SIGINT or SIGTERM.</summary>
    /// <param name="command">The last word of the command's name.</param>
    public static TimeSpan GetGracePeriod(string command) =>
        CommandsWithCleanup.Contains(command) ? CleanupGrace : DefaultGrace;

    /// <summary>Runs work on the thread pool and waits for it, but at most for a grace period after a cancellation.
    /// </summary>
    /// <param name="work">The work. It should observe <paramref name="stop"/> where it can.</param>
    /// <param name="grace">The time that the work has to end after the cancellation.</param>
    /// <param name="stop">The cancellation.</param>
    /// <exception cref="OperationCanceledException">The work was abandoned.</exception>
    public static async Task<T> RunAsync<T>(Func<Task<T>> work, TimeSpan grace, CancellationToken stop)
    {
        var result = Task.Run(work, CancellationToken.None);
        Task completion = result;
        await completion.WaitAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await completion.WaitAsync(grace, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!result.IsCompleted)
        {
            HasAbandonedWork = true;
            throw new OperationCanceledException(stop);
        }

        return await result;
    }

    /// <summary>Ends the process immediately if abandoned work may still be running.</summary>
    /// <remarks>A normal exit runs the destructors of native libraries. They can crash or hang while another thread is
    /// inside the library. The console's streams are unbuffered, so no output is lost.</remarks>
    public static void ExitIfWorkWasAbandoned(int exitCode)
    {
        if (HasAbandonedWork && !OperatingSystem.IsWindows())
        {
            ExitImmediately(exitCode);
        }
    }

    [DllImport("libc", EntryPoint = "_exit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern void ExitImmediately(int exitCode);
}
