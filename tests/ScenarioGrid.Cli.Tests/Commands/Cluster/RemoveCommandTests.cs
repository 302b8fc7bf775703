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
    public async Task A_complete_id_and_the_path_of_a_run_are_deleted_with_what_programs_leave()
    {
        var second = CreateRun("base-2");
        var first = CreateRun("base");
        string[] leftovers =
            [".DS_Store", "cells/Thumbs.db", "cells/part-1.parquet.partial", "report.html.ab1defgh.xyz.partial"];
        Array.ForEach(leftovers, name => File.WriteAllText(Path.Combine(first, name), "left"));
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

    [Theory]
    [InlineData("notes.md")]
    [InlineData("notes.partial")]
    [InlineData("tables/book.csv")]
    [InlineData("cells/analysis.ipynb")]
    [InlineData("summary.md")]
    [InlineData("report.html")]
    [InlineData("campaign.yaml")]
    public async Task A_run_with_an_added_or_edited_file_is_kept_until_that_is_gone(string name)
    {
        var other = CreateRun("other");
        var file = Path.Combine(CreateRun("q4"), name);
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.AppendAllText(file, "mine");

        var refused = (await RemoveAsync("other", "q4")).Expect(ExitCode.Usage);

        Assert.Contains(name, Assert.Single(refused.ErrorLines), StringComparison.Ordinal);
        Assert.EndsWith("mine", File.ReadAllText(file), StringComparison.Ordinal);
        Assert.True(Directory.Exists(other));
        File.Delete(file);
        (await RemoveAsync("other", "q4")).Expect(ExitCode.Ok);
    }

    [Fact]
    public async Task A_run_into_which_its_user_has_exported_is_kept()
    {
        var export = Path.Combine(CreateRun("q4"), "board.csv");
        (await ConsoleRun.RunAsync("export", run.Run, "--out", export)).Expect(ExitCode.Ok);

        Assert.Contains("board.csv", (await RemoveAsync("q4")).Expect(ExitCode.Usage).Error, StringComparison.Ordinal);

        Assert.True(File.Exists(export));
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
