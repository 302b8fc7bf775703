using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Models.Lending;

public class CapFillTests
{
    private const double Debt = 1_000_000 + 800_000;

    private static readonly BookAsset[] Assets =
    [
        new("WETH", 2000, 0.8, 0.05, "ETH") { LoanToValue = 0.75, Supplied = 4000, Borrowed = 400, Cash = 3600 },
        new("wstETH", 2500, 0.7, 0.07, "STETH") { LoanToValue = 0, Supplied = 800, SupplyCap = 1000 },
        new("USDC", 1, 0, 0, "USD") { Supplied = 5e6, Borrowed = 1e6, Cash = 4e6, SupplyCap = 6e6 },
        new("NEW", 10, 0.6, 0.1, "NEW") { LoanToValue = 0.5, Supplied = 0, Borrowed = 0, Cash = 0, SupplyCap = 0 },
    ];

    private static readonly BookAccount[] Accounts =
    [
        new("long", [new(0, 1000, 0, null, null), new(2, 0, 1_000_000, null, null)]),
        new("loop", [new(0, 0, 400, null, null), new(1, 400, 0, 0.93, 0.01)]) { Mode = "eth" },
    ];

    private static readonly PositionBook Book = new(Assets, Accounts)
    {
        Modes = [new BookMode("eth", Collateral: [1], Borrowable: [0], 0.9, 0.93, 0.01)],
        NamedKeys =
        [
            .. Assets.Select(asset => $"assets.{asset.Name}.frozen"), "modes.eth.borrowable.USDC",
            "modes.eth.collateral.WETH",
        ],
    };

    [Theory]
    [InlineData("assets.wstETH.supplyCap", 1600, "assets.wstETH.fillSupplyCap", 800_000)]
    [InlineData("assets.wstETH.supplyCap", 100_800, "assets.wstETH.fillSupplyCap", 100_000 * 2500 * 0.9)]
    [InlineData("assets.wstETH.supplyCap", 100, "assets.wstETH.fillSupplyCap", 0)]
    [InlineData("assets.wstETH.frozen", 1, "assets.wstETH.fillSupplyCap", 0)]
    [InlineData("modes.eth.ltv", 0, "assets.wstETH.fillSupplyCap", 0)]
    [InlineData("modes.eth.debtCap", 900_000, "assets.wstETH.fillSupplyCap", 100_000)]
    [InlineData("modes.eth.debtCap", 2e6, "modes.eth.fillDebtCap", 1.2e6)]
    [InlineData("assets.USDC.borrowCap", 3e6, "assets.USDC.fillBorrowCap", 2e6)]
    [InlineData("assets.USDC.borrowCap", 1e9, "assets.USDC.fillBorrowCap", 5e6)]
    [InlineData("assets.NEW.supplyCap", 100_000, "assets.NEW.fillSupplyCap", 500_000)]
    [InlineData("modes.eth.debtCap", 100.8e6, "modes.eth.fillDebtCap", 100e6)]
    [InlineData("modes.eth.borrowable.USDC", 1, "assets.wstETH.fillSupplyCap", 200_000 + 200 * 2500 * 0.9)]
    [InlineData("borrowCap", 2 * Debt, "fillBorrowCap", Debt)]
    public void Filling_adds_the_debt_that_the_terms_allow(string term, double value, string fill, double added)
    {
        var rig = Create((term, value), (fill, 1));

        Assert.Equal(Debt + added, rig["debt"], 1e-3);
        Assert.Equal(0, rig["liquidatableAtStart"]);
    }

    [Fact]
    public void Accounts_enter_a_mode_that_opens_to_them_at_the_same_health_factor()
    {
        var rig = Create(
            ("modes.eth.collateral.WETH", 1), ("modes.eth.borrowable.USDC", 1), ("assets.WETH.fillSupplyCap", 1));

        // The mode also frees more credit on the deposits of WETH than they back, which new accounts take.
        const double FreedCredit = 4000 * 2000 * (0.9 - 0.75);
        Assert.Equal(800_000 + 1_000_000 * 0.93 / 0.8 + FreedCredit, rig["debt"], 1e-3);
    }

