using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Starters.Lending;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Exposure;

public sealed class PegFailureTests : IDisposable
{
    private const int Collateral = 9_570_000;
    private const int Debt = 8_700_000;

    private readonly string _folder = Directory.CreateTempSubdirectory("pegs").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_book_and_its_starter_give_the_same_discount_and_loss()
    {
        var failure = Assert.Single(new BookExposure(CreateBook("XUSD")).PegFailures);

        // 8.7M - 0.9 * 9.57M = 87k, which is 1 % of the debt.
        Assert.Equal(0.1, failure.BreachingDiscount!.Value, 1e-9);
        Assert.Equal(Debt, failure.LossIfWorthless);
        Assert.Equal(failure, Assert.Single(FindPegs(LoadStarter(["XUSD"]))).Failure);
    }

    [Fact]
    public void A_token_fails_with_its_underlying_and_other_collateral_keeps_its_value()
    {
        string[] factors = ["SUSDE", "USDE", "ETH"];
        (string, double)[] expected = [("USDE", 2 * Debt), ("SUSDE", Debt)];

        var inBook = new BookExposure(CreateBook(factors)).PegFailures;
        var inCampaign = FindPegs(LoadStarter(factors)).Select(peg => peg.Failure);

        Assert.Equal(expected, inBook.Select(peg => (peg.Factor, peg.LossIfWorthless)));
        Assert.Equal(expected, inCampaign.Select(peg => (peg.Factor, peg.LossIfWorthless)));
    }

    [Fact]
    public void A_limit_on_the_failure_of_one_collateral_does_not_cover_another()
    {
        var asset = CreateBook("AUSD", "BUSD").Assets.First(asset => asset.Factor == "AUSD").Name;
        var campaign = LoadStarter(["AUSD", "BUSD"], $"limits=[lending.failureLoss.{asset} < 9M USD]");

        var pegs = FindPegs(campaign);

        Assert.Equal("AUSD", Assert.Single(pegs, peg => peg.HasFailureLimit).Failure.Factor);
    }

    [Theory]
    [InlineData("seed=2", 0.07, 0.1)]
    [InlineData("xusd-depeg.severity=2", 0.135, 0.1)]
    [InlineData("xusd-depeg.at=23h", 0.036, 0.1)]
    [InlineData("limits=[lending.peakBadDebt.mean < 1044k USD]", 0.07, 0.2)]
    [InlineData("limits=[lending.badDebt.mean < 9M USD]", 0.07, null)]
    [InlineData("limits=[lending.liquidated.mean < 1M USD]", 0.07, null)]
    public void The_discounts_follow_the_shock_and_the_limit(string setting, double tested, double? breaching)
    {
        var peg = Assert.Single(FindPegs(LoadStarter(["XUSD"], setting)));

        Assert.Equal(tested, peg.TestedDiscount!.Value, 1e-3);
        Assert.Equal(breaching ?? -1, peg.Failure.BreachingDiscount ?? -1, 1e-9);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, "7 %.* 10 %.* [$]8.7M")]
    [InlineData(12, "7 %.* 20 %.* [$]8.7M")]
    public void The_memo_describes_every_peg_and_fits_on_one_screen(int count, string figures)
    {
        string[] factors = [.. Enumerable.Range(0, count).Select(index => $"USD{index}")];

        // A limit on the failure loss would take the place of these caveats.
        var limit = LoadStarter(factors).Limits[0].Text;
        var campaign = LoadStarter(factors, "paths=8", "uncertainties={}", $"limits=[{limit}]", "missing=[]");
        var outcome = CampaignRuns.RunAllCells(campaign);

        var summary = outcome.Summarise();

        Assert.Equal(count, summary.Find("peg-failure").Count);
        Assert.All(summary.Find("peg-failure"), finding => Assert.Matches(figures, finding.Detail));
        Assert.Contains("USD0 fails", outcome.Print(), StringComparison.Ordinal);
        Assert.Single(summary.Find("depth-assumed"));
        Summaries.AssertFits(outcome);
    }

    private static IReadOnlyList<PeggedCollateral> FindPegs(Campaign campaign) =>
        ExposureCache.Of(campaign).GetPegs(0);

    /// <summary>Creates a book in which each factor backs one loan of dollars.</summary>
    private static PositionBook CreateBook(params string[] factors)
    {
        var assets = factors.Select(factor => new BookAsset(factor, 1, 0.915, 0.03, factor));
        var loan = new Holding(factors.Length, 0, Debt, null, null);
        var accounts = factors.Select(
            (factor, index) => new BookAccount(factor, [new Holding(index, Collateral, 0, null, null), loan]));
        return new PositionBook([.. assets, new BookAsset("DAI", 1, 0, 0, "USD")], [.. accounts]);
    }

    private Campaign LoadStarter(string[] factors, params string[] overrides)
    {
        var assets = factors.Select(factor => $"{factor},1,0.915,0.03,{factor}").Append("DAI,1,0,0,USD");
        var positions = factors.Select(factor => $"{factor},{factor},{Collateral},0\n{factor},DAI,0,{Debt}");
        File.WriteAllLines(Path.Combine(_folder, "a.csv"), assets.Prepend("asset,price,threshold,bonus,follows"));
        File.WriteAllLines(Path.Combine(_folder, "p.csv"), positions.Prepend("account,asset,supplied,borrowed"));
        var files = new StarterFiles("p.csv", "a.csv", Markets: null);
        var path = Path.Combine(_folder, "campaign.yaml");
        File.WriteAllText(path, StarterCampaign.Create(CreateBook(factors), files, null, new DiagnosticBag()));
        return CampaignLoader.Load(path, BuiltInComponents.Catalog, overrides);
    }
}
