using System.ComponentModel;
using System.Diagnostics;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Starts and stops background processes that outlive the CLI and its terminal.</summary>
internal static class Daemon
{
    private const FileShare LogSharing = FileShare.ReadWrite | FileShare.Delete;

    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Starts a program in a new session, so that Ctrl-C and closing the terminal do not affect it.</summary>
    /// <param name="log">The file that receives its output.</param>
    /// <param name="command">Program and arguments.</param>
    /// <exception cref="CommandException">It cannot be started here.</exception>
    public static ProcessStamp Start(string log, IReadOnlyList<string> command)
    {
        try
        {
            // A stream moves its handle to the end of the file, which File.OpenHandle does not.
            using var output = new FileStream(log, FileMode.Append, FileAccess.Write, LogSharing);
            using var input = File.OpenNullHandle();
            var pid = Process.StartAndForget(new ProcessStartInfo(command[0], command.Skip(1))
            {
                StartDetached = true,
                StandardInputHandle = input,
                StandardOutputHandle = output.SafeFileHandle,
                StandardErrorHandle = output.SafeFileHandle,

                // A script that reads this command's output would otherwise wait for as long as the cluster runs.
                InheritedHandles = [],
            });
            return ProcessStamp.Find(pid) ?? throw new CommandException(
                ExitCode.Failed, $"{command[0]} exited immediately: {ReadLastLines(log)}");
        }
        catch (Win32Exception e)
        {
            throw new CommandException(ExitCode.Failed, $"cannot start {command[0]}: {e.Message}");
        }
    }

    /// <summary>Returns the last lines of a log, to explain a failed start.</summary>
    public static string ReadLastLines(string log)
    {
        const int maxLines = 5;
        try
        {
            return string.Join('\n', BoundedFile.ReadLines(log).TakeLast(maxLines).Select(l => $"  {l}"));
        }
        catch (IOException)
        {
            return "  (no log output)";
        }
    }

    /// <summary>Asks processes to shut down, and kills those that have not exited after a grace period.</summary>
    /// <param name="processes">The processes.</param>
    /// <param name="gracePeriod">The grace period.</param>
    /// <returns>The processes that had to be killed.</returns>
    /// <exception cref="CommandException">A process could not be killed.</exception>
    public static async Task<IReadOnlyList<ProcessStamp>> StopAsync(
        IReadOnlyList<ProcessStamp> processes, TimeSpan gracePeriod)
    {
        foreach (var process in processes)
        {
            process.RequestStop();
        }

        await WaitForExitAsync(processes, gracePeriod);
        var remaining = processes.Where(p => p.IsAlive).ToList();
        foreach (var process in remaining)
        {
            process.Kill();
        }

        await WaitForExitAsync(remaining, KillTimeout);
        return remaining.Find(p => p.IsAlive) is { } survivor
            ? throw new CommandException(
                ExitCode.Failed, $"cannot stop process {survivor.Pid}; use the account and rights that started it")
            : remaining;
    }

    private static async Task WaitForExitAsync(IReadOnlyList<ProcessStamp> processes, TimeSpan gracePeriod)
    {
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < gracePeriod && processes.Any(p => p.IsAlive))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50));
        }
    }
}
