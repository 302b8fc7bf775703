using System.Text.RegularExpressions;
using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests of exact figures with a kind that the engine does not know. Its annual loss is 1M USD.</summary>
public class ExactFigureTests
{
    private const string Limit = "limits: [box.annualLoss < 2M USD]\n";
    private const string SlotLimit = "limits: [box.keeper.annualLoss < 2M USD]\n";

    private static readonly ComponentCatalog Catalog = new(BuiltInComponents.Assembly, typeof(Strongbox).Assembly);

    [Theory]
    [InlineData("", RunStatus.Pass)]
    [InlineData("current: {box.funds: 300M USD}", RunStatus.Fail)]
    [InlineData("current: {careful.theftRate: 3 %/yr}", RunStatus.Fail)]
    [InlineData("current: {box.keeper.theftRate: 3 %/yr}", RunStatus.Fail)]
    [InlineData("current: {box.keeper: careless}", RunStatus.Fail)]
    [InlineData("uncertainties: {careful.theftRate: [1.5 %/yr]}", RunStatus.Pass)]
    [InlineData("uncertainties: {careful.theftRate: [3 %/yr]}", RunStatus.Fail)]
    [InlineData("uncertainties: {careful: [careless]}", RunStatus.Fail)]
    [InlineData("uncertainties: {box: [careless]}", RunStatus.Fail)]
    [InlineData("assumptions: {careful.theftRate: [1.5 %/yr]}", RunStatus.Pass)]
    [InlineData("assumptions: {careful.theftRate: [3 %/yr]}", RunStatus.Open)]
    [InlineData("presets: {proposal: {box.funds: 150M USD}}", RunStatus.Pass)]
    [InlineData("presets: {proposal: {careless.funds: 20B USD}}", RunStatus.Fail)]
    public async Task A_figure_follows_every_setting_on_which_it_depends(string section, RunStatus expected) =>
        Assert.Equal(expected, (await AssessAsync(Limit + section)).Status);

    [Theory]
    [InlineData(SlotLimit, RunStatus.Pass)]
    [InlineData(SlotLimit + "uncertainties: {box.keeper: [careless]}", RunStatus.Fail)]
    [InlineData("measures: {both: box.annualLoss + careful.annualLoss}\nlimits: [both < 2.1M USD]", RunStatus.Pass)]
    [InlineData("measures: {both: box.annualLoss + careful.annualLoss}\nlimits: [both < 1.9M USD]", RunStatus.Fail)]
    [InlineData("costs: {risk: 2 * box.annualLoss}\nlimits: [totalCost.mean < 1.9M USD]", RunStatus.Fail)]
    public async Task A_figure_can_be_named_through_a_slot_or_in_a_sum(string sections, RunStatus expected) =>
        Assert.Equal(expected, (await AssessAsync(sections)).Status);

    [Theory]
    [InlineData("box.annualLoss.mean < 2M USD")]
    [InlineData("box.annualLoss > 1 USD")]
    public async Task A_rate_that_is_unknown_in_one_case_breaches_a_limit_from_either_side(string limit)
    {
        var assessment = await AssessAsync($"limits: [{limit}]\nuncertainties: {{careful.isRated: [false]}}");

        Assert.Equal(RunStatus.Fail, assessment.Status);
    }

    [Theory]
    [InlineData("box.funds: 90M USD", RunStatus.Pass)]
    [InlineData("box.funds: 90M USD, box.buffer: 50M USD", RunStatus.Fail)]
    public async Task Tighter_terms_lower_the_risk_only_if_no_annual_loss_rises(string changes, RunStatus expected)
    {
        var assessment = await AssessAsync("limits: [box.held.p50 < 1M USD]\npresets: {proposal: {" + changes + "}}");

        Assert.Equal(expected, assessment.Status);
    }

    [Fact]
    public async Task A_route_that_pays_is_open_until_its_own_figure_is_limited()
    {
        var assessment = await AssessAsync(Limit, "annualLoss");

        Assert.Equal(RunStatus.Open, assessment.Status);
        Assert.Contains(assessment.Findings, finding => $"{finding.Missing}" == "box.pricedLoss < 120M USD");
    }

