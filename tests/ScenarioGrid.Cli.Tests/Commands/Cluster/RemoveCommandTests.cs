using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Tests.Commands.Cluster;

/// <summary>Commands destroy only the run or campaign that their user names exactly.</summary>
[Collection(SmallRun.Collection)]
public sealed class RemoveCommandTests(SmallRun run) : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("nightly")]
    [InlineData("")]
    [InlineData(".")]
    [InlineData("..")]
    [InlineData("NIGHTLY-BASELINE")]
    public async Task A_name_that_is_no_complete_id_deletes_nothing(string name)
    {
        var kept = CreateRun("nightly-baseline");
        File.Copy(Path.Combine(kept, "manifest.json"), _folder["manifest.json"]);

        (await RemoveAsync("nightly-baseline", name)).Expect(ExitCode.NotFound);

        Assert.True(Directory.Exists(kept));
    }

    [Fact]
    public async Task A_complete_id_and_the_path_of_a_run_are_deleted_with_their_exports()
    {
        var second = CreateRun("base-2");
        File.WriteAllText(Path.Combine(CreateRun("base"), "export.csv"), "cell,");
        var kept = CreateRun("base-3");

        (await RemoveAsync("base", second, second + "/")).Expect(ExitCode.Ok);

        Assert.Equal([kept], Directory.GetDirectories(_folder["runs"]));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_folder_with_the_manifest_of_another_program_is_kept(bool byPath)
    {
        Directory.CreateDirectory(_folder["runs/webapp"]);
        _folder.WriteRows("runs/webapp/manifest.json", """{"name": "My app"}""");
        var page = _folder.WriteRows("runs/webapp/index.html", "<p>mine</p>");

        (await RemoveAsync(byPath ? _folder["runs/webapp/"] : "webapp")).Expect(ExitCode.Usage);

        Assert.True(File.Exists(page));
    }

    [Theory]
    [InlineData(".git")]
    [InlineData("runs")]
    public async Task A_run_that_contains_another_folder_is_kept(string name)
    {
        var inner = Directory.CreateDirectory(Path.Combine(CreateRun("published"), name));

        Assert.Contains(name, (await RemoveAsync("published")).Expect(ExitCode.Usage).Error, StringComparison.Ordinal);

        Assert.True(Directory.Exists(inner.FullName));
    }

    [Fact]
    public async Task A_run_with_a_damaged_manifest_is_deleted_by_its_id_only()
    {
        var damaged = CreateRun("damaged");
        File.WriteAllText(Path.Combine(damaged, "manifest.json"), "{");

        (await RemoveAsync(damaged)).Expect(ExitCode.Usage);
        (await RemoveAsync("damaged")).Expect(ExitCode.Ok);

        Assert.False(Directory.Exists(damaged));
    }

    [Theory]
    [InlineData("rm", "--yes")]
    [InlineData("cancel", "--no-color")]
    public async Task A_prefix_destroys_no_campaign_of_a_cluster(string command, string option)
    {
        await using var cluster = await FakeCluster.StartAsync();
        var submission = new CampaignSubmission(await File.ReadAllTextAsync(SmallRun.File), 8, Id: "nightly-baseline");
        await cluster.Service.SubmitAsync(submission, Caller.Local);

        var ended = await ConsoleRun.RunAsync(command, "nightly", option, "--cluster", cluster.Address);

        Assert.Contains("'nightly-baseline'", ended.Expect(ExitCode.NotFound).Error, StringComparison.Ordinal);
        Assert.Equal(CampaignState.Running, cluster.Service["nightly-baseline"].Status.State);
    }

    [Fact]
    public async Task A_part_of_a_host_name_drains_no_silo()
    {
        await using var cluster = await FakeCluster.StartAsync();

        var ended = await ConsoleRun.RunAsync("cluster", "drain", "hos", "--cluster", cluster.Address);

        Assert.Contains("there is no silo", ended.Expect(ExitCode.NotFound).Error, StringComparison.Ordinal);
    }

    private Task<CliResult> RemoveAsync(params string[] names) =>
        ConsoleRun.RunAsync(["rm", .. names, "--runs", _folder["runs"], "--yes"]);

    private string CreateRun(string id)
    {
        var path = _folder[$"runs/{id}"];
        foreach (var file in Directory.GetFiles(run.Run, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(path, Path.GetRelativePath(run.Run, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        return path;
    }
}
