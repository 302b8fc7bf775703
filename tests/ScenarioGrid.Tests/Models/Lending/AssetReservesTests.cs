using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;

namespace ScenarioGrid.Tests.Models.Lending;

public class AssetReservesTests
{
    private const string RunSpeed = "depositRunSpeed";

    private static readonly BookAsset Ether = new("WETH", 2000, 0.8, 0.05, "ETH") { LoanToValue = 0.75, Cash = 500 };
    private static readonly BookAsset Staked = new("rsETH", 2500, 0.75, 0.07, "RS") { LoanToValue = 0 };
    private static readonly BookAsset Dollar = new("USDC", 1, 0, 0, "USD") { Cash = 960_000 };

    /// <summary>A loop that owes 9M of the 10M USD of WETH, and a loan of 40 % of the USDC against WETH.</summary>
    private static readonly PositionBook Book = new(
        [Ether, Staked, Dollar],
        [
            new("loop", [new(0, 0, 4500, null, null), new(1, 4000, 0, 0.95, 0.01)]) { Mode = "eth" },
            new("long", [new(0, 500, 0, null, null), new(2, 0, 640_000, null, null)]),
        ])
    {
        Modes = [new BookMode("eth", Collateral: [1], Borrowable: [0], 0.93, 0.95, 0.01)],
    };

    [Fact]
    public void Each_debt_grows_at_the_rate_of_its_own_reserve()
    {
        var book = Book with { Assets = [Ether with { Rates = new RateCurve(0, 0.8, 0.04, 0.6) }, Staked, Dollar] };
        var rig = new MultiAssetRig(book, ticks: 9, ("rateSlope", 0.04)).Step();

        Assert.Equal(0.34, rig["reserveRate.WETH"], 1e-12);
        Assert.Equal(0.02, rig["reserveRate.USDC"], 1e-12);
        Assert.Equal(9e6 * Math.Exp(0.34 / 8760) + 640_000 * Math.Exp(0.02 / 8760), rig["debt"], 1e-3);
    }

    [Fact]
    public void Debt_that_the_book_omits_counts_in_the_utilisation_but_not_in_the_debt()
    {
        var book = Book with { Assets = [Ether, Staked, Dollar with { Borrowed = 3.84e6 }] };
        var rig = new MultiAssetRig(book, ticks: 9).Step();

        Assert.Equal(0.8, rig["reserveUtilisation.USDC"], 1e-12);
        Assert.Equal(9.64e6, rig["debt"], 1e-6);
    }

    [Fact]
    public void A_small_reserve_has_no_measures_but_accrues_its_own_interest()
    {
        BookAsset small = new("DAI", 1, 0, 0, "USD") { Rates = RateCurve.Flat(1) };
        BookAccount account = new("small", [new(0, 5, 0, null, null), new(3, 0, 1000, null, null)]);
        var book = Book with { Assets = [.. Book.Assets, small], Accounts = [.. Book.Accounts, account] };
        var rig = new RulesRig(LenderForm.SeveralAssets, book, [], seconds: 600).Step(12);

        Assert.Null(MultiAssetRig.Specialise("cdp-lending", book).FindPort("reserveUtilisation.DAI"));
        Assert.Equal(9.64e6 + 1000 * Math.Exp(2.0 / 8760), rig["debt"], 1e-6);
    }

    [Fact]
    public void Symbols_become_distinct_column_names()
    {
        var book = Book with { Assets = [Ether with { Name = "usd.0" }, Staked, Dollar with { Name = "USD₮0" }] };
        var rig = new MultiAssetRig(book, ticks: 1);

        Assert.Equal((1e6, 960_000), (rig["cash.usd_0"], rig["cash.USD_0_"]));
    }

    [Theory]
    [InlineData(LendingRules.Aave36, 0, 0.1)]
    [InlineData(LendingRules.Aave36, 400_000, 0.06)]
    [InlineData(LendingRules.MorphoBlue, 0, 0.1)]
    public void A_loss_falls_on_the_depositors_of_the_borrowed_asset(LendingRules rules, double fund, double haircut)
    {
        var rig = new MultiAssetRig(Book, ticks: 1, ("rules", (int)rules), ("initialInsuranceFund", fund));
        rig.SetPrice("RS", 0.8, oracleRatio: 1).Step();

        Assert.Equal(1e6, rig["reserveLoss.WETH"], 1e-6);
        Assert.Equal(haircut, rig["haircut.WETH"], 1e-12);
        Assert.Equal((0, 0), (rig["reserveLoss.USDC"], rig["haircut.USDC"]));
    }

