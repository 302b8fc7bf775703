using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Analysis.Refinement;

namespace ScenarioGrid.Tests.Analysis.PassChecks;

/// <summary>
/// Tests that a limit on a slot, or on an instance with a substitute, is checked like a limit on the instance that
/// each case reads, whichever instance the scenario declares.
/// </summary>
public sealed class SlotLimitTests
{
    private const string Header = """
        version: 1
        campaign: slots
        paths: 16
        scenario:
          horizon: 4h
          tick: 10m
          stressTick: 2m
        """;

    private const string Crash = $$"""
        {{Header}}
          stress: [{at: 30m, shock: price-jump, market: eth, size: -70 %, fall: 0s, recovery: 24h}]
          instances:
            eth: {kind: gbm-market}
        """;

    [Theory]
    [InlineData("thin", "thin", StatusReason.HiddenLoss), InlineData("rich", "thin", StatusReason.HiddenLoss)]
    [InlineData("rich", "rich", StatusReason.Checked), InlineData("thin", "rich", StatusReason.Checked)]
    public void The_fund_of_the_chosen_lender_must_not_run_out(string declared, string chosen, StatusReason expected) =>
        Assert.Equal(expected, GetReasonOfFunds(CreateLenders(declared, chosen, "")));

    [Theory]
    [InlineData("thin", StatusReason.Checked), InlineData("rich", StatusReason.HiddenLoss)]
    public void A_limit_on_the_remainder_covers_only_the_chosen_lender(string chosen, StatusReason expected)
    {
        const string Limits = "thin.insuranceDraw.p50 < 10B USD, pricer.exchange.badDebt.max < 10B USD";

        Assert.Equal(expected, GetReasonOfFunds(CreateLenders(declared: "thin", chosen, Limits)));
    }

    [Fact]
    public void A_client_that_is_not_chosen_remains_in_the_system() =>
        Assert.Empty(UnusedAlternatives.Find(new ScenarioPlan(CreateLenders("thin", "thin, rich", "")), cell: 0));

