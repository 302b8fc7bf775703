using System.Diagnostics;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Client.Local;

namespace ScenarioGrid.Cli.Tests.DevCluster;

public class ProcessStampTests
{
    [SkippableFact]
    public async Task A_process_with_a_reused_id_is_not_signalled()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix signals");
        using var sleeper = Process.Start("sleep", "60")!;
        try
        {
            var stamp = ProcessStamp.Find(sleeper.Id)!;
            Assert.True(stamp.IsAlive);
            var older = stamp with { Started = "before" };
            Assert.False(older.IsAlive);
            older.Kill();
            Assert.False(sleeper.HasExited);
            Assert.Empty(await Daemon.StopAsync([older], TimeSpan.FromSeconds(5)));
            Assert.True(stamp.IsAlive);
        }
        finally
        {
            sleeper.Kill();
        }
    }

    [SkippableFact]
    public async Task A_process_is_stopped_through_its_stamp()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix signals");
        using var sleeper = Process.Start("sleep", "60")!;
        var stamp = ProcessStamp.Find(sleeper.Id)!;
        Assert.Empty(await Daemon.StopAsync([stamp], TimeSpan.FromSeconds(30)));
        Assert.False(stamp.IsAlive);
        Assert.Null(ProcessStamp.Find(sleeper.Id));
        await sleeper.WaitForExitAsync();
    }

    [SkippableFact]
    public async Task A_process_that_ignores_SIGTERM_is_killed()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix signals");
        using var stubborn = Process.Start(new ProcessStartInfo(
            "bash", ["-c", "trap '' TERM; echo up; while true; do read -t 60 < /dev/zero || true; done"])
        {
            RedirectStandardOutput = true,
        })!;
        await stubborn.StandardOutput.ReadLineAsync();
        var stamp = ProcessStamp.Find(stubborn.Id)!;
        Assert.Equal([stamp], await Daemon.StopAsync([stamp], TimeSpan.FromMilliseconds(300)));
        await stubborn.WaitForExitAsync();
    }

    [SkippableFact]
    public async Task A_daemon_has_its_own_session_and_writes_to_its_log()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "needs /proc");
        using var folder = new TempFolder();
        var log = folder["a 'log' é"];

        var daemon = Daemon.Start(log, ["sleep", "600"]);
        var session = File.ReadAllText($"/proc/{daemon.Pid}/stat").Split(") ")[1].Split(' ')[3];
        var streams = Enumerable.Range(0, 3)
            .Select(n => new FileInfo($"/proc/{daemon.Pid}/fd/{n}").LinkTarget).ToList();
        Assert.Empty(await Daemon.StopAsync([daemon], CliProcess.HangLimit));

        Assert.Equal($"{daemon.Pid}", session);
        Assert.Equal(["/dev/null", log, log], streams);
    }

    [SkippableFact]
    public async Task A_second_daemon_appends_to_the_log()
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "needs bash");
        using var folder = new TempFolder();
        File.WriteAllText(folder["log"], "the first start\n");
        var logged = new TaskCompletionSource();
        using var watcher = new FileSystemWatcher(folder.Path) { EnableRaisingEvents = true };
        watcher.Created += (_, _) => logged.TrySetResult();

        var daemon = Daemon.Start(
            folder["log"], ["bash", "-c", "echo out; echo error >&2; touch \"$0\"; exec sleep 600", folder["done"]]);
        await logged.Task.WaitAsync(CliProcess.HangLimit);
        await Daemon.StopAsync([daemon], CliProcess.HangLimit);

        Assert.Equal(["the first start", "out", "error"], File.ReadAllLines(folder["log"]));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    [InlineData(int.MaxValue)]
    public void An_id_without_a_process_has_no_stamp(int pid) => Assert.Null(ProcessStamp.Find(pid));
}