    [Theory]
    [InlineData(0, 0, 0.4)]
    [InlineData(0.5, 0, 1)]
    [InlineData(0.5, 1, 0.4)]
    public void A_run_reaches_a_reserve_without_a_loss_only_through_exit_loans(double share, int frozen, double lent)
    {
        var rig = StartRun(share).Set("frozen", frozen).Step(48);

        Assert.Equal(1, rig["reserveUtilisation.WETH"], 1e-9);
        Assert.Equal(0.1, rig["depositFlight.WETH"], 1e-9);
        Assert.Equal(lent, rig["reserveUtilisation.USDC"], 1e-9);
        Assert.Equal(9.64e6 + rig["exitLoans"], rig["debt"], 1e-3);
    }

    [Theory]
    [InlineData(0, 320_000)]
    [InlineData(24, 0)]
    public void A_reserve_that_a_run_has_emptied_blocks_liquidations(int hours, double liquidated)
    {
        var rig = StartRun(exitLoanShare: 0).Step(hours).SetPrice("ETH", 0.79).Step();

        Assert.Equal(liquidated, rig["liquidated"], 1e-6);
        Assert.Equal(liquidated > 0 ? 0 : 640_000, rig["lateLiquidations"], 1e-6);
    }

    [Theory]
    [InlineData(640_000, 0)]
    [InlineData(7.2e6, 600_000)]
    public void Borrowers_withdraw_the_collateral_that_their_loans_do_not_need(double debt, double cash)
    {
        var rig = new MultiAssetRig(WithOnlyDepositor(debt), ticks: 9, (RunSpeed, 1e6));

        Assert.Equal(cash, rig.SetPrice("RS", 0.8, oracleRatio: 1).Step(4)["cash.WETH"], 1e-3);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1e6)]
    public void Withdrawn_collateral_no_longer_backs_its_loan(double dollarCollateral)
    {
        Holding dollars = new(2, dollarCollateral, 7.2e6 + 0.75 * dollarCollateral, null, null);
        var book = Book with
        {
            Assets = [Ether, Staked, Dollar with { Threshold = 0.8, LoanToValue = 0.75 }],
            Accounts = [Book.Accounts[0], new("all", [new(0, 5000, 0, null, null), dollars])],
        };
        var rig = new MultiAssetRig(book, ticks: 21, (RunSpeed, 1e6), ("lockInLoss", 0));

        rig.SetPrice("RS", 0.8, oracleRatio: 1).Step(20).SetPrice("ETH", 0.7, oracleRatio: 1).Step();

        Assert.Equal(dollars.Borrowed - dollarCollateral - 0.7 * 9.6e6, rig["reserveLoss.USDC"], 0.01);
    }

    [Fact]
    public void Borrowers_cannot_withdraw_collateral_that_a_fall_in_prices_has_made_necessary()
    {
        var rig = new MultiAssetRig(WithOnlyDepositor(debt: 7.2e6), ticks: 9, (RunSpeed, 1e6));

        rig.SetPrice("RS", 0.5, oracleRatio: 1).SetPrice("ETH", 0.95).Step(4);

        Assert.Equal((1e6, 0), (rig["cash.WETH"], rig["withdrawalQueue"]));
    }

    [Fact]
    public void Collateral_for_an_exit_loan_does_not_also_back_the_earlier_loan()
    {
        var rig = new MultiAssetRig(
            WithOnlyDepositor(debt: 6e6), ticks: 9, (RunSpeed, 1e6), ("exitLoanShare", 1), ("lockInLoss", 0));

        rig.SetPrice("RS", 0.8, oracleRatio: 1).Step(8).SetPrice("ETH", 0.5, oracleRatio: 1).Step();

        Assert.Equal(750_000, rig["exitLoans"], 0.01);
        Assert.Equal(6.75e6 - 0.5 * 9e6, rig["reserveLoss.USDC"], 0.01);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Cash_is_conserved_when_a_rounding_error_meets_empty_reserves(double lockInLoss)
    {
        var rig = new MultiAssetRig(Book, ticks: 49, (RunSpeed, 4380), ("lockInLoss", lockInLoss));
        rig.SetPrice("RS", 0.8, oracleRatio: 1).Loans.LoanPool.Cash[0] -= 1e-4;
        for (var tick = 0; tick < 48; tick++)
        {
            var before = rig["cash"];
            rig.Step();
            Assert.Equal(before + rig["usdIn"] - rig["usdOut"] - rig["withdrawn"], rig["cash"], 1e-8);
        }

        Assert.Equal(0, rig["cash"]);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(1000, 1)]
    public void Borrowers_defer_only_a_negligible_run_and_complete_it_by_the_horizon(double speed, int ticksServed)
    {
        // The loss is 10 % of the deposits, and 400,000 USD of the collateral is spare.
        const int Ticks = 24;
        double GetExpected(int hours) => 400_000 * (1 - Math.Exp(-0.1 * speed * hours / 8760));
        var rig = new MultiAssetRig(WithOnlyDepositor(debt: 7.2e6), Ticks, (RunSpeed, speed), ("lockInLoss", 0));

        rig.SetPrice("RS", 0.8, oracleRatio: 1).Step();
        Assert.Equal(GetExpected(ticksServed), 1e6 - rig["cash.WETH"], 1e-3);
        rig.Step(Ticks - 1);
        Assert.Equal(1, (1e6 - rig["cash.WETH"]) / GetExpected(Ticks), 0.01);
    }

    [Theory]
    [InlineData(360, 1e-3)]
    [InlineData(36, 1e-4)]
    public void The_deferred_share_of_a_run_shrinks_with_the_tick(double seconds, double bound)
    {
        (string, double)[] settings = [(RunSpeed, 100), ("lockInLoss", 0.1), ("lockInUtilisation", 0)];
        var rig = new RulesRig(LenderForm.SeveralAssets, Book, settings, seconds);
        var deferred = Enumerable.Range(0, 40).Select(_ => rig.Step()["deferredRun"]).ToList();

        Assert.InRange(deferred.Max(), bound / 2, bound);
    }

    [Fact]
    public void Ordinary_turnover_leaves_collateral_alone()
    {
        var rig = new MultiAssetRig(Book, ticks: 49, ("depositTurnover", 1000)).Step(48);

        Assert.Equal(140_000, rig.SetPrice("ETH", 0.5, oracleRatio: 1).Step()["reserveLoss.USDC"], 1e-6);
    }

    [Fact]
    public void Withdrawals_make_room_under_the_supply_cap()
    {
        var book = WithOnlyDepositor(debt: 7.2e6) with { Assets = [Ether with { SupplyCap = 5000 }, Staked, Dollar] };
        var rig = new MultiAssetRig(MultiAssetRig.Specialise("cdp-lending", book, "WETH"), ticks: 9, (RunSpeed, 1e6));

        Assert.Equal(0, rig["supplyRoom"]);
        rig.SetPrice("RS", 0.8, oracleRatio: 1).Step(4);
        Assert.Equal(400_000, rig["supplyRoom"] * MultiAssetRig.Spot, 1e-3);
    }

    [Fact]
    public void Freezing_the_attacked_asset_stops_attackers_but_not_exit_loans()
    {
        var kind = MultiAssetRig.Specialise("cdp-lending", Book, "rsETH");
        var rig = new MultiAssetRig(kind, ticks: 49, (RunSpeed, 4380), ("exitLoanShare", 0.5));

        rig.SetPrice("RS", 0.8, oracleRatio: 1).Set("frozen", 1).Step(48);

        Assert.Equal((0, 0), (rig["borrowLimit"], rig["supplyRoom"]));
        Assert.Equal(0.75 / 11, rig["capitalEfficiency"], 1e-12);
        Assert.Equal(1, rig["reserveUtilisation.USDC"], 1e-9);
    }

    [Fact]
    public void Deposits_that_the_oracle_values_at_zero_get_no_exit_loan()
    {
        var rig = StartRun(exitLoanShare: 0.5).SetPrice("ETH", 1, oracleRatio: 0).Step(48);

        Assert.Equal(0, rig["exitLoans"], 1e-3);
        Assert.InRange(rig["withdrawalQueue"], 1, 10e6);
    }

    [Fact]
    public void Exit_loans_become_bad_debt_when_their_collateral_falls()
    {
        var rig = StartRun(exitLoanShare: 0.5).Step(48).SetPrice("ETH", 0.69).Step();

        Assert.True(rig["exitLoans"] > 900_000);
        Assert.Equal(rig["exitLoans"] * (1 - 0.69 / 0.75), rig["reserveLoss.USDC"], 0.01);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(0.5, 0.5 * (2e6 - 1e6 / 0.93))]
    public void Attackers_empty_their_best_mode_and_borrow_the_rest_on_other_terms(double ownLimit, double dollars)
    {
        var rig = Attack(Book with { Assets = [Ether, Staked with { LoanToValue = ownLimit }, Dollar] }, 2e6);

        Assert.Equal(1e6, rig["attackBorrowed.WETH"], 1e-6);
        Assert.Equal(dollars, rig["attackBorrowed.USDC"], 1e-6);
        Assert.Equal(ownLimit > 0 ? 960_000 - dollars : 0, rig["lendable"], 1e-6);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1000)]
    [InlineData(465_000)]
    public void The_debt_cap_of_a_mode_limits_only_the_loans_on_its_terms(double room)
    {
        var book = Book with
        {
            Assets = [Ether with { IsBorrowable = true }, Staked with { LoanToValue = 0.5 }, Dollar],
            Modes = [Book.Modes[0] with { DebtCap = 9e6 + room }],
        };

        var rig = Attack(book, 1e6);

        Assert.Equal(room + 0.5 * (1e6 - room / 0.93), rig["attackBorrowed.WETH"], 1e-6);
        Assert.Equal(1.96e6 - rig["attackBorrowed"], rig["lendable"], 1e-6);
    }

    /// <summary>Aave on Arbitrum, 18 April 2026. The attacker took 29,796 WETH and 821.25 wstETH.</summary>
    [Fact]
    public void Cash_limits_one_loan_of_an_attacker_and_a_borrow_cap_the_other()
    {
        var ether = Ether with { Price = 2309, Borrowed = 121_732.4, Cash = 28_822.51, BorrowCap = 215_000 };
        BookAsset other = new("wstETH", 2838, 0.79, 0.07, "ETH")
        {
            Borrowed = 478.67277, Cash = 31_004.69, BorrowCap = 1300, IsBorrowable = false,
        };
        var book = Book with
        {
            Assets = [ether, Staked with { Price = 3000 }, Dollar, other],
            Modes = [Book.Modes[0] with { Borrowable = [0, 3] }],
        };

        var rig = Attack(book, 100e6);

        Assert.Equal(28_822.51, rig["attackBorrowed.WETH"] / 2309, 1e-6);
        Assert.Equal(821.32723, rig["attackBorrowed.wstETH"] / 2838, 1e-6);
        Assert.Equal(68_882_102, rig["attackBorrowed"], 1.0);
    }

    [Theory]
    [InlineData(LendingRules.Aave30)]
    [InlineData(LendingRules.Aave36)]
    public void Every_reserve_balances_through_an_attack_a_run_and_a_crash(LendingRules rules)
    {
        const int Ticks = 60;
        var rig = new MultiAssetRig(
            MultiAssetRig.Specialise("cdp-lending", Book, "rsETH"), Ticks, ("rules", (int)rules), (RunSpeed, 4380),
            ("depositTurnover", 5), ("rateSlope", 0.04), ("rateSlopeHigh", 0.8), ("rateElasticity", 20),
            ("reserveFactor", 0), ("initialInsuranceFund", 50_000), ("initialBadDebt", 20_000));
        var reserves = rig.Loans.AssetReserves;
        rig.Set("attackCollateral", 2000).Set("attackDebt", 1e5);
        for (var tick = 1; tick < Ticks; tick++)
        {
            rig.SetPrice("RS", tick < 40 ? 0.8 : 0.4, tick < 30 ? 1 : null).SetPrice("ETH", tick < 30 ? 1 : 0.6);
            rig.Set("coverPaid", tick == 50 ? 1e5 : 0).Step();
            foreach (var (asset, _, _) in reserves.Lent)
            {
                var held = reserves.AssetCash[asset, 0] + reserves.AssetDebt[asset, 0];
                Assert.Equal(reserves.AssetDeposits[asset, 0][0], (held + reserves.AssetDeficit[asset, 0])[0], 1e-4);
            }

            Assert.Equal(rig["cash"], rig["cash.WETH"] + rig["cash.USDC"], 1e-4);
        }

        rig.Step();
        Assert.All(["exitLoans", "attackBorrowed", "badDebtRealised"], name => Assert.True(rig[name] > 1e5, name));
        Assert.Equal(rig["badDebt"], rig["reserveLoss.WETH"] + rig["reserveLoss.USDC"], 1e-4);
    }

    /// <summary>Returns the book in which one borrower of USDC has pledged all 10M USD of WETH.</summary>
    private static PositionBook WithOnlyDepositor(double debt) => Book with
    {
        Accounts = [Book.Accounts[0], new("all", [new(0, 5000, 0, null, null), new(2, 0, debt, null, null)])],
    };

    /// <summary>Creates a lender whose loop has a shortfall of 1M USD, which the oracle does not show.</summary>
    private static MultiAssetRig StartRun(double exitLoanShare) =>
        new MultiAssetRig(Book, ticks: 49, (RunSpeed, 4380), ("exitLoanShare", exitLoanShare))
            .SetPrice("RS", 0.8, oracleRatio: 1);

    private static MultiAssetRig Attack(PositionBook book, double collateral) =>
        new MultiAssetRig(MultiAssetRig.Specialise("cdp-lending", book, "rsETH"), ticks: 9)
            .Set("attackCollateral", collateral / MultiAssetRig.Spot).Set("attackDebt", 1e9).Step();
}
