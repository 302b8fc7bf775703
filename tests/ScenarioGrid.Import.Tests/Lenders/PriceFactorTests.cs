using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>The price factors and the pegs that an import assumes.</summary>
public sealed class PriceFactorTests
{
    private readonly ImportResult _result = new("test", default, new PinnedBlock(1, 1, "", 1));

    [Theory]
    [InlineData("PT-weETH-26JUN2025", 1950, "WETH", 2000, false, "ETH", false)]
    [InlineData("PT-weETH-26JUN2025", 1950, "wstETH", 2400, false, "WSTETH", false)]
    [InlineData("PT-sUSDE-25SEP2025", 0.93, "USDe", 1, false, "USDE", false)]
    [InlineData("ETHx", 2100, "WETH_e", 2000, false, "ETH", false)]
    [InlineData("LBTC", 90_000, "cbBTC", 90_000, false, "BTC", false)]
    [InlineData("sAVAX", 24, "WAVAX", 20, false, "WAVAX", false)]
    [InlineData("MaticX", 1.1, "WPOL", 1, true, "WPOL", true)]
    [InlineData("MaticX", 0.23, "WPOL", 0.2, true, "WPOL", false)]
    [InlineData("MAI", 1, "USDC", 1, true, "USD", false)]
    [InlineData("MAI", 1, "USDC", 1, false, null, true)]
    [InlineData("sUSDe", 1.2, "USDC", 1, true, "USD", false)]
    [InlineData("sUSDe", 1.2, "USDC", 1, false, "USD", true)]
    [InlineData("xUSD", 0.3, "USDC", 1, true, null, true)]
    [InlineData("stkcvxcrvUSDTWBTCWETH-mo", 1700, "crvUSD", 1, false, null, true)]
    [InlineData("crvUSDTWBTCWETH", 1700, "WETH", 2000, false, null, true)]
    [InlineData("ARB-USDC-LP", 1, "USDC", 1, false, null, true)]
    [InlineData("TEETH", 3, "WETH", 2000, false, null, true)]
    [InlineData("MKR", 1900, "WETH", 2000, false, null, false)]
    public void A_peg_needs_a_matching_price_and_a_name_or_a_mode(
        string collateral, double price, string debt, double debtPrice, bool sharesMode, string? target, bool asks)
    {
        var loan = CreateBook((collateral, price), (debt, debtPrice));

        var book = Apply(loan with { Modes = sharesMode ? [new BookMode("e", [0], [1], 0.9, 0.93, 0.01)] : [] });

        var campaign = StarterCampaign.Create(book, new StarterFiles("p", "a", null), null, new DiagnosticBag());
        var factor = book.Assets[0].Factor;
        Assert.Equal(target, PegEvidence.Assess(book)[factor].Target);
        Assert.Matches($"name: {factor.ToLowerInvariant()}-{(target is null ? "crash" : "depeg")}", campaign);
        Assert.Equal(target is not null, new BookExposure(book).PegFailures.Any(peg => peg.Factor == factor));
        Assert.Equal(asks, _result.Warnings.Count > 0);
    }

    [Fact]
    public void Small_assets_share_a_factor_by_their_peg_and_raise_no_question()
    {
        (string, double)[] small = [("ETHx", 2100), ("TEETH", 3), ("USDe", 1), ("sUSDe", 1.2), ("xUSD", 40)];

        var book = Apply(CreateBook([("WETH", 2000), ("USDC", 1), .. small]));

        Assert.Equal("ETH USD OTHERETH ALT OTHERUSD OTHERUSD ALT", ListFactors(book));
        Assert.Equal(book.Assets.Select(asset => asset.Factor), _result.Factors.Items.Select(item => item.Value));
        Assert.Empty(_result.Warnings);
    }

