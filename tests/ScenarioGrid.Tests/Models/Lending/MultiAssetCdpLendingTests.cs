using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Testing;

namespace ScenarioGrid.Tests.Models.Lending;

public class MultiAssetCdpLendingTests
{
    private static readonly BookAsset[] Assets =
    [
        new("WETH", 2000, 0.8, 0.05, "ETH"),
        new("wstETH", 2500, 0.75, 0.07, "STETH"),
        new("USDC", 1, 0.8, 0.04, "USD"),
    ];

    /// <summary>10M USD of wstETH in e-mode against 9M USD of WETH.</summary>
    private static readonly BookAccount Loop = new("loop", [new(0, 0, 4500, null, null), new(1, 4000, 0, 0.93, 0.02)]);

    /// <summary>1M USD of WETH against 640,000 USDC, which is a health factor of 1.25.</summary>
    private static readonly BookAccount Long =
        new("long", [new(0, 500, 0, null, null), new(2, 0, 640_000, null, null)]);

    [Theory]
    [InlineData(0.9, 140_000)]
    [InlineData(0.4, 140_000)]
    public void Open_collateral_is_valued_as_if_the_venue_had_refilled(double venue, double badDebt)
    {
        var rig = new MultiAssetRig(new PositionBook(Assets, [Long]), ticks: 1);

        rig.SetPrice("ETH", 0.5, oracleRatio: 1).SetVenuePrice("ETH", venue).Step();

        Assert.Equal(badDebt, rig["badDebt"], 1e-6);
    }

