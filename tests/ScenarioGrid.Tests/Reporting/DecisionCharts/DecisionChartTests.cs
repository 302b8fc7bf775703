using System.Xml.Linq;
using OfficeIMO.Drawing;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.DecisionCharts;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.DecisionCharts;

public class DecisionChartTests
{
    public static TheoryData<string> Outcomes { get; } = [.. Samples.All.Keys];

    [Theory]
    [MemberData(nameof(Outcomes))]
    public void Texts_stay_inside_the_chart_and_do_not_overlap(string outcome)
    {
        var picture = Draw(Samples.All[outcome]());
        var captions = picture.Shapes.OfType<Caption>().Where(caption => caption.Text.Length > 0).ToList();
        Assert.All(captions, caption => Assert.InRange(caption.Left, 0, Picture.Width - caption.Width));
        Assert.All(captions, caption => Assert.InRange(caption.Baseline, caption.Size, picture.Height));
        var overlaps =
            from a in captions
            from b in captions
            where a != b && a.Left < b.Left + b.Width && b.Left < a.Left + a.Width
            where a.Baseline <= b.Baseline && b.Baseline - a.Baseline < b.Size - 1
            select $"{a.Text} / {b.Text}";
        Assert.Empty(overlaps);
    }

    [Fact]
    public void The_grid_marks_a_current_configuration_outside_the_sweep_and_names_every_verdict()
    {
        var picture = Draw(SampleOutcome.WithPresets());
        var texts = ListTexts(picture);
        Assert.Single(texts, "current");
        Assert.Single(texts, "recommended");
        Assert.Contains("95 %", texts);
        int CountSquares(Paint paint) => picture.Shapes.Count(shape => shape is Box && shape.Paint == paint);

        // Only the recommended configuration is checked.
        Assert.Equal(1, CountSquares(Paint.GoodArea));
        Assert.Single(texts, "pass");
        Assert.Contains("open#", texts);
        Assert.Equal(CountSquares(Paint.BadArea), texts.Count(text => text.TrimEnd('\u2020') == "fail"));
    }

    [Fact]
    public void One_setting_has_a_bar_per_value_that_ends_on_the_right_side_of_the_limit()
    {
        var outcome = SampleOutcome.OneAxis();
        var boxes = Draw(outcome).Shapes.OfType<Box>().ToList();
        var limit = boxes[^1].Left;
        var bars = boxes.Where(box => box.Paint.Name.EndsWith("-area", StringComparison.Ordinal));
        Assert.Equal(
            outcome.Frontier.Cells.Select(cell => cell.Limits[0].Margin > 0),
            bars.Select(bar => bar.Left + bar.Width < limit));
    }

    [Fact]
    public void Nothing_is_labelled_recommended_if_nothing_passes()
    {
        var texts = ListTexts(Draw(SampleOutcome.FailingWithoutErrors()));
        Assert.DoesNotContain("recommended", texts);
        Assert.Contains("closest", texts);
    }

    [Fact]
    public void A_configuration_with_an_error_has_no_figure() =>
        Assert.Contains("no result", ListTexts(Draw(SampleOutcome.Failing())));

    [Fact]
    public void A_configuration_that_a_tactic_breaks_is_not_shown_as_a_pass()
    {
        var outcome = SampleOutcome.OneAxis();
        var cell = outcome.Frontier.Recommendation!.Cell.Index;
        var attack = new AttackCaseResult(cell, "vaults", null, [], [], Estimate.Exact(1, 8), Verdict.Fail);
        var evidence = outcome.Evidence with { AttackCases = [attack] };
        var frontier = Frontier.Compute(outcome.Campaign, outcome.Grid, outcome.Results, evidence);
        Assert.Single(ListTexts(Draw((outcome with { Frontier = frontier }).Reassess())), "fail\u00a7");
    }

    [Fact]
    public void More_settings_are_compared_by_stress_case_with_failures_first()
    {
        var outcome = SampleOutcome.AddStressCases(SampleOutcome.FourAxes(), ("mild", 0.2), ("severe", -0.4));
        string[] expected = ["Base case", "pass", "Severe", "fail", "Mild", "pass"];
        Assert.Equal(expected, ListTexts(Draw(outcome)).Where(expected.Contains));
    }

