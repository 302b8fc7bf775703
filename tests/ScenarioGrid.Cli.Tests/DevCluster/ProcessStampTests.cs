using System.Diagnostics;
using ScenarioGrid.Cli.DevCluster;

namespace ScenarioGrid.Cli.Tests.DevCluster;

public class ProcessStampTests
{
    [Fact]
    public async Task A_process_with_a_reused_id_is_not_signalled()
    {
        using var sleeper = Process.Start("sleep", "60")!;
        try
        {
            var stamp = ProcessStamp.Find(sleeper.Id)!;
            Assert.True(stamp.IsAlive);
            var older = stamp with { Started = "before" };
            Assert.False(older.IsAlive);
            older.Signal(ProcessStamp.Kill);
            Assert.False(sleeper.HasExited);
            Assert.Empty(await Daemon.StopAsync([older], TimeSpan.FromSeconds(5)));
            Assert.True(stamp.IsAlive);
        }
        finally
        {
            sleeper.Kill();
        }
    }

    [Fact]
    public async Task A_process_is_stopped_through_its_stamp()
    {
        using var sleeper = Process.Start("sleep", "60")!;
        var stamp = ProcessStamp.Find(sleeper.Id)!;
        Assert.Empty(await Daemon.StopAsync([stamp], TimeSpan.FromSeconds(30)));
        Assert.False(stamp.IsAlive);
        Assert.Null(ProcessStamp.Find(sleeper.Id));
        await sleeper.WaitForExitAsync();
    }

    [Fact]
    public async Task A_process_that_ignores_SIGTERM_is_killed()
    {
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

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    [InlineData(int.MaxValue)]
    public void An_id_without_a_process_has_no_stamp(int pid) => Assert.Null(ProcessStamp.Find(pid));
}
