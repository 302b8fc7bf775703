using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Api;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>Every command, list, API and report format gives the same verdict for a run.</summary>
[Collection(SmallRun.Collection)]
public sealed class VerdictTests(SmallRun small) : IDisposable
{
    private const string Id = "gate";

    private static readonly string VerdictFile = Repository.Path("tests", "cases", "verdict.yaml");

    private readonly TempFolder _folder = new();

    private string Runs => _folder["runs"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("fail", 99, "✗ Today fails", "current-fails", "verdict.yaml", "seed=7")]
    [InlineData("pass", 0, "✓ Today passes", null, "verdict.yaml", "current={b.liquidity: 20M USD}")]
    [InlineData("no-limits", 0, "○ No limits", null, "verdict.yaml", "limits=[]")]
    [InlineData("open", 98, "? Open (too close to call)", "limit-undecided", "no-data.yaml", "seed=7")]
    [InlineData("open", 98, "? Open (time step)", "time-step-changes-verdict", "long-tick.yaml", "seed=7")]
    [InlineData("open", 98, "? Open (attack not tested)", "attack-not-tested", "attack-too-late.yaml", "seed=7")]
    public async Task A_completed_run_has_one_verdict_locally_and_on_a_cluster(
        string status, int exitCode, string label, string? finding, string file, string setting)
    {
        var expected = new ExpectedVerdict(status, exitCode, label, finding);
        string[] campaign = [Repository.Path("tests", "cases", file), "--set", setting, "--id", Id, "--runs", Runs];

        var run = (await ConsoleRun.RunAsync(["run", .. campaign])).Expect(exitCode);

        Assert.Contains(run.OutLines, line => line.StartsWith(label, StringComparison.OrdinalIgnoreCase));
        await AssertRunFolderAsync(expected);
        (await ConsoleRun.RunAsync("resume", Id, "--runs", Runs)).Expect(exitCode);

        Directory.Delete(Runs, recursive: true);
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        await AssertClusterAsync(cluster, campaign, expected);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("disputed", "? Disputed", "results-disputed")]
    [InlineData("incomplete", "? Incomplete", "cell-errors")]
    public async Task A_passing_campaign_with_disputed_or_missing_results_has_one_verdict(
        string status, string label, string finding)
    {
        var campaign = await SmallCampaign.ReadAsync(small);
        var isDisputed = status == "disputed";
        await using var cluster = await FakeCluster.StartAsync();
        cluster.Service.OnSubmit = submission =>
        {
            var accepted = FakeCampaign.Completed(submission, isDisputed ? campaign.Results : campaign.WithFailed(2));
            accepted.Status.Counts[CounterNames.Disputed] = isDisputed ? 1 : 0;
            return accepted;
        };
        var expected = new ExpectedVerdict(status, ExitCode.Failed, label, finding);

        await AssertClusterAsync(cluster, [SmallRun.File, "--id", Id, "--runs", Runs], expected);

        // Neither resuming the fetched run nor comparing against it may turn it into a pass.
        (await ConsoleRun.RunAsync("resume", Id, "--runs", Runs)).Expect(ExitCode.Failed);
        await AssertRunFolderAsync(expected);
        (await ConsoleRun.RunAsync("compare", $"{Id}:0", $"{Id}:2", "--runs", Runs)).Expect(ExitCode.Failed);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("open", "paths=64")]
    [InlineData("open", "paths=8")]
    public async Task A_reverse_stress_test_does_not_pass_a_base_case_that_run_would_not_pass(
        string status, string setting)
    {
        var file = Repository.Path("tests", "cases", "attack-too-late.yaml");

        var ended = await ConsoleRun.RunAsync(
            "reverse-stress", file, "--set", setting, "--set", "uncertainties={pump.budget: [6M USD]}", "--runs", Runs,
            "-o", "json");

        Assert.Equal(status, GetStatus(Parse(ended.Expect(ExitCode.Open).Out)));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_reverse_stress_test_fails_if_a_required_stress_case_fails()
    {
        var ended = await ConsoleRun.RunAsync(
            "reverse-stress", VerdictFile, "--cell", "1", "--runs", Runs, "-o", "json",
            "--set", "uncertainties={b.outflow: [310 USD/s, 30000 USD/s]}");

        Assert.Equal("fail", GetStatus(Parse(ended.Expect(ExitCode.LimitViolated).Out)));
    }

    [Fact]
    public async Task Selecting_other_cells_does_not_hide_a_failing_current_configuration()
    {
        var ended = await ConsoleRun.RunAsync("run", VerdictFile, "--cells", "b.liquidity=20M USD", "--runs", Runs);

        Assert.Matches("B liquidity .100k → .20M", ended.Expect(ExitCode.LimitViolated).Out);
    }

    [Fact]
    public async Task Setting_a_swept_parameter_of_a_proposal_gives_no_warning()
    {
        var ended = await ConsoleRun.RunAsync("validate", VerdictFile,
            "--set", "presets={proposal: {b.liquidity: 20M USD}}", "--set", "b.liquidity=30M USD");

        Assert.DoesNotContain("SWEPT", ended.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Setting_a_swept_parameter_gives_a_warning()
    {
        var ended = await ConsoleRun.RunAsync(
            "validate", VerdictFile, "--set", "b.liquidity=20M USD", "--set", "current=");

        Assert.Contains("--set b.liquidity: SWEPT", ended.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_submitted_campaign_is_not_mistaken_for_a_local_run_of_the_same_name()
    {
        (await ConsoleRun.RunAsync("run", VerdictFile, "--set", "current={b.liquidity: 20M USD}", "--runs", Runs))
            .Expect(ExitCode.Ok);
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);
        string[] submit = ["submit", VerdictFile, "--runs", Runs, "--cluster", cluster.Address];

        var id = (await ConsoleRun.RunAsync(submit)).Expect(ExitCode.LimitViolated).OutLines[0];

        Assert.Equal(
            "fail", GetStatus(Parse((await ConsoleRun.RunAsync("show", id, "--runs", Runs, "-o", "json")).Out)));
        Assert.Equal(id, (await ConsoleRun.RunAsync([.. submit, "--no-wait"])).OutLines[0]);
        (await ConsoleRun.RunAsync([.. submit, "--id", "verdict-01"])).Expect(ExitCode.Usage);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_campaign_can_be_submitted_after_the_same_file_was_run_locally()
    {
        (await ConsoleRun.RunAsync("run", VerdictFile, "--runs", Runs)).Expect(ExitCode.LimitViolated);
        await using var grid = await EmbeddedGrid.StartAsync(BuiltInComponents.Catalog, workers: 1);
        await using var cluster = await FakeCluster.StartForAsync(grid.Service);

        var ended = await ConsoleRun.RunAsync("submit", VerdictFile, "--runs", Runs, "--cluster", cluster.Address);

        Assert.NotEqual("verdict-01", ended.Expect(ExitCode.LimitViolated).OutLines[0]);
    }

    [Fact]
    public async Task An_interrupted_run_whose_cells_pass_so_far_is_incomplete()
    {
        using (var whole = await RunFolder.OpenAsync(small.Run, BuiltInComponents.Catalog))
        using (var part = RunFolder.Create(Runs, Id, whole.Campaign, whole.Manifest.BlockPaths, DateTime.UtcNow))
        {
            part.Add([.. whole.Digest.Decision.Results.SkipLast(1)]);
            part.End("interrupted", seconds: 1);
        }

        var shown = await ConsoleRun.RunAsync("show", Id, "--runs", Runs, "-o", "json");

        Assert.Equal("incomplete", GetStatus(Parse(shown.Out)));
        Assert.Equal("incomplete", await GetListedStatusAsync("--runs", Runs));
    }

    [Theory]
    [InlineData(99, RunStatus.Fail, RunStatus.Open)]
    [InlineData(98, RunStatus.Open, RunStatus.Pass)]
    [InlineData(1, RunStatus.Disputed, RunStatus.Fail)]
    [InlineData(0, RunStatus.NoLimits, RunStatus.Pass)]
    public void The_exit_code_of_several_runs_does_not_depend_on_their_order(int code, RunStatus a, RunStatus b)
    {
        Assert.Equal(code, ExitCode.FromStatuses([a, b]));
        Assert.Equal(code, ExitCode.FromStatuses([b, a]));
    }

    private static JsonElement Parse(string json) => JsonSerializer.Deserialize<JsonElement>(json);

    private static string? GetStatus(JsonElement document) => document.GetProperty("status").GetString();

    private static async Task<string?> GetListedStatusAsync(params string[] options)
    {
        var listed = (await ConsoleRun.RunAsync(["list", "-o", "jsonl", .. options])).Expect(ExitCode.Ok);
        return GetStatus(Parse(Assert.Single(listed.OutLines)));
    }

    private async Task AssertClusterAsync(FakeCluster cluster, string[] campaign, ExpectedVerdict expected)
    {
        (await ConsoleRun.RunAsync(["submit", .. campaign, "--cluster", cluster.Address])).Expect(expected.ExitCode);
        await AssertRunFolderAsync(expected);
        foreach (var command in new[] { "wait", "watch" })
        {
            var ended = (await ConsoleRun.RunAsync(command, Id, "--cluster", cluster.Address)).Expect(
                expected.ExitCode);
            Assert.EndsWith($"status: {expected.Status}", Assert.Single(ended.OutLines), StringComparison.Ordinal);
        }

        Assert.Equal(expected.Status, await GetListedStatusAsync("--cluster", cluster.Address));
        using var http = new HttpClient();
        var document = await http.GetStringAsync(new Uri(new Uri(cluster.Address), $"{CampaignRoutes.Path}/{Id}"));
        Assert.Equal(expected.Status, GetStatus(Parse(document)));
    }

    private async Task AssertRunFolderAsync(ExpectedVerdict expected)
    {
        string Read(string file) => File.ReadAllText(Path.Combine(Runs, Id, file));

        var report = Parse(Read("report.json"));
        var errors = report.GetProperty("findings").EnumerateArray()
            .Where(finding => finding.GetProperty("severity").GetString() == "error")
            .Select(finding => finding.GetProperty("code").GetString())
            .ToList();
        Assert.Equal(expected.Status, GetStatus(report));
        Assert.Equal(expected.Finding is null, errors.Count == 0);
        Assert.Superset(new[] { expected.Finding }.OfType<string>().ToHashSet(), errors.OfType<string>().ToHashSet());
        Assert.Equal(expected.Status, GetStatus(Parse(Read("manifest.json"))));
        Assert.Contains($"## {expected.Label}", Read("summary.md"), StringComparison.Ordinal);
        Assert.Contains(expected.Label, Read("report.html"), StringComparison.Ordinal);
        Assert.Contains($",{expected.Status},", Read("cells.csv"), StringComparison.Ordinal);
        Assert.Equal(expected.Status, await GetListedStatusAsync("--runs", Runs));

        var lines = await ConsoleRun.RunAsync("show", Id, "--runs", Runs, "-o", "jsonl");
        Assert.Equal(expected.Status, Parse(lines.OutLines[0]).GetProperty("runStatus").GetString());
    }

    private sealed record ExpectedVerdict(string Status, int ExitCode, string Label, string? Finding);
}
