using System.Text.Json;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

public class ModelCheckCommandTests
{
    [Theory]
    [InlineData("x <= 1", "", ExitCode.Usage, "has no 'replay' section")]
    [InlineData("x = 0", "", ExitCode.Usage, "has no 'replay' section")]
    [InlineData("x = 0", "replay: {actions: {}, campaign: {}}", ExitCode.Usage, "step")]
    [InlineData("x = 0", "replay: {step: 1h, actions: {}, campaign: {}}", ExitCode.LimitViolated, "was not written")]
    public async Task An_impossible_replay_is_rejected_before_the_search_or_leaves_the_verdict_visible(
        string invariant, string replay, int exit, string message)
    {
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["model.yaml"], $"""
            version: 1
            model: m
            variables:
              x: 0..1
            actions:
              up: x = 0 -> x = 1
            invariants:
              rule: {invariant}
            {replay}
            """);

        var ended = (await ConsoleRun.RunAsync("model-check", folder["model.yaml"], "--replay", folder["out.yaml"]))
            .Expect(
            exit);

        Assert.Contains(message, ended.Error, StringComparison.Ordinal);
        Assert.Equal(exit == ExitCode.Usage ? null : "Verdict: fail", ended.OutLines.LastOrDefault());
        Assert.False(File.Exists(folder["out.yaml"]));
    }

    [Fact]
    public async Task A_replay_names_the_constants_and_the_actions_that_it_ignores()
    {
        using var folder = new TempFolder();
        var model = Repository.Path("examples", "model-checking", "lending.yaml");

        var ended = await ConsoleRun.RunAsync("model-check", model, "--replay", folder["my replay.yaml"]);

        Assert.Contains($"scenariogrid run '{folder["my replay.yaml"]}'", ended.Error, StringComparison.Ordinal);
        Assert.Matches(@"ignores the constants .*\bG=", ended.Expect(ExitCode.LimitViolated).Error);
        Assert.Matches("ignores the actions (?!.*price-falls)", ended.Error);
    }

    [Theory]
    [InlineData("table")]
    [InlineData("json")]
    public async Task A_trace_starts_with_the_initial_state(string format)
    {
        var ended = await ConsoleRun.RunAsync("model-check", CasePath("overflow"), "-o", format);

        Assert.Contains("initial state", ended.Expect(ExitCode.LimitViolated).Out, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("overflow", "", ExitCode.LimitViolated, "fail", "capped: BROKEN in 11")]
    [InlineData("rounding-18-decimals", "", ExitCode.LimitViolated, "fail", "worth: BROKEN in 2")]
    [InlineData("rounding-18-decimals", "UP=1", ExitCode.Ok, "pass", "worth: holds in 0")]
    [InlineData("index-write", "", ExitCode.LimitViolated, "fail", "untouched: not proven in 0, index: BROKEN in 3")]
    [InlineData(
        "vacuous", "", ExitCode.Open, "open",
        "served: not tested in 0, ask: not tested in 0, pay: not tested in 0")]
    public async Task A_case_has_the_same_result_in_both_formats(
        string name, string constant, int exit, string verdict, string rules)
    {
        string[] command = ["model-check", CasePath(name), .. constant.Length == 0 ? [] : new[] { "--set", constant }];

        var json = (await ConsoleRun.RunAsync([.. command, "-o", "json"])).Expect(exit).Out;
        var table = (await ConsoleRun.RunAsync(command)).Expect(exit);

        using var document = JsonDocument.Parse(json);
        var results = document.RootElement.GetProperty("models")[0].GetProperty("rules").EnumerateArray()
            .Select(rule => $"{rule.GetProperty("name")}: {rule.GetProperty("outcome")} "
                + $"in {rule.GetProperty("trace").GetArrayLength()}");
        Assert.Equal(rules, string.Join(", ", results));
        Assert.Equal(verdict, document.RootElement.GetProperty("verdict").GetString());
        Assert.Equal($"Verdict: {verdict.Replace('-', ' ')}", table.OutLines[^1]);
    }

    [Theory]
    [InlineData("expansion", "too large")]
    [InlineData("false-symmetry", "cannot be verified")]
    [InlineData("index-read", "debt[3] does not exist")]
    public async Task An_invalid_case_is_rejected_with_one_message(string name, string reason)
    {
        var ended = (await ConsoleRun.RunAsync("model-check", CasePath(name))).Expect(ExitCode.Usage);

        Assert.Contains(reason, Assert.Single(ended.ErrorMessages), StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task An_endless_device_is_rejected()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs /dev/zero");
        (await ConsoleRun.RunAsync("model-check", "/dev/zero")).Expect(ExitCode.Usage);
    }

    [Fact]
    public async Task A_sweep_shows_the_findings_of_each_combination_and_exits_with_the_worst_verdict()
    {
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["sweep.yaml"], """
            constants: {N: 1}
            sweep: {N: [2, 1, 0]}
            variables: {x: 0..1}
            actions: {up: x < N -> x = x + 1}
            invariants: {small: x <= 1}
            """);

        var rows = (await ConsoleRun.RunAsync("model-check", folder["sweep.yaml"])).Expect(ExitCode.LimitViolated)
            .OutLines[^4..^1];

        Assert.Contains("error range", rows[0], StringComparison.Ordinal);
        Assert.Contains("holds", rows[1], StringComparison.Ordinal);
        Assert.Contains("action up", rows[2], StringComparison.Ordinal);
    }

    private static string CasePath(string name) => Repository.Path("tests", "cases", "models", $"{name}.yaml");
}
