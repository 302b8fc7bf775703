using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Collection(SmallRun.Collection)]
public class CompareCommandTests(SmallRun run)
{
    [Fact]
    public async Task Compare_lists_only_the_settings_that_differ_and_their_effects()
    {
        var lines = (await CompareAsync("done:0", "done:3", "-o", "csv")).Expect(ExitCode.Ok).OutLines;
        Assert.Equal("setting,pool.fee,5 bps,60 bps,,,,", lines[1]);
        Assert.StartsWith("measure,twap.lag.p95,", lines[2], StringComparison.Ordinal);
        Assert.EndsWith(",too few paths", lines[2], StringComparison.Ordinal);
        Assert.EndsWith(",worse", lines[3], StringComparison.Ordinal);
        Assert.Equal(4, lines.Length);
    }

    [Theory]
    [InlineData("done:0", "done:8", "twap.lag.mean > +5 %", ExitCode.LimitViolated)]
    [InlineData("done:8", "done:0", "twap.lag.mean > +5 %", ExitCode.Ok)]
    [InlineData("done:8", "done:0", "twap.lag.mean < -1 %", ExitCode.LimitViolated)]
    [InlineData("done:0", "done:8", "twap.lag.p95 > +5 %", ExitCode.Open)]
    [InlineData("done", "done", "twap.lag.p95 > +0 %", ExitCode.Ok)]
    [InlineData("done:0", "done:8", "pool.volume.mean > +0 USD", ExitCode.Ok)]
    public async Task A_fail_if_condition_determines_the_exit_code(string from, string to, string limit, int exit) =>
        Assert.Contains(
            limit, (await CompareAsync(from, to, "--fail-if", limit)).Expect(exit).Out, StringComparison.Ordinal);

    [Fact]
    public async Task Two_runs_of_the_same_file_do_not_differ()
    {
        using var folder = new TempFolder();
        (await ConsoleRun.RunAsync("run", SmallRun.File, "--runs", folder.Path, "--id", "again", "--workers", "1"))
            .Expect(ExitCode.Ok);
        var ended = (await CompareAsync("done:3", Path.Combine(folder.Path, "again") + ":3")).Expect(ExitCode.Ok);
        Assert.StartsWith("Both have the same settings.", ended.Out, StringComparison.Ordinal);
        Assert.Equal(2, ended.OutLines.Count(l => l.EndsWith("same", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("done:12", "done", "its configurations are 0 to 11")]
    [InlineData("done:best", "done", "write its number, current or recommended")]
    [InlineData("done:current", "done", "add current: to its campaign")]
    public async Task An_invalid_cell_is_a_usage_error(string from, string to, string text) =>
        Assert.Contains(text, Assert.Single((await CompareAsync(from, to)).Expect(ExitCode.Usage).ErrorLines),
            StringComparison.Ordinal);

    [Theory]
    [InlineData("twap.lag.p95 > 5", "'instance.measure.statistic > +5 %'")]
    [InlineData("twap.lga.p95 > +5 %", "(did you mean 'twap.lag.p95'?)")]
    [InlineData("twap.lag.p95 > +5 USD", "the change needs")]
    public async Task An_invalid_fail_if_condition_explains_the_syntax(string limit, string text) =>
        Assert.Contains(text, (await CompareAsync("done", "done", "--fail-if", limit)).Expect(ExitCode.Usage).Error,
            StringComparison.Ordinal);

    [Fact]
    public async Task A_limit_on_a_measure_that_only_one_run_has_is_a_usage_error()
    {
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["other.yaml"], """
            version: 1
            campaign: other
            paths: 8
            scenario: {horizon: 1h, tick: 10m, instances: {btc: {kind: gbm-market}}}
            """);
        (await ConsoleRun.RunAsync("run", folder["other.yaml"], "--runs", folder.Path, "--id", "other")).Expect(
            ExitCode.Ok);
        var other = folder["other"] + ":0";

        foreach (var (from, to) in new[] { ("done:0", other), (other, "done:0") })
        {
            var ended = (await CompareAsync(from, to, "--fail-if", "btc.price.mean > +5 %")).Expect(ExitCode.Usage);
            Assert.Contains("UNKNOWN_MEASURE", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        }
    }

    private Task<CliResult> CompareAsync(params string[] args) =>
        ConsoleRun.RunAsync(["compare", .. args, "--runs", run.Root]);
}
