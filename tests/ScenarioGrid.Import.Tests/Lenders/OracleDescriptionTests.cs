using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Tests.Nodes;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Tests.Lenders;

public sealed class OracleDescriptionTests
{
    [Theory]
    [InlineData("WETH", "ETH / USD", "")]
    [InlineData("USDe", "Capped USDe / USD", "")]
    [InlineData("msyrupUSD", "msyrupUSD/USD", "")]
    [InlineData("weETH", "weETH / ETH", "")]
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
    [InlineData("WETH", "ETH / USD", "")]
    [InlineData("WBTC", "WBTC / BTC;BTC / USD", "")]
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
        DefineSources(aave);
        aave.Node.Define(FakeNode.At(5001), "description()", _ => FakeNode.Text("ETH / USD"))
            .Define(FakeNode.At(5002), "description()", _ => FakeNode.Text("Capped wstETH / stETH(ETH) / USD"))
            .Define(FakeNode.At(5003), "description()", 7, 7);

        var result = await aave.ImportAsync();

        OracleType?[] expected = [null, null, OracleType.ExchangeRate, null];
        Assert.Equal(expected, ImportedBook.Read(result).Assets.Select(asset => asset.Oracle?.Type));
        var columns = result.Tables.SelectMany(table => table.Columns.Items);
        Assert.Equal(Origin.Estimated, columns.Single(column => column.Name == "oracle").Origin);
    }

    [Fact]
    public async Task A_pegged_collateral_needs_an_answer_although_its_label_names_it()
    {
        var result = await CreateMislabelledPool().ImportAsync();

        Assert.Contains("the oracle of WEETH", result.Campaign, StringComparison.Ordinal);
        Assert.DoesNotContain("the oracle of ETH", result.Campaign, StringComparison.Ordinal);
        Assert.Contains("weETH / USD', and reads the feed 'ETH / USD'", result.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, OracleType.Market)]
    [InlineData(OracleType.Fixed, OracleType.Fixed)]
    public async Task An_update_keeps_the_type_that_the_user_gave_until_another_is_given(
        OracleType? later, OracleType expected)
    {
        static Dictionary<string, AssetOracle> State(OracleType? type) =>
            type is null ? [] : new() { ["WEETH"] = new(type.Value) };
        var aave = CreateMislabelledPool();
        var folder = Directory.CreateTempSubdirectory().FullName;
        var first = await aave.ImportAsync(new() { Oracles = State(OracleType.Market) });
        ImportFiles.Write(ImportFiles.Format(first), folder);
        var earlier = OracleFacts.ReadStated(folder);
        Directory.Delete(folder, recursive: true);

        var result = await aave.ImportAsync(new() { EarlierOracles = earlier, Oracles = State(later) });

        Assert.Equal([null, null, expected], ImportedBook.Read(result).Assets.Select(asset => asset.Oracle?.Type));
        Assert.DoesNotContain("missing:", result.Campaign, StringComparison.Ordinal);
    }

    /// <summary>Creates a pool whose adapter for weETH reads the feed of ETH.</summary>
    private static FakeAave CreateMislabelledPool()
    {
        var aave = new FakeAave(borrowers: 6, "WETH", "weETH");
        DefineSources(aave);
        aave.Node.Define(FakeNode.At(5001), "description()", _ => FakeNode.Text("ETH / USD"))
            .Define(FakeNode.At(5002), "description()", _ => FakeNode.Text("Capped weETH / USD"))
            .Define(FakeNode.At(5002), "ASSET_TO_USD_AGGREGATOR()", FakeNode.At(5001));
        return aave;
    }

    /// <summary>Gives reserve n the price source at 5000 + n.</summary>
    private static void DefineSources(FakeAave aave) => aave.Node.Define(
        FakeAave.Oracle, "getSourceOfAsset(address)",
        words => FakeNode.Words(words[0] - FakeAave.GetToken(0) + FakeNode.At(5000)));
}
