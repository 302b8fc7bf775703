using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>The rules of docs/method/lending-rules.md, on both components that implement cdp-lending.</summary>
/// <remarks>Expected values follow from the contracts' sources. See that page for the formulas.</remarks>
public abstract class LendingRulesTests(LenderForm form)
{
    private const double InitialHealth = 1.2;
    private const double Year = 365 * 86_400;

    private static readonly BookAsset Weth = new("WETH", 2000, 0.83, 0.05, "ETH");
    private static readonly BookAsset Usdc = new("USDC", 1, 0, 0, "USD");

    [Theory]
    [InlineData(LendingRules.Aave30, 500_000)]
    [InlineData(LendingRules.Aave36, 500_000)]
    [InlineData(LendingRules.MorphoBlue, 1e6)]
    public void A_stale_feed_stops_neither_loans_nor_liquidations(LendingRules rules, double repaid)
    {
        var rig = Create(rules).Set(form == LenderForm.OnePair ? "oracleAge" : "oracleAge.ETH", 30 * 86_400);
        StepAtHealth(rig, 0.99);
        Assert.Equal(repaid, rig.Repaid, 1e-6);
        Assert.True(rig["borrowLimit"] > 0.8);
    }

    [Theory]
    [InlineData(LendingRules.Aave30, 0)]
    [InlineData(LendingRules.Aave36, 0)]
    [InlineData(LendingRules.Aave36, 100)]
    public void Keepers_receive_no_more_collateral_than_its_reserve_holds(LendingRules rules, double cash)
    {
        var rig = new RulesRig(form, CreateBook(Weth with { Cash = cash }), [("rules", (int)rules)]);
        StepAtHealth(rig, 0.9).Step(3);

        // The treasury's tenth of the bonus stays in the reserve.
        Assert.Equal(cash * 1500 / 1.045, rig.Repaid, 1e-6);
        Assert.True(rig["lateLiquidations"] > 400_000);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(10, true)]
    public void A_single_account_keeps_its_debt_while_it_has_collateral(int accounts, bool isWrittenOff)
    {
        var rig = new RulesRig(form, CreateBook(Weth with { Cash = 50 }, accounts: accounts), []);
        StepAtHealth(rig, 0.6);
        Assert.Equal(50 * 1000 / 1.045, rig.Repaid, 1e-6);
        Assert.Equal(isWrittenOff, rig["badDebtRealised"] > 0);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(80_000)]
    public void An_initial_loss_is_bad_debt_and_falls_on_the_fund_before_the_depositors(double fund)
    {
        var rig = new RulesRig(form, CreateBook(Weth), [("initialBadDebt", 50_000), ("initialInsuranceFund", fund)]);
        StepAtHealth(rig, InitialHealth);
        Assert.Equal(50_000, rig["badDebt"], 1e-6);
        Assert.Equal(Math.Min(fund, 50_000), rig["insuranceDraw"], 1e-6);
        Assert.Equal(fund == 0, rig["haircut"] > 0);
    }

    [Fact]
    public void Collateral_that_is_pledged_later_adds_to_the_cash()
    {
        var rig = new RulesRig(form, CreateBook(Weth with { Cash = 0 }), []);
        StepAtHealth(rig, 0.9).Set("attackCollateral", 10).Step();
        Assert.Equal(10 * 1500 / 1.045, rig.Repaid, 1e-6);
    }

    [Theory]
    [InlineData(BorrowerPolicy.Sell)]
    [InlineData(BorrowerPolicy.Band)]
    public void Borrowers_cannot_sell_collateral_that_is_lent_out(BorrowerPolicy policy)
    {
        (string, double)[] settings = [("policy", (int)policy), ("responsiveShare", 1), ("botCost", 0)];
        var rig = new RulesRig(form, CreateBook(Weth with { Cash = 10 }), settings);
        StepAtHealth(rig, 1.02).Step(3);
        Assert.Equal(10 * 1700, rig["defended"], 1e-3);
    }

    [Theory]
    [InlineData(LendingRules.Aave30, 1e6, 0.805)]
    [InlineData(LendingRules.CompoundV2, 500_000, 0.83)]
    public void Compound_lends_up_to_the_threshold_and_applies_its_close_factor_at_any_health(
        LendingRules rules, double repaid, double borrowLimit)
    {
        var rig = Create(rules);

        // Repaying half raises the health factor to 2 * 0.94 - 0.83 * 1.05 = 1.0085.
        StepAtHealth(rig, 0.94);

        Assert.Equal(repaid, rig.Repaid, 1e-6);
        Assert.Equal(borrowLimit, rig["borrowLimit"], 1e-9);
    }

