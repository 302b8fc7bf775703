using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

public sealed class ConvergenceCommandTests : IDisposable
{
    private static readonly string CampaignFile = Repository.Path("tests", "cases", "long-tick.yaml");

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_command_names_its_step_and_exits_with_98_if_a_mean_differs()
    {
        var ended = await ConsoleRun.RunAsync("convergence", CampaignFile, "--step", "1h", "--all", "-o", "json");

        var check = JsonNode.Parse(ended.Expect(ExitCode.Undecided).Out)!["timeStepCheck"]!;
        var means = check["cases"]![0]!["means"]!.AsArray()
            .ToDictionary(mean => (string)mean!["measure"]!, mean => (bool)mean!["isMaterial"]!);
        Assert.Equal(3600, (double)check["fineTick"]!);
        Assert.True(means["eth.drawdown"]);
        Assert.False(means["eth.price"]);
    }

    [Theory]
    [InlineData("--step", "24h")]
    [InlineData("--step", "0s")]
    [InlineData("--cell", "1")]
    [InlineData("--paths", "4")]
    public async Task An_option_out_of_range_is_a_usage_error(string option, string value)
    {
        var ended = await ConsoleRun.RunAsync("convergence", CampaignFile, option, value);

        Assert.Contains(option, ended.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_run_whose_stored_check_is_damaged_is_checked_again()
    {
        var run = await ConsoleRun.RunAsync("run", CampaignFile, "--runs", _folder.Path, "--id", "a");
        run.Expect(ExitCode.Undecided);
        var before = await ConsoleRun.RunAsync("show", _folder["a"]);
        await File.WriteAllTextAsync(Path.Combine(_folder["a"], "decision.bin"), "damaged");

        var after = await ConsoleRun.RunAsync("show", _folder["a"]);

        Assert.Contains("scenario.tick: ", before.Out, StringComparison.Ordinal);
        Assert.Equal(before.Out, after.Out);
    }
}
