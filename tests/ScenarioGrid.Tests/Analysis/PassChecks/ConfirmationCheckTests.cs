using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Tests.Analysis.Refinement;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>Tests on a choice among 20 configurations with independent losses of the same distribution.</summary>
public sealed class ConfirmationCheckTests(ITestOutputHelper output)
{
    // The 99th percentile of the loss is exp(1.5 * 0.8416) = 3.534. On 0.3 % of the paths, the loss exceeds 10.3.
    private const double Breaching = 3.534 / 1.1;
    private const double Sound = 10.3;

    private static readonly ComponentCatalog Catalog = new(typeof(IndependentLoss).Assembly);

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void Twenty_alternatives_that_breach_a_limit_rarely_give_a_recommendation()
    {
        var runs = Decide(Breaching, seeds: 400);
        var chosen = runs.Count(state => FindFirst(state) is not null);
        var recommended = runs.Count(state => state.Frontier.Recommendation!.Action == RecommendedAction.Change);

        output.WriteLine($"Of 400 runs, {chosen} had a passing candidate and {recommended} recommended one.");
        Assert.InRange(chosen, 60, 400);
        Assert.InRange(recommended, 0, 20);
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void A_sound_candidate_is_rarely_lost()
    {
        var confirmed = Decide(Sound, seeds: 100).Count(state => FindFirst(state) is { Rejection: null });

        output.WriteLine($"Of 100 first candidates, {confirmed} were confirmed.");
        Assert.InRange(confirmed, 95, 100);
    }

    [Fact]
    public void A_bounded_number_of_candidates_is_tried_and_none_passes_without_confirmation()
    {
        var rig = new StepRig(Create(limit: 1000)) { Error = "numeric-fault" };
        var state = rig.Apply(PassCheckStep.Confirmation);

        const int HalvingsOfTheRest = 4;
        Assert.Equal(CandidateSearch.MaxRejections + HalvingsOfTheRest, rig.Requests.Count);
        Assert.All(rig.Requests, request => Assert.NotEqual(0u, request.SeedOffset));
        Assert.All(state.Frontier.Cells, cell => Assert.Equal(Verdict.Undecided, cell.Verdict));
    }

    [Theory]
    [InlineData("mean", 0)]
    [InlineData("p99", 1)]
    public void A_clear_pass_costs_at_most_one_case(string statistic, int requests)
    {
        var rig = new StepRig(Create(limit: 1000, statistic));

        Assert.True(rig.Apply(PassCheckStep.Confirmation).Frontier.Recommendation!.Cell.MeetsLimits);
        Assert.Equal(requests, rig.Requests.Count);
    }

    private static CellCheck? FindFirst(DecisionState state) =>
        state.Evidence.Checks.FirstOrDefault(check => check.Step == PassCheck.Confirmation);

    private static List<DecisionState> Decide(double limit, int seeds)
    {
        var campaign = Create(limit);
        var rigs = Enumerable.Range(1, seeds).Select(seed => new StepRig(campaign with { Seed = (ulong)seed }));
        return [.. rigs.Select(rig => rig.Swept.With(
            DecisionProcess.Run(rig.Swept.Campaign, rig.Swept.Results, rig, CancellationToken.None)))];
    }

    private static Campaign Create(double limit, string statistic = "p99")
    {
        var text = FormattableString.Invariant($$"""
            version: 1
            campaign: alternatives
            paths: 384
            scenario: {horizon: 1m, tick: 1m, instances: {x: {kind: independent-loss} } }
            sweep: {x.variant: [{{string.Join(", ", Enumerable.Range(0, 20))}}]}
            limits: [x.loss.{{statistic}} < {{limit}} USD]
            """);
        return TestCampaigns.Parse(text, Catalog);
    }
}

/// <summary>A loss on 5 % of the paths, whose logarithm is normal with a standard deviation of 1.5.</summary>
[Component("independent-loss", Family.Portfolios)]
public sealed class IndependentLoss(IndependentLoss.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>The number of the random stream.</summary>
        [Bounds(0, 100)] public Quantity<Number> Variant { get; init; } = new(0);
    }

    public Lane<Usd> Loss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    protected override void Step(in Tick tick, int i)
    {
        var draw = 2 * (int)p.Variant.Value;
        Loss[i] = Vec.Where(tick.Uniform(draw, i) < 0.05, LaneMath.Exp(1.5 * tick.Normal(draw + 1, i)));
    }
}