    [Theory]
    [InlineData(1, 0, 1e9)]
    [InlineData(2, 0.01, 1)]
    [InlineData(3, 0.5, 1)]
    public void The_peak_bad_debt_equals_a_valuation_of_every_row_in_every_tick(
        int seed, double oracleError, double liquidationsPerBlock)
    {
        const int Ticks = 100;
        const int Accounts = 100;
        var book = SyntheticBook.Create(Accounts, seed);
        var unsecured = new BookAccount("unsecured", [new(0, 0, 1e5 / book.Assets[0].Price, null, null)]);
        book = book with { Accounts = [.. book.Accounts, unsecured] };
        var rig = new MultiAssetRig(book, Ticks, ("liquidationsPerBlock", liquidationsPerBlock));
        var ratios = rig.Loans.Book.Factors.ToDictionary(factor => factor, _ => 1.0);
        var random = new Random(seed);
        var peak = 0.0;
        for (var tick = 0; tick < Ticks; tick++)
        {
            foreach (var factor in rig.Loans.Book.Factors)
            {
                ratios[factor] *= 1 + (tick % 20 == 19 ? 0.6 : 0.01) * (random.NextDouble() - 0.6);
                rig.SetPrice(factor, ratios[factor], ratios[factor] * (1 + oracleError * random.NextDouble()));
            }

            rig.Step();
            peak = Math.Max(peak, rig["badDebtRealised"] + rig.Loans.RowShortfalls.SumAllRows(0)[0]);

            // Each row may leave out a debt of less than a dollar.
            Assert.Equal(peak, rig["peakBadDebt"], tolerance: Accounts);
        }

        Assert.True(peak > 1e6, $"The peak of {peak} USD is too small to test anything.");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Random_paths_give_the_results_of_an_account_by_account_reference(int seed)
    {
        const int Ticks = 300;
        var book = SyntheticBook.Create(accounts: 200, seed);
        var rig = MultiAssetRig.CreateReference(book, Ticks);
        var accounts = book.Accounts.ToArray();
        var ratios = rig.Loans.Book.AllFactors.ToDictionary(factor => factor, _ => 1.0);
        var random = new Random(seed);
        var repaid = 0.0;
        var badDebt = 0.0;
        for (var tick = 0; tick < Ticks; tick++)
        {
            // Most ticks are so quiet that the lender skips nearly all rows.
            var size = tick % 60 == 59 ? 0.2 : 0.002;
            var common = size * (random.NextDouble() - 0.8);
            foreach (var factor in rig.Loans.Book.Factors)
            {
                ratios[factor] *= 1 + common + size * (random.NextDouble() - 0.5);
                rig.SetPrice(factor, ratios[factor]);
            }

            rig.Step();
            double[] prices = [.. book.Assets.Select(asset => asset.Price * ratios[asset.Factor])];
            for (var index = 0; index < accounts.Length; index++)
            {
                accounts[index] = Liquidate(book, accounts[index], prices, ref repaid, ref badDebt);
            }

            Assert.Equal(repaid, rig.Repaid, 1e-9 * repaid + 1e-6);
            Assert.Equal(badDebt, rig["badDebtRealised"], 1e-9 * repaid + 1e-6);
        }

        Assert.InRange(repaid, 1e7, 3e8);
        Assert.Equal(rig["badDebt"], rig.Loans.Book.AllFactors.Sum(factor => rig[$"badDebt.{factor}"]), 1e-3);
        Assert.Equal(rig["liquidated"], rig.Loans.Book.AllFactors.Sum(factor => rig[$"liquidated.{factor}"]), 1e-3);
    }

    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void The_lender_satisfies_the_common_properties(string name)
    {
        BookAccount mixed = new(
            "", [new(0, 300, 0, null, null), new(1, 100, 0, null, null), new(2, 1e4, 660_000, null, null)], Count: 9);
        BookAccount safe = new("safe", [new(0, 5000, 0, null, null), new(2, 0, 1.001e6, null, null)]);
        BookAccount[] accounts = name == "cdp-lending" ? [Loop, Long, mixed, safe] : [Long, mixed, safe];

        // Random caps are drawn near their defaults. Without defaults, most scenarios would block every loan.
        BookAsset[] capped = [.. Assets.Select(a => a with { SupplyCap = 2e7 / a.Price, BorrowCap = 2e7 / a.Price })];
        var kind = MultiAssetRig.Specialise(name, new PositionBook(capped, accounts), attackAsset: "WETH");
        CommonProperties.Verify(kind, BuiltInComponents.Catalog, checksConvergence: false);
    }

    [Fact]
    public void A_loop_survives_a_common_fall_but_not_a_depeg()
    {
        var rig = Create([Loop]).SetPrice("ETH", 0.5).SetPrice("STETH", 0.5).Step();
        Assert.Equal(0, rig["liquidated"]);

        rig.SetPrice("STETH", 0.48).Step();

        // Half of the debt is bought for dollars, and collateral worth 2 % more is sold.
        Assert.Equal(2.25e6, rig["liquidated.STETH"], 1e-3);
        Assert.Equal(2.25e6, rig["purchasesOrder.ETH"], 1e-3);
        Assert.Equal(2.25e6 * 1.02 / (0.48 * MultiAssetRig.Spot), rig["salesOrder.STETH"], 1e-6);
        Assert.Equal(2.25e6 * 0.02, rig.Step()["keeperProfit"], 1e-3);
    }

    [Theory]
    [InlineData("STETH", "salesOrder.STETH", 0.96 * MultiAssetRig.Spot)]
    [InlineData("ETH", "purchasesOrder.ETH", 1)]
    public void Keepers_stop_where_the_price_impact_at_either_venue_equals_the_bonus(
        string thin, string order, double price)
    {
        var rig = Create([Loop]).SetDepth(thin, 50e6).SetPrice("ETH", 1).SetPrice("STETH", 0.96).Step();
        Assert.Equal(50e6 * (Math.Sqrt(1.02) - 1), rig[order] * price, 1.0);
        Assert.Equal(9e6, rig["liquidated"] + rig["lateLiquidations"], 1e-3);
    }

    [Theory]
    [InlineData("salesIsUp.STETH")]
    [InlineData("salesIsUp.ETH")]
    [InlineData("oracleIsValid.STETH")]
    [InlineData("chainIsUp")]
    public void An_outage_delays_a_liquidation(string port)
    {
        var rig = Create([Loop]).Set(port, 0).SetPrice("STETH", 0.96).Step();
        Assert.Equal(0, rig["liquidated"]);
        Assert.Equal(4.5e6, rig.Set(port, 1).Step()["liquidated"], 1e-3);
    }

    [Fact]
    public void A_rejected_price_freezes_only_the_accounts_that_hold_the_asset()
    {
        var rig = Create([Loop, Long]).Set("oracleIsValid.STETH", 0)
            .SetPrice("STETH", 0.5).SetPrice("ETH", 0.79).Step();
        Assert.Equal(320_000, rig["liquidated"], 1e-6);
    }

    [Theory]
    [InlineData("keeperCapital", 1e6, 1e6)]
    [InlineData("liquidationsPerBlock", 2, 0.9e6)]
    public void Capital_and_block_space_limit_liquidations(string limit, double value, double liquidated)
    {
        var rig = Create([Loop with { Count = 10 }], (limit, value)).SetPrice("STETH", 0.96).Step();
        Assert.Equal(liquidated, rig["liquidated"], 1e-3);
    }

    [Fact]
    public void The_oracle_drives_the_contract_and_the_market_drives_the_loss()
    {
        var blind = new MultiAssetRig(new PositionBook(Assets, [Loop]), ticks: 1)
            .SetPrice("STETH", 0.8, oracleRatio: 1);
        Assert.Equal(0, blind.Step()["liquidated"]);
        Assert.Equal(1e6, blind["badDebt.STETH"], 1e-3);

        var wrong = Create([Loop]).SetPrice("STETH", 1, oracleRatio: 0.96).Step();
        Assert.Equal(4.5e6, wrong["falseLiquidations"], 1e-3);
    }

    [Theory]
    [InlineData("assets.wstETH.thresholdCut", 0.04, false, 9e6)]
    [InlineData("assets.wstETH.thresholdCut", 0.04, true, 0)]
    [InlineData("assets.WETH.liquidationThreshold", 0.6, false, 640_000)]
    [InlineData("assets.WETH.liquidationThreshold", 0.6, true, 0)]
    public void A_lower_threshold_liquidates_at_once_unless_borrowers_have_adapted(
        string name, double value, bool adapt, double liquidatable)
    {
        var rig = Create([Loop, Long], (name, value), ("borrowersAdapt", adapt ? 1 : 0));
        Assert.Equal(liquidatable, rig["liquidatableAtStart"]);
        Assert.Equal(liquidatable / 2, rig.Step()["liquidated"], 1e-3);
    }

    [Theory]
    [InlineData("assets.WETH.ltv", 0.6, 0.6)]
    [InlineData("assets.WETH.supplyCap", 250, 0.775)]
    [InlineData("assets.USDC.borrowCap", 160_000, 0.775)]
    public void The_capital_efficiency_follows_the_LTV_and_not_the_caps(
        string name, double value, double expected)
    {
        var rig = Create([Long], (name, value)).Step();
        Assert.Equal(expected, rig["capitalEfficiency"], 1e-12);
        Assert.Equal(640_000, rig["debt"], 1e-6);
    }

    [Theory]
    [InlineData(BorrowerPolicy.TopUp, 640_000)]
    [InlineData(BorrowerPolicy.Repay, 505_600)]
    [InlineData(BorrowerPolicy.Band, 266_666.667)]
    [InlineData(BorrowerPolicy.Sell, 266_666.667)]
    public void A_responsive_borrower_restores_the_target_health(BorrowerPolicy policy, double debt)
    {
        var rig = Create([Long], ("policy", (int)policy), ("responsiveShare", 1), ("borrowerCash", 1), ("botCost", 0));
        rig.SetPrice("ETH", 0.79).Step();

        Assert.Equal(0, rig["liquidated"]);
        Assert.Equal(debt, rig["debt"], 0.01);
        Assert.Equal(1.25, rig["collateralValue"] * 0.8 / rig["debt"], 1e-9);
    }

    [Fact]
    public void A_loop_defends_only_when_half_of_its_margin_is_gone()
    {
        var rig = Create([Loop], ("policy", (int)BorrowerPolicy.Repay), ("responsiveShare", 1));
        Assert.Equal(0, rig.SetPrice("STETH", 0.99).Step()["defended"]);
        Assert.Equal(9e6 * 0.02, rig.SetPrice("STETH", 0.98).Step()["defended"], 1e-3);
    }

    [Fact]
    public void A_bot_notices_a_rise_that_follows_a_calm_period()
    {
        var rig = Create(
            [Long], ("policy", (int)BorrowerPolicy.Band), ("responsiveShare", 1), ("botCost", 0), ("borrowGap", 0),
            ("releverageHealthFactor", 1.5), ("initialUtilisation", 0.1));
        Assert.Equal(640_000, rig.Step(2)["debt"], 0.01);

        rig.SetPrice("ETH", 1.8).Step();

        // The bot borrows up to 80 % of its collateral, which is now worth 1.8M USD.
        Assert.Equal(1.44e6, rig["debt"], 0.01);
    }

    [Theory]
    [InlineData(1e9, 1.44e6)]
    [InlineData(700_000, 700_000)]
    public void A_bot_borrows_after_a_rise_up_to_the_borrow_cap(double cap, double debt)
    {
        var rig = Create(
            [Long], ("policy", (int)BorrowerPolicy.Band), ("responsiveShare", 1), ("botCost", 0), ("borrowGap", 0),
            ("releverageHealthFactor", 1.5), ("initialUtilisation", 0.1), ("assets.USDC.borrowCap", cap));
        rig.SetPrice("ETH", 1.8).Step();

        // The loan is (1.44M - 1.25 * 640,000) / (1.25 - 0.8), but at most the unused limit of 800,000.
        Assert.Equal(debt, rig["debt"], 0.01);
        Assert.Equal(rig["debt"] - 640_000, rig["purchasesOrder.ETH"], 0.01);
    }

    [Fact]
    public void A_supply_cap_limits_top_ups()
    {
        var rig = Create(
            [Long], ("policy", (int)BorrowerPolicy.TopUp), ("responsiveShare", 1), ("assets.WETH.supplyCap", 505));
        rig.SetPrice("ETH", 0.79).Step();

        Assert.Equal(10_000 * 0.79, rig["defended"], 1e-6);
        Assert.Equal(320_000, rig["liquidated"], 1e-6);
    }

    [Theory]
    [InlineData("assets.wstETH.ltv", 0.5, 100_000)]
    [InlineData("assets.USDC.borrowCap", 700_000, 60_000)]
    public void An_attacker_borrows_against_an_inflated_oracle_within_the_limits(string name, double value, double loan)
    {
        var kind = MultiAssetRig.Specialise("cdp-lending", new PositionBook(Assets, [Long]), attackAsset: "wstETH");
        var rig = new MultiAssetRig(kind, ticks: 2, (name, value)).SetPrice("STETH", 1, oracleRatio: 4);
        rig.Set("attackCollateral", 50_000 / MultiAssetRig.Spot).Set("attackDebt", 1e6).Step();
        rig.Set("attackCollateral", 0).Set("attackDebt", 0).Step();

        Assert.Equal(loan, rig["attackBorrowed"], 1e-6);
        Assert.Equal(loan - 50_000, rig["attackBadDebt"], 1e-6);
        Assert.Equal(loan - 50_000, rig["badDebt"], 1e-6);
    }

    [Fact]
    public void Interest_alone_makes_an_account_liquidatable()
    {
        var rig = Create([Loop], ("rateBase", 1));
        var hours = (int)(Math.Log(9.3 / 9) * 8760);
        Assert.Equal(0, rig.Step(hours)["liquidated"]);
        Assert.Equal(4.65e6, rig.Step()["liquidated"], 1e3);
    }

    private static MultiAssetRig Create(BookAccount[] accounts, params (string Name, double Value)[] settings) =>
        new(new PositionBook(Assets, accounts), ticks: 1000, settings);

    /// <summary>
    /// Repays half of every debt for the same share of every collateral, until the account is healthy.
    /// </summary>
    private static BookAccount Liquidate(
        PositionBook book, BookAccount account, double[] prices, ref double repaid, ref double badDebt)
    {
        while (book.Evaluate(account, prices) is { IsLiquidatable: true, Collateral: > 0, Debt: > 1 } value)
        {
            var bonus = account.Holdings.Sum(h => h.Supplied * book.Assets[h.Asset].Price * book.GetBonus(h))
                / book.Evaluate(account, book.GetPrices()).Collateral;
            var payment = Math.Min(value.Debt / 2, value.Collateral / (1 + bonus));
            repaid += payment;
            if (payment < value.Debt / 2)
            {
                badDebt += value.Debt - payment;
                return account with { Holdings = [] };
            }

            var left = 1 - payment * (1 + bonus) / value.Collateral;
            var holdings =
                account.Holdings.Select(h => h with { Supplied = h.Supplied * left, Borrowed = h.Borrowed / 2 });
            account = account with { Holdings = [.. holdings] };
        }

        return account;
    }
}