    [Fact]
    public void Identical_bars_are_drawn_once()
    {
        var picture = new Picture("Title");
        var bar = new Bar("current", Estimate.Exact(1e6, 8), new VerdictLabel(Verdict.Pass));
        var group = new BarGroup("A", [bar, bar with { Role = "proposed" }]);
        var figure = DecidingFigure.Choose(new ReportData(SampleOutcome.TwoAxes()));

        BarChart.Add(picture, figure, [group, group with { Label = "B" }]);

        Assert.Equal("A and B, current and proposed, 1M USD, pass.", picture.Description);
    }

    [Fact]
    public void Costs_are_shown_by_cause_below_their_total()
    {
        var outcome = SampleOutcome.FourAxes();
        var picture = Draw(outcome with { Campaign = outcome.Campaign with { Costs = [0, 1] } });
        var total = outcome.Campaign.Measures[2].Port.DisplayName;
        Assert.Equal("Mean cost by cause", picture.Title);
        Assert.Equal(3, ListTexts(picture).Count(text => text == "recommended"));
        Assert.Contains($"intervals. {total}", picture.Description, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData(1_964_321, "1.96M USD")]
    [InlineData(2_499_900, "2.4999M USD")]
    [InlineData(2_500_400, "2.5004M USD")]
    public void A_figure_is_not_rounded_onto_its_limit(double value, string expected) =>
        Assert.Equal(expected, DecidingFigure.Choose(new ReportData(SampleOutcome.TwoAxes())).Format(value));

    [Fact]
    public void Names_cannot_inject_markup_or_control_characters()
    {
        var svg = SvgWriter.Write(Draw(SampleOutcome.Hostile("<script>\u202e\u0001\ud800")));
        var elements = XDocument.Parse(svg).Descendants().Select(element => element.Name.LocalName);
        Assert.Equal(["svg", "title", "desc", "rect", "text"], elements.Distinct());
        Assert.DoesNotContain('\u202e', svg);
    }

    [Fact]
    public void The_png_image_has_the_boxes_and_the_text_of_the_picture()
    {
        var picture = new Picture("Title") { Bottom = 60 };
        picture.Add(new Box(100, 40, 20, 10, Paint.Bad));
        Assert.True(OfficePngReader.TryDecode(PngWriter.Write(picture), out var image));
        Assert.Equal((1360, 140), (image!.Width, image.Height));
        Assert.Equal(OfficeColor.FromRgb(0xb4, 0x23, 0x18), image.GetPixel(200, 80));
        Assert.Equal(OfficeColor.White, image.GetPixel(240, 80));

        // The title starts at the margin, and ends where the font's widths predict.
        var inked = Enumerable.Range(0, 200)
            .Where(x => Enumerable.Range(0, 70).Any(y => image.GetPixel(x, y).R < 128)).ToList();
        Assert.InRange(inked[0], 20, 23);
        Assert.InRange(20 + 2 * picture.Shapes.OfType<Caption>().First().Width - inked[^1], 0, 4);
    }

    [Fact]
    public void A_fault_in_the_chart_gives_a_warning_and_removes_the_old_image()
    {
        var folder = Directory.CreateTempSubdirectory();
        File.WriteAllText(Path.Combine(folder.FullName, "chart.png"), "old");

        var data = new ReportData(SampleOutcome.NothingSwept());
        var warning = RunWriter.WriteIllustration(folder.FullName, new FaultyFormat(), data);

        Assert.Equal("chart.png: The chart could not be drawn: no font", warning);
        Assert.Empty(folder.GetFiles());
        folder.Delete();
    }

    private static Picture Draw(RunOutcome outcome) => DecisionChart.Create(new ReportData(outcome));

    private static List<string> ListTexts(Picture picture) =>
        [.. picture.Shapes.OfType<Caption>().Select(caption => caption.Text)];

    private sealed class FaultyFormat : ReportFormat
    {
        public override string FileName => "chart.png";

        public override void Write(ReportData data, Stream to) => throw new InvalidDataException("no font");
    }
}
