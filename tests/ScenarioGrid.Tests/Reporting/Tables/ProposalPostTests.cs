using System.Text;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting.Tables;

public class ProposalPostTests
{
    [Theory]
    [InlineData("rsETH.supplyCap", "480000", "530000", "riskier loans", "1 % in mode rseth")]
    [InlineData("WETH.ltv", "80.5 %", "0 %", "| WETH LTV | 80.5 % | 0 % |")]
    [InlineData("WETH.rateKink", "92 %", "94 %", "run on deposits")]
    [InlineData(
        "LINK.supplyCap", "0", "1000000", "| 0 LINK | 1,000,000 LINK |\n| LINK LTV | n/a | 50 % |",
        "threshold | n/a | 60 %", "bonus | n/a | 8 %", "Manipulation of the price of LINK")]
    public void A_post_has_at_most_600_words_and_the_tables_for_its_type_of_change(
        string term, string current, string proposed, params string[] contents)
    {
        var data = Run(term, current, proposed);
        var post = Write(data)[0];
        var words = post.Split('\n').Where(line => !line.StartsWith('|')).SelectMany(Prose.GetWords);
        Assert.InRange(words.Count(word => word.Any(char.IsLetterOrDigit)), 50, 600);
        Assert.Matches($"^## .*: {term.Split('.')[0]} ", post);
        Assert.All(contents, content => Assert.Contains(content, post, StringComparison.Ordinal));
        Assert.DoesNotMatch(@"\bkeep\b|1/yr|merged|(?s:liquidatable at once.*liquidatable at once)", post);
        Summaries.AssertFits(data.Outcome);
    }

    [Fact]
    public void A_sweep_shows_every_cap_and_the_depth_of_the_venue()
    {
        var data = Run(
            "rsETH.supplyCap", "480000", "530000", "sweep={lending.assets.rsETH.supplyCap: [1000000, 9000000]}",
            "limits=[lending.badDebt.p50 < 60M USD, lending.openCredit.rsETH < 200M USD]");

        var rows = SummaryTables.Configurations(data.Summarise()).Tables[0].Rows;

        var statuses = rows.ToDictionary(row => row.Values[1].Text, row => row.Values[^1].Text);
        var liquidity = new EvidenceBlocks(data).Exposure(data.Summarise())
            .Single(block => block.Id == "liquidity");
        Assert.Equal((4, "fail"), (statuses.Count, statuses["9,000,000"]));
        Assert.Equal("$6M", liquidity.Tables[0].Rows[0].Values[1].Text);
        Summaries.AssertFits(data.Outcome);
    }

    [Fact]
    public void A_post_states_that_there_is_no_cap_and_leaves_the_risks_of_other_assets_to_the_appendix()
    {
        var data = Run("WETH.ltv", "80.5 %", "0 %", "lending.assets.WETH.supplyCap=none");

        var summary = data.Summarise();
        Assert.Contains("no cap to fill", Write(data)[0], StringComparison.Ordinal);
        Assert.Equal(FindingTopic.Background, Assert.Single(summary.Find("peg-failure")).Topic);
        Assert.All(
            summary.Find("oracle-ignores-market"), oracle => Assert.Equal(FindingTopic.Background, oracle.Topic));
    }

    [Fact]
    public void A_post_keeps_every_statement_and_has_advice_only_in_its_appendix()
    {
        var post = Write(Run("WETH.ltv", "80.5 %", "0 %", "draft=true"));

        Assert.Contains("is a draft", post[0], StringComparison.Ordinal);
        Assert.Equal([false, true], post.Select(part => part.Contains("draft: true", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_values_of_a_setting_have_one_unit_and_all_their_digits()
    {
        var axes = TestCampaigns.Parse(TestCampaigns.ReadCase("proposals/capo")).Sweep.Axes;

        var texts = axes.SelectMany(axis => new[] { axis.Bounds.Low, axis.Bounds.High }
            .Select(value => ConfigurationText.FormatValue(axis, value)));

        Assert.Equal(["1.150486", "1.227132", "24 days", "467 days", "11.17 %/yr", "50 %/yr"], texts);
    }

    /// <summary>Returns the body of the post and its appendix.</summary>
    private static string[] Write(ReportData data) =>
        Encoding.UTF8.GetString(Samples.Bytes(new MarkdownReport(), data.Outcome)).Split("<details>");

    private static ReportData Run(string term, string current, string proposed, params string[] others)
    {
        var key = $"lending.assets.{term}";
        string[] overrides = [$"current={{{key}: {current}}}", $"presets={{proposal: {{{key}: {proposed}}}}}"];
        var file = Path.Combine(ChangeSummaryTests.Folder, "campaign.yaml");
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, [.. overrides, .. others]);
        return new ReportData(CampaignRuns.RunAllCells(campaign));
    }
}
