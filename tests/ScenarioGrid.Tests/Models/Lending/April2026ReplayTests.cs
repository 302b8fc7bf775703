using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Contracts;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>The release of unbacked rsETH and the run on Aave that followed. See docs/validation.md.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class April2026ReplayTests : IDisposable
{
    private const string Ethereum = "ethereum";
    private const int TicksPerDay = 288;
    private const double FullyLent = 0.995;

    private static readonly string[] Attacked = [Ethereum, "arbitrum"];
    private static readonly string[] FittedAssets = ["WETH", "USDC", "USDT"];

    private static readonly string[] Networks =
        [.. Attacked, "base", "linea", "avalanche", "optimism", "polygon", "gnosis", "scroll", "celo", "metis"];

    private static readonly Behaviour Fitted = new(RunSpeed: 768, ExitLoanShare: 0.25, RateElasticity: 100);

    private static readonly Lazy<AaveHistory> Data = new(() =>
        new AaveHistory(Path.Combine(RealBookTests.GetFolder(), "aave-history", "aave-v3-reserves-daily.csv.gz")));

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-april-");

    private static AaveHistory History => Data.Value;

    public void Dispose() => _folder.Delete(recursive: true);

    [SkippableFact]
    public void The_attacker_borrows_within_15_percent_of_the_observed_amounts()
    {
        var means = CampaignRuns.RunMeans(Load(Attacked, Fitted));
        List<string> lines = ["| WETH borrowed on | Observed | Simulated | Difference |", "|---|--:|--:|--:|"];
        foreach (var (network, observed) in Attacked.Zip([52_854.0, 29_796]))
        {
            var simulated = means($"{network}.attackBorrowed.WETH") / AaveHistory.EtherPrice;
            Assert.Equal(observed, simulated, 0.15 * observed);
            var difference = simulated / observed - 1;
            lines.Add(Invariant($"| {GetName(network)} | {observed:N0} | {simulated:N0} | {difference:0 %} |"));
        }

        ValidationPage.AssertTable("april-loans", lines);
    }

    [SkippableFact]
    public void The_three_parameters_are_the_best_of_a_grid_on_Ethereum_alone()
    {
        var grid =
            from speed in (double[])[3, 12, 48, 192, 768]
            from share in (double[])[0.1, 0.25, 0.5, 1]
            from elasticity in (double[])[1, 100]
            select new Behaviour(speed, share, elasticity);

        Assert.Equal(Fitted, grid.MinBy(behaviour => CompareEthereum(behaviour).Sum(figure => figure.SquaredError)));
    }

    [SkippableFact]
    public void The_documentation_states_the_fit_on_Ethereum()
    {
        List<string> lines =
            ["| Ethereum, observed / simulated | 19 April | 20 April | 21 April | 25 April |", "|---|--:|--:|--:|--:|"];
        foreach (var (name, observed, simulated) in CompareEthereum(Fitted))
        {
            int[] days = [0, 1, 2, 6];
            var cells = days.Select(day => Invariant($"{100 * observed[day]:0} / {simulated[day]:0 %}"));
            lines.Add($"| {name} | {string.Join(" | ", cells)} |");
        }

        ValidationPage.AssertTable("april-fit", lines);
    }

    [SkippableFact]
    public void The_documentation_states_the_result_of_every_other_network()
    {
        var others = Networks[1..];
        var daily = RecordDays(Load(Networks, Fitted), others.Select(name => $"{name}.reserveUtilisation.WETH"));
        List<string> lines =
        [
            "| Network | rsETH / WETH deposits | Utilisation on 18 April | Observed | Simulated | Model | Baseline |",
            "|---|--:|--:|--:|--:|---|---|",
        ];
        foreach (var (network, simulated) in others.Zip(daily))
        {
            var observed = Observe(day => History.GetUtilisation(network, "WETH", day));
            var start = History.GetUtilisation(network, "WETH", day: 0);
            var exposure = History.GetRestaked(network) / History.Get(network, "WETH", "supplied");
            string Judge(bool forecast) => forecast == observed.Max() >= FullyLent ? "right" : "**wrong**";
            var verdicts = $"{Judge(simulated.Max() >= FullyLent)} | {Judge(start > 0.75)}";
            var peaks = $"{DescribePeak(observed)} | {DescribePeak(simulated)}";
            lines.Add(Invariant($"| {GetName(network)} | {exposure:0.0 %} | {start:0 %} | {peaks} | {verdicts} |"));
        }

        ValidationPage.AssertTable("april-networks", lines);
    }

    /// <summary>A known defect of the fit, which the documentation reports.</summary>
    [SkippableFact]
    public void The_fitted_depositors_also_empty_two_reserves_without_a_theft()
    {
        var campaign = Load(Networks, Fitted, "bridge.bucketCapacity=1 USD");
        var daily = RecordDays(campaign, Networks.Select(name => $"{name}.reserveUtilisation.WETH"));

        Assert.Equal([Ethereum, "linea"], Networks.Where((_, index) => daily[index].Max() >= FullyLent));
    }

    private static string GetName(string network) => char.ToUpperInvariant(network[0]) + network[1..];

    private static string DescribePeak(double[] daily) => daily.Max() >= FullyLent
        ? $"full on day {Array.FindIndex(daily, utilisation => utilisation >= FullyLent) + 1}"
        : Invariant($"at most {daily.Max():0 %}");

    private static double[] Observe(Func<int, double> read) => [.. Enumerable.Range(1, AaveHistory.Days).Select(read)];

    /// <summary>Returns the mean of each port over the paths at the end of each day.</summary>
    private static double[][] RecordDays(Campaign campaign, IEnumerable<string> ports)
    {
        Assert.Equal(AaveHistory.Days * TicksPerDay, campaign.Ticks);
        var series = CampaignRuns.RecordSeries(campaign, [.. ports]);
        return Array.ConvertAll(series, ticks => Observe(day => ticks[day * TicksPerDay - 1].Average()));
    }

    private IEnumerable<Figure> CompareEthereum(Behaviour behaviour)
    {
        var ports = FittedAssets
            .SelectMany(a => (string[])[$"ethereum.reserveUtilisation.{a}", $"ethereum.deposits.{a}"]);
        var daily = RecordDays(Load(Attacked, behaviour), ports);
        foreach (var (index, asset) in FittedAssets.Index())
        {
            var tokens = History.Get(Ethereum, asset, "supplied");
            var dollars = tokens * (asset == "WETH" ? AaveHistory.EtherPrice : 1);
            var utilisation = Observe(day => History.GetUtilisation(Ethereum, asset, day));
            var left = Observe(day => History.Get(Ethereum, asset, "supplied", day) / tokens);
            yield return new($"{asset} utilisation", utilisation, daily[2 * index]);
            yield return new($"{asset} deposits left", left, [.. daily[2 * index + 1].Select(d => d / dollars)]);
        }
    }

    private string WriteLender(string network, Behaviour behaviour)
    {
        History.WriteBook(_folder.FullName, network);
        return Invariant($$"""
                {{network}}:
                  kind: cdp-lending
                  positions: {file: {{network}}.csv, assets: {{network}}-assets.csv, modes: modes.csv, units: tokens}
                  oracles: {ETH: feed, RSETH: rate}
                  routers: {ETH: eth-venue, RSETH: rseth-venue}
                  attackAsset: rsETH
                  policy: passive
                  depositRunSpeed: {{behaviour.RunSpeed}} /d
                  exitLoanShare: {{behaviour.ExitLoanShare}}
                  rateElasticity: {{behaviour.RateElasticity}}
            """);
    }

    /// <summary>Loads a campaign in which the bridge releases 116,500 tokens on top of 630,000.</summary>
    private Campaign Load(string[] networks, Behaviour behaviour, params string[] overrides)
    {
        var file = Path.Combine(_folder.FullName, "campaign.yaml");
        File.WriteAllText(file, $$"""
            version: 1
            campaign: april-2026
            seed: 1
            paths: 8
            scenario:
              horizon: 7d
              tick: 5m
              stressTick: 5m
              instances:
                eth: {kind: gbm-market, spot: 2309 USD, volatility: 1 %/yr}
                nodes: {kind: shared-host}
                bridge: {kind: multisig-bridge, host: nodes, tvl: 1557M USD, limit: token-bucket,
                  bucketCapacity: 288M USD, bucketRate: 0 USD/s, inflow: 0 USD/s, outflow: 0 USD/s, launchRate: 1B /yr}
                rseth: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2472 USD, par: 2472 USD,
                  supply: 630k token, runSpeed: 0 /yr, pegReversion: 24 /d}
                feed: {kind: push-feed, market: eth}
                rate: {kind: exchange-rate-oracle, market: rseth, underlying: feed, maxRateGrowth: 9.68 %/yr}
                eth-venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 28M USD}
                rseth-venue: {kind: aggregator-venue, market: rseth, depthAt2Percent: 12M USD}
            {{string.Join('\n', networks.Select(network => WriteLender(network, behaviour)))}}
              stress:
                - {at: 16h, shock: host-takeover, host: nodes}
                - {at: 16h, attack: stolen-funds-sale, target: bridge, market: rseth, venue: rseth-venue,
                   lenders: [ethereum, arbitrum]}
            """);
        var campaign = CampaignLoader.Load(file, BuiltInComponents.Catalog, overrides);
        return campaign with { StressCases = StressCaseSet.None };
    }

    /// <summary>The fitted parameters. The speed is per day.</summary>
    private sealed record Behaviour(double RunSpeed, double ExitLoanShare, double RateElasticity);

    /// <summary>A share on each day from 19 April.</summary>
    private sealed record Figure(string Name, double[] Observed, double[] Simulated)
    {
        public double SquaredError => Observed.Zip(Simulated, (one, other) => (one - other) * (one - other)).Sum();
    }
}
