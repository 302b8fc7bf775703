using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public class BaseValueDefaultsTests
{
    private const string Sweep = "sweep: {vaults.liquidationThreshold: [70 %, 80 %]}";

    [Theory]
    [InlineData("", "", 0.83)]
    [InlineData(", liquidationThreshold: 80 %", Sweep, 0.8)]
    [InlineData("", Sweep + "\ncurrent: {vaults.liquidationThreshold: 81 %}", 0.81)]
    [InlineData(", bookThreshold: 85 %", Sweep + "\ncurrent: {vaults.liquidationThreshold: 81 %}", 0.85)]
    public void The_book_is_built_for_the_current_or_else_the_written_threshold(
        string parameters, string sections, double threshold)
    {
        var campaign = Load("cdp-lending" + parameters, sections);
        Assert.Equal(threshold, GetValue(campaign, "bookThreshold"));

        // Overrides and searches store a new text, from which a cluster must build the same book.
        var axis = Load("cdp-lending", Sweep).Sweep.Axes[0];
        var section = campaign.Current is null ? "" : "current.";
        Campaign[] changed =
        [
            Load("cdp-lending" + parameters, sections, $"{section}vaults.liquidationThreshold=60%"),
            campaign.WithOnlyVariants([[new AxisValue(axis, 0.65)]]).WithPaths(8),
        ];
        Assert.All(
            changed, other => Assert.Equal(threshold, GetValue(TestCampaigns.Parse(other.Text), "bookThreshold")));
    }

    [Theory]
    [InlineData("cdp-lending", "liquidationThreshold", "83 %, 70 %")]
    [InlineData("compound-lending, borrowFactor: 60 %", "liquidationThreshold", "89.5 %, 70 %")]
    [InlineData("maker-lending", "liquidationRatio", "1.5, 1.8")]
    [InlineData("liquity-lending", "minimumRatio", "1.1, 1.4")]
    public void A_sweep_changes_the_synthetic_book_only_if_borrowers_adapt(
        string lender, string parameter, string levels)
    {
        var sweep = $"sweep: {{vaults.{parameter}: [{levels}]}}";
        var unchanged = Load(lender, sweep);
        Assert.Empty(unchanged.Warnings);
        Assert.Equal(GetInitial(unchanged, 0, "collateral"), GetInitial(unchanged, 1, "collateral"));
        Assert.Equal(0, GetInitial(unchanged, 0, "liquidatableAtStart"));
        Assert.InRange(GetInitial(unchanged, 1, "liquidatableAtStart"), 10e6, 50e6);

        var adapted = Load(lender + ", borrowersAdapt: true", sweep);
        Assert.Equal(GetInitial(unchanged, 0, "collateral"), GetInitial(adapted, 0, "collateral"));
        Assert.True(GetInitial(adapted, 1, "collateral") > GetInitial(adapted, 0, "collateral"));
        Assert.Equal(0, GetInitial(adapted, 1, "liquidatableAtStart"));
    }

    [Theory]
    [InlineData("cdp-lending", "sweep: {vaults.liquidationThreshold: [80 %, 85 %]}", true)]
    [InlineData("cdp-lending", "presets: {high: {vaults.liquidationThreshold: 85 %}}", true)]
    [InlineData("cdp-lending", "uncertainties: {vaults.liquidationThreshold: [85 %]}", true)]
    [InlineData("cdp-lending", Sweep + "\ncurrent: {vaults.liquidationThreshold: 80 %}", false)]
    [InlineData("cdp-lending, borrowersAdapt: true", "sweep: {vaults.liquidationThreshold: [80 %, 85 %]}", false)]
    [InlineData("maker-lending",
        "sweep: {vaults.liquidationRatio: [1.3, 1.5], vaults.borrowersAdapt: [true, false]}", true)]
    [InlineData("liquity-lending", "sweep: {vaults.minimumRatio: [1.05, 1.1]}", true)]
    [InlineData("cdp-lending, policy: top-up, saleShare: 50 %", "", true)]
    public void More_room_for_a_fixed_book_or_an_unused_sale_share_causes_a_warning(
        string lender, string sections, bool warns) =>
        Assert.Equal(warns ? 1 : 0, Load(lender, sections).Warnings.Count(warning => warning.Code == "ASSUMPTION"));

    [Fact]
    public void An_override_that_raises_the_threshold_causes_a_warning() =>
        Assert.Equal(
            "ASSUMPTION", Assert.Single(Load("cdp-lending", "", "vaults.liquidationThreshold=90%").Warnings).Code);

    private static double GetValue(Campaign campaign, string parameter)
    {
        var lender = campaign.Instances.Single(instance => instance.Name == "vaults");
        return lender.Values[lender.Kind.IndexOf(parameter)];
    }

    private static double GetInitial(Campaign campaign, long cell, string port)
    {
        var plan = new ScenarioPlan(campaign);
        var instances = ScenarioFactory.CreateInstances(plan);
        ScenarioFactory.StartBlock(plan, plan.Cells.Settings(cell), instances, 0, null);
        return instances.Single(instance => instance.Name == "vaults").Port(port)[0].Span[0];
    }

    private static Campaign Load(string lender, string sections, params string[] overrides)
    {
        var text = $$"""
            version: 1
            campaign: fixed-book
            paths: 8
            scenario:
              horizon: 1h
              tick: 1h
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth}
                feed: {kind: push-feed, market: eth}
                vaults: {oracle: feed, router: pool, kind: {{lender}}}
            {{sections}}
            """;
        var problems = new DiagnosticBag();
        var source = CampaignSource.Open(
            "campaign.yaml", Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, problems);
        var campaign = source?.Bind(overrides, problems);
        Assert.Equal("", problems.ToString());
        return campaign!;
    }
}
