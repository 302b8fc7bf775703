namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>A small campaign whose lender reads 200 borrowers, who owe 1M USD each, and one depositor from files.
/// </summary>
internal static class BookCampaign
{
    public const string Text = """
        version: 1
        campaign: book
        paths: 16
        scenario:
          horizon: 2h
          tick: 10m
          instances:
            eth: {kind: merton-jump-market, spot: 2000 USD}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: ethereum, market: eth}
            feed: {kind: push-feed, chain: ethereum, market: eth}
            aave:
              kind: cdp-lending
              policy: top-up
              chain: ethereum
              oracle: feed
              router: pool
              positions: {file: positions.csv, assets: assets.csv}
          stress:
            - {at: 20m, shock: price-jump, market: eth, size: -25 %, fall: 40m, recovery: 24h}
        sweep: {aave.liquidationBonus: [5 %, 8 %]}
        objectives: {losses: minimise aave.liquidated.mean}
        """;

    public const string Assets = "asset,price,threshold,bonus,follows\nWETH,2000,0.8,0.05,ETH\nUSDC,1,0,0,USD\n";

    /// <summary>The positions. The first account is liquidatable.</summary>
    public static string Positions { get; } = "account,asset,supplied,borrowed\nsaver,USDC,300000000,0\n"
        + string.Concat(Enumerable.Range(0, 200).Select(id => $"{id},WETH,{622 + 5 * id},0\n{id},USDC,0,1000000\n"));

    /// <summary>Writes the campaign and its files, and returns the campaign's path.</summary>
    public static string Write(TempFolder folder)
    {
        File.WriteAllText(folder["assets.csv"], Assets);
        File.WriteAllText(folder["positions.csv"], Positions);
        File.WriteAllText(folder["campaign.yaml"], Text);
        return folder["campaign.yaml"];
    }
}
