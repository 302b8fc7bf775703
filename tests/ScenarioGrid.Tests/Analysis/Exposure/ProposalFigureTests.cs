using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis.Exposure;

/// <summary>The exact figures of the real proposals in tests/cases/proposals, which name their sources.</summary>
public class ProposalFigureTests
{
    private static readonly BookAsset Dollar = new("USDC", 1, 0, 0, "USD") { Supplied = 20e6, Borrowed = 11e6 };

    [Fact]
    public void The_rsETH_cap_increase_opens_the_credit_that_the_attacker_took()
    {
        var facts = Read("rseth-cap");
        var comparison = ChangeParser.Parse(CreateRestakingBook(facts), ["rsETH.supplyCap=530000"]);

        AssertPair(facts["expected"]!["openCreditUsd"], comparison.Compare(ReserveFigure.OpenCredit, 0));
        var loan = Assert.Single(OpenLoan.Find(comparison.Proposed, comparison.Proposed["rsETH"]));
        Assert.Equal(("WETH", CreditBound.SupplyCap), (loan.Asset.Name, loan.Bound));
    }

    [Fact]
    public void Cash_and_a_borrow_cap_bound_the_open_credit_on_Arbitrum()
    {
        var facts = Read("rseth-arbitrum");
        var reserves = BookReserves.Get(CreateRestakingBook(facts));
        var loans = OpenLoan.Find(reserves, reserves["rsETH"]);

        Assert.Equal([CreditBound.Cash, CreditBound.BorrowCap], loans.Select(loan => loan.Bound));
        Assert.All(loans, loan => AssertNear(facts["expected"]![loan.Asset.Name], loan.Value / loan.Asset.Price));
        AssertNear(facts["expected"]!["openCreditUsd"], loans.Sum(loan => loan.Value));
    }

    [Fact]
    public void The_cuts_on_Linea_close_the_reserve_to_new_loans()
    {
        var facts = Read("linea-cuts");
        var book = new PositionBook([CreateAsset("WETH", 1610, facts["reserve"]!)], []);
        var comparison = ChangeParser.Parse(book, ["WETH.supplyCap=6250", "WETH.borrowCap=2370"]);

        AssertPair(facts["expected"]!["room"], comparison.Compare(ReserveFigure.SupplyRoom, 0));
        AssertPair(facts["expected"]!["lendable"], comparison.Compare(ReserveFigure.Lendable, 0));
    }

    [Theory]
    [InlineData("borrowRate", "borrowRate")]
    [InlineData("supplyRate", "supplyRate")]
    [InlineData("revenue", "revenuePerYear")]
    [InlineData("cashAtKink", "cashAtKink")]
    public void A_higher_kink_gives_the_observed_rates(string figure, string key)
    {
        var facts = Read("weth-kink");
        var asset = CreateAsset("WETH", price: 1, facts["reserve"]!)
            with { Rates = new RateCurve(0, 0.92, 0.0235, 0.08), ReserveFactor = 0.15 };
        var comparison = ChangeParser.Parse(new PositionBook([asset], []), ["WETH.kink=94%", "WETH.slope1=2.45%"]);

        var compared = comparison.Figures.Single(row => row.Figure.Name == figure);
        AssertNear(facts["expected"]!["current"]![key], compared.Current);
        AssertNear(facts["expected"]!["proposed"]![key], compared.Proposed);
    }

    [Theory]
    [InlineData("november4", 0)]
    [InlineData("november11", 1)]
    public void A_failed_market_costs_a_vault_the_share_that_it_backs(string day, int index)
    {
        var facts = Read("vault-cap");
        var debt = (double)facts["allocationUsd"]!;
        var dollar = Dollar with { Supplied = (double)facts["assetsUsd"]![day]!, Borrowed = debt };
        var book = new PositionBook([new BookAsset("sdeUSD", 1, 0, 0, "SDEUSD"), dollar], [])
        {
            Modes = [new BookMode("market", [0], [1], 0.915, 0.915, 0.026) { Debt = debt, DebtCap = 60e6 }],
        };
        var comparison = ChangeParser.Parse(book, ["modes.market.debtCap=closed"]);

        var expected = facts["expected"]!;
        AssertPair(expected["roomUnderDebtCapUsd"], comparison.Compare(ReserveFigure.OpenCredit, 0));
        AssertNear(
            expected["shareOfDepositsLost"]![index], comparison.Compare(ReserveFigure.DebtBackedShare, 0).Current);
    }

    [Theory]
    [InlineData("WETH.ltv=0")]
    [InlineData("WETH.frozen=true")]
    [InlineData("USDC.borrowable=false")]
    public void A_switch_ends_the_open_credit_and_liquidates_nobody(string change)
    {
        var expected = Read("mantle-ltv-zero")["expected"]!;
        var book = new PositionBook(
            [new BookAsset("WETH", 1900, 0.83, 0.055, "ETH") { LoanToValue = 0.805 }, Dollar],
            [new BookAccount("1", [new(0, 10_140, 0, null, null), new(1, 0, 11e6, null, null)])]);
        var comparison = ChangeParser.Parse(book, [change]);

        var credit = comparison.Compare(ReserveFigure.OpenCredit, 0);
        Assert.Equal(9e6, credit.Current);
        AssertNear(expected["proposedOpenCreditUsd"], credit.Proposed);
        AssertNear(expected["liquidatableAtOnce"], comparison.ForcedLiquidations.Debt);
    }

    private static JsonNode Read(string name) =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(Corpus.Root, "tests", "cases", "proposals", name + ".json")))!;

    private static BookAsset CreateAsset(string name, double price, JsonNode totals) => new(name, price, 0.75, 0, name)
    {
        LoanToValue = 0,
        Supplied = (double)totals["supplied"]!,
        Borrowed = (double)totals["borrowed"]!,
        SupplyCap = (double)totals["supplyCap"]!,
        BorrowCap = (double)totals["borrowCap"]!,
    };

    private static PositionBook CreateRestakingBook(JsonNode facts)
    {
        var assets = facts["reserves"]!.AsObject()
            .Select(reserve => CreateAsset(reserve.Key, (double)facts["prices"]![reserve.Key]!, reserve.Value!))
            .Select(asset => asset with { IsBorrowable = asset.Name == "WETH" }).ToList();
        var mode = new BookMode("rseth", [0], [.. Enumerable.Range(1, assets.Count - 1)], 0.93, 0.95, 0.01);
        return new PositionBook(assets, []) { Modes = [mode] };
    }

    private static void AssertPair(JsonNode? expected, ComparedFigure actual)
    {
        AssertNear(expected![0], actual.Current);
        AssertNear(expected[1], actual.Proposed);
    }

    private static void AssertNear(JsonNode? expected, double? actual) =>
        Assert.Equal((double)expected!, actual ?? double.NaN, tolerance: 1e-4 * (double)expected!);
}
