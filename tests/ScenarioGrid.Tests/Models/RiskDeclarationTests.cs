using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Models.Lending;

namespace ScenarioGrid.Tests.Models;

public class RiskDeclarationTests
{
    private const string Lender = "cdp-lending, policy: passive, initialInsuranceFund:";
    private const string Exchange = "perpetual-margin, initialInsuranceFund:";

    [Theory]
    [InlineData($"{Lender} 1M USD", "shortfallShare")]
    [InlineData($"{Lender} 1M USD", "unrealisedBadDebt")]
    [InlineData($"{Lender} 10M USD", "haircut")]
    [InlineData($"{Lender} 10M USD", "uninsuredLoss")]
    [InlineData($"{Lender} 1M USD", "insuranceDraw")]
    [InlineData($"{Lender} 10M USD, mintCapacity: 1000M USD", "minted")]
    [InlineData($"{Exchange} 1M USD", "badDebt")]
    [InlineData($"{Exchange} 1000M USD", "insuranceDraw")]
    [InlineData($"{Exchange} 10M USD", "socialisedLoss")]
    public void The_declared_peak_shows_a_loss_that_a_recovery_erases(string protocol, string port)
    {
        var name = $"it.{port}";
        var dip = CreateFall(protocol, recovery: "5m");
        var fall = CreateFall(protocol, recovery: "0s");
        var lastingLoss = CampaignRuns.RunMeans(fall)(name);

        Assert.Equal(0, CampaignRuns.RunMeans(dip)(name));
        Assert.InRange(MeasurePeak(dip, name) / lastingLoss, 0.95, 1.05);
        Assert.InRange(MeasurePeak(fall, name) / lastingLoss, 1, 1.05);
    }

    [Fact]
    public void The_cap_of_an_asset_has_its_own_switch_and_its_threshold_has_that_of_the_lender()
    {
        var book = SyntheticBook.Create(50);
        var asset = $"assets.{book.Assets[0].Name}";
        var kind = MultiAssetRig.Specialise("cdp-lending", book with { NamedKeys = [$"{asset}.supplyCap"] });
        string? GetSwitch(string parameter) => kind.Parameters[kind.IndexOf(parameter)].RiskTerm?.UsedIf;

        Assert.Equal($"{asset}.fillSupplyCap", GetSwitch($"{asset}.supplyCap"));
        Assert.Equal("borrowersAdapt", GetSwitch($"{asset}.liquidationThreshold"));
        Assert.Equal("fillSupplyCap", GetSwitch("supplyCap"));
    }

    [Theory]
    [InlineData("launchRate", Tick.SecondsPerYear / 100, 300)]
    [InlineData("launchRate", 0, 0)]
    [InlineData("detectionTime", 100, 500)]
    [InlineData("signingTime", 100, 0)]
    public void A_delay_is_a_multiple_of_a_duration_or_of_the_mean_wait(string name, double value, double seconds)
    {
        var kind = BuiltInComponents.Catalog.Components["multisig-bridge"];
        Assert.Equal(seconds, kind.Parameters[kind.IndexOf(name)].GetLossDelay(value), 1e-9);
    }

    private static double MeasurePeak(Campaign campaign, string name)
    {
        var measure = campaign.Measures.Single(candidate => candidate.Name == name);
        var atPeak = measure with { Extreme = measure.Port.Peak };
        return CampaignRuns.RunMeans(campaign with { Measures = [atPeak] })(name);
    }

    /// <summary>Creates a fall that the oracle ignores, so that no account is liquidated.</summary>
    private static Campaign CreateFall(string protocol, string recovery) => TestCampaigns.Parse($$"""
        version: 1
        campaign: peaks
        paths: 8
        scenario:
          horizon: 90m
          tick: 1m
          instances:
            token: {kind: gbm-market, volatility: 1 %/yr}
            venue: {kind: aggregator-venue, market: token}
            feed: {kind: fixed-price-oracle, market: token}
            it: {kind: {{protocol}}, oracle: feed, router: venue}
          stress: [{at: 10m, shock: price-jump, market: token, size: -70 %, fall: 10m, recovery: {{recovery}} }]
        uncertainties: {}
        """);
}