    [Fact]
    public void Morpho_never_lends_collateral_out()
    {
        var rig = new RulesRig(form, CreateBook(Weth with { Cash = 0 }), [("rules", (int)LendingRules.MorphoBlue)]);
        Assert.Equal(1e6, StepAtHealth(rig, 0.99).Repaid, 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave30, 0.99, 0.539)]
    [InlineData(LendingRules.Aave36, 0.97, 0.617)]
    [InlineData(LendingRules.Aave36, 0.955, 0.675)]
    public void A_keeper_who_takes_two_steps_repays_more_than_half(LendingRules rules, double health, double share)
    {
        var rig = StepAtHealth(Create(rules, ("keeperStrategy", (int)KeeperStrategy.TwoStep)), health);
        Assert.Equal(share, rig.Repaid / 1e6, 5e-4);
        Assert.Equal(2 * 350_000, rig["gasUsed"], 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave30)]
    [InlineData(LendingRules.Aave36)]
    public void Five_calls_in_one_block_liquidate_an_account_in_e_mode(LendingRules rules)
    {
        var book = CreateBook(Weth with { Threshold = 0.95, Bonus = 0.01 });
        var rig = StepAtHealth(new RulesRig(form, book, [("rules", (int)rules)]), 0.961);
        Assert.Equal(31 / 32.0 * 1e6, rig.Repaid, 1e-6);
        Assert.Equal(5 * 350_000, rig["gasUsed"], 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave30, 0.97, 0)]
    [InlineData(LendingRules.Aave30, 0.9, 1e6)]
    [InlineData(LendingRules.Aave36, 0.97, 0)]
    [InlineData(LendingRules.Aave36, 0.9, 1e6)]
    [InlineData(LendingRules.MorphoBlue, 0.97, 1e6)]
    public void The_sentinel_allows_only_deep_liquidations(LendingRules rules, double health, double repaid)
    {
        var rig = Create(rules, ("sentinelGrace", 120)).Set("chainIsUp", 0).Step().Set("chainIsUp", 1);
        Assert.Equal(repaid, StepAtHealth(rig, health).Step(8).Repaid, 1e-6);
        Assert.True(rig.Step().Repaid > 0);
    }

    [Fact]
    public void The_sentinel_blocks_loans_until_its_grace_period_ends()
    {
        var rig = Create(LendingRules.Aave30, ("sentinelGrace", 120)).Set("chainIsUp", 0).Step().Set("chainIsUp", 1);
        rig.Set("attackCollateral", 100).Set("attackDebt", 1000).Step(9);
        Assert.Equal(0, rig["attackBorrowed"]);
        Assert.Equal(0, rig["borrowLimit"]);
        Assert.Equal(1000, rig.Step()["attackBorrowed"], 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave30, 1e6)]
    [InlineData(LendingRules.Aave36, 0)]
    public void Only_Aave_3_6_blocks_all_liquidations_after_a_pause(LendingRules rules, double repaid)
    {
        var rig = Create(rules, ("pauseGrace", 120), ("sentinelGrace", 3600)).Set("halted", 1).Step().Set("halted", 0);
        Assert.Equal(repaid, StepAtHealth(rig, 0.9).Step(8).Repaid, 1e-6);
        Assert.True(rig["borrowLimit"] > 0);
        Assert.Equal(1e6, rig.Step().Repaid, 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave30, 1999, 1, 999.5)]
    [InlineData(LendingRules.Aave36, 1999, 1, 1999)]
    [InlineData(LendingRules.Aave36, 2001, 1, 1000.5)]
    [InlineData(LendingRules.Aave36, 19_990, 10, 19_990)]
    public void Aave_3_6_closes_small_positions_whole(LendingRules rules, double debt, int accounts, double repaid)
    {
        var rig = new RulesRig(form, CreateBook(Weth, debt, accounts), [("rules", (int)rules)]);
        Assert.Equal(repaid, StepAtHealth(rig, 0.99).Repaid, 1e-6);
    }

