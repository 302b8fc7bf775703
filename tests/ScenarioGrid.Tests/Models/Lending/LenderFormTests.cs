using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Engine.Loading;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>Comparisons of a lender with oracle and router against the same lender with oracles and routers.</summary>
[Trait("Run", "Nightly")]
public sealed class LenderFormTests : IDisposable
{
    private const string Passive = "policy: passive";

    /// <summary>Borrowers whose actions need no random draws, which the two forms number differently.</summary>
    private const string Prompt = "responsiveShare: 100 %, reactionDelay: 0s, borrowerCash: 5 %, policy: ";

    private static readonly string CaseFolder = Path.Combine(Corpus.Root, "tests", "cases", "two-lenders");
    private static readonly string[] Measures = ["badDebt", "peakBadDebt", "liquidated", "defended"];

    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public LenderFormTests()
    {
        foreach (var file in Directory.GetFiles(CaseFolder, "*.csv"))
        {
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file)));
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("", true)]
    [InlineData(", keeperPriority: weakest", false)]
    public void The_priority_decides_whether_a_limit_is_breached_and_the_form_does_not(string setting, bool breaches)
    {
        var pair = CampaignRuns.RunMeans(Load("pair", (Passive, Passive + setting)))("lending.badDebt");
        var multi = CampaignRuns.RunMeans(Load("multi", (Passive, Passive + setting)))("lending.badDebt");

        Assert.Equal(pair, multi, 0.01 * pair);
        Assert.Equal(breaches, pair > 50e3);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("cdp", Passive)]
    [InlineData("cdp", Passive + ", keeperCapital: 50k USD")]
    [InlineData("cdp", Passive + ", rules: morpho-blue")]
    [InlineData("cdp", Passive + ", rules: aave-3.0, keeperStrategy: two-step")]
    [InlineData("cdp", Passive + ", liquidationsPerBlock: 0.1")]
    [InlineData("cdp", Prompt + "top-up")]
    [InlineData("cdp", Prompt + "repay")]
    [InlineData("cdp", Prompt + "sell")]
    [InlineData("cdp", Prompt + "band")]
    [InlineData("compound", Passive)]
    [InlineData("compound", Passive + ", liquidationsPerBlock: 0.1")]
    [InlineData("compound", Prompt + "top-up")]
    [InlineData("compound", Prompt + "sell")]
    public void Both_forms_agree_on_random_books_when_liquidity_is_scarce(string kind, string settings)
    {
        // Sellers that reach their target in the same tick are equally weak, so rounding decides their next order.
        var tolerance = settings == Prompt + "sell" ? 0.05 : 0.01;
        var differences = new List<string>();
        for (var seed = 0; seed < 6; seed++)
        {
            WriteBook(seed);
            var priority = seed % 2 == 0 ? "largest" : "weakest";
            (string, string)[] edits =
            [
                ("cdp", kind), (Passive, $"{settings}, keeperPriority: {priority}"), ("paths: 64", "paths: 8"),
                ("100M", Invariant($"{10 + 8 * seed}M")),
                ("assets.csv", seed < 4 ? "assets.csv" : "assets.csv, rows: 32"),
            ];

            var pair = CampaignRuns.RunMeans(Load("pair", edits));
            var multi = CampaignRuns.RunMeans(Load("multi", edits));

            var unequal = Measures.Select(measure => $"lending.{measure}")
                .Where(name => !(Math.Abs(pair(name) - multi(name)) <= tolerance * pair(name) + 100));
            differences.AddRange(
                unequal.Select(name => Invariant($"seed {seed}, {name}: {pair(name):F0} and {multi(name):F0}")));
        }

        Assert.True(differences.Count == 0, $"Tolerance {tolerance} plus 100 USD. {string.Join("; ", differences)}");
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("cdp", Passive)]
    [InlineData("cdp", Passive, "20M")]
    [InlineData("cdp", Passive, "200M", "1h")]
    [InlineData("cdp", "sentinelGrace: 1h", "200M", "20m")]
    [InlineData("cdp", "rules: morpho-blue")]
    [InlineData("cdp", "rules: aave-3.0")]
    [InlineData("cdp", "keeperPriority: weakest")]
    [InlineData("cdp", "keeperCapital: 1M USD")]
    [InlineData("cdp", "keeperLatency: 10m")]
    [InlineData("cdp", "keeperStrategy: two-step")]
    [InlineData("cdp", "toxicStop: stop")]
    [InlineData("cdp", "toxicStop: dynamic-bonus")]
    [InlineData("cdp", Prompt + "top-up")]
    [InlineData("cdp", Prompt + "repay")]
    [InlineData("cdp", Prompt + "sell")]
    [InlineData("cdp", Prompt + "band")]
    [InlineData("cdp", "depositRunSpeed: 1000 /yr, depositTurnover: 10 /yr")]
    [InlineData("cdp", "initialInsuranceFund: 200k USD, safetyStake: 500k USD")]
    [InlineData("cdp", "liquidationsPerBlock: 0.1")]
    [InlineData("cdp", "borrowCap: 28M USD, fillBorrowCap: true")]
    [InlineData("cdp", "largestBorrowerDraw: 100 %")]
    [InlineData("compound", Passive)]
    public void Both_forms_lose_the_same_in_a_crash_under_every_mechanism(
        string kind, string settings, string liquidity = "200M", string? halt = null)
    {
        (double Debt, double Health)[] accounts =
            [(8e6, 1.1), (5e6, 1.25), (3e6, 1.05), (2e6, 1.4), (1e6, 1.15), (1e6, 1.6), (5e5, 1.3), (5e5, 2.0)];
        WriteBook(accounts);
        File.WriteAllLines(
            Path.Combine(_folder, "assets.csv"),
            ["asset,price,ltv,threshold,bonus,follows,cash", "WETH,2000,0.8,0.83,0.05,ETH,", "USDC,1,0,0,0,USD,1e7"]);
        var outage = halt is null ? "" : $"\n    - {{at: 10m, shock: chain-halt, chain: chain, for: {halt}}}";
        (string, string)[] edits =
        [
            ("cdp-lending", $"{kind}-lending, chain: chain"), (Passive, settings), ("paths: 64", "paths: 16"),
            ("80 %/yr}", "1 %/yr}\n    chain: {kind: proof-of-stake-chain, market: eth}"),
            ("100M USD, refillTime: 5m", $"{liquidity} USD, refillTime: 30m"),
            ("fall: 1h, recovery: 30d}", "fall: 30m}" + outage),
        ];

        var pair = CampaignRuns.RunMeans(Load("pair", edits));
        var multi = CampaignRuns.RunMeans(Load("multi", edits));

        // After a fall of 35 %, the weakest accounts are liquidated unless they defend their positions.
        var closed = pair("lending.liquidated") + pair("lending.defended");
        Assert.InRange(closed, 100e3, 50e6);
        Assert.Equal(closed, multi("lending.liquidated") + multi("lending.defended"), 0.01 * closed);
        Assert.Equal(pair("lending.badDebt"), multi("lending.badDebt"), 0.01 * pair("lending.badDebt") + 100);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void The_priority_affects_synthetic_borrowers_only_if_there_are_whales(int whales)
    {
        const string Book = "positions: {file: positions.csv, assets: assets.csv}";
        double Run(string priority) => CampaignRuns.RunMeans(
            Load("pair", (Book, Invariant($"whales: {whales}, keeperPriority: {priority}"))))("lending.badDebt");

        Assert.Equal(whales == 0, Run("largest") == Run("weakest"));
    }

    /// <summary>Writes accounts that owe from 1,000 to 3M USD, with health factors from 0.99 to 1.6.</summary>
    private void WriteBook(int seed)
    {
        var random = new Random(seed);
        var accounts = Enumerable.Range(0, 60)
            .Select(_ => (1000 * Math.Pow(3000, random.NextDouble()), 0.99 + 0.61 * random.NextDouble()));
        WriteBook(accounts, "saver,USDC,200000000,0");
    }

    private void WriteBook(IEnumerable<(double Debt, double Health)> accounts, params string[] firstRows)
    {
        List<string> lines = ["account,asset,supplied,borrowed", .. firstRows];
        foreach (var (account, (debt, health)) in accounts.Index())
        {
            lines.Add(Invariant($"a{account},WETH,{debt * health / (2000 * 0.83)},0"));
            lines.Add(Invariant($"a{account},USDC,0,{debt}"));
        }

        File.WriteAllLines(Path.Combine(_folder, "positions.csv"), lines);
    }

    private Campaign Load(string form, params (string Old, string New)[] edits)
    {
        var text = File.ReadAllText(Path.Combine(CaseFolder, form + ".yaml"));
        var file = Path.Combine(_folder, "campaign.yaml");
        File.WriteAllText(file, edits.Aggregate(text, (edited, edit) => edited.Replace(edit.Old, edit.New)));
        return CampaignLoader.Load(file, BuiltInComponents.Catalog) with { StressCases = StressCaseSet.None };
    }
}
