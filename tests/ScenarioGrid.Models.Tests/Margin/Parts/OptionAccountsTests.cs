using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

/// <summary>
/// Tests on an exchange with two accounts per kind of trader, after the price has fallen by a quarter.
/// </summary>
public class OptionAccountsTests
{
    private const double InitialPrice = 2000;
    private const double FallenPrice = 1500;
    private const double Collateral = 50e6;

    [Fact]
    public void The_initial_equity_of_each_account_equals_its_collateral()
    {
        var accounts = Open(new() { TokenCollateral = new(0.5) }).Accounts;
        accounts.OraclePrice[0] = InitialPrice;
        Assert.All(Equity(accounts), equity => Assert.Equal(Collateral, equity, 1e-3));
        accounts.OraclePrice[0] = FallenPrice;
        accounts.PublishFund(0);

        // Half of the fund of 5M is in tokens, which have lost a quarter.
        Assert.Equal(0.875 * 5e6, accounts.InsuranceFund[0][0], 1e-6);
    }

    [Fact]
    public void A_socialised_loss_is_shared_in_proportion_to_equity()
    {
        var accounts = Open(new()).Accounts;
        var before = Equity(accounts);
        var total = TotalEquity(accounts);
        Assert.Equal(0, Allocate(accounts, loss: 25e6, notional: 100e6));
        Assert.Equal((20e6, 0), (accounts.SocialisedLoss[0][0], accounts.AdlLoss[0][0]));
        var haircuts = Equity(accounts).Zip(before, (now, then) => 1 - now / then).ToArray();
        Assert.All(haircuts, haircut => Assert.Equal(haircuts[0], haircut, 1e-9));
        Assert.Equal(total - 20e6, TotalEquity(accounts), 1e-3);
    }

    /// <summary>
    /// After a fall of a quarter, shorts have gained a quarter of their notional. The fund pays a fifth of the loss, so
    /// shorts worth four fifths of the liquidated notional are closed, including the market makers' hedge.
    /// </summary>
    [Fact]
    public void Deleveraging_takes_the_gains_of_profitable_perpetuals_and_closes_them()
    {
        var exchange = Open(new() { Shortfall = ShortfallRule.Deleveraged });
        var accounts = exchange.Accounts;
        var traders = exchange.Traders;
        var total = TotalEquity(accounts);
        const int MarketMakers = 0;
        const int ShortTraders = 6;
        var hedge = accounts.Perpetuals[MarketMakers, 0][0];
        var shorts = 2 * (hedge + traders.Perpetuals[ShortTraders]) * accounts.TokensPerInitialDollar[0][0];
        var tokens = Allocate(accounts, loss: 25e6, notional: 100e6);
        Assert.Equal((20e6, 0), (accounts.AdlLoss[0][0], accounts.SocialisedLoss[0][0]));
        Assert.Equal(80e6, accounts.AdlNotional[0][0], 1e-3);
        Assert.Equal(80e6 / FallenPrice, tokens, 1e-6);
        Assert.Equal(hedge * (1 + tokens / shorts), accounts.Perpetuals[MarketMakers, 0][0], 1e-3);
        Assert.Equal(total - 20e6, TotalEquity(accounts), 1e-3);
    }

    [Fact]
    public void A_loss_beyond_the_gains_of_profitable_perpetuals_is_socialised()
    {
        var accounts = Open(new() { Shortfall = ShortfallRule.Deleveraged }).Accounts;
        Allocate(accounts, loss: 105e6, notional: 1000e6);
        Assert.Equal(100e6, accounts.AdlLoss[0][0] + accounts.SocialisedLoss[0][0], 1e-3);
        Assert.InRange(accounts.AdlLoss[0][0], 30e6, 70e6);
    }

    private static double Allocate(OptionAccounts accounts, double loss, double notional) =>
        accounts.AllocateLoss(i: 0, new TakeoverLoss { Amount = loss, Notional = notional }, isLastTick: false)[0];

    private static double[] Equity(OptionAccounts accounts) =>
        [.. Enumerable.Range(0, accounts.Balance.Rows).Select(a => accounts.Equity(0, a)[0])];

    /// <summary>
    /// Returns the total equity of the accounts, excluding the external counterparties of their perpetuals.
    /// </summary>
    private static double TotalEquity(OptionAccounts accounts) => Equity(accounts).Sum();

    private static Exchange Open(OptionAccountParameters p)
    {
        var exchange = new Exchange(p with { InitialInsuranceFund = new(5e6) });
        var accounts = exchange.Accounts;
        var smile = exchange.Book.Smile;
        var harness = new Harness(exchange, seconds: 60, count: 1000).Set(accounts.OraclePrice, InitialPrice);
        harness.Set(smile.CurrentVariance, 0.64).Set(smile.LongRunVariance, 0.64).Set(smile.ReversionSpeed, 1)
            .Set(smile.Fading, 365);
        harness.Set(smile.Curvature, 0.65).Set(smile.Skew, -0.37).Set(smile.Decay, 0.09);
        exchange.Book.Open(harness.Tick, 0, InitialPrice);
        accounts.Start(0, exchange.Book);
        for (var a = 0; a < accounts.Balance.Rows; a++)
        {
            accounts.Open(0, a, Collateral);
        }

        harness.Set(accounts.OraclePrice, FallenPrice);
        return exchange;
    }

    private sealed class Exchange : Component
    {
        public Exchange(OptionAccountParameters p) => Accounts = new(p, Traders, accountsPerKind: 2);

        public OptionTraders Traders { get; } = new(new(), new() { Levels = new(2) }, isIsolated: false);

        public OptionBook Book { get; } = new(new());

        public OptionAccounts Accounts { get; }
    }
}
