using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Analysis.Refinement;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

public sealed class HorizonCheckTests
{
    private const string Loans = "debt: 60M USD, policy: passive, cohorts: 8";
    private const string Cdp = "cdp-lending, liquidationThreshold: 83 %, " + Loans;
    private const string Limit = "limits: [book.badDebt.p75 < 600k USD]\n";
    private const string Crash = "{name: crash, shock: price-jump, market: eth, recovery: 0s, size: -50 %, ";
    private const string SlowCrash = Crash + "at: 45m, fall: 2h}";
    private const string EarlyCrash = Crash + "at: 20m, fall: 5m}";
    private const string Accepted = "bridge.annualLoss < 10B USD";
    private const string Realised = "limits: [book.liquidated.p75 < 2M USD]";

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(Cdp, SlowCrash, "", Limit)]
    [InlineData(Cdp, Crash + "at: 59m, fall: 10m}", "", Limit)]
    [InlineData(Cdp, EarlyCrash, ", osmDelay: 6h", Realised)]
    [InlineData(Cdp, EarlyCrash + ", {at: 10m, shock: chain-halt, chain: l1, for: 9h}", "", Realised)]
    [InlineData(Cdp, EarlyCrash + ", {at: 10m, shock: pause, target: book, for: 9h}", "", Realised)]
    [InlineData(Cdp, "{at: 50m, shock: chain-halt, chain: l1, for: 2h}", "", "limits: [l1.downtime.p75 < 30m]")]
    [InlineData(Cdp, "{at: 59m, shock: volatility, market: eth, multiple: 30}", "", Limit)]
    [InlineData("compound-lending, " + Loans, Crash + "at: 58m, fall: 1h}", "", Limit)]
    [InlineData("maker-lending, " + Loans, SlowCrash, ", osmDelay: 1h", Limit)]
    [InlineData("perpetual-margin", Crash + "at: 59m, fall: 20m}", "", Limit)]
    public void Losses_after_the_horizon_withhold_a_pass_and_the_named_horizon_shows_them(
        string book, string stress, string feed, string limits)
    {
        var assessment = Assess(Apply(Create(book, stress, limits, feed)));

        Assert.Equal(StatusReason.HiddenLoss, assessment.Reason);
        var horizon = Assert.Single(assessment.Findings, f => f.Code == FindingCode.HorizonTooShort).Figures["horizon"];
        Assert.Equal(StatusReason.Breach, Assess(Apply(Create(book, stress, limits, feed, (int)horizon))).Reason);
    }

    [Theory]
    [InlineData(Crash + "at: 45m, fall: 2h, severity: 0.1}", Limit)]
    [InlineData(Crash + "at: 0s, fall: 12h, wait: 1d}", Limit)]
    [InlineData("{at: 59m, shock: volatility, market: eth, multiple: 2}", Limit)]
    [InlineData("{at: 59m, shock: whipsaw, market: eth, volatility: 100 %/yr}", Limit)]
    [InlineData("{at: 50m, shock: chain-halt, chain: l1, for: 20m}", "limits: [l1.downtime.p75 < 30m]")]
    public void Harmless_shocks_and_risks_that_grow_with_time_leave_a_pass(string stress, string limits)
    {
        Assert.Equal(StatusReason.Checked, Assess(Apply(Create(Cdp, stress, limits))).Reason);
    }

    [Fact]
    public void A_stress_case_is_continued_although_it_is_not_the_tightest_at_the_horizon()
    {
        const string Rest = Limit + "uncertainties: {crash.severity: [1, 0.05]}";
        var state = Apply(Create(Cdp, Crash + "at: 55m, fall: 1h, severity: 0.1}", Rest));

        Assert.Equal(StatusReason.HiddenLoss, Assess(state).Reason);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Unchecked_configurations_are_not_recommended_once_the_tries_are_used_up()
    {
        const string Rest = Limit + "sweep: {feed.deviation: [0.1 %, 0.2 %, 0.3 %, 0.4 %, 0.5 %, 0.6 %, 0.7 %]}";
        var state = Apply(Create(Cdp, SlowCrash, Rest));

        Assert.Equal(CandidateSearch.MaxRejections + 1, state.Evidence.Checks.Count);
        Assert.Equal(RecommendedAction.None, state.Frontier.Recommendation!.Action);
        Assert.Equal(StatusReason.HiddenLoss, Assess(state).Reason);
    }

    [Theory]
    [InlineData("bridge.stolen.p75 < 30M USD", "2d", StatusReason.HiddenLoss)]
    [InlineData("bridge.backing.p25 > 90 %", "2d", StatusReason.HiddenLoss)]
    [InlineData("bridge.stolen.p75 < 30M USD", "2h", StatusReason.Checked)]
    [InlineData("bridge.downtime.p75 < 2d", "10m", StatusReason.HiddenLoss)]
    [InlineData("bridge.downtime.p75 < 9d, bridge.stolen.p75 < 30M USD", "10m", StatusReason.Checked)]
    public void A_theft_is_continued_until_it_is_noticed(string limit, string detectionTime, StatusReason expected) =>
        Assert.Equal(expected, Assess(Apply(CreateTheft(detectionTime, $"limits: [{limit}, {Accepted}]"))).Reason);

    [Fact]
    public void A_theft_is_continued_for_the_longest_listed_detection_time()
    {
        const string Rest = "limits: [bridge.stolen.p75 < 30M USD]\nassumptions: {bridge.detectionTime: [2d]}";
        var rig = new StepRig(CreateTheft("10m", Rest));

        rig.Apply(PassCheckStep.HiddenLosses);

        var declared = rig.Requests.First(request => request.Continuation is not null).Continuation!;
        Assert.InRange(declared.Horizon / 86_400, 10, 11);
    }

    [Theory]
    [InlineData("2h", StatusReason.Checked)]
    [InlineData("2d", StatusReason.HiddenLoss)]
    public void A_continued_sum_counts_its_losses_but_not_its_running_costs(string detectionTime, StatusReason expected)
    {
        const string Rest = "measures: {cost: bridge.stolen + 10000 * bridge.keyCost}\n"
            + $"limits: [cost.p75 < 45M USD, {Accepted}]";
        Assert.Equal(expected, Assess(Apply(CreateTheft(detectionTime, Rest))).Reason);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("89d", StatusReason.HiddenLoss)]
    [InlineData("91d", StatusReason.Checked)]
    public void A_wait_of_any_length_is_simulated_to_its_end(string limit, StatusReason expected)
    {
        const string Halt = "{at: 10m, shock: chain-halt, chain: l1, for: 90d}";
        Assert.Equal(expected, Assess(Apply(Create(Cdp, Halt, $"limits: [l1.downtime.p75 < {limit}]"))).Reason);
    }

    [Theory]
    [InlineData("-50 %", StatusReason.Condition)]
    [InlineData("-3 %", StatusReason.Checked)]
    public void Every_circumstance_of_a_sweep_is_continued(string size, StatusReason expected)
    {
        var rest = Limit + $"sweep: {{crash.size: [-1 %, {size}]}}";
        Assert.Equal(expected, Assess(Apply(Create(Cdp, SlowCrash, rest))).Reason);
    }

    [Fact]
    public void The_wait_for_a_loss_that_never_stops_growing_is_quadrupled_three_times()
    {
        var swept = new StepRig(Create(Cdp, "", Limit)).Swept;
        var backlog = new EndlessBacklog(swept.Campaign);

        PassCheckStep.HiddenLosses.Advance(swept, backlog);

        Assert.Equal([1, 4, 16, 64], backlog.Waits.Select(wait => wait / backlog.Waits.Min));
    }

    [Theory]
    [InlineData(1, 0, false)]
    [InlineData(1.5, 0.25, true)]
    [InlineData(0.5, -0.25, false)]
    public void Only_a_loss_that_grows_after_the_horizon_uses_headroom(double later, double used, bool isNoticeable)
    {
        static LimitVerdict Judge(double loss) => new("loss < 2", Verdict.Pass, BoundViolation: 0, (2 - loss) / 2);

        var change = new LaterChange(Headroom: 0.5, Judge(1), Judge(later), later);

        Assert.Equal((used, isNoticeable), (change.UsedHeadroom, change.IsNoticeable));
    }

    [Theory]
    [InlineData(PassCheck.Buffers, false, false)]
    [InlineData(PassCheck.Horizon, true, false)]
    [InlineData(PassCheck.Horizon, false, true)]
    public void A_later_theft_counts_without_a_control_only_if_it_was_shown_not_to_grow_by_chance(
        PassCheck lastCheck, bool growsByChance, bool counts)
    {
        var campaign = CreateTheft("2d", "limits: [bridge.stolen.p75 < 30M USD]");
        var first = new CaseCheck(CaseId.Base, PassCheck.Attacks, CaseOutcome.Holds);
        var last = first with { Check = lastCheck, AccruingLimits = growsByChance ? [0] : [] };
        var cell = new EvaluatedCell(0, [], [], []) { Checks = [first, last] };

        var continued = ContinuedCase.Create(campaign, cell, new CaseRequest([], campaign.Paths));

        Assert.Equal(counts, continued?.Tests(campaign.Limits[0]));
    }

    [Fact]
    public void A_check_that_cannot_be_simulated_withholds_the_pass()
    {
        var rig = new StepRig(Create(Cdp, "", Limit)) { Error = "numeric-fault" };
        Assert.Equal(StatusReason.HiddenLoss, Assess(rig.Apply(PassCheckStep.HiddenLosses)).Reason);
    }

    private static DecisionState Apply(Campaign campaign) => new StepRig(campaign).Apply(PassCheckStep.HiddenLosses);

    private static RunAssessment Assess(DecisionState state) =>
        AssumedChecks.Assess(state);

    private static Campaign Create(string book, string stress, string rest, string feed = "", int horizon = 3600) =>
        TestCampaigns.Parse($$"""
            version: 1
            campaign: horizon
            paths: 40
            scenario:
              horizon: {{horizon}}s
              tick: 1m
              instances:
                eth: {kind: gbm-market, spot: 3000 USD, volatility: 80 %/yr}
                l1: {kind: proof-of-stake-chain}
                pool: {kind: constant-product-venue, market: eth, chain: l1, liquidity: 5M USD, refillTime: 1m}
                feed: {kind: push-feed, market: eth, chain: l1{{feed}}}
                book: {kind: {{book}}, oracle: feed, router: pool, chain: l1}
              stress: [{{stress}}]
            {{rest}}
            """);

    private static Campaign CreateTheft(string detectionTime, string rest) =>
        TestCampaigns.Parse($$"""
            version: 1
            campaign: slow-theft
            paths: 40
            scenario:
              horizon: 4h
              tick: 10m
              instances:
                bridge: {kind: multisig-bridge, detectionTime: {{detectionTime}}, tvl: 300M USD, launchRate: 1M /yr,
                         limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 500 USD/s, immutable: true}
              stress:
                - {name: keys, at: 1h, shock: key-compromise, target: bridge}
            {{rest}}
            """);

    /// <summary>A runner in which the loss grows by 20,000 USD whenever the wait after the horizon doubles.</summary>
    private sealed class EndlessBacklog(Campaign campaign) : ICaseRunner
    {
        public SortedSet<double> Waits { get; } = [];

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => [.. requests.Select(Simulate)];

        private CellResult Simulate(CaseRequest request)
        {
            var result = CaseSimulator.Run(campaign, request with { Continuation = null });
            if (request.Continuation is not { } continuation)
            {
                return result;
            }

            var wait = continuation.Horizon - campaign.Grid.Horizon;
            Waits.Add(wait);
            var loss = Estimate.Exact(20_000 * Math.Log2(wait), request.Paths);
            return result with { Estimates = [.. result.Estimates.Select(_ => loss)] };
        }
    }
}