    [Theory]
    [InlineData("attacked", "attacked", null), InlineData("spare", "attacked", null)]
    [InlineData("spare", "spare", "attacked.stolen"), InlineData("attacked", "spare", "attacked.stolen")]
    public void A_limit_on_a_slot_covers_only_the_theft_from_the_chosen_bridge(
        string declared, string chosen, string? unlimited)
    {
        var campaign = CreateBridges(declared, chosen, "shock: key-compromise", "stolen.p50 < 1B USD");

        var findings = AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses)).Findings;

        Assert.Equal(unlimited, findings.SingleOrDefault(f => f.Code == FindingCode.LossNotLimited)?.Subject);
    }

    [Theory]
    [InlineData("attacked", "attacked", true), InlineData("spare", "attacked", true)]
    [InlineData("spare", "spare", false), InlineData("attacked", "spare", false)]
    public void A_continuation_waits_for_the_pause_of_the_chosen_bridge(string declared, string chosen, bool waits)
    {
        var campaign = CreateBridges(declared, chosen, "shock: key-compromise", "delayMax.p50 < 100d");
        var settings = new ScenarioPlan(campaign).Cells.Settings(0);

        var continuation = Continuation.Create(campaign, new CaseRequest(settings, campaign.Paths));

        Assert.Equal(waits, continuation.Horizon > 60 * TimeSpan.SecondsPerDay);
    }

    [Fact]
    public void Only_equal_cases_of_one_campaign_share_their_continuation()
    {
        var attacked = CreateBridges("attacked", "attacked", "shock: key-compromise", "delayMax.p50 < 100d");
        var spare = CreateBridges("attacked", "spare", "shock: key-compromise", "delayMax.p50 < 100d");
        var settings = new ScenarioPlan(attacked).Cells.Settings(0);
        Continuation Create(Campaign campaign, double[] values) =>
            Continuation.Create(campaign, new CaseRequest([.. values], campaign.Paths));

        var first = Create(attacked, settings);

        Assert.Same(first, Create(attacked, settings));
        Assert.True(Create(spare, new ScenarioPlan(spare).Cells.Settings(0)).Horizon < first.Horizon);
        Assert.NotSame(first, Continuation.Create(attacked, new CaseRequest(settings, attacked.Paths + 1)));
    }

    [Theory]
    [InlineData("10k USD", StatusReason.HiddenLoss), InlineData("10B USD", StatusReason.Checked)]
    public void The_fund_of_a_substitute_of_another_kind_must_not_run_out(string fund, StatusReason expected)
    {
        var campaign = TestCampaigns.Parse($$"""
            {{Crash}}
                pool: {kind: constant-product-venue, market: eth, liquidity: 5B USD}
                feed: {kind: push-feed, market: eth}
                rich: {kind: cdp-lending, oracle: feed, router: pool, debt: 50M USD, initialInsuranceFund: 100M USD,
                  policy: top-up}
                perps: {kind: perpetual-margin, oracle: feed, router: pool, initialInsuranceFund: {{fund}} }
            uncertainties: {rich: [perps]}
            limits: [rich.insuranceDraw.p50 < 100B USD]
            """);

        Assert.Equal(expected, GetReasonOfFunds(campaign));
    }

    [Theory]
    [InlineData("custodian", "uncertainties: {}", StatusReason.Condition)]
    [InlineData("bridge", "uncertainties: {}\nsweep: {token.bridge: [custodian]}", StatusReason.Condition)]
    [InlineData("bridge", "uncertainties: {token.bridge: [custodian]}", StatusReason.Condition)]
    [InlineData("custodian", "uncertainties: {}\nsweep: {token.bridge: [bridge]}", StatusReason.Checked)]
    public void A_limit_must_hold_at_the_peak_that_the_chosen_kind_declares(
        string declared, string choice, StatusReason expected)
    {
        var campaign = TestCampaigns.Parse($$"""
            {{Crash}}
                bridge: {kind: multisig-bridge, immutable: true, limit: token-bucket, bucketCapacity: 1M USD,
                         bucketRate: 1 USD/s}
                custodian: {kind: custodian, market: eth, verifyingShare: 0 %, leakRate: 0 /yr}
                token: {kind: peg-market, bridge: {{declared}} }
            {{choice}}
            limits: [token.bridge.knownBacking.p50 > 95 %, custodian.reserveShortfall.p50 < 10B USD,
                     bridge.annualLoss < 10B USD]
            """);

        Assert.Equal(expected, GetReason(campaign));
    }

    [Fact]
    public void A_shock_on_a_slot_does_not_count_against_the_occupant_of_another_case()
    {
        var campaign = TestCampaigns.Parse($$"""
            {{Header}}
              stress:
                - {at: 1h, shock: key-compromise, target: token.bridge, organisations: 1}
                - {at: 1h, shock: bridge-run, bridge: first}
              instances:
                first: {kind: multisig-bridge, bugRate: 1 /yr}
                second: {kind: multisig-bridge, bugRate: 1 /yr}
                token: {kind: peg-market, bridge: first}
            uncertainties: {token.bridge: [second]}
            limits: [token.bridge.stolen.p50 < 10B USD, first.annualLoss < 10B USD, second.annualLoss < 10B USD]
            """);

        Assert.Equal(StatusReason.Checked, GetReason(campaign));
    }

    [Theory]
    [InlineData("key-compromise, organisations: 1, target: bridge", StatusReason.Checked)]
    [InlineData("key-compromise, organisations: 1, target: token.bridge", StatusReason.Checked)]
    [InlineData(
        "price-jump, size: -1 %, market: token.underlying, fall: 40m, recovery: 24h", StatusReason.AttackBlocked)]
    public void A_resisted_theft_tests_the_sale_of_stolen_funds(string shock, StatusReason expected)
    {
        var campaign = TestCampaigns.Parse($$"""
            {{Header}}
              stress:
                - {at: 1h, shock: {{shock}} }
                - {at: 1h, attack: stolen-funds-sale, target: bridge, market: token, venue: pool}
              instances:
                eth: {kind: gbm-market}
                bridge: {kind: multisig-bridge}
                token: {kind: peg-market, underlying: eth, bridge: bridge}
                pool: {kind: constant-product-venue, market: token}
            uncertainties: {}
            limits: [bridge.stolen.p50 < 10B USD, bridge.annualLoss < 10B USD]
            """);

        Assert.Equal(expected, GetReason(campaign));
    }

    [Theory]
    [InlineData("optimal-router, venues: [a]", "router.venues", false)]
    [InlineData("optimal-router, venues: [b]", "router.venues", true)]
    [InlineData("optimal-router, venues: [a, b]", "router.venues", true)]
    [InlineData("optimal-router, venues: [b, c]", "router.venues", true)]
    [InlineData("optimal-router, venues: [b, c]", "b", false)]
    [InlineData("push-feed, market: eth", "twap.venue", true, "twap")]
    [InlineData("composite-oracle, market: eth, sources: [feed, slow], rule: liquity", "twap.venue", false, "twap")]
    [InlineData("composite-oracle, market: eth, sources: [feed, twap], rule: liquity", "twap.venue", false, "twap")]
    [InlineData("optimal-router, venues: [router.venues, b]", "a", false)]
    [InlineData("optimal-router, venues: [router.venues, b]", "router.venues", true)]
    public void A_shock_cannot_stay_on_the_slot_of_a_replaced_instance(
        string kind, string shocked, bool isRejected, string replaced = "router")
    {
        var text = $$"""
            {{Header}}
              stress: [{at: 1h, shock: liquidity-flight, venue: {{shocked}} }]
              instances:
                eth: {kind: gbm-market}
                a: {kind: constant-product-venue, market: eth}
                b: {kind: constant-product-venue, market: eth}
                c: {kind: constant-product-venue, market: eth}
                router: {kind: optimal-router, venues: [a]}
                other: {kind: {{kind}} }
                feed: {kind: push-feed, market: eth}
                twap: {kind: twap-oracle, venue: a}
                slow: {kind: twap-oracle, venue: a, window: 1h}
                vaults: {kind: cdp-lending, oracle: twap, router: router, policy: top-up}
            uncertainties: { {{replaced}}: [other] }
            limits: [vaults.badDebt.p50 < 1M USD]
            """;

        var message = Record.Exception(() => TestCampaigns.Parse(text))?.Message;

        Assert.True(isRejected ? message?.Contains("would still be a") : message is null, message);
    }

    [Theory]
    [InlineData("vaults.router.venues", "uncertainties: {vaults: [twin]}", false)]
    [InlineData("vaults.router.venues", "uncertainties: {vaults: [direct]}", true)]
    [InlineData("vaults.router.venues", "uncertainties: {copy: [other]}", false)]
    [InlineData("vaults.router.venues", "uncertainties: {vaults: [twin], copy: [other]}", true)]
    [InlineData("a", "uncertainties: {vaults: [twin], copy: [other]}", false)]
    [InlineData("a", "uncertainties: {router: [copy]}\nsweep: {router.venues.fee: [1 %, 2 %]}", false)]
    [InlineData("a", "uncertainties: {router: [other]}\nsweep: {router.venues.fee: [1 %, 2 %]}", true)]
    [InlineData("a", "uncertainties: {router: [other], router.venues.fee: [1 %], design: product}", true)]
    public void A_reference_leads_to_the_same_instance_under_all_substitutes(
        string shocked, string sections, bool isRejected)
    {
        var text = $$"""
            {{Header}}
              stress: [{at: 1h, shock: liquidity-flight, venue: {{shocked}} }]
              instances:
                eth: {kind: gbm-market}
                a: {kind: constant-product-venue, market: eth}
                b: {kind: constant-product-venue, market: eth}
                router: {kind: optimal-router, venues: [a]}
                copy: {kind: optimal-router, venues: [a]}
                other: {kind: optimal-router, venues: [b]}
                twap: {kind: twap-oracle, venue: a}
                vaults: {kind: cdp-lending, oracle: twap, router: router, policy: top-up}
                twin: {kind: cdp-lending, oracle: twap, router: copy, policy: top-up}
                direct: {kind: cdp-lending, oracle: twap, router: b, policy: top-up}
            {{sections}}
            limits: [vaults.badDebt.p50 < 1M USD]
            """;

        var message = Record.Exception(() => TestCampaigns.Parse(text))?.Message;

        Assert.True(isRejected ? message?.Contains("would still be a") : message is null, message);
    }

    [Theory]
    [InlineData(3, "feed.market", false), InlineData(14, "feed.market", true), InlineData(14, "m0", false)]
    [InlineData(3, "feed.market", false, true), InlineData(13, "feed.market", true, true)]
    public void References_are_not_accepted_under_more_substitutes_than_can_be_checked(
        int count, string shocked, bool isRejected, bool sweepsSlot = false)
    {
        var numbers = Enumerable.Range(0, count).ToList();
        var markets = numbers.Select(n => $"m{n}: {{kind: gbm-market}}, s{n}: {{kind: gbm-market}}");
        var sweep = $"sweep: {{feed.market: [{string.Join(", ", numbers.Select(n => $"m{n}"))}]}}";
        var text = $$"""
            {{Header}}
              stress: [{at: 1h, shock: price-jump, fall: 40m, recovery: 24h, market: {{shocked}} }]
              instances: { {{string.Join(", ", markets)}}, feed: {kind: push-feed, market: m0} }
            uncertainties: { {{string.Join(", ", numbers.Select(n => $"m{n}: [s{n}]"))}} }
            {{(sweepsSlot ? sweep : "")}}
            limits: [m0.price.p50 > 1 USD]
            """;

        var message = Record.Exception(() => TestCampaigns.Parse(text))?.Message;

        Assert.True(isRejected ? message?.Contains("too many combinations") : message is null, message);
    }

    [Theory]
    [InlineData("bridge: safe", "token.bridge", "token.bridge", false)]
    [InlineData("bridge: weak", "safe", "safe", false)]
    [InlineData("bridge: weak", "safe", "token.bridge", true)]
    [InlineData("bridge: weak", "token.bridge", "safe", true)]
    [InlineData("par: 1 USD", "safe", "token.bridge", true)]
    public void A_limit_or_attack_cannot_stay_on_the_slot_of_a_replaced_instance(
        string setting, string attacked, string limited, bool isRejected)
    {
        var text = $$"""
            {{Header}}
              stress: [{at: 1h, attack: challenge-censorship, target: {{attacked}} }]
              instances:
                chain: {kind: proof-of-stake-chain}
                safe: {kind: optimistic-bridge, chain: chain, window: 1h}
                weak: {kind: optimistic-bridge, chain: chain, window: 30m}
                token: {kind: peg-market, bridge: safe}
                copy: {kind: peg-market, {{setting}} }
            uncertainties: {token: [copy]}
            limits: [{{limited}}.stolen.p50 < 1M USD]
            """;

        var message = Record.Exception(() => TestCampaigns.Parse(text))?.Message;

        Assert.Equal(isRejected ? true : null, message?.Contains("would still be safe", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("book", false), InlineData("lender", true)]
    public void A_continuation_keeps_the_credit_loss_of_a_substitute(string chosen, bool isKept)
    {
        var campaign = TestCampaigns.Parse($$"""
            {{Header}}
              stress: [{at: 3h, shock: liquidity-flight, venue: pool, for: 1d}]
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth}
                feed: {kind: push-feed, market: eth}
                book: {kind: balanced-portfolio, oracle: feed, router: pool}
                lender: {kind: cdp-lending, oracle: feed, router: pool, policy: top-up}
            uncertainties: {book: [lender]}
            limits: [book.badDebt.p50 < 10B USD]
            """);
        var request = new CaseRequest([campaign.Instances.Index().Single(i => i.Item.Name == chosen).Index], 16);

        var continued = ContinuedCase.Create(campaign, new EvaluatedCell(0, [], [], []), request);

        Assert.Equal(isKept, continued!.Tests(campaign.Limits[0]));
    }

    private static StatusReason GetReason(Campaign campaign) =>
        AssumedChecks.Assess(new StepRig(campaign).Apply(PassCheckStep.HiddenLosses)).Reason;

    /// <summary>Returns the reason without the limits that the lenders' bad debt would need too.</summary>
    private static StatusReason GetReasonOfFunds(Campaign campaign) =>
        GetReason(campaign) is not StatusReason.LimitMissing and var reason ? reason : StatusReason.Checked;

    private static Campaign CreateLenders(string declared, string chosen, string limits) => TestCampaigns.Parse($$"""
        {{Crash}}
            pool: {kind: constant-product-venue, market: eth, liquidity: 5B USD}
            feed: {kind: push-feed, market: eth}
            thin: {kind: cdp-lending, oracle: feed, router: pool, debt: 50M USD, initialInsuranceFund: 10k USD,
              policy: top-up}
            rich: {kind: cdp-lending, oracle: feed, router: pool, debt: 50M USD, initialInsuranceFund: 100M USD,
              policy: top-up}
            pricer: {kind: on-chain-pricer, exchange: {{declared}} }
        uncertainties: {}
        sweep: {pricer.exchange: [{{chosen}}]}
        limits: [{{(limits == "" ? "pricer.exchange.insuranceDraw.p50 < 10B USD" : limits)}}]
        """);

    private static Campaign CreateBridges(string declared, string chosen, string shock, string limit) =>
        TestCampaigns.Parse($$"""
            {{Header}}
              instances:
                attacked: {kind: multisig-bridge, tvl: 300M USD, detectionTime: 30m, pauseTime: 60d, bugRate: 1 /yr}
                spare: {kind: multisig-bridge, tvl: 300M USD, detectionTime: 30m}
                token: {kind: peg-market, bridge: {{declared}} }
              stress: [{at: 1h, target: attacked, {{shock}} }]
            uncertainties: {}
            sweep: {token.bridge: [{{chosen}}]}
            limits: [token.bridge.{{limit}}]
            """);
}
