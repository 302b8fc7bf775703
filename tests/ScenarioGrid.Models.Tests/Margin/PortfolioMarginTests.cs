using ScenarioGrid.Models.Margin;
using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Models.Tests.Margin;

public class PortfolioMarginTests
{
    private const double InitialPrice = 2000;

    /// <summary>Every account starts with enough collateral under every margin model.</summary>
    [Theory]
    [InlineData(MarginModel.Isolated)]
    [InlineData(MarginModel.Cross)]
    [InlineData(MarginModel.Grid16)]
    [InlineData(MarginModel.Grid35)]
    [InlineData(MarginModel.Derive)]
    public void Nothing_is_liquidated_at_a_constant_price(MarginModel model)
    {
        var (exchange, _) = Run(new() { Margin = new() { MarginModel = model } }, ticks: 20);
        Assert.Equal(0, Value(exchange.Liquidated));
        Assert.Equal(0, Value(exchange.OptionAccounts.Waterfall.BadDebt));
        Assert.Equal(0, Value(exchange.MakersClosed));
        Assert.Equal(0, Value(exchange.MakersLoss), 0.02);
    }

    [Fact]
    public void Under_Derive_rules_token_collateral_raises_the_capital_and_accounts_open_healthy()
    {
        var (cash, _) = Run(new() { Traders = new() { Buffer = new(0) } });
        var (tokens, _) = Run(
            new() { Traders = new() { Buffer = new(0) }, Accounts = new() { TokenCollateral = new(1) } });
        Assert.True(Value(tokens.CapitalPerNotional) > 1.1 * Value(cash.CapitalPerNotional));
        Assert.Equal(0, Value(tokens.Liquidated));
    }

    /// <summary>Portfolio margin recognises the market makers' hedges, so it requires less capital.</summary>
    [Fact]
    public void Portfolio_margin_requires_less_capital_than_margin_per_leg()
    {
        double Capital(MarginModel model) =>
            Value(Run(new() { Margin = new() { MarginModel = model } }).Exchange.CapitalPerNotional);
        Assert.InRange(Capital(MarginModel.Cross), 0.26, 0.30);
        Assert.InRange(Capital(MarginModel.Derive) / Capital(MarginModel.Cross), 0.7, 0.85);
    }

    /// <summary>
    /// After a fall of 25 % during a chain halt, perpetuals with 10 % margin have negative equity. The fund pays first,
    /// and the remainder is socialised.
    /// </summary>
    [Theory]
    [InlineData(50e6, false)]
    [InlineData(1e6, true)]
    public void A_late_liquidation_costs_the_fund_first_and_then_all_accounts(double fund, bool isShared)
    {
        var (exchange, harness) = Run(new() { Accounts = new() { InitialInsuranceFund = new(fund) } });
        harness.Set(exchange.ChainIsUp, 0);
        Step(exchange, harness, ticks: 10, 0.75 * InitialPrice);
        Assert.Equal(0, Value(exchange.OptionAccounts.Waterfall.BadDebt));

        harness.Set(exchange.ChainIsUp, 1);
        Step(exchange, harness, ticks: 60, 0.75 * InitialPrice);
        var debt = Value(exchange.OptionAccounts.Waterfall.BadDebt);
        Assert.InRange(debt, 2e6, 40e6);
        Assert.Equal(isShared, Value(exchange.OptionAccounts.SocialisedLoss) > 0);
        Assert.Equal(isShared, Value(exchange.Haircut) > 0);
        Assert.Equal(fund - debt + Value(exchange.OptionAccounts.SocialisedLoss),
            Value(exchange.OptionAccounts.InsuranceFund), 1e-3);
    }

    [Fact]
    public void A_fund_held_in_tokens_loses_value_in_a_price_fall()
    {
        var (exchange, harness) =
            Run(new() { Accounts = new() { TokenCollateral = new(1), InitialInsuranceFund = new(5e6) } });
        harness.Set(exchange.Halted, 1);
        Step(exchange, harness, ticks: 1, 0.6 * InitialPrice);
        Assert.Equal(0.6 * 5e6, Value(exchange.OptionAccounts.InsuranceFund), 1e-3);
    }

