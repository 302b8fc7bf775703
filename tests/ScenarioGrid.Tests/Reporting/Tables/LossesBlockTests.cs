using System.Text;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Tests.Reporting.Tables;

[Trait("Run", "Nightly")]
public class LossesBlockTests
{
    private const string Limit = "limits: [lend-0-0.badDebt.p50 < 1B USD]\n";

    private static readonly Dictionary<string, double> Theft = new()
    {
        ["bridge.stolen"] = 100e6,
        ["lend-0-0.badDebt"] = 20e6,
        ["lend-0-0.liquidated"] = 500e6,
        ["lend-1-0.badDebt"] = 45e6,
        ["lend-1-0.peakBadDebt"] = 50e6,
        ["sale.lenderLoss"] = 60e6,
        ["sale.liquidityLoss"] = 10e6,
        ["sale.holderLoss"] = 30e6,
    };

    [Fact]
    public void Instances_are_ranked_and_only_losses_of_one_type_are_added()
    {
        var losses = GetLosses(Create(Limit, Theft));

        string[] expected =
        [
            "bridge|chain-0|value stolen|$100M|$100M",
            "lend-1-0|chain-1|bad debt|$45M|$45M",
            "lend-0-0|chain-0|bad debt|$20M|$20M",
        ];
        Assert.Equal(expected, GetRows(losses));
        Assert.Matches(" \\$100M.* \\$65M", losses.Notes[0].Text);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("md")]
    [InlineData("html")]
    public void A_report_has_the_ranking_but_no_grand_total(string format)
    {
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find(format), Create(Limit, Theft)));

        Assert.Matches(@"(?s)Lenders to the thief.*60M.*Token holders.*30M.*Buyers of stolen tokens.*10M", text);
        Assert.Matches(@"(?s)Losses by instance.*lend-1-0.*\$65M", text);
        Assert.DoesNotMatch(@"165M\sUSD", text);
    }

    [Fact]
    public void The_json_report_ranks_the_losses_with_their_chains()
    {
        var report = JsonNode.Parse(Samples.Bytes(ReportFormats.Find("json"), Create(Limit, Theft)))!;

        Assert.Equal(
            ["bridge chain-0 100000000", "lend-1-0 chain-1 45000000", "lend-0-0 chain-0 20000000"],
            report["losses"]!.AsArray().Select(loss => $"{loss!["instance"]} {loss["chain"]} {loss["mean"]}"));
    }

    [Fact]
    public void A_single_losing_instance_is_listed()
    {
        Dictionary<string, double> amounts = new() { ["lend-0-0.badDebt"] = 1e6, ["lend-1-0.badDebt"] = 1e-6 };

        Assert.Single(GetRows(GetLosses(Create(Limit, amounts))));
    }

    [Fact]
    public void The_victims_of_a_theft_are_named_even_if_no_lender_has_bad_debt_yet()
    {
        var outcome = Create($"{Limit}store: []", new Dictionary<string, double> { ["sale.lenderLoss"] = 7e6 });

        Assert.Contains(new VictimLoss("Lenders to the thief", 7e6), Assert.Single(outcome.Summarise().Thefts).Victims);
    }

    [Fact]
    public void A_loss_that_a_proposal_creates_leads_its_post()
    {
        const string Proposal = "current: {bridge.threshold: 1}\npresets: {proposal: {bridge.threshold: 2}}\n";
        var outcome = Create(Limit + Proposal, Theft, new() { ["lend-1-3.badDebt"] = 200e6 });
        var losses = GetLosses(outcome);

        Assert.Equal("lend-1-3|chain-1|bad debt|$0|$200M", GetRows(losses).First());
        Summaries.AssertFits(outcome);
    }

    [Fact]
    public void A_substitute_is_no_part_of_the_base_case()
    {
        var file = SampleSystem.Write(chains: 1)
            .Replace("uncertainties: {}", "uncertainties: {lend-0-1: [lend-0-2]}", StringComparison.Ordinal);
        var campaign = TestCampaigns.Parse(file + Limit);

        var names = InstanceLoss.FindBearers(new(campaign), cell: 0).Select(index => campaign.Instances[index].Name);

        Assert.Equal(["lend-0-2", "sale"], campaign.Instances.Select(spec => spec.Name).Except(names).Order());
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_memo_on_400_instances_with_a_limit_on_each_lender_fits_one_screen()
    {
        var amounts = Enumerable.Range(0, 48).ToDictionary(i => $"lend-{i / 4}-{i % 4}.badDebt", i => (i + 1) * 1e6);
        const string Limits = "limits: [lend-*.badDebt.p50 < 30.5M USD]\nstore: []";
        var outcome = CreateFromFile(SampleSystem.Write(chains: 12) + Limits, amounts);
        var losses = GetLosses(outcome);

        Summaries.AssertFits(outcome);
        Assert.Equal(400, outcome.Campaign.Instances.Count);
        Assert.Equal(48, GetRows(losses).Count());
        Assert.Matches("lend-11-3.*\n.*lend-11-2(?s:.*)more rows", outcome.Print());
    }

    private static TextBlock GetLosses(RunOutcome outcome) =>
        new EvidenceBlocks(new ReportData(outcome)).Exposure(outcome.Summarise())
            .Single(block => block.Id == "losses");

    private static IEnumerable<string> GetRows(TextBlock block) =>
        block.Tables[0].Rows.Select(row => string.Join('|', row.Values.Select(value => value.Text)));

    private static RunOutcome Create(string sections, params Dictionary<string, double>[] cells) =>
        CreateFromFile(SampleSystem.Write(chains: 2) + sections, cells);

    /// <summary>Returns a run in which every statistic of a measure has the given amount.</summary>
    private static RunOutcome CreateFromFile(string file, params Dictionary<string, double>[] cells)
    {
        var campaign = TestCampaigns.Parse(file);
        CellResult CreateResult(Dictionary<string, double> amounts, int cell)
        {
            var values = campaign.Measures.Select(m => Estimate.Exact(amounts.GetValueOrDefault(m.Name), 16));
            return new CellResult(cell, [.. values.SelectMany(value => campaign.Statistics.Select(_ => value))], null);
        }

        return SampleAssessment.CreateOutcome(campaign, [.. cells.Select(CreateResult)]);
    }
}