    [Fact]
    public async Task Stablecoins_with_one_symbol_are_treated_alike_and_other_namesakes_stay_apart()
    {
        var aave = new FakeAave(borrowers: 1, "WETH", "USDC", "USD₮0", "WETH");
        aave.Node.Define(FakeAave.Oracle, "getAssetPrice(address)",
            words => FakeNode.Words(words[0] == FakeAave.GetToken(1) ? 200_000_000_000 : 100_000_000));
        using var folder = new TempFolder();

        var result = await aave.ImportAsync();
        ImportFiles.Write(ImportFiles.Format(result), folder.Path);

        Assert.Equal("USD ETH USD USD ALT", ListFactors(ImportedBook.Read(result)));
        Assert.Equal("USD", ImportFiles.ReadFactors(folder.Path)["USDC_2"]);
    }

    [Fact]
    public void Earlier_factors_survive_a_depeg_growth_and_a_delisting()
    {
        var book = CreateBook(("LINK", 10), ("USDC", 0.97), ("UNI", 5));
        var first = new LenderOptions { Follows = new Dictionary<string, string> { ["UNI"] = "ETH", ["OLD"] = "ETH" } };
        var earlier = new Dictionary<string, string> { ["LINK"] = "ALT", ["USDC"] = "USD", ["UNI"] = "ALT" };

        Assert.Equal("ALT USD ETH", ListFactors(Apply(book, first with { EarlierFactors = earlier })));
        Assert.Equal(["LINK", "USDC"], _result.Warnings.Select(warning => warning.Split(' ')[0]));
        Assert.Throws<ImportException>(() => Apply(book, first));
    }

    [Fact]
    public void A_given_factor_settles_the_question()
    {
        var options = new LenderOptions { Follows = new Dictionary<string, string> { ["MAI"] = "MAI" } };

        Apply(CreateBook(("MAI", 1), ("USDC", 1)), options);

        Assert.Empty(_result.Warnings);
    }

    [Fact]
    public void A_refresh_states_the_price_of_any_depegged_token_and_its_own_option()
    {
        var earlier = new Dictionary<string, string> { ["MIM"] = "USD" };

        Apply(CreateBook(("MIM", 0.65), ("MAI", 1)), new() { EarlierFactors = earlier, WritesCampaign = false });

        Assert.Contains("costs 0.65 USD", _result.Warnings[0], StringComparison.Ordinal);
        Assert.Contains("--option follows=MAI=MAI", _result.Warnings[1], StringComparison.Ordinal);
    }

    [Fact]
    public void A_peg_that_skips_the_token_behind_a_principal_token_is_questioned()
    {
        var book = CreateBook(("PT-sUSDE-25SEP2025", 0.96), ("USDe", 1), ("sUSDe", 1.18));

        Apply(book with { Accounts = [.. book.Accounts, new BookAccount("b", [new Holding(2, 1e6, 0, null, null)])] });

        Assert.Contains("depeg of SUSDE", Assert.Single(_result.Warnings), StringComparison.Ordinal);
    }

    private static string ListFactors(PositionBook book) => string.Join(' ', book.Assets.Select(asset => asset.Factor));

    /// <summary>Creates a book with one loan of the second asset against the first.</summary>
    private static PositionBook CreateBook(params (string Symbol, double Price)[] tokens)
    {
        var assets = tokens.Select(token => new BookAsset(token.Symbol, token.Price, 0.86, 0.04, Factor: ""));
        var collateral = new Holding(0, 1e6 / tokens[0].Price, 0, null, null);
        var debt = new Holding(1, 0, 7e5 / tokens[1].Price, null, null);
        return new PositionBook([.. assets], [new BookAccount("a", [collateral, debt])]);
    }

    private PositionBook Apply(PositionBook book, LenderOptions? options = null)
    {
        Erc20Token[] tokens = [.. book.Assets.Select(asset => new Erc20Token(default, asset.Name, 18))];
        return new PriceFactorChoice(tokens, book, options ?? new()).Apply(_result);
    }
}
