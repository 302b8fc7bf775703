using ScenarioGrid.Models.Margin;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

/// <summary>
/// Tests of the backstop vault. Unless a test loads a book, each side holds one million tokens bought at 100 with a
/// margin of 10 each, and the maintenance margin is 5 %.
/// </summary>
public class BackstopVaultTests
{
    private const double NoDepth = 1e-9;

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(false)]
    [InlineData(true)]
    public void The_exchange_agrees_with_an_account_by_account_reference(bool isCrossMargined)
    {
        var covered = new int[3];
        for (var seed = 1; seed <= 150; seed++)
        {
            var reference = CompareWithReference(seed, isCrossMargined);
            covered[0] += reference.Takeovers > 1 ? 1 : 0;
            covered[1] += reference.VaultDeleveraged > 1 ? 1 : 0;
            covered[2] += reference.SocialisedLoss > 1 ? 1 : 0;
        }

        Assert.All(covered, count => Assert.InRange(count, 20, 150));
    }

    [Fact]
    public void Dollars_and_positions_are_conserved_with_funding_and_partial_fills_through_a_router()
    {
        for (var seed = 1; seed <= 50; seed++)
        {
            var random = new Random(seed);
            var parameters = new PerpetualMargin.Parameters
            {
                Positions = RandomPerpetualBook.Create(random, positions: 30),
                InitialInsuranceFund = new(1e4),
                Backstop = new() { InitialBackstop = new(3e5 * random.NextDouble()), BackstopUnwindTime = new(120) },
            };
            var rig = new MarginRig(parameters, depth: 1e6, slippage: 0.02, count: 40) { Filled = 0.4 };
            rig.Set(rig.Market.Sales.Latency, 2);
            var price = 100.0;
            for (var tick = 0; tick < 40; tick++)
            {
                price *= 1 + 0.2 * (random.NextDouble() - 0.5);
                Assert.Equal(0, rig.Step(price).NetSize(0), 1e-6);
            }

            var losses = rig.ClearingHouse.LossAllocation;
            var allocated = losses.Waterfall.InsuranceDraw.Span[0] + losses.AdlLoss.Span[0]
                + losses.SocialisedLoss.Span[0] + losses.UnpaidLoss.Span[0];

            // The vault has paid the rest.
            Assert.InRange(allocated, 0, losses.Waterfall.BadDebt.Span[0] + 1e-3);
        }
    }

    [Theory]
    [InlineData(94, 0)]
    [InlineData(92, 92e6)]
    [InlineData(108, 108e6)]
    public void The_vault_takes_unabsorbed_positions_with_their_margin_below_two_thirds_of_the_maintenance_margin(
        double price, double expected)
    {
        var rig = new MarginRig(WithVault(50e6), depth: NoDepth).Step(price);

        Assert.Equal(expected, rig.Totals[rig.ClearingHouse.Backstop.Takeovers], 1e-3);
        Assert.Equal(expected, rig.Totals[rig.ClearingHouse.Liquidations.Liquidated], 1e-3);
        Assert.Equal(expected > 0 ? 2e6 : 0, rig.ClearingHouse.Backstop.Profit.Span[0], 1e-3);
    }

    [Fact]
    public void A_bankrupt_position_for_which_the_vault_has_no_room_is_paid_for_and_closed()
    {
        var rig = new MarginRig(WithVault(5e6) with { InitialInsuranceFund = new(0) }, depth: NoDepth).Step(89);

        var takenOver = 89 * 5 * 5e6 / (89 + 5);
        Assert.Equal(takenOver, rig.Totals[rig.ClearingHouse.Backstop.Takeovers], 1.0);
        Assert.Equal(89e6 - takenOver, rig.Totals[rig.ClearingHouse.LossAllocation.AdlNotional], 1.0);
        Assert.Equal(0, rig.ClearingHouse.LossAllocation.AdlLoss.Span[0]);
        Assert.Equal(1e6, rig.ClearingHouse.Backstop.Loss.Span[0], 1.0);
    }

    [Fact]
    public void The_vault_takes_nothing_that_the_venue_absorbs()
    {
        var rig = new MarginRig(WithVault(50e6)).Step(92, ticks: 5);

        Assert.Equal(0, rig.Totals[rig.ClearingHouse.Backstop.Takeovers]);
    }

    [Fact]
    public void The_vault_acts_while_the_venue_is_down_but_not_while_the_chain_is()
    {
        var rig = new MarginRig(WithVault(50e6));
        rig.Set(rig.Market.Sales.IsUp, 0);
        rig.Set(rig.ClearingHouse.Keepers.ChainIsUp, 0);
        Assert.Equal(0, rig.Step(92).Totals[rig.ClearingHouse.Backstop.Takeovers]);

        rig.Set(rig.ClearingHouse.Keepers.ChainIsUp, 1);
        Assert.Equal(92e6, rig.Step(92).Totals[rig.ClearingHouse.Backstop.Takeovers], 1e-3);
    }

    [Fact]
    public void The_vault_bears_a_further_fall_and_is_deleveraged_when_its_equity_is_exhausted()
    {
        var rig = new MarginRig(WithVault(20e6), depth: NoDepth).Step(92).Step(75);
        var vault = rig.ClearingHouse.Backstop;
        var losses = rig.ClearingHouse.LossAllocation;
        Assert.Equal(15e6, vault.Loss.Span[0], 1e-3);
        Assert.Equal(0, losses.Waterfall.BadDebt.Span[0]);

        // The vault is bankrupt at 70, so the shorts are closed there instead of at 66.
        rig.Step(66);
        Assert.Equal(20e6, vault.Loss.Span[0], 1e-3);
        Assert.Equal(66e6, rig.Totals[vault.Deleveraged], 1e-3);
        Assert.Equal(4e6, losses.AdlLoss.Span[0], 1e-3);
        Assert.Equal(1, rig.ClearingHouse.Accounts.ShortsClosed.Span[0], 1e-9);
    }

    [Theory]
    [InlineData(12)]
    [InlineData(600)]
    public void The_vault_unwinds_at_a_rate_that_does_not_depend_on_the_tick(double seconds)
    {
        var rig = new MarginRig(WithVault(50e6), depth: NoDepth, seconds: seconds).Step(92);

        rig.Depth = 1e12;
        rig.Step(92, ticks: 1 + (int)(3600 / seconds));

        Assert.Equal(92e6 / Math.E, rig.ClearingHouse.Backstop.Exposure.Span[0], 1.0);
    }

    [Fact]
    public void A_fall_that_the_oracle_misses_shows_as_a_loss_of_the_vault_and_at_the_end_as_bad_debt()
    {
        var rig = new MarginRig(WithVault(20e6), depth: NoDepth, count: 3).Step(92);
        rig.Set(rig.Market.Sales.IsUp, 0);
        rig.Set(rig.Market.Valuation.NamedMarketPrice, 60);

        Assert.Equal(20e6, rig.Step(92).ClearingHouse.Backstop.Loss.Span[0], 1e-3);
        Assert.Equal(10e6, rig.Step(92).ClearingHouse.LossAllocation.Waterfall.BadDebt.Span[0], 1e-3);
    }

    private static PerpetualMargin.Parameters WithVault(double equity) =>
        MarginRig.Plain with { Backstop = new() { InitialBackstop = new(equity) } };

    private static ReferenceExchange CompareWithReference(int seed, bool isCrossMargined)
    {
        var random = new Random(seed);
        var parameters = WithVault(0) with
        {
            Positions = isCrossMargined
                ? RandomPerpetualBook.CreateCrossMargined(random, accounts: 40)
                : RandomPerpetualBook.Create(random, positions: 60),
            RestoredMargin = new(1.2),
            InitialInsuranceFund = new(1e5 * random.NextDouble()),
            Backstop = new() { InitialBackstop = new(1e6 * random.NextDouble()), BackstopUnwindTime = new(900) },
        };
        var depth = Math.Pow(10, 5 + 3 * random.NextDouble());
        var slippage = 0.05 * random.NextDouble();
        var rig = new MarginRig(parameters, depth: depth, slippage: slippage);
        var reference = new ReferenceExchange(parameters, depth, slippage);
        var house = rig.ClearingHouse;
        var drift = seed % 2 == 0 ? -0.02 : 0.02;
        var prices = Array.ConvertAll(rig.Markets, _ => 100.0);
        for (var tick = 0; tick < 30; tick++)
        {
            prices = Array.ConvertAll(prices, price => price * (1 + drift + 0.1 * (random.NextDouble() - 0.5)));
            rig.Step(prices);
            reference.Step(prices, seconds: 60);

            void Compare(string name, double expected, double actual) => Assert.True(
                Math.Abs(expected - actual) < 0.1, $"seed {seed}, tick {tick}, {name}: {actual} is not {expected}");
            Compare("takeovers", reference.Takeovers, rig.Totals[house.Backstop.Takeovers]);
            Compare("liquidated", reference.Liquidated, rig.Totals[house.Liquidations.Liquidated]);
            Compare("vault deleveraged", reference.VaultDeleveraged, rig.Totals[house.Backstop.Deleveraged]);
            Compare("deleveraged", reference.AdlNotional, rig.Totals[house.LossAllocation.AdlNotional]);
            Compare("vault exposure", reference.VaultExposure, house.Backstop.Exposure.Span[0]);
            Compare("vault equity", reference.VaultEquity, house.Backstop.Equity.Span[0]);
            Compare("insurance fund", reference.InsuranceFund, house.LossAllocation.InsuranceFund.Span[0]);
            Compare("bad debt", reference.BadDebt, house.LossAllocation.Waterfall.BadDebt.Span[0]);
            Compare("socialised loss", reference.SocialisedLoss, house.LossAllocation.SocialisedLoss.Span[0]);
            Compare("net sizes", 0, prices.Select((_, factor) => Math.Abs(rig.NetSize(path: 0, factor))).Sum());
            foreach (var (expected, actual) in reference.Equities.Zip(rig.ListEquities().Order()))
            {
                Compare("equity of an account", expected, actual);
            }
        }

        return reference;
    }
}
