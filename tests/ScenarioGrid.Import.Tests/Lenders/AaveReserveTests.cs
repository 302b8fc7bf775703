using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Tests.Nodes;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>The modes and the exact figures of an imported book, compared with what Aave's contracts do.</summary>
[Trait("Length", "Long")]
[Collection(nameof(LenderChain))]
[Trait("Run", "Nightly")]
public sealed class AaveReserveTests(LenderChain chain)
{
    private const string SetCollateral = "configureReserveAsCollateral(address,uint256,uint256,uint256)";
    private const string SetZeroLtv = "setAssetLtvzeroInEMode(address,uint8,bool)";

    /// <summary>The share of each bound that stays unused, which allows for the contracts' rounding.</summary>
    private const double Margin = 1e-5;

    /// <summary>The share of the open credit that the contracts must refuse to lend in addition.</summary>
    private const double Excess = 5e-4;

    private static readonly Dictionary<string, int> Categories = new()
    {
        [BookReserves.OwnTerms] = 0,
        ["e1-eth"] = 1,
        ["e200-sdai-dai-e"] = 200,
    };

    [SkippableTheory]
    [InlineData("3.0", "wstETH", 100, "e1-eth", CreditBound.SupplyCap)]
    [InlineData("3.6", "wstETH", 100, "e1-eth", CreditBound.SupplyCap)]
    [InlineData("3.0", "USDC", 1000, "", CreditBound.SupplyCap)]
    [InlineData("3.6", "USDC", 1000, "", CreditBound.SupplyCap)]
    [InlineData("3.0", "wstETH", 1e5, "e1-eth", CreditBound.Cash)]
    [InlineData("3.6", "wstETH", 1e5, "e1-eth", CreditBound.Cash)]
    [InlineData("3.0", "sDAI", 1e7, "e200-sdai-dai-e", CreditBound.BorrowCap)]
    [InlineData("3.6", "sDAI", 1e7, "e200-sdai-dai-e", CreditBound.BorrowCap)]
    [InlineData("3.0", "CRV", 1e6, "isolated-CRV", CreditBound.DebtCap)]
    [InlineData("3.6", "CRV", 1e6, "isolated-CRV", CreditBound.DebtCap)]
    public async Task Aave_lends_the_open_credit_and_no_more(
        string version, string asset, double room, string firstMode, CreditBound firstBound)
    {
        await using var aave = await AaveSandbox.OpenAsync(chain, version);

        var loans = await ExhaustOpenCreditAsync(aave, version, asset, room);

        Assert.Equal((firstMode, firstBound), (loans[0].Mode.Name, loans[0].Bound));
    }

    [SkippableTheory]
    [InlineData("3.0", SetCollateral, "wstETH", new[] { 0, 8100, 10_600 }, null)]
    [InlineData("3.6", SetCollateral, "wstETH", new[] { 0, 8100, 10_600 }, 0.93)]
    [InlineData("3.6", SetZeroLtv, "wstETH", new[] { 1, 1 }, 0.785)]
    [InlineData("3.0", "setReserveBorrowing(address,bool)", "WETH", new[] { 0 }, 0.785)]
    [InlineData("3.6", "setReserveBorrowing(address,bool)", "WETH", new[] { 0 }, 0.93)]
    [InlineData("3.0", "setReservePause(address,bool)", "WETH", new[] { 1 }, 0.785)]
    [InlineData("3.6", "setReserveFreeze(address,bool)", "WETH", new[] { 1 }, 0.785)]
    public async Task A_switch_closes_the_loans_that_it_closes_on_Aave(
        string version, string signature, string asset, int[] values, double? ltvOfMostCredit)
    {
        await using var aave = await AaveSandbox.OpenAsync(chain, version);
        await aave.ConfigureAsync(signature, asset, [.. values]);

        var loans = await ExhaustOpenCreditAsync(aave, version, "wstETH", room: 2000);

        Assert.Equal(ltvOfMostCredit, loans.MaxBy(loan => loan.Value)?.Mode.LoanToValue);
    }

    [SkippableTheory]
    [InlineData("3.0")]
    [InlineData("3.6")]
    public async Task The_rates_are_those_of_Aave_below_and_above_the_kink(string version)
    {
        await using var aave = await AaveSandbox.OpenAsync(chain, version);
        var user = FakeNode.At(50_000);
        await aave.SupplyAsync(user, "USDC", 10_000);
        await aave.SupplyAsync(user, "sDAI", 1000);
        await aave.BorrowAsync(user, "sDAI", 700);

        var reserves = await ImportAsync(version);

        foreach (var asset in (string[])["USDC", "sDAI"])
        {
            var rates = await aave.GetRatesAsync(asset);
            Assert.Equal(1, ReserveFigure.BorrowRate.Compute(reserves, reserves[asset]) / rates.Borrow ?? 0, 1e-4);
            Assert.Equal(1, ReserveFigure.SupplyRate.Compute(reserves, reserves[asset]) / rates.Supply ?? 0, 1e-4);
        }
    }

