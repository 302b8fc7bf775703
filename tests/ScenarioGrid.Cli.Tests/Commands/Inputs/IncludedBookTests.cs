using System.Text.Json;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Inputs;

/// <summary>Two included folders each have a book named positions.csv.</summary>
[Collection(SmallRun.Collection)]
public sealed class IncludedBookTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Each of the two accounts on Arbitrum owes 1.6M USD against 1,000 WETH, which are worth 1.2M USD after
    /// the fall. They leave at least 800k USD of bad debt. The accounts on mainnet stay solvent.</summary>
    [Theory]
    [InlineData("positions: {rows: 256}, ")]
    [InlineData("")]
    [Trait("Length", "Long")]
    public async Task The_second_lender_fails_with_its_own_book(string options)
    {
        WriteLender("mainnet", debt: "500000");
        WriteLender("arbitrum", debt: "1600000");
        var campaign = _folder.WriteRows("campaign.yaml", $$$"""
            version: 1
            campaign: two-books
            include: [mainnet/instances.yaml, arbitrum/instances.yaml]
            paths: 64
            scenario:
              horizon: 1h
              tick: 5m
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
                feed: {kind: push-feed, market: eth}
                pool: {kind: aggregator-venue, market: eth, depthAt2Percent: 20M USD}
                mainnet: { {{{options}}}oracles: {ETH: feed}, routers: {ETH: pool} }
                arbitrum: { {{{options}}}oracles: {ETH: feed}, routers: {ETH: pool} }
              stress:
                - {at: 10m, shock: price-jump, market: eth, size: -40 %}
            limits:
              - mainnet.badDebt.mean < 100k USD
              - arbitrum.badDebt.mean < 100k USD
            """);

        (await ConsoleRun.RunAsync("run", campaign, "--runs", _folder["runs"], "--id", "both"))
            .Expect(ExitCode.LimitViolated);

        var row = (await ConsoleRun.RunAsync("export", _folder["runs/both"], "--format", "jsonl")).Out;
        using var figures = JsonDocument.Parse(row);
        Assert.Equal(0, figures.RootElement.GetProperty("mainnet_badDebt_mean").GetDouble());
        Assert.InRange(figures.RootElement.GetProperty("arbitrum_badDebt_mean").GetDouble(), 799_999, 3.2e6);
    }

    private void WriteLender(string name, string debt)
    {
        Directory.CreateDirectory(_folder[name]);
        _folder.WriteRows(
            $"{name}/assets.csv", "asset,price,threshold,bonus,follows|WETH,2000,0.83,0.05,ETH|USDC,1,0.78,0.045,USD");
        _folder.WriteRows($"{name}/positions.csv",
            $"account,asset,supplied,borrowed|a,WETH,1000,0|a,USDC,0,{debt}|b,WETH,1000,0|b,USDC,0,{debt}");
        _folder.WriteRows($"{name}/instances.yaml",
            $"scenario:|  instances:|    {name}: "
            + "{kind: cdp-lending, positions: {file: positions.csv, assets: assets.csv}}");
    }
}