    /// <summary>
    /// For a hedged short option position, the loss grows with the square of the price move between hedges.
    /// </summary>
    [Fact]
    public void Market_makers_that_hedge_often_lose_less_in_a_slow_fall()
    {
        double Loss(double interval)
        {
            var (exchange, harness) = Run(new() { MakerInterval = new(interval) });
            for (var tick = 1; tick <= 40; tick++)
            {
                Step(exchange, harness, ticks: 1, InitialPrice * (1 - 0.005 * tick));
            }

            return Value(exchange.MakersLoss);
        }

        Assert.True(Loss(60) < 0.6 * Loss(2400), $"{Loss(60)} against {Loss(2400)}");
    }

    [Fact]
    public void The_loss_of_market_makers_includes_a_hedge_in_a_separate_account()
    {
        static double DollarsLost(MarginModel model)
        {
            var (exchange, harness) = Run(new() { Margin = new() { MarginModel = model } });
            Step(exchange, harness, ticks: 1, 0.98 * InitialPrice);
            return Value(exchange.MakersLoss) * Value(exchange.InitialMakerEquity);
        }

        Assert.Equal(DollarsLost(MarginModel.Cross), DollarsLost(MarginModel.Isolated), 1.0);
    }

    /// <summary>At expiry, the payoff moves from writers to buyers and the total is unchanged.</summary>
    [Fact]
    public void Option_settlements_conserve_dollars()
    {
        var (exchange, harness) = Run(new() { Book = new() { Tenor = new(7200) } });
        var accounts = exchange.OptionAccounts;
        double TotalCash() => accounts.Balance.AllRows.ToArray().Where((_, path) => path % harness.Paths == 0).Sum()
            + Value(accounts.CounterpartyBalance) + Value(accounts.Waterfall.Fund);
        var before = TotalCash();
        Step(exchange, harness, ticks: 300, 0.97 * InitialPrice);
        Assert.Equal(before, TotalCash(), 1e-3);
    }

    /// <summary>Losses on accounts that cannot be liquidated are recognised in the last tick.</summary>
    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 0.5)]
    public void An_account_that_cannot_be_liquidated_becomes_bad_debt_at_the_end(double reach, double cost)
    {
        var (exchange, harness) = Run(new(), count: 100);
        harness.Set(exchange.Margin.Reach, reach).Set(exchange.Margin.CostShare, cost);
        Step(exchange, harness, ticks: 98, 0.75 * InitialPrice);
        Assert.Equal((0, 0), (Value(exchange.Liquidated), Value(exchange.OptionAccounts.Waterfall.BadDebt)));
        Step(exchange, harness, ticks: 1, 0.75 * InitialPrice);
        Assert.InRange(Value(exchange.OptionAccounts.Waterfall.BadDebt), 2e6, 60e6);
    }

    private static double Value(Lane lane) => lane.Span[0];

    /// <summary>
    /// Starts an exchange and runs some ticks at the initial price. The whole run has <paramref name="count"/> ticks.
    /// </summary>
    internal static (PortfolioMargin Exchange, Harness Harness) Run(
        PortfolioMargin.Parameters p, int ticks = 1, int count = 1_000_000)
    {
        var exchange = new PortfolioMargin(p);
        var smile = exchange.Book.Smile;
        var sales = exchange.Sales;
        var purchases = exchange.Purchases;
        var harness = new Harness(exchange, seconds: 60, count: count);
        harness.Set(smile.CurrentVariance, 0.64).Set(smile.LongRunVariance, 0.64).Set(smile.ReversionSpeed, 1)
            .Set(smile.Fading, 365);
        harness.Set(smile.Curvature, 0.65).Set(smile.Skew, -0.37).Set(smile.Decay, 0.09);
        harness.Set(exchange.OptionAccounts.OraclePrice, InitialPrice).Set(exchange.PriceCheck.OracleIsValid, 1);
        harness.Set(sales.Reserve, 5e6).Set(sales.IsUp, 1).Set(sales.Spot, InitialPrice).Set(sales.Latency, 1);
        harness.Set(sales.Fill, 1).Set(sales.AveragePrice, InitialPrice);
        harness.Set(purchases.Reserve, 1e10).Set(purchases.Fill, 1).Set(purchases.AveragePrice, InitialPrice);
        harness.Start();
        Step(exchange, harness, ticks, InitialPrice);
        return (exchange, harness);
    }

    private static void Step(PortfolioMargin exchange, Harness harness, int ticks, double price) =>
        harness.Set(exchange.OptionAccounts.OraclePrice, price).Set(exchange.Sales.Spot, price).Step(ticks);
}
