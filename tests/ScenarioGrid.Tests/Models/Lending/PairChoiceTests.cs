using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>Liquidation calls on accounts with several collaterals or debts.</summary>
public class PairChoiceTests(ITestOutputHelper output)
{
    private const int Weth = 0;
    private const int Link = 1;
    private const int Usdc = 2;
    private const int Dai = 3;

    private static readonly BookAsset[] Assets =
    [
        new("WETH", 2000, 0.83, 0.05, "ETH"),
        new("LINK", 10, 0.71, 0.07, "ALT"),
        new("USDC", 1, 0.78, 0.045, "USD"),
        new("DAI", 1, 0, 0, "USD"),
    ];

    /// <summary>800,000 USD each of WETH and LINK against 1M USDC, which is a health factor of 1.232.</summary>
    private static readonly BookAccount Mixed = new("mixed", [Supply(Weth, 8e5), Supply(Link, 8e5), Borrow(Usdc, 1e6)]);

    [Theory]
    [InlineData(LendingRules.Aave30, 250_000)]
    [InlineData(LendingRules.Aave36, 500_000)]
    public void One_call_takes_half_of_one_debt_or_of_all_debt(LendingRules rules, double repaid)
    {
        BookAccount account = new("split", [Supply(Weth, 1.2e6 / 0.83), Borrow(Usdc, 5e5), Borrow(Dai, 5e5)]);
        var rig = Create(Assets, [account], ("rules", (int)rules)).SetPrice("ETH", 0.97 / 1.2).Step();
        Assert.Equal(repaid, rig.Repaid, 1e-6);
    }

    [Fact]
    public void Keepers_take_the_collateral_with_the_higher_bonus()
    {
        var rig = FallToHealth(Create(Assets, [Mixed]), 0.99);
        Assert.Equal(500_000, rig["liquidated.ALT"], 1e-6);
        Assert.Equal(0, rig["liquidated.ETH"]);
    }

    [Fact]
    public void Keepers_avoid_the_collateral_with_a_thin_venue()
    {
        var ratio = 0.99 / 1.232;
        var rig = Create(Assets, [Mixed]).SetPrice("ETH", ratio).SetPrice("ALT", ratio, depth: 1e6).Step();
        Assert.Equal(500_000, rig["liquidated.ETH"], 1e-6);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public void Keepers_take_other_collateral_if_one_reserve_is_empty(int accounts)
    {
        BookAsset[] assets = [.. Assets.Select(asset => asset.Name == "LINK" ? asset with { Cash = 0 } : asset)];
        var rig = FallToHealth(Create(assets, [Mixed with { Count = accounts }]), 0.99);
        Assert.Equal(500_000, rig["liquidated.ETH"], 1e-6);
        Assert.Equal(0, rig["liquidated.ALT"]);
    }

    [Fact]
    public void A_repayment_returns_cash_to_the_reserve_of_its_asset()
    {
        BookAccount lender = new("lender", [Supply(Weth, 1e6), Borrow(Dai, 800_000)]);
        BookAccount borrower = new("borrower", [Supply(Link, 1.5e6), Borrow(Weth, 1e6)]);
        var rig = Create(Assets, [lender, borrower]).SetPrice("ETH", 0.95).Step(2);
        Assert.Equal(0, rig["liquidated"]);

        rig.SetPrice("ALT", 0.88).Step();

        Assert.Equal(475_000, rig["liquidated.ALT"], 1e-6);
        Assert.Equal(400_000, rig["liquidated.ETH"], 1e-6);
    }

    [Fact]
    public void Bad_debt_arises_only_when_the_last_collateral_is_seized()
    {
        var rig = Create(Assets, [Mixed]).SetPrice("ETH", 0.5).SetPrice("ALT", 0.5).Step();
        Assert.Equal(1e6 - 4e5 / 1.05 - 4e5 / 1.07, rig["badDebt"], 1e-6);
        Assert.Equal(0, rig["debt"], 1e-6);
        Assert.Equal(0, rig["collateralValue"], 1e-6);
    }

    [Theory]
    [InlineData(LendingRules.Aave30, 1)]
    [InlineData(LendingRules.Aave36, 2)]
    [InlineData(LendingRules.Aave36, 3)]
    public void Random_paths_give_the_results_of_a_call_by_call_reference(LendingRules rules, int seed)
    {
        var generated = SyntheticBook.Create(accounts: 200, seed);
        var book = generated with { Assets = [.. generated.Assets.Select(asset => asset with { Cash = 1e11 })] };
        var rig = new RulesRig(LenderForm.SeveralAssets, book, [("rules", (int)rules)]);
        var proRata = new RulesRig(LenderForm.SeveralAssets, book, [("rules", (int)rules), ("pairChoice", 1)]);
        var reference = new ReferenceKeeper(book, rules);
        var ratios = rig.Factors.Append(BookAsset.DollarFactor).ToDictionary(factor => factor, _ => 1.0);
        var random = new Random(seed);
        for (var tick = 0; tick < 100; tick++)
        {
            var size = tick % 20 == 19 ? 0.4 : 0.01;
            var common = size * (random.NextDouble() - 0.9);
            foreach (var factor in rig.Factors)
            {
                ratios[factor] *= 1 + common + 0.5 * size * (random.NextDouble() - 0.5);
                rig.SetPrice(factor, ratios[factor]);
                proRata.SetPrice(factor, ratios[factor]);
            }

            rig.Step();
            proRata.Step();
            reference.Liquidate([.. book.Assets.Select(asset => asset.Price * ratios[asset.Factor])]);
            Assert.Equal(reference.Repaid, rig.Repaid, 1e-9 * reference.Repaid + 1e-6);
            Assert.Equal(reference.BadDebt, rig["badDebtRealised"], 1e-9 * reference.Repaid + 1e-6);
        }

        output.WriteLine($"pro rata: repaid {proRata.Repaid / rig.Repaid - 1:P2}, "
            + $"bad debt {proRata["badDebt"] / rig["badDebt"] - 1:P2}");
        Assert.True(reference.BadDebt > 0);
    }

    private static Holding Supply(int asset, double dollars) =>
        new(asset, dollars / Assets[asset].Price, 0, null, null);

    private static Holding Borrow(int asset, double dollars) =>
        new(asset, 0, dollars / Assets[asset].Price, null, null);

    private static RulesRig Create(BookAsset[] assets, BookAccount[] accounts, params (string, double)[] settings) =>
        new(LenderForm.SeveralAssets, new PositionBook(assets, accounts), settings);

    private static RulesRig FallToHealth(RulesRig rig, double health) =>
        rig.SetPrice("ETH", health / 1.232).SetPrice("ALT", health / 1.232).Step();
}
