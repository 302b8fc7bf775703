using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Reporting.Tables;

public class ChangeSummaryTests
{
    internal static readonly string Folder = Path.Combine(Corpus.Root, "tests", "cases", "posts");

    [Theory]
    [InlineData("rsETH.supplyCap=530000", "rsETH supply cap from 480,000 to 530,000", "$0.93M|$116M")]
    [InlineData("rsETH.supplyCap=none", "rsETH supply cap removed", "$664M")]
    [InlineData("WETH.ltv=0%", "WETH LTV from 80.5 % to 0 %", "$664M|$0")]
    [InlineData("rsETH.supplyCap=530,000", "rsETH supply cap from 480,000 to 530,000", "$116M")]
    [InlineData("WETH.frozen=true", "WETH frozen", "$0")]
    [InlineData("USDC.borrowable=false", "USDC borrowing disabled", "200,000,000 USDC|0 USDC")]
    [InlineData("LINK.supplyCap=1000000 LINK.ltv=40%", "LINK listing with a supply cap of 1,000,000", "$6M")]
    [InlineData("WETH.rateKink=94% WETH.rateSlope=2.45%/yr", "WETH optimal utilisation to 94 % and", "2.43 %/yr")]
    [InlineData("modes.rseth.ltv=90% modes.rseth.threshold=91%", "LTV in mode rseth to 90 % and", "$136M of debt")]
    [InlineData("modes.rseth.debtCap=closed", "Debt cap in mode rseth set to $0", "unlimited|$0")]
    public void The_title_names_the_change_and_the_tables_its_main_effect(
        string changes, string title, string effect)
    {
        var summary = ChangeSummary.Create(Compare(changes));
        var ofTotals = ChangeSummary.Create(Compare(changes, hasAccounts: false));

        Assert.StartsWith(title, summary.Title, StringComparison.Ordinal);
        Assert.Contains(effect, Flatten(summary), StringComparison.Ordinal);
        Assert.All([summary, ofTotals], each => Assert.InRange(each.Sentences[0].Split(' ').Length, 1, 19));
        var rows = summary.Blocks.Concat(ofTotals.Blocks).SelectMany(b => b.Tables).SelectMany(table => table.Rows);
        Assert.All(rows.SelectMany(row => row.Values), value => Assert.DoesNotMatch("NaN|\u221e|1/yr", value.Text));
    }

    [Fact]
    public void A_book_without_accounts_does_not_claim_that_a_cut_liquidates_nothing()
    {
        var summary = ChangeSummary.Create(Compare("WETH.threshold=81%", hasAccounts: false));

        Assert.Contains("unknown", summary.Sentences[0], StringComparison.Ordinal);
        Assert.DoesNotContain(summary.Blocks, block => block.Id == "holders");
    }

    [Fact]
    public void The_break_even_debt_earns_the_current_revenue()
    {
        var asset = Assert.Single(ChangedAsset.List(Compare("WETH.rateKink=94% WETH.rateSlope=2.45%/yr")));

        var debt = asset.FindBreakEvenDebt()!.Value;

        var rate = 0.0245 + 0.08 * (debt / 3_051_386.8 - 0.94) / 0.06;
        Assert.Equal(16_094.161, rate * debt * 0.15, 0.01);
    }

    [Theory]
    [InlineData(0.00001)]
    [InlineData(0.01)]
    [InlineData(0.075)]
    public void A_sale_within_the_bonus_just_repays_the_debt_on_the_curve_of_an_aggregator(double bonus)
    {
        var book = new PositionBook([new BookAsset("A", 1, 0.8, bonus, "A") { DepthAt2Percent = 1e6 }], []);
        var reserves = BookReserves.Get(book);

        var sale = ReserveFigure.SaleWithinBonus.Compute(reserves, reserves.All[0])!.Value;

        var proceeds = new DepthCurve(new DepthProfile(1e6).CreateBands(isAsk: false)).At(sale).Output[0];
        Assert.Equal(1 + bonus, sale / proceeds, 1e-9);
    }

    [Theory]
    [InlineData("WETH.slope1=3")]
    [InlineData("WETH.reserveFactor=1")]
    [InlineData("WETH.supplyCap=1,5")]
    [InlineData("WETH.supplyCap=1,500k")]
    public void An_ambiguous_number_is_rejected(string change) => Assert.Throws<FormatException>(() => Compare(change));

    [Fact]
    public void A_large_cap_on_a_dust_loan_names_cash_as_the_bound_and_its_usage_as_a_percentage()
    {
        var asset = new BookAsset("A", 1, 0, 0, "A") { Supplied = 1e6, Borrowed = 100, BorrowCap = 1000 };

        var summary = ChangeSummary.Create(ChangeParser.Parse(new PositionBook([asset], []), ["A.borrowCap=500M"]));

        Assert.Matches(@"499,999,900 A.*Available to borrow.*\|999,900 A", Flatten(summary));
        Assert.Equal("< 0.001 %", summary.Blocks[0].Tables[0].Rows[0].Values[^1].Text);
    }

    private static string Flatten(ChangeSummary summary)
    {
        var rows = summary.Blocks.SelectMany(block => block.Tables).SelectMany(table => table.Rows);
        return string.Join('|', rows.SelectMany(row => row.Values).Select(value => value.Text)
            .Concat(summary.Sentences));
    }

    private static BookComparison Compare(string changes, bool hasAccounts = true)
    {
        var options = new PositionFileOptions { ModesPath = Path.Combine(Folder, "modes.csv") };
        var positions = hasAccounts ? Path.Combine(Folder, "positions.csv") : null;
        var book = PositionFiles.Read(positions, Path.Combine(Folder, "assets.csv"), options, new DiagnosticBag());
        return ChangeParser.Parse(book!, changes.Split(' '));
    }
}
