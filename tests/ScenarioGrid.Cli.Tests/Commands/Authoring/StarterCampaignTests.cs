using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The campaign that <c>init</c> writes for a book.</summary>
[Trait("Run", "Nightly")]
public sealed class StarterCampaignTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public StarterCampaignTests()
    {
        File.WriteAllText(_folder["my assets.csv"], """
            asset,price,threshold,bonus,follows,oracle
            WETH,2000,0.8,0.05,ETH,
            wstETH,2300,0.8,0.05,STETH,market
            BTC.b,40000,0.7,0.05,BTC,market
            1INCH,0.00001,0.5,0.1,1INCH,
            unheld,1,0.5,0.1,OTHER,
            DAI,1,0,0,USD,
            """);
        File.WriteAllText(_folder["p.csv"], """
            owner id,asset,supplied,borrowed,note
            a,wstETH,1000,0,
            a,WETH,0,700,
            b,BTC.b,100,0,
            b,1INCH,1e9,0,
            b,DAI,0,1500000,
            """);
    }

    private string[] Command =>
    [
        "init", "--positions", _folder["p.csv"], "--assets", _folder["my assets.csv"], "--column", "account=owner id",
        "--ignore-column", "note", "--units", "tokens",
    ];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(".", 2)]
    [InlineData("new", 4)]
    public async Task The_campaign_is_valid_without_warnings_and_files_outside_its_folder_are_copied(
        string folder, int fileCount)
    {
        var written = (await ConsoleRun.RunAsync([.. Command, "--dir", _folder[folder]])).Expect(ExitCode.Ok).OutLines;

        Assert.Equal(fileCount, written.Count(File.Exists));
        Assert.Empty((await ConsoleRun.RunAsync("validate", written[0])).Expect(ExitCode.Ok).ErrorLines);
        var text = await File.ReadAllTextAsync(written[0]);
        Assert.Contains("steth: {kind: peg-market, underlying: eth,", text, StringComparison.Ordinal);
        Assert.DoesNotContain("OTHER", text, StringComparison.Ordinal);
        Assert.All(
            text.Split('\n').Where(line => line.Contains("price-jump", StringComparison.Ordinal)),
            line => Assert.DoesNotContain("recovery", line, StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_book_with_long_and_short_accounts_is_tested_in_both_directions()
    {
        await File.WriteAllTextAsync(_folder["p.csv"], """
            owner id,asset,supplied,borrowed,note
            saver,WETH,10000,0,
            long,WETH,100,0,
            long,DAI,0,140000,
            short,BTC.b,100,0,
            short,WETH,0,1200,
            """);

        var ended = await ConsoleRun.RunAsync([.. Command, "--dir", _folder["new"]]);

        var campaign = ended.Expect(ExitCode.Ok).OutLines[0];
        Assert.Empty((await ConsoleRun.RunAsync("validate", campaign)).Expect(ExitCode.Ok).ErrorLines);
        var text = await File.ReadAllTextAsync(campaign);
        Assert.Contains("market: eth, size: +30 %", text, StringComparison.Ordinal);
        Assert.Contains("eth-rally.size: [-30 %]", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_limit_allows_for_existing_bad_debt_only_if_a_crash_cannot_shrink_it()
    {
        await File.WriteAllTextAsync(_folder["p.csv"], """
            owner id,asset,supplied,borrowed,note
            healthy,WETH,1000,0,
            healthy,DAI,0,950000,
            dollars,DAI,0,10000,
            volatile,BTC.b,0,1,
            """);

        var ended = await ConsoleRun.RunAsync([.. Command, "--dir", _folder["new"]]);

        var text = await File.ReadAllTextAsync(ended.Expect(ExitCode.Ok).OutLines[0]);
        Assert.Contains("lending.badDebt.p95 < 20k USD", text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_book_with_200_price_factors_gets_a_valid_campaign_with_one_line_of_correlations()
    {
        var tokens = Enumerable.Range(0, 200).Select(number => $"TK{number}").ToList();
        var assets = tokens.Select(token => $"{token},10,0.75,0.05,{token}");
        var loans = tokens.Select(token => $"{token},{token},1000,0\n{token},USDC,0,5000");
        await File.WriteAllLinesAsync(
            _folder["a.csv"], ["asset,price,threshold,bonus,follows", "USDC,1,0.75,0.05,USD", .. assets]);
        await File.WriteAllLinesAsync(
            _folder["p.csv"], ["account,asset,supplied,borrowed", "depositor,USDC,2000000,0", .. loans]);

        var ended = await ConsoleRun.RunAsync(
            "init", "--positions", _folder["p.csv"], "--assets", _folder["a.csv"], "--dir", _folder["new"]);

        var campaign = ended.Expect(ExitCode.Ok).OutLines[0];
        (await ConsoleRun.RunAsync("validate", campaign)).Expect(ExitCode.Ok);
        var lines = await File.ReadAllLinesAsync(campaign);
        Assert.Single(lines, line => line.Contains("between: [", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Fitted_markets_and_their_correlation_replace_the_assumed_ones()
    {
        await File.WriteAllTextAsync(_folder["m.yaml"], """
            scenario:
              instances: {weth: {kind: gbm-market}, btc: {kind: gbm-market}}
              correlations: [{between: [weth, btc], correlation: 0.9}]
            """);

        var ended = await ConsoleRun.RunAsync([.. Command, "--dir", _folder["new"], "--markets", _folder["m.yaml"]]);

        var campaign = ended.Expect(ExitCode.Ok).OutLines[0];
        Assert.Empty((await ConsoleRun.RunAsync("validate", campaign)).Expect(ExitCode.Ok).ErrorLines);
        Assert.Contains("underlying: weth,", await File.ReadAllTextAsync(campaign), StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("BTC", "btc: .*assetClass: major}  # ASSUMED", "7M")]
    [InlineData("WBTC", "wbtc: .*assetClass: major}", "7M")]
    [InlineData("ETHFI", "ethfi: .*assetClass: long-tail}", "40k")]
    [InlineData("XBTC", "xbtc: .*assetClass: long-tail}", "40k")]
    [InlineData("RETH", "reth: .*assetClass: pegged}", "40k", 2000)]
    [InlineData("RETH", "reth: .*assetClass: long-tail}", "40k")]
    [InlineData("XUSD", "xusd: .*assetClass: pegged}", "40k", 1)]
    [InlineData("XUSD", "xusd: .*assetClass: long-tail}", "40k")]
    public async Task The_name_and_the_price_of_a_factor_determine_its_class_and_depth(
        string factor, string market, string depth, int price = 40_000)
    {
        var assets = await File.ReadAllTextAsync(_folder["my assets.csv"]);
        var positions = await File.ReadAllTextAsync(_folder["p.csv"]);
        await File.WriteAllTextAsync(_folder["my assets.csv"],
            assets.Replace("40000,0.7,0.05,BTC", $"{price},0.7,0.05,{factor}", StringComparison.Ordinal));
        await File.WriteAllTextAsync(
            _folder["p.csv"], positions.Replace("BTC.b,100", $"BTC.b,{4_000_000 / price}", StringComparison.Ordinal));

        var text = await InitAsync();

        Assert.Matches($"{market}.*\n.*\n.*depthAt2Percent: {depth} USD", text);
        Assert.Matches(" eth-venue: .*depthAt2Percent: 26M USD.*2023", text);
        Assert.Matches(" steth: .*assetClass: pegged, impactDepth: 390M USD", text);
    }

    [Theory]
    [InlineData("")]
    [InlineData("--change 1INCH.threshold=0.6")]
    public async Task Only_long_tail_tokens_face_a_flash_crash_and_it_has_no_other_stress(string options)
    {
        var text = await InitAsync(options.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        var flashCrash = Assert.Single(text.Split('\n'), line => line.Contains("fall: 15m", StringComparison.Ordinal));
        Assert.Equal("    - {token-1inch-crash.fall: 15m, token-1inch-crash.size: -40 %}", flashCrash);
    }

    [Theory]
    [InlineData("major", false)]
    [InlineData("long-tail", true)]
    public async Task The_class_in_the_file_of_markets_decides_on_the_flash_crash(string assetClass, bool hasFlashCrash)
    {
        await File.WriteAllTextAsync(
            _folder["m.yaml"], $"scenario: {{instances: {{btc: {{kind: gbm-market, assetClass: {assetClass}}}}}}}");

        var text = await InitAsync("--markets", _folder["m.yaml"]);

        Assert.Equal(hasFlashCrash, text.Contains("btc-crash.fall: 15m", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_fitted_market_gets_a_class_unless_it_has_one()
    {
        await File.WriteAllTextAsync(_folder["m.yaml"], """
            scenario:
              instances:
                eth: {kind: gbm-market}
                steth: {kind: gbm-market}
                token-1inch: {kind: heston-market}
                btc: {kind: gbm-market, assetClass: long-tail}
            """);

        var text = await InitAsync("--markets", _folder["m.yaml"]);

        Assert.Contains("steth: {assetClass: pegged, impactDepth: 390M USD}", text, StringComparison.Ordinal);
        Assert.Contains("token-1inch: {assetClass: long-tail}", text, StringComparison.Ordinal);
        Assert.DoesNotContain(" btc: {", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Given_depths_are_not_rounded_and_factors_can_share_a_file_of_quotes()
    {
        var quotes = _folder["q.csv"];
        await File.WriteAllTextAsync(quotes, """
            sell,buy,sold,bought,impact
            WETH,USDC,1,2000,0
            WETH,USDC,100,199800,0.001
            WETH,USDC,10000,18000000,0.1
            WBTC,USDC,0.05,2000,0
            WBTC,USDC,5,199800,0.001
            WBTC,USDC,500,18000000,0.1
            """);

        var text = await InitAsync(
            "--depth", "steth=1.234M USD", "--depth", $"ETH={quotes}:WETH/USDC", "--depth", $"BTC={quotes}:WBTC/USDC");

        Assert.Contains("market: steth, depthAt2Percent: 1234000 USD}\n", text, StringComparison.Ordinal);
        Assert.Contains("market: btc, depth: {file: q.csv, sell: WBTC, buy: USDC}", text, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("STETH=market", "steth-feed: {kind: push-feed", false)]
    [InlineData("STETH=fixed", "fixed-price-oracle, market: steth", false)]
    [InlineData("STETH=exchange-rate", "exchange-rate-oracle, market: steth, underlying: eth-feed", false)]
    [InlineData("BTC=fixed", "fixed-price-oracle, market: btc.*attackAsset: BTC.b", true)]
    [InlineData("BTC=floor:30k", "minAnswer: 30000 USD.*attackAsset: BTC.b", true)]
    [InlineData("BTC=floor:1 STETH=floor:2000", "attackAsset: wstETH.*NOT TESTED.*btc-venue", true)]
    public async Task An_oracle_that_stays_high_in_a_crash_is_attacked(string oracles, string pattern, bool attacks)
    {
        var text = await InitAsync([.. oracles.Split(' ').SelectMany(oracle => new[] { "--oracle", oracle })]);

        Assert.Matches($"(?s){pattern}", text);
        Assert.Equal(attacks, text.Contains("attack: stale-price-borrow", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--depth ETH")]
    [InlineData("--depth ETH=0")]
    [InlineData("--depth ETH=missing.csv")]
    [InlineData("--depth OTHER=1M")]
    [InlineData("--depth ETH=1M --depth eth=2M")]
    [InlineData("--oracle USD=fixed")]
    [InlineData("--oracle ETH=floor")]
    [InlineData("--oracle ETH=floor:2001")]
    [InlineData("--oracle BTC=exchange-rate")]
    public async Task An_unusable_depth_or_oracle_is_rejected_and_nothing_is_written(string options)
    {
        var arguments = options.Split(' ');

        var ended = await ConsoleRun.RunAsync([.. Command, .. arguments, "--dir", _folder["new"]]);

        var error = Assert.Single(ended.Expect(ExitCode.Usage).ErrorMessages);
        Assert.Contains(arguments[0], error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["new"]));
    }

    [Fact]
    public async Task A_short_with_unused_credit_is_tested_in_a_rally_although_the_book_is_long()
    {
        await File.AppendAllTextAsync(_folder["p.csv"], "\nc,WETH,5000,0,\nc,BTC.b,0,1,");

        var text = await InitAsync();

        Assert.Matches("- {btc-crash.size: 30 %, .*largestBorrowerDraw: 100 %", text);
    }

    [Fact]
    public async Task Quotes_without_proceeds_are_valued_at_the_price_of_the_book()
    {
        await File.WriteAllTextAsync(_folder["q.csv"], "sold,impact\n10,0.001\n100,0.01\n500,0.05\n1000,0.12\n");

        var text = await InitAsync("--depth", $"BTC={_folder["q.csv"]}");

        Assert.Matches("q.csv, price: 40(000|k) USD", text);
    }

    [Fact]
    public async Task A_stressed_venue_that_the_lender_no_longer_uses_causes_a_warning()
    {
        var campaign = (await ConsoleRun.RunAsync([.. Command, "--dir", _folder.Path])).Expect(ExitCode.Ok).OutLines[0];
        var text = await File.ReadAllTextAsync(campaign);
        text = text.Replace("BTC: btc-venue", "BTC: other", StringComparison.Ordinal).Replace(
            "  instances:", "  instances:\n    other: {kind: aggregator-venue, market: btc}", StringComparison.Ordinal);
        await File.WriteAllTextAsync(campaign, text);

        var warnings = (await ConsoleRun.RunAsync("validate", campaign)).Expect(ExitCode.Ok).ErrorLines;

        Assert.Single(warnings, line => line.Contains("NO_EFFECT: the stress on btc-venue", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("scenario: {instances: {sol: {kind: gbm-market}}}", "UNKNOWN_REF")]
    [InlineData("scenario: {instances: {eth: {kind: gbm-market}, weth: {kind: gbm-market}}}", "DUPLICATE")]
    [InlineData("version: 1", "MISSING_KEY")]
    public async Task Markets_that_do_not_fit_the_book_are_rejected_and_nothing_is_written(string markets, string code)
    {
        await File.WriteAllTextAsync(_folder["m.yaml"], markets);

        var ended = await ConsoleRun.RunAsync([.. Command, "--dir", _folder["new"], "--markets", _folder["m.yaml"]]);

        Assert.Contains(code, Assert.Single(ended.Expect(ExitCode.Usage).ErrorMessages), StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder["new"]));
    }

    [Theory]
    [InlineData("--assets a.csv")]
    [InlineData("--markets m.yaml")]
    [InlineData("--depth ETH=1M")]
    [InlineData("--oracle ETH=fixed")]
    [InlineData("aave-v3 --change WETH.threshold=80%")]
    [InlineData("--accept-underwater")]
    [InlineData("oracle-window --positions p.csv --assets a.csv")]
    public async Task An_option_that_would_have_no_effect_is_rejected(string arguments)
    {
        var ended = await ConsoleRun.RunAsync(["init", .. arguments.Split(' '), "--dir", _folder["new"]]);

        var error = Assert.Single(ended.Expect(ExitCode.Usage).ErrorLines);
        Assert.Contains("--positions", error, StringComparison.Ordinal);
    }

    /// <summary>Writes a campaign, validates it, and returns its text.</summary>
    private async Task<string> InitAsync(params string[] options)
    {
        var ended = await ConsoleRun.RunAsync([.. Command, .. options, "--dir", _folder["new"]]);
        var campaign = ended.Expect(ExitCode.Ok).OutLines[0];
        var warnings = (await ConsoleRun.RunAsync("validate", campaign)).Expect(ExitCode.Ok).ErrorLines;

        // An attacker cannot borrow the deposits that no account of this book borrows, which causes a warning.
        Assert.All(warnings, line => Assert.Contains("ASSUMPTION: lending", line, StringComparison.Ordinal));
        return await File.ReadAllTextAsync(campaign);
    }
}
