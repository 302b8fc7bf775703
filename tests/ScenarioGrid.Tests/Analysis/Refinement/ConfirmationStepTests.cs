using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Analysis.Refinement;

/// <summary>Tests on a choice among 20 markets with independent prices of the same lognormal distribution.</summary>
public sealed class ConfirmationStepTests(ITestOutputHelper output)
{
    // The quantiles of the standard normal distribution that 1.1 % and 0.3 % of the paths exceed.
    private const double Breaching = 2.2904;
    private const double Sound = 2.7478;

    [Fact]
    [Trait("Length", "Long")]
    public void Twenty_alternatives_that_breach_a_limit_rarely_give_a_recommendation()
    {
        var runs = Decide(Breaching, seeds: 400);
        var chosen = runs.Count(state => state.Evidence.Confirmations.Count > 0);
        var recommended = runs.Count(state => state.Frontier.Recommendation!.Action == RecommendedAction.Change);

        output.WriteLine($"Of 400 runs, {chosen} had a passing candidate and {recommended} recommended one.");
        Assert.InRange(chosen, 60, 400);
        Assert.InRange(recommended, 0, 20);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_sound_candidate_is_rarely_lost()
    {
        var confirmed = Decide(Sound, seeds: 100).Count(state => state.Evidence.Confirmations is [{ Holds: true }, ..]);

        output.WriteLine($"Of 100 first candidates, {confirmed} were confirmed.");
        Assert.InRange(confirmed, 95, 100);
    }

    [Fact]
    public void A_bounded_number_of_candidates_is_tried_and_none_passes_without_confirmation()
    {
        var rig = new StepRig(Create(deviations: 9)) { Error = "numeric-fault" };
        var state = rig.Apply(new ConfirmationStep());

        Assert.Equal(CellChecks.MaxRejections + 1, rig.Requests.Count);
        Assert.All(rig.Requests, request => Assert.NotEqual(0u, request.SeedOffset));
        Assert.All(state.Frontier.Cells, cell => Assert.Equal(Verdict.Undecided, cell.Verdict));
    }

    [Theory]
    [InlineData("mean", 0)]
    [InlineData("p99", 1)]
    public void A_clear_pass_costs_at_most_one_case(string statistic, int requests)
    {
        var rig = new StepRig(Create(deviations: 9, statistic));

        Assert.True(rig.Apply(new ConfirmationStep()).Frontier.Recommendation!.Passes);
        Assert.Equal(requests, rig.Requests.Count);
    }

    private static List<DecisionState> Decide(double deviations, int seeds)
    {
        var campaign = Create(deviations);
        var rigs = Enumerable.Range(1, seeds).Select(seed => new StepRig(campaign with { Seed = (ulong)seed }));
        return [.. rigs.Select(rig => rig.Swept.With(
            DecisionProcess.Run(rig.Swept.Campaign, rig.Swept.Results, rig, new ParallelOptions())))];
    }

    /// <summary>Creates the campaign with a limit that is some standard deviations above the mean log price.</summary>
    private static Campaign Create(double deviations, string statistic = "p99")
    {
        const string Market = "{kind: gbm-market, spot: 1M USD, volatility: 100 %/yr, drift: 0 /yr}";
        var variance = 60 / Tick.SecondsPerYear;
        var limit = (int)(1e6 * Math.Exp(deviations * Math.Sqrt(variance) - variance / 2));
        var names = Enumerable.Range(0, 20).Select(index => $"m{index}").ToList();
        return TestCampaigns.Parse($$"""
            version: 1
            campaign: alternatives
            paths: 384
            scenario:
              horizon: 1m
              tick: 1m
              instances:
                {{string.Join("\n    ", names.Select(name => $"{name}: {Market}"))}}
                feed: {kind: push-feed, market: m0}
            sweep: {feed.market: [{{string.Join(", ", names)}}]}
            limits: [feed.market.price.{{statistic}} < {{limit}} USD]
            uncertainties: {}
            """);
    }
}
