using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Engine.Loading;

public sealed class BookFitTests
{
    [Theory]
    [InlineData("USDC", 0.99, "USD", 1, 1, false)]
    [InlineData("USDC", 0.97, "USD", 0.97, 1 / 0.97, false)]
    [InlineData("MIM", 0.65, "USD", 0.65, 1 / 0.65, true)]
    [InlineData("USDe", 0.001, "USD", 0.001, 1000, true)]
    [InlineData("sUSDe", 1.2, "USD", 1, 1, false)]
    [InlineData("cDAI", 0.022, "USD", 1, 1, false)]
    [InlineData("PT-sUSDE-25SEP2025", 0.9, "USD", 1, 1, false)]
    [InlineData("PT-sUSDE-25SEP2025", 0.5, "USD", 0.5, 2, true)]
    [InlineData("GHO", 1, "ALT", 0, 1.05, true)]
    [InlineData("xUSD", 0.1, "ALT", 0, 10.5, true)]
    [InlineData("ARB-USDC-LP", 1, "ALT", 0, 2, true)]
    public void A_token_without_a_market_moves_against_holders_and_borrowers(
        string name, double price, string factor, double collateral, double debt, bool isMaterial)
    {
        var fit = Create(new BookAsset(name, price, 0.8, 0.05, factor), tokens: 1e6);

        fit.FitFactors(["ETH"], null, []);

        Assert.Equal(1e6 * collateral, fit.Book.Accounts[1].Holdings.Sum(h => h.Supplied), tolerance: 1e-3);
        Assert.Equal(1e6 * debt, fit.Book.Accounts[2].Holdings.Sum(h => h.Borrowed), tolerance: 1e-3);
        Assert.Equal(isMaterial, fit.IsMaterial);
    }

    [Fact]
    public void A_depegged_token_with_its_own_oracle_is_left_to_its_market()
    {
        var fit = Create(new BookAsset("MIM", 0.65, 0.8, 0.05, "USD"), tokens: 1e6);

        fit.FitFactors(["ETH", "MIM"], null, []);

        Assert.Empty(fit.Notes);
    }

    [Theory]
    [InlineData(2, "only 3 USD of debt", false)]
    [InlineData(200, "affects 300 USD of debt", true)]
    public void The_fallback_spares_dust_and_states_the_amount(double tokens, string note, bool hasLoss)
    {
        var token = new BookAsset("OLD", 1, 0.8, 0.05, "ALT");
        BookFit[] fits = [Create(token, tokens), Create(token, tokens)];

        fits[0].FitFactors(["ETH"], null, []);
        fits[1].FitPair("eth", hasDebtMarket: false, mintsDebt: false);

        foreach (var fit in fits)
        {
            var holder = fit.Book.Evaluate(fit.Book.Accounts[1], fit.Book.GetPrices());
            Assert.Equal(hasLoss, holder.DebtAboveCollateral > 0);
            Assert.Contains(note, fit.Notes[0], StringComparison.Ordinal);
        }
    }

    private static BookFit Create(BookAsset token, double tokens)
    {
        static Holding Pledge(int asset, double amount) => new(asset, amount, 0, null, null);
        static Holding Owe(int asset, double amount) => new(asset, 0, amount, null, null);
        BookAsset[] assets = [new("WETH", 2000, 0.8, 0.05, "ETH"), new("USDT", 1, 0, 0, "USD"), token];
        var other = new BookAccount("other", [Pledge(0, 1000), Owe(1, 1e6)]);
        var holder = new BookAccount("holder", [Owe(1, tokens * token.Price / 2), Pledge(2, tokens)]);
        var borrower = new BookAccount("borrower", [Pledge(0, 1000), Owe(2, tokens)]);
        return new BookFit(new PositionBook(assets, [other, holder, borrower]));
    }
}