    [SkippableFact]
    public async Task The_threshold_of_a_mode_reaches_collateral_whose_LTV_is_zero()
    {
        string[] cut = ["modes.e1-eth.ltv=60%", "modes.e1-eth.threshold=70%"];
        await using var aave = await AaveSandbox.OpenAsync(chain, "3.6");
        var expected = ChangeParser.Parse((await ImportAsync("3.6")).Book, cut).ForcedLiquidations.Debt;
        await aave.ConfigureAsync(SetZeroLtv, "wstETH", 1, 1);

        var actual = ChangeParser.Parse((await ImportAsync("3.6")).Book, cut).ForcedLiquidations.Debt;

        Assert.True(expected > 0);
        Assert.Equal(expected, actual);
    }

    [SkippableFact]
    public async Task An_isolated_asset_keeps_its_ceiling_in_a_category()
    {
        await using var aave = await AaveSandbox.OpenAsync(chain, "3.6");
        await aave.ConfigureAsync("setAssetCollateralInEMode(address,uint8,bool)", "CRV", 200, 1);
        await aave.ConfigureAsync("setBorrowableInIsolation(address,bool)", "DAI", 1);

        var reserves = await ImportAsync("3.6");

        var modes = reserves.GetOpenModes(reserves["CRV"].Index).ToList();
        Assert.Equal(["isolatedE200-CRV", "isolated-CRV"], modes.Select(mode => mode.Name));
        Assert.Equal([38_000, 38_000], modes.Select(BookReserves.GetDebtRoom));
        Assert.Equal([reserves["DAI"].Index], modes[0].Borrowable);
        Assert.Single(reserves.Book.Accounts, account => account.Mode == "isolated-CRV");
    }

    /// <summary>Sets a supply cap, takes the computed loans, and checks that the pool allows nothing else.</summary>
    private async Task<IReadOnlyList<OpenLoan>> ExhaustOpenCreditAsync(
        AaveSandbox aave, string version, string asset, double room)
    {
        // Open credit does not count borrowing the new deposits themselves, which the borrow cap prevents here.
        var supplied = (await ImportAsync(version))[asset].Supplied;
        await aave.ConfigureAsync("setSupplyCap(address,uint256)", asset, (long)(supplied + room));
        await aave.ConfigureAsync("setBorrowCap(address,uint256)", asset, 1);
        var reserves = await ImportAsync(version);
        var collateral = reserves[asset];
        var loans = OpenLoan.Find(reserves, collateral);

        var users = new List<Address>();
        async Task OpenAccountAsync(int category, double deposit)
        {
            users.Add(FakeNode.At(50_000 + users.Count));
            await aave.EnterAsync(users[^1], category);
            await aave.SupplyAsync(users[^1], asset, deposit);
        }

        double GetDeposit(OpenLoan loan) =>
            (1 - 2 * Margin) * loan.Value / loan.Mode.LoanToValue / collateral.Asset.Price;
        foreach (var inMode in loans.GroupBy(loan => loan.Mode.Name))
        {
            await OpenAccountAsync(Categories.GetValueOrDefault(inMode.Key), inMode.Sum(GetDeposit));
            foreach (var loan in inMode)
            {
                await aave.BorrowAsync(users[^1], loan.Asset.Name, (1 - 3 * Margin) * loan.Value / loan.Asset.Price);
            }
        }

        var unusedRoom = (1 - Margin) * collateral.SupplyRoom - loans.Sum(GetDeposit);
        foreach (var category in Categories.Values)
        {
            await OpenAccountAsync(category, unusedRoom / Categories.Count);
        }

        var excess = Excess * loans.Select(loan => loan.Value).DefaultIfEmpty(1000).Sum();
        foreach (var user in users)
        {
            Assert.False(await aave.CanSupplyAsync(user, asset, Excess * collateral.SupplyRoom));
            foreach (var debt in reserves.Book.Assets)
            {
                Assert.False(await aave.CanBorrowAsync(user, debt.Name, excess / debt.Price), $"{debt.Name} is lent");
            }
        }

        return loans;
    }

    private async Task<BookReserves> ImportAsync(string version)
    {
        var importer = new AaveImporter(Address.Parse((string)chain.Description[version]!["pool"]!), new());
        return BookReserves.Get(ImportedBook.Read(await importer.RunAsync(chain.CreateOptions())));
    }
}
