using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Tests how reports present the presets and the current configuration.</summary>
public class PresetReportTests
{
    // The cells of SampleOutcome.WithPresets. The preset "known" is on the grid, and the preset "between" is not.
    private const int KnownPreset = 9;
    private const int BetweenPreset = 54;
    private const int CurrentCell = 55;

    private static readonly RunOutcome Outcome = SampleOutcome.WithPresets();

    [Fact]
    public void Presets_do_not_affect_sensitivities()
    {
        var withoutPresets = new ReportData(SampleOutcome.TwoAxes());
        var withPresets = new ReportData(Outcome);
        Assert.All(withPresets.Frontier.Effects, e => Assert.True(e!.IsExact));
        Assert.Equal(
            ChartJson.Serialise(withoutPresets.Frontier.Effects), ChartJson.Serialise(withPresets.Frontier.Effects));
    }

    [Fact]
    public void The_named_cells_are_the_current_configuration_and_the_presets()
    {
        var data = new ReportData(Outcome);
        Assert.Equal([CurrentCell, KnownPreset, BetweenPreset], data.NamedCells.Select(c => c.Index));
    }

    [Fact]
    public void Parameter_steps_lead_only_to_swept_cells() => Assert.All(
        Outcome.Frontier.Recommendation!.Steps, r => Assert.True(r.Neighbour is not { IsSwept: false }));

    [Theory]
    [InlineData("html")]
    [InlineData("md")]
    [InlineData("csv")]
    [InlineData("json")]
    public void Every_format_names_the_presets_and_the_current_configuration(string format)
    {
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find(format), Outcome));
        Assert.All(["preset known", "preset between", "current"], name =>
            Assert.Contains(name, text, StringComparison.Ordinal));
    }
}
