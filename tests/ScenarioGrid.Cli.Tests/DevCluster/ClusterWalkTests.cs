using System.Text.Json;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;

namespace ScenarioGrid.Cli.Tests.DevCluster;

/// <summary>The steps of docs/how-to/run-on-a-cluster.md, with real processes.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public class ClusterWalkTests
{
    private static readonly string[] Work = ["--paths", "256"];

    [SkippableFact]
    public async Task The_cluster_walkthrough_completes_although_a_silo_is_killed()
    {
        Skip.IfNot(HasRedis, "redis-server is not installed");
        using var folder = new TempFolder();
        var state = folder["state"];
        try
        {
            var up = await Run(folder, "cluster", "up", "--silos", "2", "--dir", state);
            Assert.Equal(3, up.Expect(ExitCode.Ok).OutLines.Length);
            var address = $"local:{state}";
            string[] remote = ["--cluster", address, "--runs", folder["there"]];
            (await Run(folder, ["submit", SmallRun.File, "--no-wait", .. remote, .. Work])).Expect(ExitCode.Ok);

            ClusterState.Read(state)!.Silos[0].Process.Kill();
            (await Run(folder, "wait", "small-01", "--timeout", "80s", "--cluster", address)).Expect(ExitCode.Ok);
            var shown = (await Run(folder, ["show", "small-01", .. remote])).Expect(ExitCode.Ok);
            var local = (await Run(folder, ["run", SmallRun.File, "--runs", folder["here"], .. Work])).Expect(
                ExitCode.Ok);
            Assert.Equal(local.Out, shown.Out.Replace("there/", "here/", StringComparison.Ordinal));

            // An Orleans client sees the same campaign through the remaining silo.
            var direct = (await RunWithOrleansAsync(folder, state, "watch", "small-01")).Expect(ExitCode.Ok);
            Assert.StartsWith("small-01 completed", direct.Out, StringComparison.Ordinal);
            (await RunWithOrleansAsync(folder, state, "watch", "nothing")).Expect(ExitCode.NotFound);

            // The killed silo is restarted, and the campaign is still listed.
            (await Run(folder, "cluster", "up", "--silos", "2", "--dir", state)).Expect(ExitCode.Ok);
            var status = (await Run(folder, "cluster", "status", "--dir", state, "-o", "json")).Expect(ExitCode.Ok);
            using var json = JsonDocument.Parse(status.Out);
            Assert.Equal(2, json.RootElement.GetProperty("silos").EnumerateArray()
                .Count(s => s.GetProperty("state").GetString() == "working"));
            var list = await Run(folder, "list", "--cluster", address);
            Assert.Contains("small-01", list.Expect(ExitCode.Ok).Out, StringComparison.Ordinal);
        }
        finally
        {
            await End(folder, state);
        }
    }

    private static bool HasRedis => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':')
        .Any(f => File.Exists(Path.Combine(f, "redis-server")));

    private static async Task<CliResult> Run(TempFolder folder, params string[] args)
    {
        using var child = CliProcess.StartIn(folder.Path, args);
        return await child.WaitForExitAsync();
    }

    /// <summary>Runs a command that connects as an Orleans client instead of through HTTP.</summary>
    private static async Task<CliResult> RunWithOrleansAsync(TempFolder folder, string state, params string[] args)
    {
        var store = ClusterState.Read(state)!.Store;
        var variables = new Dictionary<string, string>
        {
            ["SCENARIOGRID_REDIS_PASSWORD_FILE"] = Path.Combine(state, "store.password"),
            ["SCENARIOGRID_CERTIFICATE_FILE"] = Path.Combine(state, "cluster.pfx"),
        };
        using var child = CliProcess.StartWith(variables,
            [.. args, "--cluster", FormattableString.Invariant($"redis://127.0.0.1:{store.Port}/laptop")]);
        return await child.WaitForExitAsync();
    }

    /// <summary>Stops the cluster and asserts that none of its processes remains.</summary>
    private static async Task End(TempFolder folder, string state)
    {
        var started = ClusterState.Read(state);
        (await Run(folder, "cluster", "down", "--dir", state)).Expect(ExitCode.Ok);
        Assert.False(started!.Store.Process.IsAlive);
        Assert.DoesNotContain(started.Silos, s => s.Process.IsAlive);
    }
}
