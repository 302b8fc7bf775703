using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Analysis.Attribution;

[Trait("Covers", "EveryKind")]
public class FeedbackAttributionTests
{
    private const long HighDebtCell = 1;

    [Fact]
    public void Forced_sales_add_nothing_if_the_market_price_does_not_follow_them()
    {
        var loop = Attribute("loop-calm");
        Assert.InRange(loop.Gain, -0.1, 0.1);
        Assert.Equal((0, 0, false), (loop.BadDebt.WithImpact, loop.BadDebt.WithoutImpact, loop.IsMaterial));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void In_a_thin_market_most_liquidations_are_caused_by_earlier_ones()
    {
        var loop = Attribute("loop-thin");
        Assert.InRange(loop.Gain, 2, 6);
        Assert.InRange(loop.BadDebt.WithImpact, 4e6, 7e6);
        Assert.Equal((0, true), (loop.BadDebt.WithoutImpact, loop.IsMaterial));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Feedback_is_attributed_for_the_cells_that_a_report_compares()
    {
        var outcome = CampaignRuns.RunAllCells(TestCampaigns.Parse(TestCampaigns.ReadCase("loop-thin")));
        var cells = DiagnosticReruns.SelectFeedbackCells(outcome.Campaign, outcome.Frontier);
        Assert.Equal([0, HighDebtCell], cells);
        var runner = new LocalCaseRunner(outcome.Campaign, new ParallelOptions());
        var (series, loops, _, _) = DiagnosticReruns.Run(outcome.Campaign, outcome.Frontier, runner);
        Assert.Equal([0], series.Select(s => s.Cell).Distinct());
        Assert.Equal([(0, false), (HighDebtCell, true)], loops.Select(l => (l.Cell, l.IsMaterial)));
        Assert.NotEmpty(FeedbackText.GetRows(new ReportData(outcome with { Feedback = loops })));
    }

    [Fact]
    public void Sales_without_price_impact_are_filled_at_the_market_price()
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase("loop-thin"));
        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign, withoutFeedback: true), HighDebtCell);
        double Mean(string measure) => values[campaign.IndexOfMeasure(measure)].Average();
        Assert.True(Mean("vaults.liquidated") > 1e6);
        Assert.Equal(0, Mean("router.backlog"), 1e-6);
        Assert.InRange(Mean("vaults.keeperProfit") / Mean("vaults.bonusPaid"), 0.5, 1);
    }

    [Fact]
    public void Every_loop_names_measures_of_its_own_kind()
    {
        var loops = BuiltInComponents.Catalog.Components.Values
            .SelectMany(k => k.Ports.Where(p => p.FeedbackLoop is not null).Select(p => (Kind: k, Port: p))).ToList();
        Assert.NotEmpty(loops);
        foreach (var (kind, port) in loops)
        {
            var (forcedSales, loss) = port.FeedbackLoop!.Value;
            Assert.Equal(LaneKind.Push, port.Kind);
            Assert.Equal(Aggregation.Total, kind.FindPort(forcedSales)!.Aggregation);
            Assert.Equal(Aggregation.Final, kind.FindPort(loss)!.Aggregation);
        }
    }

    private static FeedbackAttribution Attribute(string name)
    {
        var campaign = TestCampaigns.Parse(TestCampaigns.ReadCase(name));
        var withImpact = PathTrace.ComputeValues(new ScenarioPlan(campaign), HighDebtCell);
        var withoutImpact = PathTrace.ComputeValues(new ScenarioPlan(campaign, withoutFeedback: true), HighDebtCell);
        return Assert.Single(FeedbackAttribution.Compute(campaign, HighDebtCell, withImpact, withoutImpact));
    }
}
