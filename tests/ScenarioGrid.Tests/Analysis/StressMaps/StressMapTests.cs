using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.StressMaps;

/// <summary>Tests on prices that only shocks move, so that every square is known.</summary>
public sealed class StressMapTests
{
    private const string Crash = "{at: 1h, name: crash, shock: price-jump, market: eth, fall: 0s, recovery: 0s";
    private const string Depeg =
        "{at: 1h, name: depeg, shock: price-jump, market: eth, size: -3 %, fall: 40m, recovery: 0s}";
    private const string Flight = "{at: 1h, shock: liquidity-flight, venue: pool, halfLife: 0s}";
    private const string Bridge = "bridge: {kind: multisig-bridge, tvl: 300M USD}";

    public static TheoryData<string> ShockKinds =>
        [.. BuiltInComponents.Catalog.Shocks.Keys];

    [Theory]
    [InlineData("size: -30 %}")]
    [InlineData("size: -16.33399734659244 %, severity: 2}")]
    public async Task Each_square_has_the_price_that_its_two_labels_state(string size)
    {
        var map = (await MapAsync(Run("eth.price.p50 > 550 USD", $"{Flight}, {Depeg}, {Crash}, {size}")))!;

        Assert.Equal(("crash", "depeg"), (map.Rows!.Name, map.Columns.Name));
        Assert.Equal([-0.2, -0.3, -0.4, -0.5, -0.6], map.Rows.Levels.Select(level => Math.Round(level, 9)));
        Assert.Equal([0, -0.03, -0.05, -0.07, -0.1, -0.15], map.Columns.Levels);
        foreach (var (row, fall) in map.Rows.Levels.Index())
        {
            Assert.All(map.Columns.Levels.Index(), column =>
                Assert.Equal(1000 * (1 + fall) * (1 + column.Item), map.At(row, column.Index)[0].Value, 1e-6));
        }
    }

    [Theory]
    [InlineData("btc.price.p50 > 999 USD", 1)]
    [InlineData("btc.price.p50 > 2000 USD", 0)]
    public async Task A_limit_that_no_stress_moves_is_shown_only_if_it_is_breached(string unaffected, int shown)
    {
        var map = await MapAsync(Run($"{unaffected}, eth.price.p50 > 550 USD", $"{Crash}, size: -30 %}}"));

        Assert.Equal(shown, map!.Limit);
    }

    [Fact]
    public async Task A_recovery_does_not_hide_the_loss_of_a_square()
    {
        var file = Path.Combine(Corpus.Root, "tests", "cases", "map-after-recovery.yaml");
        var outcome = CampaignRuns.RunAllCells(CampaignLoader.Load(file, BuiltInComponents.Catalog, ["paths=16"]));

        StressMap?[] maps = [await MapAsync(outcome), await MapWhatIfAsync(outcome.Campaign)];

        Assert.All(maps, map => Assert.Contains(map!.Squares, square => square[0].Value > 5e6));
    }

    [Fact]
    public async Task A_what_if_has_the_same_map_as_a_run_with_its_settings()
    {
        var outcome = Run("eth.price.p50 > 550 USD", $"{Depeg}, {Crash}, size: -20 %}}");
        var other = Create("eth.price.p50 > 550 USD", $"{Depeg}, {Crash}, size: -30 %}}");
        var settings = new Dictionary<string, string> { ["crash.size"] = "-20 %" };

        var (map, campaign) = await StressMapper.ComputeAsync(
            other, settings, WhatIf.CreateLocalSimulator(1), CancellationToken.None);

        Assert.Equal(new MapPanel(outcome.Campaign, (await MapAsync(outcome))!).Rows.SelectMany(row => row.Values),
            new MapPanel(campaign, map!).Rows.SelectMany(row => row.Values));
    }

    [Fact]
    public async Task The_first_screen_states_the_scenario_and_does_not_depend_on_the_map()
    {
        var outcome = Run("eth.price.p50 > 550 USD", $"{Crash}, size: -30 %}}, {Depeg}, {Flight}");

        var mapped = outcome with { Map = await MapAsync(outcome) };

        Assert.Equal(
            ["ETH falls by 30%", "ETH falls by 3% in 40 minutes", "Liquidity at the pool falls by 50%"],
            mapped.Summarise().Scenario[0].Stresses);
        Assert.Equal(outcome.Print(), mapped.Print());
    }

