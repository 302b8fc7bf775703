using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Formatting;

public class TextLayoutTests
{
    [Fact]
    public void A_line_does_not_break_between_a_figure_and_its_unit() => Assert.Equal(
        ["the limit is", "< 8M USD or", "5 %"],
        ToPlain(new TextLayout(14).LayOutParagraph("", "the limit is < 8M USD or 5 %")));

    [Fact]
    public void A_paragraph_keeps_its_line_feeds_and_spacing() => Assert.Equal(
        ["- x  = 1", "    y = 2"], ToPlain(new TextLayout(20).LayOutParagraph("- ", "x  = 1\n  y = 2")));

    [Fact]
    public void A_style_continues_on_the_next_line()
    {
        var lines = new TextLayout(10).LayOutParagraph("", StyledText.Red("the cell failed") + " now");

        Assert.Equal([("failed", TextStyle.Red), (" now", TextStyle.Plain)], lines.Last().Segments);
    }

    [Fact]
    public void A_table_without_rows_has_its_headings() =>
        Assert.Equal(["A  B"], ToPlain(new TextLayout(80).LayOutTable(TextTable.FromValues(["A", "B"], []))));

    [Fact]
    public void An_unlimited_width_gives_one_line_per_row()
    {
        var text = new string('x', 500);
        var table = TextTable.FromValues(["A", "B"], [["", $"{text}\n{text}"], ["", ""]]);

        Assert.Equal(["A  B", $"   {text} {text}", ""], ToPlain(new TextLayout(int.MaxValue).LayOutTable(table)));
    }

    [Fact]
    public void A_table_loses_no_character_at_any_width()
    {
        var table = TextTable.FromValues(["key", "", "amount", "text"], [["a", "", "777 USD", "x7777777777 77 77777"]]);

        Assert.All(Enumerable.Range(1, 50), width =>
            Assert.Equal(20, string.Concat(new TextLayout(width).LayOutTable(table)).Count(c => c == '7')));
    }

    private static IEnumerable<string> ToPlain(IEnumerable<StyledText> lines) => lines.Select(line => line.ToString());
}