    [Theory]
    [InlineData("limits: [unrated.annualLoss < 2M USD]", "NO_DATA", "exposure")]
    [InlineData("limits: [box.anualLoss < 2M USD]", "UNKNOWN_MEASURE", "'annualLoss'")]
    [InlineData("limits: [box.annualLoss.p99 < 2M USD]", "UNKNOWN_MEASURE", "statistic")]
    [InlineData(SlotLimit + "sweep: {box.keeper: [careful, chain]}", "WRONG_KIND", "annualLoss")]
    public void A_figure_that_cannot_be_used_is_one_error(string sections, string code, string hint)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Write(sections), Catalog, problems);

        var error = Assert.Single(problems.Sorted());
        Assert.Equal(code, error.Code);
        Assert.Contains(hint, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_label_of_a_figure_names_its_owner_if_another_instance_has_it_too()
    {
        var campaign = TestCampaigns.Parse(Write(Limit), Catalog);

        Assert.EndsWith("(box)", MeasureLabels.Get(campaign, campaign.Limits[0].Measure), StringComparison.Ordinal);
    }

    [Fact]
    public void A_lone_instance_is_analysed_with_empty_slots()
    {
        var box = TestCampaigns.Parse(Write(""), Catalog).Instances.Single(instance => instance.Name == "box");

        Assert.Equal([0.5, null], new ExactAnalysis(box).GetRoutes("box").Select(route => route.AnnualRate));
    }

    private static Task<RunAssessment> AssessAsync(string sections) =>
        AssessAsync(sections, "annualLoss", "pricedLoss");

    /// <summary>Runs a campaign in which generous limits on some figures accept the routes of all boxes.</summary>
    private static async Task<RunAssessment> AssessAsync(string sections, params string[] figures)
    {
        string[] boxes = ["box", "careful", "careless"];
        var accepted = boxes.SelectMany(box => figures.Select(figure => $"{box}.{figure} < 1B USD, "));
        var text = Write(sections.Replace("limits: [", "limits: [" + string.Concat(accepted)));
        var campaign = TestCampaigns.Parse(Regex.Replace(text, ".*unrated: .*\n", ""), Catalog);
        return (await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 })).Assessment;
    }

    private static string Write(string sections) => $$"""
        version: 1
        campaign: figures
        paths: 8
        scenario:
          horizon: 1m
          tick: 12s
          instances:
            chain: {kind: proof-of-stake-chain}
            box: {kind: strongbox, funds: 100M USD, theftRate: 50 %/yr, keeper: careful}
            careful: {kind: strongbox, funds: 100M USD, theftRate: 1 %/yr}
            careless: {kind: strongbox, funds: 100M USD, theftRate: 10 %/yr}
            unrated: {kind: strongbox, isRated: false}
        {{sections}}
        """;

    /// <summary>Funds that are stolen at the rate of their keeper, if they have one.</summary>
    [Component("strongbox", Family.Portfolios)]
    public sealed class Strongbox(Strongbox.Parameters p) : Component
    {
        public sealed record Parameters : IExactFigures, IAttackRoutes
        {
            [RiskTerm(Looser.Higher, IsBound = true)]
            [Bounds(0, 1e12)] public Quantity<Usd> Funds { get; init; } = new(0.5);

            [Bounds(0, 1)] public Quantity<PerYear> TheftRate { get; init; } = new(0);

            [RiskTerm(Looser.Lower)]
            [Bounds(0, 1e12)] public Quantity<Usd> Buffer { get; init; } = new(0);

            public bool IsRated { get; init; } = true;

            public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
                [ExactFigure.ForAnnualLoss(() => GetRoutes(self))];

            public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self)
            {
                var keeper = self.GetTargets("keeper") is [{ Parameters: Parameters other }] ? other : this;
                yield return new("key", "1 key", Funds + Buffer, keeper.IsRated ? keeper.TheftRate.Value : null);
                yield return new("bribe", "the keeper", Funds.Value, AnnualRate: null) { Cost = 1e6 };
            }
        }

        public FlagLane IsKeeperUp { get; } = FlagLane.Input("keeper.isUp", fallback: true);

        public FlagLane IsUp { get; } = FlagLane.Output();

        public Lane<Usd> Held { get; } = Lane.Output<Usd>(p.Funds, Aggregation.Final);
    }
}