    [Theory]
    [InlineData("at: 1h", "ETH falls by 30% and BTC falls by 5%")]
    [InlineData("at: 30m", "BTC falls by 5% and ETH falls by 30% (starting 30 minutes later)")]
    [InlineData("at: 1h, recovery: 2h", "BTC falls by 5% and recovers with a half-life of 2 hours")]
    public void The_scenario_states_the_order_and_the_recovery_of_price_moves(string timing, string expected)
    {
        var other = $"{{{timing}, shock: price-jump, market: btc, size: -5 %, fall: 0s}}";

        var outcome = Run("eth.price.p50 > 550 USD", $"{Crash}, size: -30 %}}, {other}");

        Assert.Contains(expected, string.Join(" and ", outcome.Summarise().Scenario[0].Stresses));
    }

    [Fact]
    public async Task A_failing_scenario_shows_the_milder_stress_that_it_survives()
    {
        var map = await DescribeAsync("eth.price.p50 > 800 USD", $"{Crash}, size: -30 %}}");

        Assert.Matches(@"limit > .?800.*, estimated on [\d to]+ paths", map.Caption);
        Assert.Equal(Verdict.Pass, GetSquare(map, "15%").Verdict);
        Assert.Equal(Verdict.Fail, map.Rows[0].Values.Single(value => value.IsTested).Verdict);
    }

    [Fact]
    public async Task A_square_that_breaches_another_limit_is_never_shown_as_holding()
    {
        const string Rally =
            "{at: 1h, name: rally, shock: price-jump, market: btc, size: +20 %, fall: 40m, recovery: 0s}";

        var map = await DescribeAsync(
            "eth.price.p50 > 690 USD, btc.price.p50 < 1300 USD", $"{Crash}, size: -30 %}}, {Rally}");

        var mildest = map.Rows[0].Values.Skip(1).ToList();
        Assert.Equal((Verdict.Pass, Verdict.Fail), (mildest[0].Verdict, mildest[^1].Verdict));
        Assert.Matches(@"^\$[0-9.,k]+ \u2717 price \(btc\)", mildest[^1].Text);
    }

    [Theory]
    [InlineData("1M USD", null)]
    [InlineData("1B USD", Verdict.Pass)]
    public async Task The_breach_of_an_exact_limit_gives_a_banner_and_neutral_squares(string bound, Verdict? expected)
    {
        var map = await DescribeAsync(
            $"eth.price.p50 > 1 USD, bridge.quorumLoss < {bound}", $"{Crash}, size: -30 %}}", Bridge);

        Assert.All(GetSquares(map), square => Assert.Equal(expected, square.Verdict));
        Assert.Equal(expected is null, map.Banner is not null);
    }

    [Fact]
    public async Task The_breach_of_an_exact_limit_does_not_hide_where_a_simulated_limit_breaks()
    {
        var map = await DescribeAsync(
            "eth.price.p50 > 650 USD, bridge.quorumLoss < 1M USD", $"{Crash}, size: -30 %}}", Bridge);

        Assert.Contains("✗", GetSquare(map, "40%").Text);
        Assert.DoesNotContain("✗", GetSquare(map, "30%").Text);
    }

