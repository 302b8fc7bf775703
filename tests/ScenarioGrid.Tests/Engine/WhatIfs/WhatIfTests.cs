using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;

namespace ScenarioGrid.Tests.Engine.WhatIfs;

public sealed class WhatIfTests
{
    private const string Scenario = """
        version: 1
        campaign: asked
        paths: 64
        scenario:
          horizon: 4h
          tick: 30m
          stressTick: 30m
          instances:
            eth: {kind: gbm-market, spot: 1000 USD}
            feed: {kind: push-feed, market: eth}
          stress:
            - {at: 1h, name: crash, shock: price-jump, market: eth, size: -30 %, fall: 1h, recovery: 24h}
        objectives: {price: maximise feed.price.es95}
        limits: [feed.price.p5 > 500 USD]

        """;

    private const string Decision = """
        sweep: {feed.deviation: [1 %, 2 %, 5 %]}
        current: {feed.deviation: 1 %}
        presets: {proposal: {feed.deviation: 5 %}}
        uncertainties: {crash.size: [-50 %]}
        """;

    private static readonly Campaign Campaign = TestCampaigns.Parse(Scenario + Decision);

    [Fact]
    public async Task Each_case_has_the_estimates_of_the_same_case_in_a_run()
    {
        var run = CellRunner.Run(new ScenarioPlan(Campaign.WithoutRacing()));

        var rows = await AskAsync(Campaign, "", "feed.deviation=2 %", "crash.size=-50 %", "feed.deviation=0.05");

        Assert.Equal(["feed.price.p5", "feed.price.es95"], rows[0].Select(row => row.Measure));
        Assert.Equal(run[2].GetBaseCriteria(Campaign), rows[0].Reverse().Select(row => row.Estimate));
        Assert.Equal(run[1].GetBaseCriteria(Campaign), rows[1].Reverse().Select(row => row.Estimate));
        Assert.Equal(run[2].StressCases[0], rows[2].Reverse().Select(row => row.Estimate));
        Assert.Equal(rows[0].Select(row => row.Estimate), rows[3].Select(row => row.Estimate));
    }

    [Fact]
    public async Task A_campaign_that_varies_nothing_can_be_asked_as_it_is_and_with_a_duration()
    {
        var campaign = TestCampaigns.Parse(Scenario);
        var longer = TestCampaigns.Parse(Scenario.Replace("fall: 1h", "fall: 2h", StringComparison.Ordinal));

        var rows = await AskAsync(campaign, "crash.fall=2h", "");

        Assert.Equal(Simulate(longer), rows[0].Reverse().Select(row => row.Estimate));
        Assert.Equal(Simulate(campaign), rows[1].Reverse().Select(row => row.Estimate));
        Assert.NotEqual(Simulate(campaign), Simulate(longer));

        static Estimate[] Simulate(Campaign whole) => CellRunner.Run(new ScenarioPlan(whole))[0].GetBaseCriteria(whole);
    }

    [Fact]
    public void Only_the_distinct_cases_are_simulated()
    {
        var whatIf = WhatIf.Create(Campaign, CreateQuestion("crash.size=-10 %", "crash.size=-0.1", "crash.size=-20 %"));

        Assert.Equal(2, new ScenarioPlan(whatIf.Campaign).Cells.Count);
        Assert.Empty(whatIf.Campaign.StressCases.All);
    }

    [Theory]
    [InlineData("crash.size=-7", null, "cases[1] crash.size", "RANGE")]
    [InlineData("crash.sise=-7 %", null, "cases[1]", "UNKNOWN_PARAMETER")]
    [InlineData("crash.at=9h", null, "asked", "LATE_STRESS")]
    [InlineData("", "feed.prize.p99", "measures", "UNKNOWN_MEASURE")]
    public void An_error_names_its_place_in_the_question(string setting, string? measure, string place, string code)
    {
        var question = CreateQuestion("", setting) with { Measures = measure is null ? null : [measure] };

        var exception = Assert.Throws<CampaignException>(() => WhatIf.Create(Campaign, question));

        Assert.Equal([(place, code)], exception.Diagnostics.Select(error => (error.File, error.Code)));
    }

    [Fact]
    public void A_proposal_cannot_soften_a_shock_although_the_objectives_only_report()
    {
        var reported = Scenario.Replace("maximise", "report", StringComparison.Ordinal);
        static Campaign Parse(string text) => CampaignLoader.Parse(text, Campaign.Catalog);

        var exception = Assert.Throws<CampaignException>(
            () => Parse(reported + "presets: {proposal: {crash.size: -5 %}}"));

        Assert.Equal("CHOICE_OR_CHANCE", exception.Diagnostics[0].Code);
        Assert.False(Parse(reported + "presets: {mild: {crash.size: -5 %}}").VariesOnlyDecisions);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(WhatIf.MaxCases + 1)]
    public void The_number_of_cases_is_bounded(int cases) => Assert.Throws<CampaignException>(
        () => WhatIf.Create(Campaign, CreateQuestion([.. Enumerable.Repeat("", cases)])));

    [Fact]
    public async Task A_reader_that_leaves_early_stops_the_simulation()
    {
        var whatIf = WhatIf.Create(Campaign, CreateQuestion("", "crash.size=-10 %"));
        var token = CancellationToken.None;
        Task SimulateOneAsync(Campaign campaign, Action<IReadOnlyList<CellResult>> report, CancellationToken stop)
        {
            token = stop;
            report(CellRunner.Run(new ScenarioPlan(campaign), [0], cancellationToken: stop));
            return new TaskCompletionSource().Task.WaitAsync(stop);
        }

        await whatIf.RunAsync(SimulateOneAsync).FirstAsync();

        Assert.True(token.IsCancellationRequested);
    }

    [Fact]
    public async Task A_failure_of_the_executor_is_never_taken_for_the_end()
    {
        var rows = WhatIf.Create(Campaign, CreateQuestion("")).RunAsync((_, _, _) => throw new IOException());

        await Assert.ThrowsAsync<IOException>(async () => await rows.ToListAsync());
    }

    private static WhatIfQuestion CreateQuestion(params string[] cases) => new([.. cases.Select(
        text => text.Split(';', StringSplitOptions.RemoveEmptyEntries)
            .ToDictionary(setting => setting.Split('=')[0], setting => setting.Split('=')[1]))]);

    private static async Task<ILookup<int, WhatIfRow>> AskAsync(Campaign campaign, params string[] cases) =>
        await WhatIf.Create(campaign, CreateQuestion(cases)).RunAsync().ToLookupAsync(row => row.Case);
}
