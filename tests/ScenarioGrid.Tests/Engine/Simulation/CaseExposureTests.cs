using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Analysis.Refinement;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests on two bridges of 100M and 50M USD, from which nothing is stolen on any path.</summary>
[Trait("Covers", "EveryKind")]
public sealed class CaseExposureTests
{
    [Theory]
    [InlineData("a.stolen.mean < 2M USD", 185)]
    [InlineData("a.stolen.es99 < 2M USD", 18_445)]
    [InlineData("thefts.mean < 2M USD", 369)]
    [InlineData("total.mean < 2M USD", 185)]
    [InlineData("fund.unpaid.mean < 2M USD", 277)]
    [InlineData("a.backing.mean > 98 %", 185)]
    [InlineData("a.stolen.max <= 100M USD", 1)]
    [InlineData("a.stolen.max < 99M USD", double.PositiveInfinity)]
    [InlineData("a.stolen.mean <= 0 USD", double.PositiveInfinity)]
    [InlineData("a.backing.min > 50 %", double.PositiveInfinity)]
    public void Validation_states_the_paths_that_a_limit_needs(string limit, double paths)
    {
        var campaign = Create(limit);

        Assert.Equal(paths, PathCountChecks.GetFewestPaths(campaign));
        Assert.Equal(paths > campaign.Paths, campaign.Warnings.Any(warning => warning.Code == "PATHS"));
    }

    [Theory]
    [InlineData("a.stolen.mean < 6M USD", Verdict.Pass, 0)]
    [InlineData("a.stolen.mean < 2M USD", Verdict.Pass, 384)]
    [InlineData("a.stolen.mean < 100k USD", Verdict.Undecided, 0)]
    [InlineData("a.stolen.max < 99M USD", Verdict.Undecided, 0)]
    [InlineData("a.stolen.max <= 100M USD", Verdict.Pass, 0)]
    [InlineData("a.locked.max < 1M USD", Verdict.Fail, 0)]
    public void Paths_are_added_only_if_they_can_decide(string limit, Verdict verdict, int added)
    {
        var rig = new StepRig(Create(limit));

        Assert.Equal(verdict, rig.Apply(new MorePathsStep()).Frontier.Cells[0].Verdict);
        Assert.Equal(added, rig.Requests.Sum(request => request.Paths));
    }

    [Theory]
    [InlineData("a.stolen.mean < 100k USD", 8192)]
    [InlineData("a.stolen.max < 99M USD", null)]
    public void The_forecast_allows_for_the_exposure(string limit, int? paths)
    {
        var swept = new StepRig(Create(limit)).Swept;

        Assert.Equal(paths, PathForecast.Compute(swept.Campaign, swept.Frontier.Cells[0], swept.Results[0]));
    }

    [Fact]
    public void A_stress_case_has_its_own_exposure()
    {
        var campaign = Create("a.stolen.max < 99M USD", "a.tvl: [400M USD]");

        Assert.Equal(400e6, CellRunner.Run(new ScenarioPlan(campaign))[0].StressCases[0][0].High);
    }

    [Fact]
    public void Every_kind_with_a_loss_declares_its_exposure()
    {
        var kinds = BuiltInComponents.Catalog.Components.Values
            .SelectMany(kind => new[] { kind, kind.WithPlaceholderBook() })
            .OfType<ComponentKind>().Where(kind => kind.Ports.Any(port => port.IsLossOrForcedTransfer));

        Assert.All(kinds, kind =>
            Assert.Equal(kind.Type, kind.Type.GetMethod(nameof(Component.GetExposure))!.DeclaringType));
    }

    private static Campaign Create(string limit, string uncertainties = "") => TestCampaigns.Parse($$"""
        version: 1
        campaign: exposure
        paths: 64
        scenario:
          horizon: 2h
          tick: 1h
          instances:
            a: {kind: multisig-bridge, tvl: 100M USD, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            b: {kind: multisig-bridge, tvl: 50M USD, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            fund: {kind: insurance-fund, covered: [a, b], capital: 20M USD}
        measures:
          thefts: a.stolen + 2 * b.stolen
          total: a.runningCost + a.stolen
        limits: [{{limit}}]
        uncertainties: { {{uncertainties}} }
        """);
}
