using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Testing;

namespace ScenarioGrid.Tests.Models.Lending;

public class BorrowerDrawTests
{
    private const string Draw = "largestBorrowerDraw";

    private static readonly BookAsset Dollar = new("USDC", 1, 0.85, 0.05, "USD") { LoanToValue = 0.8 };
    private static readonly BookAsset Ether = new("WETH", 2000, 0.8, 0.05, "ETH") { LoanToValue = 0.75 };
    private static readonly BookAsset Token = new("CRV", 0.5, 0, 0, "CRV");

    /// <summary>The owner of 100M USD of ETH can add 25M USD, and the owner of 10M USDC can add 7M USD.</summary>
    private static readonly BookAccount[] Accounts =
    [
        new("whale", [new(0, 0, 50e6, null, null), new(1, 50_000, 0, null, null)]),
        new("second", [new(0, 0, 9e6, null, null), new(1, 20_000, 0, null, null)]),
        new("short", [new(0, 10e6, 0, null, null), new(2, 0, 2e6, null, null)]),
    ];

    [Theory]
    [InlineData(Draw, 0, 60e6)]
    [InlineData(Draw, 0.5, 76e6)]
    [InlineData(Draw, 1, 92e6)]
    [InlineData("assets.CRV.borrowCap", 6e6, 87e6)]
    [InlineData("assets.CRV.borrowCap", 0, 85e6)]
    [InlineData("borrowCap", 70e6, 70e6)]
    [InlineData("assets.WETH.ltv", 0.4, 67e6)]
    [InlineData("assets.USDC.cash", 5e6, 72e6)]
    [InlineData("debt", 120e6, 184e6)]
    public void The_largest_borrower_of_each_factor_draws_within_the_terms(string name, double value, double debt)
    {
        var rig = new MultiAssetRig(new PositionBook([Dollar, Ether, Token], Accounts), 1, (Draw, 1), (name, value));

        Assert.Equal(debt, rig["debt"], 1.0);
        Assert.Equal(0, rig["liquidatableAtStart"]);
    }

    [Fact]
    public void A_large_borrower_does_not_take_the_cash_that_the_borrower_of_another_factor_would_draw()
    {
        var thin = new BookAsset("THIN", 1, 0.6, 0.1, "THIN") { LoanToValue = 0.5 };
        BookAccount small = new("small", [new(0, 0, 100, null, null), new(2, 2e6, 0, null, null)]);
        var book = new PositionBook([Dollar with { Cash = 5e6 }, Ether, thin], [Accounts[0], small]);

        var rig = new MultiAssetRig(book, ticks: 1, (Draw, 1));

        var row = rig.Loans.Book.Rows.Single(row => row.Assets.Any(leg => leg.Asset == 2));
        Assert.Equal(1e6, row.Assets.Sum(leg => leg.Borrowed), 1.0);
    }

    [Fact]
    public void A_larger_debt_with_little_room_does_not_hide_a_large_borrowing_power()
    {
        BookAccount full = new("full", [new(0, 2.5e6, 0, null, null), new(2, 0, 4e6, null, null)]);

        var rig = new MultiAssetRig(new PositionBook([Dollar, Ether, Token], [.. Accounts, full]), 1, (Draw, 1));

        Assert.Equal(94e6, rig["debt"], 1.0);
    }

    [Fact]
    public void The_reduction_of_a_book_does_not_merge_a_small_debt_with_a_large_borrowing_power()
    {
        var others = Enumerable.Range(0, 60).Select(number => Accounts[1] with { Id = $"{number}" });
        var shorts = Enumerable.Range(0, 60).Select(number =>
            new BookAccount($"s{number}", [new(0, 1e4, 0, null, null), new(2, 0, 2e3, null, null)]));

        var reduced = ReducedBook.Create(new([Dollar, Ether, Token], [.. others, .. shorts, Accounts[2]]), rows: 16);

        Assert.Contains(reduced.Book.Accounts, account => account.Id == "short");
    }

    [Fact]
    public void A_campaign_can_state_the_cash_of_an_asset_that_is_only_borrowed()
    {
        const string Cash = "assets.CRV.cash";

        var rig = new MultiAssetRig(new PositionBook([Dollar, Ether, Token], Accounts), 1, (Draw, 1), (Cash, 2e6));

        Assert.Null(rig.Kind.Parameters[rig.Kind.IndexOf(Cash)].ExclusionReason);
        Assert.Equal(87e6, rig["debt"], 1.0);
    }

    [Fact]
    public void Known_cash_limits_the_draw_and_is_used_up()
    {
        var book = new PositionBook([Dollar with { Cash = 5e6 }, Ether, Token with { Cash = 4e6 }], Accounts);

        var rig = new MultiAssetRig(book, ticks: 1, (Draw, 1));

        Assert.Equal(67e6, rig["debt"], 1.0);
        Assert.Equal(1, rig["utilisation"], 1e-9);
        Assert.Equal(0, rig.Loans.Book.GetCash(0));
    }

    [Fact]
    public void A_lender_with_one_pair_draws_the_same_amount()
    {
        var book = new PositionBook([Dollar, Ether], Accounts[..2]);
        var kind = BuiltInComponents.Catalog.Components["cdp-lending"].WithData([book]);
        var lender = (CdpLending)kind.Create([.. kind.Parameters.Select(p => p.Name == Draw ? 1 : p.Default)]);

        new Harness(lender).Set(lender.Loans.OraclePrice, Ether.Price).Start();

        Assert.Equal(84e6, lender.Loans.Debt.Span[0], 1.0);
        Assert.Equal(84e6, new MultiAssetRig(book, ticks: 1, (Draw, 1))["debt"], 1.0);
    }
}