    [Fact]
    public void A_call_under_Aave_3_6_leaves_at_least_1000_dollars()
    {
        var book = CreateBook(Weth, debt: 2500);
        var rig = StepAtHealth(new RulesRig(form, book, [("closeFactor", 0.8)]), 0.99);
        Assert.Equal(1500, rig.Repaid, 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave30)]
    [InlineData(LendingRules.Aave36)]
    [InlineData(LendingRules.MorphoBlue)]
    public void Bad_debt_enters_the_interest_rates_as_in_the_contracts(LendingRules rules)
    {
        var rig = CreateInsolvent(rules);
        var loss = rig["badDebtRealised"];
        var cash = rig["cash"];
        var debt = rig["debt"] + (rules == LendingRules.Aave30 ? loss : 0);
        var deficit = rules == LendingRules.Aave36 ? loss : 0;
        var borrowRate = 0.04 * debt / (debt + cash) / 0.8;

        rig.Step();

        Assert.InRange(loss, 300_000, 400_000);
        Assert.Equal(borrowRate, rig["borrowRate"], 1e-12);
        Assert.Equal(borrowRate * debt / (debt + cash + deficit), rig["supplyRate"], 1e-12);
        var growth = rules == LendingRules.Aave30 ? Math.Exp(borrowRate) : 1;
        Assert.Equal(loss * growth, rig["badDebt"], 1e-6 * loss);
        Assert.Equal(rig["badDebt"], rig[form == LenderForm.OnePair ? "badDebt" : "badDebt.ETH"], 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave36, true)]
    [InlineData(LendingRules.MorphoBlue, false)]
    public void A_loss_that_is_socialised_at_once_starts_no_run(LendingRules rules, bool runs)
    {
        var rig = CreateInsolvent(rules);
        var loss = rig["badDebtRealised"];
        var assets = rig["cash"] + rig["debt"];
        Assert.Equal(runs ? assets + loss : assets, rig["deposits"], 1e-6);
        Assert.Equal(loss / (assets + loss), rig["haircut"], 1e-12);
        Assert.Equal(runs, CreateInsolvent(rules, ("depositRunSpeed", 1)).Step()["withdrawn"] > 0);
    }

    [Theory]
    [InlineData(0.385, 0.15)]
    [InlineData(0.77, 1 / 0.931 - 1)]
    [InlineData(0.86, 1 / 0.958 - 1)]
    [InlineData(0.965, 1 / 0.9895 - 1)]
    public void The_bonus_and_the_borrow_limit_of_Morpho_follow_its_threshold(double threshold, double bonus)
    {
        var rig = Create(LendingRules.MorphoBlue, ("assets.WETH.liquidationThreshold", threshold));
        StepAtHealth(rig, 0.999 * Weth.Threshold / threshold);

        Assert.Equal(threshold, rig["borrowLimit"], 1e-12);
        Assert.Equal(1e6, rig.Repaid, 1e-6);
        Assert.Equal(1e6 * bonus, rig["bonusPaid"], 1e-6);
        Assert.Equal(1e6 * bonus, rig.Step()["keeperProfit"], 1e-3);
    }

    [Fact]
    public void The_file_of_assets_gives_the_protocol_fee_and_the_utilisation()
    {
        var book = CreateBook(Weth) with { Assets = [Weth with { ProtocolFee = 0.2 }, Usdc with { Cash = 3e6 }] };
        var rig = new RulesRig(form, book, []).Step();
        Assert.Equal(0.25, rig["utilisation"], 1e-12);
        Assert.Equal(500_000 * 0.04, StepAtHealth(rig, 0.99).Step()["keeperProfit"], 1e-3);
    }

    private static RulesRig StepAtHealth(RulesRig rig, double health) =>
        rig.SetPrice("ETH", health / InitialHealth).Step();

    private static BookAccount CreateAccount(BookAsset collateral, double debt, double health) => new(
        $"health-{health}",
        [new(0, health * debt / collateral.Threshold / collateral.Price, 0, null, null), new(1, 0, debt, null, null)]);

    private static PositionBook CreateBook(BookAsset collateral, double debt = 1e6, int accounts = 1) =>
        new([collateral, Usdc], [CreateAccount(collateral, debt, InitialHealth) with { Count = accounts }]);

    private RulesRig Create(LendingRules rules, params (string, double)[] settings) =>
        new(form, CreateBook(Weth), [("rules", (int)rules), .. settings]);

    /// <summary>Halves the price, which leaves one of two accounts with bad debt. A tick is one year.</summary>
    private RulesRig CreateInsolvent(LendingRules rules, params (string, double)[] settings)
    {
        var book = new PositionBook([Weth, Usdc], [CreateAccount(Weth, 1e6, 1.2), CreateAccount(Weth, 3e6, 5)]);
        (string, double)[] interest = [("rules", (int)rules), ("rateSlope", 0.04), ("reserveFactor", 0)];
        return new RulesRig(form, book, [.. interest, .. settings], seconds: Year).SetPrice("ETH", 0.5).Step();
    }
}

public class OnePairLendingRulesTests() : LendingRulesTests(LenderForm.OnePair);

public class SeveralAssetsLendingRulesTests() : LendingRulesTests(LenderForm.SeveralAssets);
