using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>Tests of the verdicts that the outputs show for the campaigns in <c>tests/cases/shown</c>.</summary>
public sealed class ShownVerdictTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private string Run => _folder["shown"];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("control-checked", 0, "checked")]
    [InlineData("control-recommended", 99, "checked breach")]
    [InlineData("refused-cell", 98, "hidden-loss")]
    [InlineData("unchecked-option", 0, "checked not-checked not-checked")]
    public async Task Every_output_shows_a_pass_only_for_a_checked_configuration(string name, int exit, string reasons)
    {
        (await RunAsync(name)).Expect(exit);

        Assert.Equal(reasons.Split(' '), await VerdictOutputs.AssertAgreementAsync(Run));
        var record = FolderRecord.Open(Run, BuiltInComponents.Catalog);
        var compared = await ComparedRun.ReadAsync(record, takesChoice: true);
        var badge = BadgeView.FromReason(reasons == "hidden-loss" ? StatusReason.HiddenLoss : StatusReason.Checked);
        Assert.Equal(badge, compared.Verdict);
        var word = reasons == "hidden-loss" ? "open (hidden loss)" : "pass";
        Assert.Equal([word], compared.Limits.Select(limit => limit.VerdictText.Text).Distinct());
    }

    [Fact]
    public async Task The_details_count_unchecked_configurations_separately()
    {
        var screen = await RunAsync("unchecked-option");

        var details = await ConsoleRun.RunAsync("show", Run, "--details");
        Assert.DoesNotContain("holds so far", screen.Out, StringComparison.Ordinal);
        Assert.Contains("Pass: 1. Hold so far: 2.", details.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("interrupted", 0, "unfinished")]
    [InlineData("completed", 1, "disputed")]
    public async Task No_configuration_passes_in_a_provisional_run(string state, long disputedCells, string reason)
    {
        await RunAsync("unchecked-option");
        using (var folder = await RunFolder.OpenAsync(Run, BuiltInComponents.Catalog, repair: true))
        {
            folder.End(state, seconds: 1, disputedCells);
        }

        var reasons = await VerdictOutputs.AssertAgreementAsync(Run);

        Assert.Equal([reason, reason, reason], reasons);
        Assert.DoesNotMatch("(?m) pass$", (await ConsoleRun.RunAsync("show", Run, "--details")).Out);
    }

    private Task<CliResult> RunAsync(string name) => ConsoleRun.RunAsync(
        "run", Repository.Path("tests", "cases", "shown", name + ".yaml"), "--runs", _folder.Path, "--id", "shown");
}
