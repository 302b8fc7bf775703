using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Html;

[Trait("Run", "Nightly")]
public partial class HtmlReportTests
{
    public static TheoryData<string> Outcomes { get; } = [.. Samples.All.Keys];

    [Theory]
    [MemberData(nameof(Outcomes))]
    public void The_page_is_well_formed_and_every_link_has_a_target(string outcome)
    {
        var page = Page(Samples.All[outcome]());
        var document = Parsed(page);
        var ids = document.Descendants().Select(e => (string?)e.Attribute("id")).Where(i => i is not null).ToList();
        Assert.Equal(ids.Distinct(), ids);
        var targets = document.Descendants("a").Select(a => ((string)a.Attribute("href")!).TrimStart('#'));
        Assert.Empty(targets.Except(ids));
    }

    [Fact]
    public void The_summary_comes_first_and_every_other_section_is_folded()
    {
        string[] known = ["summary", "configurations", "exposure", "over-time", "checks", "inputs", "reproduce"];

        var sections = Parsed(Page(SampleOutcome.WithPresets())).Descendants("main").Elements("section").ToList();

        var ids = sections.ConvertAll(section => section.Attribute("id")!.Value);
        Assert.Equal(known.Where(id => id != "exposure" || ids.Contains(id)), ids);
        Assert.All(sections.Skip(1), section => Assert.Null(section.Element("details")!.Attribute("open")));
    }

    [Theory]
    [MemberData(nameof(Outcomes))]
    public void The_page_contains_every_finding(string name)
    {
        var outcome = Samples.All[name]();

        var text = Parsed(Page(outcome)).Root!.Value;

        var findings = new ReportData(outcome).Summarise().Findings;
        Assert.All(findings, finding => Assert.Contains(finding.ToString(), text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("two-axes", false)]
    [InlineData("four-axes", true)]
    public void Parallel_coordinates_and_sensitivity_need_three_parameters(string outcome, bool areShown)
    {
        var charts = Parsed(Page(Samples.All[outcome]())).Descendants().Attributes("data-chart").Select(id => id.Value);

        Assert.Equal(areShown, charts.Contains("parallel"));
        Assert.Equal(areShown, charts.Contains("sensitivity"));
    }

    [Fact]
    public void Every_parameter_has_an_origin()
    {
        var tables = Parsed(Page(SampleOutcome.TwoAxes())).Descendants("table")
            .Where(table => table.Descendants("th").Take(3).Select(th => th.Value).SequenceEqual(
                ["Parameter", "Value", "Origin"]));
        var rows = tables.SelectMany(table => table.Element("tbody")!.Elements())
            .ToLookup(row => row.Elements().First().Value, row => row.Elements().ElementAt(2).Value);
        Assert.Equal(["your file"], rows["window"]);
        Assert.Equal(["assumed"], rows["keeperCapital"]);
    }

    [Fact]
    public void The_policy_allows_only_the_embedded_scripts_and_style_sheet()
    {
        var page = Page(SampleOutcome.TwoAxes());
        var policy = PolicyText().Match(page).Groups[1].Value.Replace("&#39;", "'", StringComparison.Ordinal);
        var scripts = ScriptBody().Matches(page).Where(m => m.Groups[1].Value == "<script>")
            .Select(m => Hash(m.Groups[2].Value));
        var style = Hash(StyleBody().Match(page).Groups[1].Value);
        Assert.Equal(
            $"default-src 'none'; script-src {string.Join(' ', scripts)}; style-src {style}; "
            + "img-src data:; base-uri 'none'; form-action 'none'",
            policy);
    }

    [Fact]
    public void The_page_has_no_external_resources_or_inline_handlers()
    {
        var markup = ScriptBody().Replace(Page(SampleOutcome.TwoAxes()), "");
        Assert.DoesNotMatch(ExternalResource(), markup);
        Assert.DoesNotMatch(InlineEventHandler(), markup);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("<img src=x onerror=alert(1)>")]
    [InlineData("</script><script>alert(1)</script>")]
    [InlineData("\" onmouseover=\"alert(1)")]
    [InlineData("]]><!-- &lt; {{x}} \u202e\u0001")]
    public void Names_are_html_encoded(string name)
    {
        var page = Page(SampleOutcome.Hostile(name));

        // The only scripts are the data of each chart, the chart library and report.js.
        Assert.Equal(2 + Parsed(page).Descendants("chart-figure").Count(), ScriptBody().Count(page));
        Assert.DoesNotContain("<img", ScriptBody().Replace(page, ""), StringComparison.Ordinal);
        Assert.DoesNotMatch(InlineEventHandler(), ScriptBody().Replace(page, ""));
        Assert.DoesNotContain('\u202e', page);
        var body = Parsed(page);
        var shown = new string([.. name.Select(c => c is '\u202e' or '\u0001' ? '\ufffd' : c)]);
        Assert.Equal(shown, body.Descendants("nav").Descendants("b").Single().Value);
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Outcomes))]
    public void Every_format_is_deterministic(string outcome)
    {
        foreach (var format in ReportFormats.All.Values)
        {
            Assert.Equal(Samples.Bytes(format, Samples.All[outcome]()), Samples.Bytes(format, Samples.All[outcome]()));
        }
    }

    [Fact]
    public void The_report_does_not_depend_on_the_current_culture()
    {
        var outcome = SampleOutcome.TwoAxes();
        var expected = Page(outcome);
        var original = CultureInfo.CurrentCulture;
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.NumberFormat.NumberGroupSeparator = ".";
        culture.NumberFormat.NumberDecimalSeparator = ",";
        CultureInfo.CurrentCulture = culture;
        try
        {
            Assert.Equal(expected, Page(outcome));
        }
        finally
        {
            CultureInfo.CurrentCulture = original;
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_large_run_is_sampled_and_the_report_notes_it()
    {
        var page = Page(SampleOutcome.Large());
        Assert.Contains("20 of 10,000 configurations", page, StringComparison.Ordinal);
        Assert.InRange(page.Length, 1_000_000, 2_000_000);
    }

    /// <summary>Parses the page as XML, without the document type and the content of scripts and styles.</summary>
    internal static XDocument Parsed(string page)
    {
        var markup = StyleBody().Replace(page["<!DOCTYPE html>".Length..], "<style></style>");
        markup = VoidElement().Replace(markup, "<$1/>");
        return XDocument.Parse(ScriptBody().Replace(markup, "$1</script>"));
    }

    internal static string Page(RunOutcome outcome) =>
        Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find("html"), outcome));

    private static string Hash(string text) =>
        $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'";

    [GeneratedRegex("(<script[^>]*>)(.*?)</script>", RegexOptions.Singleline)]
    private static partial Regex ScriptBody();

    [GeneratedRegex(@"<((?:meta|br|wbr)\b[^>]*?)/?>")]
    private static partial Regex VoidElement();

    [GeneratedRegex("<style>(.*?)</style>", RegexOptions.Singleline)]
    private static partial Regex StyleBody();

    [GeneratedRegex("Content-Security-Policy\" content=\"([^\"]*)\"")]
    private static partial Regex PolicyText();

    [GeneratedRegex("(src|href)=\"(?!#)|url\\(|@import", RegexOptions.IgnoreCase)]
    private static partial Regex ExternalResource();

    [GeneratedRegex("<[^>\"]*(\"[^\"]*\"[^>\"]*)*\\son[a-z]+=", RegexOptions.IgnoreCase)]
    private static partial Regex InlineEventHandler();
}