    [Theory]
    [InlineData(0.6, 1000, 0.25 * 900_000)]
    [InlineData(0, 1000, 0.25 * 800_000)]
    [InlineData(0, 1600, 2 * 800_000)]
    public void Only_loans_that_are_still_offered_fill_a_cap(double ltv, double cap, double added)
    {
        var book = new BookSetting(BookTerm.Ltv, "wstETH").Apply(Book, 0.6) with
        {
            Accounts = [Accounts[1], new("dollars", [new(1, 400, 0, null, null), new(2, 0, 100_000, null, null)])],
        };

        var rig = new MultiAssetRig(
            book, ticks: 1, ("assets.wstETH.ltv", ltv), ("assets.wstETH.supplyCap", cap),
            ("assets.wstETH.fillSupplyCap", 1));

        Assert.Equal(900_000 + added, rig["debt"], 1e-3);
    }

    [Fact]
    public void A_listed_collateral_loses_money_when_it_falls_below_its_LTV()
    {
        var rig = Create(("assets.NEW.supplyCap", 100_000), ("assets.NEW.fillSupplyCap", 1));

        Assert.Equal(500_000 - 330_000 / 1.1, rig.SetPrice("NEW", 0.33).Step()["badDebt"], 1.0);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Attackers_enter_the_mode_and_have_the_room_that_the_totals_leave(int isFilled)
    {
        var rig = Create(("assets.wstETH.fillSupplyCap", isFilled));

        Assert.Equal(0.9, rig["borrowLimit"], 1e-12);
        Assert.Equal(200 * 2500 / MultiAssetRig.Spot, rig["supplyRoom"], 1e-6);
    }

    [Fact]
    public void A_freeze_and_a_debt_cap_limit_attackers()
    {
        Assert.Equal(0, Create(("assets.wstETH.frozen", 1))["supplyRoom"]);
        Assert.Equal(50_000, Create(("modes.eth.debtCap", 850_000))["lendable"], 1e-6);
    }

    [Theory]
    [InlineData(0, 800_000)]
    [InlineData(1, 0)]
    public void The_threshold_of_a_mode_reaches_its_accounts(int adapts, double liquidatable)
    {
        var rig = Create(("modes.eth.liquidationThreshold", 0.79), ("borrowersAdapt", adapts));

        Assert.Equal(liquidatable, rig["liquidatableAtStart"], 1e-6);
    }

    [Fact]
    public void A_stored_book_is_filled_account_by_account_and_then_merged()
    {
        var full = SyntheticBook.Create(200, 1);
        var stored = BookTable.Decode(BookTable.Encode(ReducedBook.Create(full, rows: 16))).Book;
        var cap = 3 * BookReserves.Get(full)["LINK"].Supplied;
        MultiAssetRig Fill(PositionBook book) => new(
            book with { NamedKeys = ["assets.LINK.supplyCap"] }, ticks: 1, ("assets.LINK.supplyCap", cap),
            ("assets.LINK.fillSupplyCap", 1));

        Assert.Equal(Fill(full)["debt"], Fill(stored)["debt"], 1e-3);
        Assert.True(Fill(stored)["debt"] > new MultiAssetRig(stored, ticks: 1)["debt"]);
        Assert.InRange(Fill(stored).Loans.Book.Rows.Length, 1, 17);
    }

    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    [InlineData("maker-lending")]
    [InlineData("liquity-lending")]
    public void A_swept_cap_is_filled_by_synthetic_borrowers(string kind)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: caps
            paths: 8
            scenario:
              horizon: 1m
              tick: 1m
              instances:
                eth: {kind: gbm-market, volatility: 1 %/yr}
                feed: {kind: push-feed, market: eth}
                pool: {kind: constant-product-venue, market: eth}
                lending: {kind: {{kind}}, oracle: feed, router: pool, debt: 10M USD, policy: passive}
            sweep: {lending.borrowCap: [5M USD, 30M USD]}
            """);

        Assert.Equal(10e6, CampaignRuns.RunMeans(campaign, ("lending.borrowCap", 5e6))("lending.debt"), 1e4);
        Assert.Equal(30e6, CampaignRuns.RunMeans(campaign, ("lending.borrowCap", 30e6))("lending.debt"), 1e4);
    }

    private static MultiAssetRig Create(params (string Name, double Value)[] settings) =>
        new(MultiAssetRig.Specialise("cdp-lending", Book, "wstETH"), ticks: 1, settings);
}
