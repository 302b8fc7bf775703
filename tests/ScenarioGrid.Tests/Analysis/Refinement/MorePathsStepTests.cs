using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Refinement;

/// <summary>Tests on a price whose mean is 1,000 USD and whose standard deviation is about 100 USD.</summary>
public sealed class MorePathsStepTests
{
    private const string Objective = "objectives: {price: minimise eth.price.mean}\n";

    [Theory]
    [InlineData("eth.price.p99 < 2000 USD", Verdict.Pass)]
    [InlineData("eth.price.p99 < 1190 USD", Verdict.Fail)]
    public void An_undecided_current_configuration_is_decided(string limit, Verdict expected)
    {
        var rig = new StepRig(Create(limit, "extraPaths: 100k"));

        var state = rig.Apply(new MorePathsStep());

        Assert.Equal(Verdict.Undecided, rig.Swept.Frontier.Cells[0].Verdict);
        Assert.Equal(expected, state.Frontier.Cells[0].Verdict);
        Assert.Equal(new ExtraPathUse(100_000, rig.Requests[^1].Paths - 64, 0), state.Evidence.ExtraPaths);
    }

    [Fact]
    public void A_revised_result_has_the_values_and_residuals_of_a_larger_sweep()
    {
        var campaign = Create("eth.price.p99 < 2000 USD", Objective);
        var revised = new StepRig(campaign).Apply(new MorePathsStep()).Results[0];
        var direct = CellRunner.Run(new ScenarioPlan(campaign with { Paths = 448 }))[0];

        Assert.Equal(direct.Estimates.Select(e => e.Value), revised.Estimates.Select(e => e.Value));
        Assert.Equal(direct.Residuals, revised.Residuals);
        Assert.All(direct.Estimates.Zip(revised.Estimates), pair => Assert.False(pair.Second.Low > pair.First.Low));
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void Repeated_tests_add_few_false_passes_at_the_limit()
    {
        var campaign = Create("eth.price.mean < 1000 USD");
        var added = 0;
        var retested = 0;
        for (var seed = 1UL; seed <= 200; seed++)
        {
            var rig = new StepRig(campaign with { Seed = seed });
            var passes = rig.Apply(new MorePathsStep()).Frontier.Cells[0].MeetsLimits;
            added += passes && !rig.Swept.Frontier.Cells[0].MeetsLimits ? 1 : 0;
            retested += rig.Requests.Count == 4 ? 1 : 0;
        }

        // Four further tests add about 0.4 %. With 95 % intervals they would add about 5 %, or 10 of the seeds.
        Assert.InRange(added, 0, 3);
        Assert.InRange(retested, 170, 200);
    }

    [Theory]
    [InlineData("eth.price.mean < 2000 USD", "")]
    [InlineData("eth.price.p99 < 2000 USD", "extraPaths: 0")]
    [InlineData("eth.price.p99 < 2000 USD", "extraPaths: 300")]
    [InlineData("eth.price.p99.9 < 2000 USD", "")]
    public void No_paths_are_spent_where_they_are_not_needed_or_cannot_decide(string limit, string rest)
    {
        var rig = new StepRig(Create(limit, rest));

        var state = rig.Apply(new MorePathsStep());

        Assert.Empty(rig.Requests);
        Assert.Equal(state.Frontier.Cells[0].MeetsLimits ? 0 : 1, state.Evidence.ExtraPaths?.UndecidedCases ?? 0);
    }

    [Fact]
    public void No_case_is_decided_if_the_budget_cannot_decide_all_that_the_configuration_must_pass()
    {
        const string Rest = "extraPaths: 600\nuncertainties: {eth.spot: [1100 USD]}";
        var rig = new StepRig(Create("eth.price.p99 < 3000 USD", Rest));

        Assert.Equal(new ExtraPathUse(600, 0, 2), rig.Apply(new MorePathsStep()).Evidence.ExtraPaths);
    }

    [Fact]
    public void User_defined_stress_cases_are_decided_including_the_combined_one()
    {
        const string Rest = "extraPaths: 10k\nuncertainties: {eth.spot: [1100 USD], eth.volatility: [120 %/yr]}";
        var state = new StepRig(Create("eth.price.p99 < 3000 USD", Rest)).Apply(new MorePathsStep());

        var result = state.Results[0];
        Assert.True(state.Frontier.Cells[0].MeetsLimits);
        Assert.All(result.StressCases, criteria => Assert.Equal(512, criteria[0].Paths));
        Assert.Equal(result.StressCases.Max(criteria => criteria[0].Value), result.StressCases[^1][0].Value);
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void A_percentile_at_its_limit_passes_no_more_often_than_a_single_test_allows()
    {
        // The exact p95 is 1000 * exp(1.644854 * s - s * s / 2), with s = sqrt(88 / 8760).
        var campaign = Create("eth.price.p95 < 1173.32 USD");

        var rigs = Enumerable.Range(1, 300).Select(seed => new StepRig(campaign with { Seed = (ulong)seed }));
        var passes = rigs.Count(rig => rig.Apply(new MorePathsStep()).Frontier.Cells[0].MeetsLimits);

        // The mean is 7.5, and its standard deviation 2.7.
        Assert.InRange(passes, 1, 15);
    }

    [Fact]
    public void A_fault_on_a_later_path_becomes_the_result()
    {
        var rig = new StepRig(Create("eth.price.p99 < 2000 USD")) { Error = "numeric-fault" };

        Assert.Single(rig.Apply(new MorePathsStep()).Frontier.Failed);
        Assert.Single(rig.Requests);
    }

    [Fact]
    public void A_better_undecided_configuration_is_decided_and_a_worse_one_is_left_alone()
    {
        const string Rest = """
            sweep: {feed.deviation: [1 %, 2 %, 3 %]}
            measures: {cost: 1 USD * feed.deviation}
            objectives: {cost: minimise cost.mean}
            extraPaths: 10k
            """;
        var rig = new StepRig(Create("eth.price.p99 < 9000 USD", Rest));

        var state = rig.Apply(new MorePathsStep());

        Assert.True(state.Frontier.Recommendation!.Cell is { Index: 0, MeetsLimits: true });
        Assert.DoesNotContain(rig.Requests, request => request.Settings[0] == 0.03);
    }

    [Fact]
    public void Compared_configurations_end_with_the_same_paths()
    {
        const string Rest = """
            sweep: {feed.deviation: [1 %, 2 %]}
            current: {feed.deviation: 2 %}
            measures: {cost: 100 USD * feed.deviation}
            extraPaths: 10k
            """;
        var sampling = new MorePathsStep();
        var rig = new StepRig(Create("cost.p99 < 1.5 USD", Objective + Rest));
        var cells = rig.Apply(sampling, new EqualPathsStep(sampling)).Frontier.Cells;

        Assert.Equal([Verdict.Pass, Verdict.Fail], cells.Select(cell => cell.Verdict));
        Assert.Equal(512, cells[0].Objectives[0].Paths);
        Assert.Equal(cells[0].Objectives, cells[1].Objectives);
    }

    private static Campaign Create(string limit, string rest = "")
    {
        return TestCampaigns.Parse($$"""
            version: 1
            campaign: more-paths
            paths: 64
            scenario:
              horizon: 88h
              tick: 44h
              instances:
                eth: {kind: gbm-market, spot: 1000 USD, volatility: 100 %/yr, drift: 0 /yr}
                feed: {kind: push-feed, market: eth}
            limits: [{{limit}}]
            {{rest}}
            """);
    }
}
