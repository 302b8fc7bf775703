using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using static ScenarioGrid.Grains.Tests.Instances.TestSnapshots;

namespace ScenarioGrid.Grains.Tests.Instances;

[Collection(nameof(RegistryFixture))]
public sealed class ReferenceTests(RegistryFixture fixture) : IAsyncLifetime
{
    private const string Text = """
        version: 1
        campaign: daily
        paths: 8
        scenario:
          horizon: 1h
          tick: 10m
          instances:
            eth: {kind: merton-jump-market}
            chain: {kind: proof-of-stake-chain}
            feed: {kind: push-feed, chain: chain, market: eth}
            venue: {from: pool, market: eth}
            aave: {from: aave, chain: chain, oracles: {ETH: feed}, routers: {ETH: venue}}
        """;

    private readonly Caller _user = CreateUser();
    private readonly DiagnosticBag _problems = new();

    private IRegistryService Registry => fixture.Cluster.Registry;

    public async Task InitializeAsync()
    {
        await SnapshotTransfer.PushAsync(Registry, "aave", Lender(40, block: 7), _user);
        await Registry.PushSnapshotAsync("pool", Pool(10), _user);
        await Registry.PushSnapshotAsync("pool", Pool(20, block: 5), _user);
    }

    [Fact]
    public async Task Too_many_references_are_rejected_before_any_is_read()
    {
        var lines = Enumerable.Range(0, 127).Select(i => $"\n    p{i}: {{from: pool, asOf: {2030 + i}-01-01}}");
        var source = new RegistrySource(Registry, _user);

        Assert.Null(await InstanceReferences.ResolveAsync(
            Text + string.Concat(lines), source, MonitoringCluster.Catalog, _problems));
        Assert.Contains("129 different references", _problems.ToString());
        Assert.Empty(source.Snapshots);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_resolved_campaign_names_its_snapshots_and_needs_no_registry()
    {
        var campaign = (await BindAsync(Text))!;
        var snapshot = (await Registry.GetInstanceAsync("aave", _user)).Latest!;
        var bytes = Encoding.UTF8.GetBytes(campaign.Text);
        var offline = CampaignFile.Read("stored", bytes, MonitoringCluster.Catalog, _problems, campaign.Tables)!;

        Assert.Empty(InstanceReferences.Find(campaign.Text));
        Assert.All(["aave version 1", "block 7", snapshot.Hash], part => Assert.Contains(part, offline.Snapshots[^1]));
        Assert.Equal("Warning: The reserve is frozen.", offline.Description);
        Assert.Equal(20e6, GetLiquidity(offline));
    }

    [Theory]
    [InlineData(3e6)]
    [InlineData(20e6, "venue.from=pool")]
    [InlineData(10e6, "venue.version=1", "venue.from=pool")]
    [InlineData(5e6, "venue.from=pool", "venue.liquidity=5M USD")]
    public async Task An_override_replaces_a_stated_instance_by_a_snapshot(double liquidity, params string[] overrides)
    {
        var text = Text.Replace("from: pool", "kind: stableswap-venue, liquidity: 3M USD");

        var campaign = (await BindAsync(text, overrides))!;

        var venue = campaign.Instances.Single(instance => instance.Name == "venue");
        Assert.Equal(liquidity, GetLiquidity(campaign));
        Assert.Equal(overrides.Length == 0, venue.Kind.Name == "stableswap-venue");
        Assert.Equal(["eth"], venue.Slots["market"]);
    }

    [Theory]
    [InlineData("version: 1", null, 10e6)]
    [InlineData("asOf: 2025-03-05", null, 10e6)]
    [InlineData("asOf: 2025-03-06", null, 20e6)]
    [InlineData("asOf: 2025-03-06T11:00Z", null, 10e6)]
    [InlineData("liquidity: 3M USD", null, 3e6)]
    [InlineData("version: 2", "venue.version=1", 10e6)]
    [InlineData("version: 2", "venue.liquidity=4M USD", 4e6)]
    public async Task A_campaign_chooses_a_version_and_overrides_parameters(
        string key, string? setting, double expected)
    {
        var text = Text.Replace("from: pool", $"from: pool, {key}");
        var campaign = await BindAsync(text, setting is null ? [] : [setting]);
        Assert.True(campaign is not null, _problems.ToString());
        Assert.Equal(expected, GetLiquidity(campaign));
        Assert.Equal(key.StartsWith("liquidity"), _problems.Warnings.Any(item => item.Code == "INCLUDE_OVERRIDE"));
    }

    [Theory]
    [InlineData("from: poo")]
    [InlineData("from: pool, version: 3")]
    [InlineData("from: pool, asOf: yesterday")]
    [InlineData("from: pool, version: 1, asOf: 2025-03-05")]
    public async Task A_reference_that_selects_nothing_is_one_error_at_its_line(string reference)
    {
        Assert.Null(await BindAsync(Text.Replace("from: pool", reference)));
        Assert.Equal(("FROM", 11), _problems.Sorted().Select(error => (error.Code, error.Line)).Single());
    }

    [Fact]
    public void A_reference_is_an_error_without_a_registry()
    {
        var error = Assert.Throws<CampaignException>(() => CampaignLoader.Parse(Text, MonitoringCluster.Catalog));
        Assert.Equal(["FROM", "FROM"], error.Diagnostics.Select(diagnostic => diagnostic.Code));
    }

    [Fact]
    public async Task A_template_keeps_its_references_and_is_resolved_at_submission()
    {
        string[] overrides = ["paths=16", "venue.version=1", "venue.fee=1 %"];
        var template = (await OpenAsync(Text, overrides)).CreateTemplate(overrides, _problems)!;
        var campaigns = fixture.Cluster.Campaigns;
        var submission = await CampaignResolver.ResolveAsync(
            new(template.Text, 16), Registry, campaigns, MonitoringCluster.Catalog, _user);
        var submitted = await campaigns.SubmitAsync(submission, _user);

        Assert.Equal([new("pool", 1), new("aave")], InstanceReferences.Find(template.Text));
        Assert.Empty(template.Tables.All);
        Assert.All(["paths: 16", "fee: 1 %", "liquidity: 10000000 USD"],
            part => Assert.Contains(part, submission.Text));
        await campaigns.CancelAsync(submitted.Campaign, "the test has ended", _user);
    }

    private static double GetLiquidity(Campaign campaign)
    {
        var venue = campaign.Instances.Single(instance => instance.Name == "venue");
        return venue.Values[venue.Kind.IndexOf("liquidity")];
    }

    private async Task<CampaignSource> OpenAsync(string text, string[] overrides)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var source = CampaignSource.Open("campaign.yaml", bytes, MonitoringCluster.Catalog, _problems)!;
        await source.ResolveAsync(overrides, new RegistrySource(Registry, _user));
        return source;
    }

    private async Task<Campaign?> BindAsync(string text, params string[] overrides) =>
        (await OpenAsync(text, overrides)).Bind(overrides, _problems);
}