    [Theory]
    [InlineData("eth.price.p50 > 800 USD", "-99.5 %")]
    [InlineData("eth.price.p50 > 1 USD", "-99.5 %")]
    [InlineData("eth.price.p50 > 1 USD", "-0.001 %")]
    [InlineData("eth.price.p50 < 200000 USD", "+10000 %")]
    public async Task The_tested_square_is_on_the_map_whatever_the_size_of_a_shock(string limit, string size)
    {
        var map = await DescribeAsync(limit, $"{Crash}, size: {size}}}, {Depeg}");

        var tested = Assert.Single(GetSquares(map), square => square.IsTested);
        Assert.Matches(@"^\[[^U]+\]$", tested.Text);
        Assert.Contains("$", tested.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shock_that_can_break_another_limit_comes_before_one_without_effect()
    {
        const string Rally =
            "{at: 1h, name: rally, shock: price-jump, market: btc, size: +20 %, fall: 40m, recovery: 0s}";

        var outcome = Run(
            "eth.price.p50 > 690 USD, btc.price.p50 < 1300 USD", $"{Flight}, {Crash}, size: -30 %}}, {Rally}");

        Assert.Equal("rally", (await MapAsync(outcome))!.Columns.Name);
    }

    [Fact]
    public async Task A_breach_under_a_milder_shock_is_reported()
    {
        var map = await DescribeAsync("eth.price.p50 < 750 USD", $"{Crash}, size: -30 %}}");

        Assert.Equal(Verdict.Fail, GetSquare(map, "20%").Verdict);
    }

    [Theory]
    [InlineData(1, "1\u00d7", "the volatility of ETH is the same as normal")]
    [InlineData(3, "3\u00d7", "the volatility of ETH is 3 times normal")]
    public void A_multiple_has_a_short_label_and_a_plain_clause(double level, string label, string clause)
    {
        var campaign = Create("eth.price.p50 > 1 USD", "{at: 1h, name: storm, shock: volatility, market: eth}");
        var phrases = new StressPhrases(new ScenarioInputs(campaign, []));
        var axis = new MapAxis(MapInput.ShockSize, "storm", [1, 3], Tested: 1);

        Assert.Equal((label, clause), (phrases.FormatLevel(axis, level), phrases.Describe(axis, level)));
    }

    [Fact]
    public async Task No_square_states_a_duration_that_outlasts_the_horizon()
    {
        var outcome = Run("eth.price.p50 > 550 USD", "{at: 1h, shock: pause, target: pool, for: 20m}");

        Assert.InRange((await MapAsync(outcome))!.Columns.Levels.Max(), 1201, 3599);
    }

    [Theory]
    [InlineData("30m", true)]
    [InlineData("24h", false)]
    public async Task A_price_move_has_a_map_only_if_it_ends_within_the_horizon(string fall, bool hasMap)
    {
        var campaign = Create(
            "eth.price.p50 > 1 USD", $"{{at: 1h, shock: price-jump, market: eth, fall: {fall}, recovery: 24h}}");

        Assert.Equal(hasMap, await MapWhatIfAsync(campaign) is not null);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("5m", true)]
    [InlineData("12h", false)]
    [InlineData("5m, scale: 10", false)]
    [InlineData("5m, jitter: 55m", false)]
    [InlineData("5m, for: 5m, recovery: 5m", false)]
    public async Task A_market_condition_is_an_axis_only_if_it_reaches_its_size(string halfLife, bool isAxis)
    {
        var flight = $"{{at: 1h, name: flight, shock: liquidity-flight, venue: pool, halfLife: {halfLife}}}";
        var campaign = Create("eth.price.p50 > 550 USD", $"{Crash}, size: -30 %}}, {flight}");

        var map = (await MapWhatIfAsync(campaign))!;

        Assert.Equal("crash", (map.Rows ?? map.Columns).Name);
        Assert.Equal(isAxis, map.Columns.Name == "flight");
    }

    [Fact]
    public async Task A_run_does_not_map_a_market_condition_that_its_continuation_cuts_off()
    {
        const string Slow = "{at: 1h, name: flight, shock: liquidity-flight, venue: pool, halfLife: 12h}";

        var map = await MapAsync(Run("pool.volume.p50 < 1B USD", $"{Crash}, size: -30 %}}, {Slow}"));

        Assert.DoesNotContain([map!.Rows, map.Columns], axis => axis?.Name == "flight");
    }

    [Theory]
    [InlineData("30m", true)]
    [InlineData("24h", false)]
    public async Task A_rise_of_yields_has_a_map_only_if_it_ends_within_the_horizon(string riseTime, bool hasMap)
    {
        var stress = $"{{at: 1h, shock: rate-jump, market: pt, riseTime: {riseTime}}}";

        var map = await MapWhatIfAsync(Create("pt.price.p50 > 0.01 USD", stress, "pt: {kind: principal-token-market}"));

        Assert.Equal(hasMap, map is not null);
    }

    [Theory]
    [MemberData(nameof(ShockKinds))]
    public void A_shock_counts_as_reached_only_if_a_dense_sample_shows_its_peak(string name)
    {
        const double Onset = 3600;
        const double Month = 30 * 86_400;
        var kind = BuiltInComponents.Catalog.Shocks[name];
        double[] values = [.. kind.Parameters.Select(parameter => parameter.Default)];
        var shock = kind.CreateShock(values);
        var timing = new EffectiveStress(Onset, Severity: 1, Scale: 1, Jitters: []);
        var entry = new ShockSchedule.Entry(shock, "target", kind.Shock!.StressInput, timing, []);
        double GetLevel(double time) =>
            Math.Abs(shock.ValueAt(0, severity: 0) == 0 ? entry.At(time) : Math.Log(entry.At(time)));
        double Sample(double room) => Enumerable.Range(0, 20_000).Max(step => GetLevel(room * step / 20_000));

        foreach (var room in new[] { 10, 1000, 20_000, Month })
        {
            var showsPeak = Sample(room) >= 0.95 * Sample(Month);
            Assert.Equal(showsPeak, !ShockReach.IsCutOff(entry, Onset + room));
            if (kind.Phrase!.Size is { } size)
            {
                var index = kind.IndexOf(size);
                var expected = kind.Parameters[index].Unit == Second.Info ? entry.At(room) == 0 : showsPeak;
                Assert.Equal(expected, ShockReach.ReachesSize(kind, values, values[index], timing, Onset + room));
            }
        }
    }

    [Theory]
    [InlineData("1m", true)]
    [InlineData("20m", false)]
    public async Task An_invalid_level_of_a_what_if_map_is_an_error_only_if_the_caller_chose_it(string tick, bool fits)
    {
        // Ticks of 20 minutes cannot resolve the pause of 30 minutes, which is the next level of the map.
        var campaign = Create("eth.price.p50 > 1 USD", "{at: 1h, shock: pause, target: pool, for: 20m}")
            .WithOverrides([$"scenario.tick={tick}", $"scenario.stressTick={tick}"]);

        var map = await MapWhatIfAsync(campaign);
        var error = await Record.ExceptionAsync(() => MapWhatIfAsync(campaign, new() { ["pause.for"] = "30m" }));

        Assert.Equal(fits, map is not null);
        Assert.Equal(fits ? null : typeof(CampaignException), error?.GetType());
    }

    [Fact]
    public async Task A_scenario_in_which_nothing_affects_the_limit_has_no_map() =>
        Assert.Null(await MapAsync(Run("eth.price.p50 > 550 USD", stress: "")));

    [Theory]
    [MemberData(nameof(ShockKinds))]
    public void The_declared_size_of_a_shock_scales_as_its_severity_does(string name)
    {
        var kind = BuiltInComponents.Catalog.Shocks[name];
        var phrase = Assert.IsType<ShockPhraseAttribute>(kind.Phrase);
        if (phrase.Size is null)
        {
            return;
        }

        double[] values = [.. kind.Parameters.Select(parameter => parameter.Default)];
        double[] halved = [.. values];
        var size = kind.IndexOf(phrase.Size);
        halved[size] = ScenarioInputs.ApplySeverity(phrase.Scale, values[size], 0.5);

        Assert.All([0.0, 1000, 5000, 10_000, 100_000], seconds => Assert.Equal(
            kind.CreateShock(values).ValueAt(seconds, 0.5), kind.CreateShock(halved).ValueAt(seconds, 1), 1e-9));
    }

    internal static Task<StressMap?> MapAsync(RunOutcome outcome)
    {
        var cell = outcome.Frontier.FindReported(outcome.Campaign.Current)!;
        var runner = new LocalCaseRunner(outcome.Campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 });
        return StressMapper.ComputeAsync(outcome.Campaign, cell, outcome.Results[(int)cell.Index], runner);
    }

    private static async Task<StressMap?> MapWhatIfAsync(Campaign campaign, Dictionary<string, string>? settings = null)
    {
        var simulator = WhatIf.CreateLocalSimulator(1);
        return (await StressMapper.ComputeAsync(campaign, settings ?? [], simulator, CancellationToken.None)).Map;
    }

    private static IEnumerable<TextValue> GetSquares(MapPanel map) => map.Rows.SelectMany(row => row.Values.Skip(1));

    private static TextValue GetSquare(MapPanel map, string level) =>
        map.Rows[0].Values[map.Columns.ToList().IndexOf(level) + 1];

    private static async Task<MapPanel> DescribeAsync(string limits, string stress, string instance = "")
    {
        var outcome = CampaignRuns.RunAllCells(Create(limits, stress, instance));
        return new MapPanel(outcome.Campaign, (await MapAsync(outcome))!);
    }

    private static RunOutcome Run(string limits, string stress) => CampaignRuns.RunAllCells(Create(limits, stress));

    private static Campaign Create(string limits, string stress, string instance = "") => TestCampaigns.Parse($$"""
        version: 1
        campaign: map
        paths: 16
        scenario:
          horizon: 2h
          instances:
            eth: {kind: gbm-market, spot: 1000 USD, volatility: 0 %/yr, drift: 0 /yr}
            btc: {kind: gbm-market, spot: 1000 USD, volatility: 0 %/yr, drift: 0 /yr}
            pool: {kind: constant-product-venue, market: eth}
            {{instance}}
          stress: [{{stress}}]
        limits: [{{limits}}]
        """);
}
