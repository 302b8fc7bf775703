using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Starters.Systems;
using static ScenarioGrid.Grains.Tests.Instances.TestSnapshots;

namespace ScenarioGrid.Grains.Tests.Instances;

/// <summary>The registered instances of a new user. Prices are 2,000 USD unless a test states another.</summary>
internal sealed class TestSystem(MonitoringCluster cluster)
{
    public Caller Owner { get; } = CreateUser();

    public List<string> Errors { get; } = [];

    public Dictionary<string, string> Follows { get; } = [];

    public Dictionary<string, AssetOracle> Oracles { get; } = [];

    public Dictionary<string, double> Accepted { get; } = [];

    public List<string> Crises { get; } = [];

    public Dictionary<string, string[]> Covers { get; } = [];

    /// <summary>The notes of the last campaign, which name what is missing.</summary>
    public IReadOnlyList<string> Notes { get; private set; } = [];

    private IRegistryService Registry => cluster.Registry;

    /// <summary>Registers three lenders of rsETH on two chains, their venues and a bridge.</summary>
    public async Task AddAllAsync()
    {
        await AddLenderAsync("aave", "ethereum");
        await AddLenderAsync("spark", "ethereum");
        await AddLenderAsync("moon", "base", "wrsETH");
        await AddPoolAsync("curve", "ethereum", "rsETH");
        await AddPoolAsync("uni", "ethereum", "rsETH");
        await AddPoolAsync("aero", "base", "wrsETH");
        await AddPoolAsync("ether-main", "ethereum", "WETH");
        await AddPoolAsync("ether-base", "base", "WETH");
        await AddBridgeAsync("kelp");
    }

    /// <summary>Registers a lender of 4M USD against 20M USD of a token, whose cap leaves 10M USD.</summary>
    public Task AddLenderAsync(
        string name, string chain, string token = "rsETH", int price = 2000, string follows = "ETH",
        string? second = null)
    {
        var listing = second is null ? "" : $"{second},{price},0.8,0.05,{follows},0.75,6000,5000";
        var assets = $"""
            asset,price,threshold,bonus,follows,ltv,supplyCap,cash
            {token},{price},0.8,0.05,{follows},0.75,15000,10000
            WETH,2000,0.8,0.05,ETH,0.75,,100000
            USDC,1,0.8,0.05,USD,0.75,,50000000
            {listing}
            """;
        return AddBookAsync(name, chain, assets, $"""
            account,asset,supplied,borrowed
            looper,{token},10000,0
            looper,WETH,0,2000
            holder,WETH,1000,0
            holder,USDC,0,400000
            {(second is null ? "" : $"looper,{second},5000,0")}
            """);
    }

    /// <summary>Registers an exchange with a long and a short of 2M USD in each market, at fivefold leverage.</summary>
    public Task AddExchangeAsync(string name, string? chain, params string[] markets)
    {
        var tiers = markets.Select(market => $"{market},0,0.04,0.02,{market.Split('-')[0]}\n");
        var positions = markets.Select(
            m => $"long-{m},{m},1000,2000,2000,400000\nshort-{m},{m},-1000,2000,2000,400000\n");
        return AddBookAsync(
            name, chain, "market,tierStart,initialMargin,maintenanceMargin,follows\n" + string.Concat(tiers),
            "account,market,size,entryPrice,markPrice,accountValue\n" + string.Concat(positions), "perpetual-margin");
    }

    public Task AddBookAsync(
        string name, string? chain, string assets, string positions, string kind = "cdp-lending")
    {
        using var folder = new TempFolder();
        File.WriteAllText(Path.Combine(folder.Path, "assets.csv"), assets);
        File.WriteAllText(Path.Combine(folder.Path, "positions.csv"), positions);
        var file = Path.Combine(folder.Path, "lender.yaml");
        File.WriteAllText(file, $"{{kind: {kind}, positions: {{file: positions.csv, assets: assets.csv}}}}");
        return PushFileAsync(name, file, chain);
    }

    /// <remarks>The files are read before the method returns.</remarks>
    public Task PushFileAsync(string name, string file, string? chain, string? asset = null)
    {
        var read = SnapshotFiles.Read(file, MonitoringCluster.Catalog, new() { DataTime = cluster.Clock.GetUtcNow() });
        var snapshot = read with { Content = read.Content with { Chain = chain, Asset = asset } };
        return SnapshotTransfer.PushAsync(Registry, name, snapshot, Owner);
    }

    public Task AddPoolAsync(string name, string? chain, string? asset) =>
        PushAsync(name, Describe("kind: constant-product-venue, liquidity: 40M USD", chain, asset));

    public Task AddBridgeAsync(string name, string asset = "rsETH", string limit = "none", string type = "multisig") =>
        PushAsync(name, Describe($"kind: {type}-bridge, tvl: 100M USD, limit: {limit}", "ethereum", asset));

    public SnapshotContent Describe(string settings, string? chain, string? asset) =>
        new($"{{{settings}}}", cluster.Clock.GetUtcNow()) { Chain = chain, Asset = asset };

    public Task PushAsync(string name, SnapshotContent content) => Registry.PushSnapshotAsync(name, content, Owner);

    /// <summary>Returns the reviewed campaign of all instances, or null if there are <see cref="Errors"/>.</summary>
    /// <param name="isConfirmed">False to delete only <c>draft</c>, and keep the list of what is missing.</param>
    public async Task<string?> WriteAsync(bool isConfirmed = true)
    {
        Errors.Clear();
        var snapshots = new SystemSnapshots(MonitoringCluster.Catalog);
        foreach (var instance in await Registry.ListInstancesAsync(Owner))
        {
            await snapshots.AddRegisteredAsync(Registry, instance.Name, Owner);
        }

        var system = snapshots.Couple(Follows, Errors);
        var question = new SystemQuestion
        {
            Terms = new StarterQuestion { Oracles = Oracles, Policy = new LendingPolicy { Accepted = Accepted } },
            Crises = Crises.ConvertAll(name => CrisisLibrary.Find(name)!),
            Covers = Covers,
        };
        var campaign = system is null
            ? null
            : SystemCampaign.Create(system, BuiltInComponents.Catalog, question, Errors);
        Notes = campaign?.Notes ?? [];
        var review = isConfirmed ? @"draft: true.*\n(missing:.*\n(  - .*\n)+)?" : @"draft: true.*\n";
        return campaign is null ? null : Regex.Replace(campaign.Text, review, "");
    }

    public async Task<Campaign> BindAsync(string? text, params string[] overrides)
    {
        Assert.True(text is not null, string.Join('\n', Errors));
        var problems = new DiagnosticBag();
        var source = CampaignSource.Open("c.yaml", Encoding.UTF8.GetBytes(text), MonitoringCluster.Catalog, problems);
        Assert.True(source is not null, $"{problems}\n{text}");
        await source.ResolveAsync(overrides, new RegistrySource(Registry, Owner));
        var campaign = source.Bind(overrides, problems);
        Assert.True(campaign is not null, $"{problems}\n{text}");
        return campaign;
    }
}
