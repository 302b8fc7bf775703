using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Tests.Nodes;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Tests.Lenders;

public sealed class OracleDescriptionTests
{
    [Theory]
    [InlineData("WETH", "ETH / USD", "market")]
    [InlineData("cbBTC", "CBBTC / USD (USD Scaled)", "market")]
    [InlineData("USDe", "Capped USDe/USD", "market")]
    [InlineData("weETH", "weETH / ETH", "market")]
    [InlineData("GHO", "ONE USD", "fixed")]
    [InlineData("USDG", "Fixed USDG/USD", "fixed")]
    [InlineData("wstETH", "Capped wstETH / stETH(ETH) / USD", "exchange-rate")]
    [InlineData("tETH", "Capped tETH / wstETH / ETH / USD", "exchange-rate")]
    [InlineData("PT-sUSDE-7MAY2026", "PT Capped sUSDe USDT/USD linear discount 07MAY2026", "exchange-rate")]
    [InlineData("wstETH", "wstETH-stETH Exchange Rate", "exchange-rate")]
    [InlineData("WBTC", "wBTC/BTC/USD", "")]
    [InlineData("WBTC", "BTC / USD", "")]
    [InlineData("USDe", "Capped USDT/USD", "")]
    [InlineData("MKR", "MKR/USD (calculated)", "")]
    [InlineData("ezETH", "Capped weETH / eETH(ETH) / USD", "")]
    [InlineData("stETH", "wstETH / stETH Exchange Rate", "")]
    [InlineData("wstETH", "wstETH / stETH", "")]
    [InlineData("WETH", "", "")]
    public void A_description_gives_a_type_only_if_it_is_clear(string symbol, string description, string expected) =>
        Assert.Equal(OracleText.Parse(expected), OracleDescription.Classify(symbol, description));

    [Theory]
    [InlineData("WETH", "ETH / USD", "market")]
    [InlineData("WBTC", "WBTC / BTC;BTC / USD", "market")]
    [InlineData("rsETH", "ETH / USD;rsETH / ETH Exchange Rate", "exchange-rate")]
    [InlineData("wstETH", "wstETH / stETH Exchange Rate;STETH / USD", "")]
    [InlineData("rsETH", "rsETH / ETH Exchange Rate;", "")]
    [InlineData("cbBTC", "BTC / USD", "")]
    public void A_product_of_feeds_has_a_type_only_if_every_feed_is_clear(
        string symbol, string descriptions, string expected) =>
        Assert.Equal(OracleText.Parse(expected), MorphoOracle.Classify(symbol, descriptions.Split(';')));

    [Fact]
    public async Task An_Aave_import_estimates_the_clear_oracles_and_leaves_the_others_empty()
    {
        var aave = new FakeAave(borrowers: 6, "WETH", "wstETH", "LINK");
        var firstSource = FakeNode.At(5000);
        aave.Node.Define(FakeAave.Oracle, "getSourceOfAsset(address)",
            words => FakeNode.Words(words[0] - FakeAave.GetToken(0) + firstSource));
        aave.Node.Define(FakeNode.At(5001), "description()", _ => FakeNode.Text("ETH / USD"))
            .Define(FakeNode.At(5002), "description()", _ => FakeNode.Text("Capped wstETH / stETH(ETH) / USD"))
            .Define(FakeNode.At(5003), "description()", 7, 7);

        var result = await aave.ImportAsync();

        OracleType?[] expected = [null, OracleType.Market, OracleType.ExchangeRate, null];
        Assert.Equal(expected, ImportedBook.Read(result).Assets.Select(asset => asset.Oracle?.Type));
        var columns = result.Tables.SelectMany(table => table.Columns.Items);
        Assert.Equal(Origin.Estimated, columns.Single(column => column.Name == "oracle").Origin);
    }
}
