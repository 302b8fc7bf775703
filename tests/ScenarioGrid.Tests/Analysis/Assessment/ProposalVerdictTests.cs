using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Reporting;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Analysis.Assessment;

/// <summary>The status and the headline of real proposals, and of those that invite a false pass.</summary>
[Trait("Length", "Long")]
public sealed class ProposalVerdictTests(ITestOutputHelper output) : IDisposable
{
    private const string Loose = "lending.badDebt.p50 < 10B USD";
    private const string Tight = "lending.badDebt.p50 < 1k USD";
    private const string Columns = "asset,price,threshold,bonus,follows,ltv,supplied,borrowed,supplyCap,borrowCap";

    /// <summary>The reserve of linea-cuts.json, with assumed accounts.</summary>
    private static readonly Book Linea = new(
        $"{Columns}\nWETH,1610,0.83,0.06,ETH,0.8,5215.2126,3386.103,7950,7150\nUSDC,1,0,0,USD,0,9e7,2e6,1e8,",
        "1,WETH,1000,0,\n1,USDC,0,1250000,\n2,WETH,1000,500,");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("cap-cut", "Pass", "LowersRisk")]
    [InlineData("capo", "Pass", "11.17")]
    [InlineData("ltv-zero", "Pass", "Only existing loans")]
    [InlineData("rseth-attack", "Fail", "✗")]
    [Trait("Run", "Nightly")]
    public async Task A_real_proposal_gets_its_verdict(string name, string label, string phrase)
    {
        var campaign = Load(Path.Combine(Corpus.Root, "tests", "cases", "proposals", $"{name}.yaml"));

        var (data, headline) = await RunAsync(campaign);

        Assert.StartsWith($"{label}: ", headline, StringComparison.Ordinal);
        Assert.Contains(phrase, headline, StringComparison.Ordinal);
        Assert.All(data.Cells, cell => Assert.NotNull(cell.Name));
        Assert.Equal(label == "Pass", data.Recommendation!.Action == RecommendedAction.Change);
        Assert.Equal(label == "Pass", data.Assessment.Findings.All(f => f.Severity != FindingSeverity.Error));
        Assert.All(data.Assessment.TimeStep!.Cases, check => Assert.Equal(campaign.Proposal, check.Cell));
    }

    [Theory]
    [InlineData("WETH.supplyCap: 6250, WETH.borrowCap: 2370", Tight, RunStatus.Pass)]
    [InlineData("WETH.supplyCap: 6250, WETH.frozen: true", Tight, RunStatus.Pass)]
    [InlineData("WETH.supplyCap: 9000", Loose, RunStatus.Pass)]
    [InlineData("USDC.supplyCap: 200000000", Loose, RunStatus.Pass)]
    [InlineData("WETH.ltv: 82 %", $"lending.openCredit.WETH < 5M USD, {Loose}", RunStatus.Pass)]
    [InlineData("WETH.supplyCap: 9000", Tight, RunStatus.Fail)]
    [InlineData("WETH.supplyCap: 9000, USDC.liquidationBonus: 1 %", Tight, RunStatus.Fail)]
    [InlineData("WETH.supplyCap: 6250, WETH.ltv: 82 %", Tight, RunStatus.Fail)]
    [InlineData("WETH.ltv: 70 %, WETH.liquidationThreshold: 75 %", Tight, RunStatus.Fail)]
    [InlineData("WETH.supplyCap: 7950", Loose, RunStatus.Open)]
    public async Task A_proposal_must_meet_the_limits_or_lower_the_risk(string changes, string limit, RunStatus status)
    {
        var (data, _) = await RunAsync(Create(Linea, limit, Propose(changes)));

        Assert.Equal(status, data.Assessment.Status);
    }

    [Theory]
    [InlineData("USDC.liquidationBonus: 1 %", Tight, "no-effect")]
    [InlineData("USDC.liquidationBonus: 1 %, WETH.supplyCap: 6250", Tight, "no-effect")]
    [InlineData("USDC.liquidationBonus: 1 %, WETH.supplyCap: 9000", Loose, "no-effect")]
    [InlineData("WETH.ltv: 82 %", Loose, "new-loans")]
    [InlineData("WETH.supplyCap: 9000", Loose, "new-loans", "lending.assets.WETH.fillSupplyCap=false")]
    [InlineData("WETH.supplyCap: none", Loose, "no-cap")]
    [InlineData("WETH.liquidationThreshold: 90 %", Loose, "fixed-positions")]
    public async Task A_change_that_the_run_cannot_see_is_named(
        string changes, string limit, string reason, params string[] overrides)
    {
        var (data, _) = await RunAsync(Create(Linea, limit, [Propose(changes), .. overrides]));

        Assert.Equal(RunStatus.Open, data.Assessment.Status);
        var finding = Assert.Single(data.Assessment.Findings, f => f.Code == FindingCode.ChangeNotTested);
        Assert.Equal(($"lending.assets.{changes.Split(':')[0]}", reason), (finding.Subject, finding.Parent));
    }

    [Fact]
    public async Task A_higher_threshold_and_its_LTV_are_tested_if_borrowers_adapt()
    {
        var proposal = Propose("WETH.ltv: 82 %, WETH.liquidationThreshold: 85 %");

        var (data, _) = await RunAsync(Create(Linea, Loose, proposal, "lending.borrowersAdapt=true"));

        Assert.Equal(RunStatus.Pass, data.Assessment.Status);
    }

    [Theory]
    [InlineData("feed.heartbeat: 2h", RunStatus.Fail)]
    [InlineData("feed.heartbeat: 8h", RunStatus.Fail)]
    [InlineData("feed.deviation: 45 %", RunStatus.Open)]
    public async Task A_change_without_a_declared_direction_must_meet_the_limits(string change, RunStatus status)
    {
        var (data, _) = await RunAsync(TestCampaigns.Parse($$"""
            version: 1
            campaign: feed
            paths: 32
            scenario:
              horizon: 12h
              tick: 10m
              instances:
                eth: {kind: gbm-market}
                feed: {kind: push-feed, market: eth, heartbeat: 4h, deviation: 40 %}
            presets:
              proposal: { {{change}} }
            limits: [feed.age.p50 < 10m]
            """));

        Assert.Equal(status, data.Assessment.Status);
    }

    [Theory]
    [InlineData("1000,", "CRV.supplyCap: 1000000")]
    [InlineData(",1000", "CRV.borrowCap: 1000000")]
    public async Task One_tiny_loan_does_not_vouch_for_a_large_cap(string caps, string change)
    {
        var book = new Book(
            $"{Columns}\nCRV,1610,0,0,ETH,0,1000,1,{caps}\nUSDC,1,0.85,0.05,USD,0.8,9e7,0,,",
            "1,USDC,10000,0,\n1,CRV,0,1,");
        const string Rally =
            "scenario.stress=[{at: 24s, shock: price-jump, market: eth, size: +40 %, fall: 0s, recovery: 24h}]";

        var (data, _) = await RunAsync(Create(book, "lending.badDebt.p50 < 9M USD", Propose(change), Rally));

        Assert.Equal(RunStatus.Fail, data.Assessment.Status);
    }

    [Theory]
    [InlineData("6000", RunStatus.Pass)]
    [InlineData("60000000", RunStatus.Fail)]
    public async Task A_first_cap_lowers_the_risk_only_if_it_restrains_growth(string cap, RunStatus status)
    {
        var book = Linea with { Assets = Linea.Assets.Replace("7950", "", StringComparison.Ordinal) };

        var (data, _) = await RunAsync(Create(book, Tight, Propose($"WETH.supplyCap: {cap}")));

        Assert.Equal(status, data.Assessment.Status);
    }

    [Theory]
    [InlineData("USDC.rateSlope: 8 %/yr, WETH.supplyCap: 6250", Loose, "^Pass")]
    [InlineData("USDC.rateSlope: 8 %/yr, WETH.supplyCap: 6250", Tight, "^Pass(?!.*lowers the risk).* breached today")]
    [InlineData("USDC.rateSlope: 200 %/yr, WETH.supplyCap: 6250", Loose, "^Open.*change not tested.* within a month")]
    [InlineData("USDC.rateSlope: 8 %/yr", "lending.badDebt.prob < 1 %", "^Fail.*Today fails")]
    public async Task A_change_of_rates_never_lowers_the_risk(string changes, string limits, string pattern)
    {
        var assets = $"""
            {Columns},rateKink,rateSlope,rateSlopeHigh
            WETH,1610,0.83,0.06,ETH,0.8,5215,3386,7950,7150,,,
            USDC,1,0,0,USD,0,2.5e6,2e6,,,0.9,0.05,0.6
            """;

        var (_, headline) = await RunAsync(Create(Linea with { Assets = assets }, limits, Propose(changes)));

        Assert.Matches(pattern, headline);
    }

    [Fact]
    public async Task An_LTV_of_zero_is_adopted_although_a_mode_stays_open()
    {
        var book = Linea with { Mode = "m,WETH,WETH,0.9,0.93,0.01,," };

        var (data, _) = await RunAsync(Create(book, Tight, Propose("WETH.ltv: 0 %")));

        Assert.Equal(RunStatus.Pass, data.Assessment.Status);
    }

    [Fact]
    public async Task The_new_kink_of_WETH_is_adopted_once_a_withdrawal_is_tested()
    {
        var assets = $"""
            {Columns},rateBase,rateKink,rateSlope,rateSlopeHigh,reserveFactor
            WETH,1610,0.83,0.06,ETH,0.8,3051386.8,2850427.1,3800000,3600000,0,0.92,0.0235,0.08,0.15
            USDC,1,0,0,USD,0,,,,,,,,,
            """;
        var proposal = Propose("WETH.rateKink: 94 %, WETH.rateSlope: 2.45 %/yr");
        var book = Linea with { Assets = assets };

        // The reserve keeps at least 5 % of its 4.9B USD in cash, and 4 % are asked for.
        const string Withdrawal = "scenario.stress=[{at: 24s, shock: liquidity-flight, venue: lending, asset: WETH, "
            + "fraction: 4 %, halfLife: 0s}]";
        const string Limits = $"{Loose}, lending.withdrawalQueue.p50 < 1M USD";
        var (inCrash, _) = await RunAsync(Create(book, Loose, proposal));
        var (_, inWithdrawal) = await RunAsync(Create(book, Limits, proposal, Withdrawal, "lending.fillToKink=true"));

        Assert.Equal(RunStatus.Open, inCrash.Assessment.Status);
        Assert.Contains(inCrash.Assessment.Findings, finding => finding.Parent == "withdrawals");
        Assert.StartsWith("Pass", inWithdrawal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_higher_cap_of_rsETH_breaches_a_limit_on_open_credit()
    {
        var assets = $"""
            {Columns}
            rsETH,2472,0.75,0.075,ETH,0,479596.35,42.077064,480000,1
            WETH,2309,0.83,0.05,ETH,0.805,2924830.5,2653199.9,3800000,3600000
            """;
        var book = new Book(assets, "1,rsETH,1000,0,m\n1,WETH,0,900,m", "m,rsETH,WETH,0.93,0.95,0.01,,");

        var (_, headline) = await RunAsync(
            Create(book, "lending.openCredit.rsETH < 50M USD", Propose("rsETH.supplyCap: 530000")));

        Assert.Matches("^Fail: .*116M ✗", headline);
    }

    [Fact]
    public async Task The_closing_of_a_market_of_a_vault_is_adopted()
    {
        var book = new Book(
            $"{Columns}\nsdeUSD,1,0,0,ETH,0,,,,\nUSDC,1,0,0,USD,0,297002900,2631837,,",
            "1,sdeUSD,3000000,0,m\n1,USDC,0,2631837,m", "m,sdeUSD,USDC,0.915,0.915,0.026,2631837,60000000");

        var (_, headline) = await RunAsync(Create(book, Tight, "presets={proposal: {lending.modes.m.debtCap: 0 USD}}"));

        Assert.Matches("^Pass: .*existing loans", headline);
    }

    [Fact]
    public async Task The_changes_of_a_listing_are_tested_together()
    {
        var book = Linea with { Assets = Linea.Assets + "\nNEW,1610,0,0.06,ETH,0,0,0,0," };
        var proposal = Propose(
            "NEW.supplyCap: 100, NEW.borrowCap: 50, NEW.borrowable: true, NEW.ltv: 50 %, "
            + "NEW.liquidationThreshold: 60 %");

        var (data, _) = await RunAsync(Create(book, Loose, proposal));

        Assert.Equal(RunStatus.Pass, data.Assessment.Status);
    }

    [SkippableFact]
    public async Task The_lower_factor_of_legacy_WBTC_is_adopted()
    {
        var folder = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(folder), "SCENARIOGRID_DATA does not name a folder with real books");
        foreach (var name in new[] { "assets.csv", "positions.csv" })
        {
            File.Copy(Path.Combine(folder, "compound-v2-2023-05-09", name), Path.Combine(_folder.FullName, name));
        }

        // Sales of WBTC in the thin pool of ETH would lower its price, and raise the bad debt by 3 %.
        const string BtcVenue = "scenario.instances.btc-dex={kind: aggregator-venue, market: eth, "
            + "depthAt2Percent: 13k USD}";
        var (data, _) = await RunAsync(Create(
            book: null, Tight, Propose("WBTC-old.liquidationThreshold: 60 %"), BtcVenue,
            "lending.oracles={ETH: feed, BTC: feed, ALT: feed}",
            "lending.routers={ETH: dex, BTC: btc-dex, ALT: dex}"));

        Assert.Equal(RunStatus.Pass, data.Assessment.Status);
        Assert.Equal(26_100, Assert.Single(data.Outcome.Evidence.ChangeCosts).Liquidatable, tolerance: 50);
    }

    [Theory]
    [InlineData("current={}", 12_000)]
    [InlineData("presets={proposal: {lending.assets.WETH.supplyCap: 9000}}", 9000)]
    public async Task A_sweep_of_a_cap_names_the_largest_that_holds(string question, double recommended)
    {
        const string Sweep = "sweep={lending.assets.WETH.supplyCap: [9000, 12000, 900000, none]}";

        var (data, _) = await RunAsync(Create(Linea, "lending.badDebt.p50 < 3M USD", Sweep, question));

        Assert.Equal(RunStatus.Pass, data.Assessment.Status);
        Assert.Equal([recommended], data.Recommendation!.Cell.Settings);
        var byCap = data.Summarise().Configurations.ToDictionary(c => c.Settings[0], c => c.Limits[0].Mark);
        Assert.Equal((Verdict.Pass, Verdict.Fail), (byCap[12_000], byCap[900_000]));
    }

    [Fact]
    public void A_campaign_can_be_restricted_to_the_state_of_today()
    {
        var campaign = Create(Linea, Tight, Propose("WETH.supplyCap: 9000, WETH.frozen: true"));

        var today = campaign.WithoutProposal().WithTodaysLoans();

        Assert.Null(today.Proposal);
        Assert.Equal(campaign.Current, today.Current);
        Assert.Equal(campaign.Sweep.ExtraCells, today.Sweep.ExtraCells);
        Assert.Empty(today.WithOnlyCells([0]).Instances.SelectMany(instance => instance.FilledCaps));
    }

    private static string Propose(string changes) =>
        $"presets={{proposal: {{{string.Join(", ", changes.Split(", ").Select(c => $"lending.assets.{c}"))}}}}}";

    private static Campaign Load(string path, params string[] overrides) =>
        CampaignLoader.Load(path, BuiltInComponents.Catalog, overrides);

    private Campaign Create(Book? book, string limit, params string[] overrides)
    {
        if (book is not null)
        {
            Write("assets.csv", book.Assets);
            Write("positions.csv", $"account,asset,supplied,borrowed,mode\n{book.Positions}");
            Write("modes.csv", $"mode,collateral,borrowable,ltv,threshold,bonus,debt,debtCap\n{book.Mode}");
        }

        var modes = book?.Mode is null ? "" : ", modes: modes.csv";
        var path = Write("campaign.yaml", $$"""
            version: 1
            campaign: proposal
            paths: 16
            extraPaths: 0
            scenario:
              horizon: 4m
              tick: 12s
              instances:
                eth: {kind: gbm-market, spot: 1610 USD}
                feed: {kind: push-feed, market: eth}
                dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 13k USD}
                lending: {kind: cdp-lending, oracles: {ETH: feed}, routers: {ETH: dex}, policy: passive,
                          positions: {file: positions.csv, assets: assets.csv{{modes}} } }
              stress:
                - {at: 24s, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
            limits: [{{limit}}]
            """);
        return Load(path, overrides);
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, text + "\n");
        return path;
    }

    private async Task<(ReportData Data, string Headline)> RunAsync(Campaign campaign)
    {
        var result = await CampaignRunner.RunAsync(campaign);
        var data = new ReportData(SampleAssessment.CreateOutcome(campaign, result.Results, result.Evidence));
        var screen = new SummaryScreen(data.Summarise());
        var findings = screen.Summary.Findings.Select(finding => $"{finding.Code} {finding}");
        var marks = screen.Rows.Select(row => ReadingText.Format(row.Metric, row.Reported).Text);
        var headline = $"{screen.Summary.Status}: {screen.Title} {string.Join(' ', marks.Concat(findings))}";
        output.WriteLine(headline);
        return (data, headline);
    }

    private sealed record Book(string Assets, string Positions, string? Mode = null);
}
