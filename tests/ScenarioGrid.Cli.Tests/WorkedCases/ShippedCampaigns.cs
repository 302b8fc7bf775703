using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Import.Feeds;
using ScenarioGrid.Import.Governance;
using ScenarioGrid.Import.Pools;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Models;
using ScenarioGrid.Starters.Systems;

namespace ScenarioGrid.Cli.Tests.WorkedCases;

/// <summary>The examples, the templates, and a campaign from each starter of <c>init</c> and <c>import</c>.</summary>
internal sealed class ShippedCampaigns : IDisposable
{
    private const string Assets = """
        asset,price,ltv,threshold,bonus,follows,supplyCap,cash
        WETH,2000,0.7,0.8,0.05,ETH,5000,
        rsETH,2000,0.7,0.8,0.05,ETH,5000,
        DAI,1,0,0,0,USD,,50000000
        """;

    private const string OnePair = "account,asset,supplied,borrowed\na,WETH,1000,0\na,DAI,0,1000000\n";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    public async Task<List<Campaign>> LoadAsync()
    {
        await File.WriteAllTextAsync(_folder["assets.csv"], Assets);
        await File.WriteAllTextAsync(_folder["pair.csv"], OnePair);
        await File.WriteAllTextAsync(_folder["book.csv"], OnePair + "b,rsETH,1000,0\nb,DAI,0,1000000\n");

        var topics = Directory.GetDirectories(Repository.Path("examples"))
            .Where(topic => Path.GetFileName(topic) != "model-checking");
        var examples = topics.SelectMany(topic => Directory.GetFiles(topic, "*.yaml")).Select(Load);
        List<Campaign> campaigns = [.. examples, .. LoadImportStarters(), LoadSystemStarter()];
        foreach (var (index, arguments) in ListInitArguments().Index())
        {
            var target = _folder[$"starter-{index}"];
            (await ConsoleRun.RunAsync(["init", .. arguments, "--dir", target])).Expect(ExitCode.Ok);
            campaigns.Add(Load(Path.Combine(target, "campaign.yaml")));
        }

        return campaigns;
    }

    private static Campaign Load(string path) => CampaignLoader.Load(path, BuiltInComponents.Catalog);

    private static string GetCase(string path) => Repository.Path("tests", "cases", path);

    private IEnumerable<string[]> ListInitArguments()
    {
        (string Template, string Book)[] lenders =
            [("aave-v3", "pair.csv"), ("aave-v3", "book.csv"), ("compound", "book.csv"), ("maker", "pair.csv")];
        foreach (var (template, book) in lenders)
        {
            string[] lender = [template, "--positions", _folder[book], "--assets", _folder["assets.csv"]];
            yield return lender;
            yield return [.. lender, "--change", "WETH.threshold=75%"];
            yield return [.. lender, "--change", "WETH.threshold=85%"];
        }

        var positions = GetCase("perpetuals/small/positions.csv");
        string[] exchange = ["perps", "--positions", positions, "--assets", GetCase("perpetuals/small/markets.csv")];
        yield return [.. exchange, "--change", "MEME.maintenanceMargin=5%"];
        yield return ["options", "--positions", GetCase("options/desk.csv"), "--quotes", GetCase("options/quotes.csv")];
    }

    private IEnumerable<Campaign> LoadImportStarters()
    {
        var governor = new GovernorFigures(VotingTime: 432_000, Timelock: 172_800, 1e8, Supply: 1e7, TokenPrice: 50);
        yield return LoadImport(GovernorCampaign.Format("DAO", governor), "dao: {kind: token-governance}");
        yield return LoadImport(SafeCampaign.Format(5, 3, 1e7, 0), "safe: {kind: council-treasury}");
        yield return LoadImport(
            FeedCampaign.Format("ETH", 0.005), "market: {kind: gbm-market}, feed: {kind: push-feed}");
        yield return LoadImport(
            PoolCampaign.Format("uniswap-v2", "ETH", 1e7, 2000, null), "pool: {kind: constant-product-venue}");
    }

    private Campaign LoadImport(string starter, string instances)
    {
        File.WriteAllText(_folder[ImportFiles.Instances], $"scenario: {{instances: {{{instances}}}}}");
        return LoadText(starter);
    }

    private Campaign LoadSystemStarter()
    {
        File.WriteAllText(_folder[SystemCampaign.InstancesFile], """
            scenario:
              instances:
                lending: {kind: cdp-lending, positions: {file: book.csv, assets: assets.csv}}
                pool: {kind: constant-product-venue}
                ether: {kind: constant-product-venue}
                bridge: {kind: multisig-bridge}
            """);
        var parts = LoadText($$$"""
            version: 1
            campaign: parts
            paths: 8
            include: [{{{SystemCampaign.InstancesFile}}}]
            scenario:
              horizon: 1h
              instances:
                eth: {kind: gbm-market, spot: 2000 USD}
                feed: {kind: push-feed, market: eth}
                pool: {market: eth}
                ether: {market: eth}
                lending: {oracles: {ETH: feed}, routers: {ETH: pool}}
            """);
        SystemMember Get(string name, string? asset) =>
            new(name, "ethereum", parts.Instances.First(instance => instance.Name == name)) { Asset = asset };
        SystemMember[] members =
            [Get("lending", null), Get("pool", "rsETH"), Get("ether", "WETH"), Get("bridge", "rsETH")];

        var errors = new List<string>();
        var system = CoupledSystem.Create(members, new Dictionary<string, string>(), errors);
        var text = system is null
            ? null
            : SystemCampaign.Create(system, BuiltInComponents.Catalog, new SystemQuestion(), errors)?.Text;
        Assert.True(text is not null, string.Join('\n', errors));
        return LoadText(text);
    }

    private Campaign LoadText(string text)
    {
        File.WriteAllText(_folder["campaign.yaml"], text);
        return Load(_folder["campaign.yaml"]);
    }
}
