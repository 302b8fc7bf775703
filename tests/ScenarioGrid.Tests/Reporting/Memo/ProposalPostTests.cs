using System.Text;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.DecisionCharts;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting.Memo;

public class ProposalPostTests
{
    [Theory]
    [InlineData("rsETH.supplyCap", "480000", "530000", "fall of rsETH", "89.7M USD in dollars", "1 % in mode rseth")]
    [InlineData("WETH.ltv", "80.5 %", "0 %", "fall of WETH", "| WETH LTV | 80.5 % | 0 % |")]
    [InlineData("WETH.rateKink", "92 %", "94 %", "borrow rate", "run on deposits")]
    [InlineData(
        "LINK.supplyCap", "0", "1000000", "fall of LINK", "| 0 LINK | 1,000,000 LINK |\n| LINK LTV | n/a | 50 % |",
        "threshold | n/a | 60 %", "bonus | n/a | 8 %", "Not tested: Manipulation of the price of LINK")]
    public void A_post_has_at_most_600_words_and_the_chart_for_its_type_of_change(
        string term, string current, string proposed, string chart, params string[] contents)
    {
        var data = Run(term, current, proposed);
        using var stream = new MemoryStream();

        new MarkdownReport().Write(data, stream);

        var post = Encoding.UTF8.GetString(stream.ToArray()).Split("<details>")[0];
        var words = post.Split('\n').Where(line => !line.StartsWith('|')).SelectMany(Prose.GetWords);
        Assert.InRange(words.Count(word => word.Any(char.IsLetterOrDigit)), 50, 600);
        Assert.Matches($"^## .*: {term.Split('.')[0]} ", post);
        Assert.All(contents, content => Assert.Contains(content, post, StringComparison.Ordinal));
        Assert.DoesNotMatch(@"\bkeep\b|1/yr|merged|(?s:liquidatable at once.*liquidatable at once)", post);
        Assert.Contains(chart, DecisionChart.Create(data).Title, StringComparison.Ordinal);
        MemoLimits.AssertMet(data.Outcome);
    }

    [Fact]
    public void A_sweep_shows_every_cap_in_the_terminal_and_the_depth_of_the_venue()
    {
        var data = Run(
            "rsETH.supplyCap", "480000", "530000", "sweep={lending.assets.rsETH.supplyCap: [1000000, 9000000]}",
            "limits=[lending.badDebt.p50 < 60M USD, lending.openCredit.rsETH < 200M USD]");

        var memo = DecisionMemo.Create(data);

        var lines = MemoLimits.GetSummary(memo);
        Assert.All(["480,000", "530,000", "1,000,000", "9,000,000"], cap =>
            Assert.Contains(lines, line => line.StartsWith($"{cap} rsETH", StringComparison.Ordinal)));
        Assert.Equal("fail", memo.Screen.Options!.Rows[^1].Verdict.Text);
        Assert.DoesNotContain(memo.Impact.Notes, note => note.Text.Contains("Open credit", StringComparison.Ordinal));
        Assert.Equal("6M USD", memo.ExactFigures.Single(b => b.Id == "liquidity").Tables[0].Rows[0].Values[1].Text);
        Assert.EndsWith("by rsETH supply cap", DecisionChart.Create(data).Title, StringComparison.Ordinal);
        MemoLimits.AssertMet(data.Outcome);
    }

    [Fact]
    public void A_post_states_that_there_is_no_cap_and_leaves_the_risks_of_other_assets_to_the_appendix()
    {
        var memo = DecisionMemo.Create(Run("WETH.ltv", "80.5 %", "0 %", "lending.assets.WETH.supplyCap=none"));

        Assert.Contains("no cap to fill", memo.Impact.Notes[0].Text, StringComparison.Ordinal);
        Assert.Contains(memo.Appendix, text => text.StartsWith("Peg failure", StringComparison.Ordinal));
        Assert.DoesNotContain(memo.Caveats, note => note.Text.Contains("oracle price", StringComparison.Ordinal));
    }

    [Fact]
    public void A_post_keeps_every_statement_and_has_advice_only_in_its_appendix()
    {
        const string Statement = "Supply of WETH is unchanged.";
        var memo = DecisionMemo.Create(Run("WETH.ltv", "80.5 %", "0 %", "draft=true"));
        var draft = Assert.Single(memo.Verdict.Concat(memo.Effects).Concat(memo.Caveats),
            note => note.Advice.Contains("draft: true", StringComparison.Ordinal));

        var post = (memo with { Effects = [.. memo.Effects, Statement] }).MoveAdviceToAppendix();

        Note[] body = [.. post.Verdict, .. post.Effects, .. post.Caveats];
        Assert.All(body, note => Assert.Empty(note.Advice));
        Assert.Contains(new Note(Statement), body);
        Assert.Contains(new Note(draft.Text), body);
        Assert.Contains(draft.ToString(), post.Appendix);
    }

    [Fact]
    public void The_values_of_a_setting_have_one_unit_and_all_their_digits()
    {
        var axes = TestCampaigns.Parse(TestCampaigns.ReadCase("proposals/capo")).Sweep.Axes;

        var texts = axes.SelectMany(axis => new[] { axis.Bounds.Low, axis.Bounds.High }
            .Select(value => ConfigurationText.FormatValue(axis, value)));

        Assert.Equal(["1.150486", "1.227132", "24 days", "467 days", "11.17 %/yr", "50 %/yr"], texts);
    }

    private static ReportData Run(string term, string current, string proposed, params string[] others)
    {
        var key = $"lending.assets.{term}";
        string[] overrides = [$"current={{{key}: {current}}}", $"presets={{proposal: {{{key}: {proposed}}}}}"];
        var file = Path.Combine(ChangeSummaryTests.Folder, "campaign.yaml");
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, [.. overrides, .. others]);
        return new ReportData(CampaignRuns.RunAllCells(campaign));
    }
}
