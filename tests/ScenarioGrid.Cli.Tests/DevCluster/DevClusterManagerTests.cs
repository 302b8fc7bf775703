using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;

namespace ScenarioGrid.Cli.Tests.DevCluster;

/// <summary>Commands on a development cluster that is missing or damaged.</summary>
[Collection(SmallRun.Collection)]
public class DevClusterManagerTests(SmallRun run)
{
    [Fact]
    public async Task Down_without_a_cluster_exits_with_4()
    {
        using var folder = new TempFolder();
        (await ConsoleRun.RunAsync("cluster", "down", "--dir", folder["none"])).Expect(ExitCode.NotFound);
    }

    [Fact]
    public async Task Down_deletes_a_stale_state_without_signalling_processes_that_reuse_its_ids()
    {
        using var folder = new TempFolder();
        var mine = ProcessStamp.Find(Environment.ProcessId)! with { Started = "before" };
        new ClusterState
        {
            ClusterId = "laptop",
            Store = new LocalStore(mine, 1, "redis-server"),
            Silos = [new LocalSilo(1, mine, 2, 3, new Uri("http://127.0.0.1:4"), "log")],
        }.Save(folder.Path);
        Assert.Empty(ClusterState.Read(folder.Path)!.Urls);
        (await ConsoleRun.RunAsync("cluster", "status", "--dir", folder.Path)).Expect(ExitCode.Unreachable);

        var down = (await ConsoleRun.RunAsync("cluster", "down", "--dir", folder.Path)).Expect(ExitCode.Ok);
        Assert.Contains("had already exited", down.Error, StringComparison.Ordinal);
        Assert.Null(ClusterState.Read(folder.Path));
    }

    [Fact]
    public async Task Up_does_not_start_an_empty_store_beside_the_data_of_a_missing_Redis()
    {
        using var folder = new TempFolder();
        Directory.CreateDirectory(folder["redis-server"]);
        await File.WriteAllTextAsync(folder["lock"], "");
        var variables = new Dictionary<string, string> { ["PATH"] = Path.GetDirectoryName(Programs.DotnetHost)! };

        using var child = CliProcess.StartWith(variables, "cluster", "up", "--dir", folder.Path);

        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Usage);
        Assert.Contains("needs redis-server", ended.Error, StringComparison.Ordinal);
        Assert.Null(ClusterState.Read(folder.Path));
    }

    [Fact]
    public async Task Up_does_not_take_over_a_folder_with_other_files()
    {
        using var folder = new TempFolder();
        var configuration = folder.WriteRows("redis.conf", "mine");

        (await ConsoleRun.RunAsync("cluster", "up", "--dir", folder.Path)).Expect(ExitCode.Usage);

        Assert.Equal([configuration], Directory.GetFileSystemEntries(folder.Path));
        Assert.Equal("mine", await File.ReadAllTextAsync(configuration));
    }

    [Fact]
    public async Task A_damaged_state_file_is_reported()
    {
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["cluster.json"], "{\"schema\": 1, \"sto");
        var ended = (await ConsoleRun.RunAsync("cluster", "down", "--dir", folder.Path)).Expect(ExitCode.Usage);
        Assert.Contains("is damaged", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_command_that_needs_a_cluster_explains_how_to_start_one()
    {
        using var folder = new TempFolder();
        using var child = CliProcess.StartIn(folder.Path, "watch", "small-01");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Usage);
        Assert.Contains("scenariogrid cluster up", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        Assert.NotEmpty(run.Run);
    }
}
