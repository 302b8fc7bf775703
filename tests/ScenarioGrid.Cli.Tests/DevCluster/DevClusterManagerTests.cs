using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.DevCluster;

/// <summary>A cluster on this machine that is not there, or not whole.</summary>
[Collection(SmallRun.Collection)]
public class DevClusterManagerTests(SmallRun run)
{
    [Fact]
    public async Task Down_without_a_cluster_ends_with_4()
    {
        using var folder = new TempFolder();
        (await ConsoleRun.Of("cluster", "down", "--dir", folder["none"])).Expect(ExitCode.NotFound);
    }

    [Fact]
    public async Task A_state_of_dead_processes_ends_no_other_and_is_forgotten()
    {
        using var folder = new TempFolder();
        var mine = ProcessStamp.Of(Environment.ProcessId)! with { Started = "before" };
        new ClusterState
        {
            ClusterId = "laptop",
            Store = new LocalStore(mine, 1, "redis-server"),
            Silos = [new LocalSilo(1, mine, 2, 3, new Uri("http://127.0.0.1:4"), "log")],
        }.Save(folder.Path);
        Assert.Null(ClusterState.Read(folder.Path)!.Address);
        (await ConsoleRun.Of("cluster", "status", "--dir", folder.Path)).Expect(ExitCode.Unreachable);

        var down = (await ConsoleRun.Of("cluster", "down", "--dir", folder.Path)).Expect(ExitCode.Ok);
        Assert.Contains("had already exited", down.Error, StringComparison.Ordinal);
        Assert.Null(ClusterState.Read(folder.Path));
    }

    [Fact]
    public async Task A_damaged_state_is_said_and_not_guessed()
    {
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["cluster.json"], "{\"schema\": 1, \"sto");
        var ended = (await ConsoleRun.Of("cluster", "down", "--dir", folder.Path)).Expect(ExitCode.Usage);
        Assert.Contains("is damaged", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_verb_that_needs_a_cluster_says_how_to_get_one()
    {
        using var folder = new TempFolder();
        using var child = Child.In(folder.Path, "watch", "small-01");
        var ended = (await child.End()).Expect(ExitCode.Usage);
        Assert.Contains("scenariogrid cluster up", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        Assert.NotEmpty(run.Run);
    }
}
