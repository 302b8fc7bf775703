using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Shocks;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>
/// Tests of Maker lending. Flip auctions are English auctions and clip auctions are Dutch auctions. Reference cases are
/// in src/ScenarioGrid.Models/References/lending.txt.
/// </summary>
public class MakerLendingTests
{
    // There are 1.78 bidders per lot, an oracle delay of one hour and the price path of 12 March 2020. According to
    // published figures, 36 % of the lots sold for zero bids, with a deficit of 5.67M on 8.32M of collateral.
    [Fact]
    public void Flip_auctions_on_Black_Thursday_sell_a_third_of_the_lots_for_zero_bids()
    {
        var (flip, lending) = BlackThursday(Flip.With(new { Bidders = 1.78, KeeperCapital = 1e12 }));
        Assert.InRange(flip.ZeroBidShare, 0.33, 0.39);
        Assert.InRange(flip.DeficitShare, 0.5, 0.9);
        Assert.True(lending.Loans.LoanPool.Waterfall.BadDebt.Span[0] > 1e6);
        ReferenceCases.Check("C24", flip.ZeroBidShare);
    }

    [Fact]
    public void Clip_auctions_on_Black_Thursday_have_no_zero_bids()
    {
        var (flip, _) = BlackThursday(Flip.With(new { Bidders = 1.78, KeeperCapital = 1e12 }));
        var (clip, _) = BlackThursday(Clip);
        Assert.Equal(0, clip.ZeroBidShare);
        Assert.True(clip.BadDebt < 0.5 * flip.BadDebt, $"{clip.BadDebt} against {flip.BadDebt}");
    }

    [Fact]
    public void Static_gas_bids_reproduce_the_zero_bid_share_of_a_calm_day_and_of_the_crisis()
    {
        // With 7.31 potential bidders, who bid three times the normal gas price, 1 % of lots get a zero bid at the
        // normal gas price and 36 % at six times that price.
        double Share(double gas) => SoleBidder.Share(7.31 * Bids.InclusionProbability(Math.Log(3 / gas), 1)[0]);
        Assert.InRange(Share(1), 0.008, 0.013);
        Assert.InRange(Share(6), 0.33, 0.39);
    }

    [Fact]
    public void Open_auctions_never_have_to_raise_more_than_the_limit()
    {
        var lending = new MakerLending(Clip with { Hole = new(3e6) });
        var rig = new LendingRig(lending);
        for (var tick = 0; tick < 30; tick++)
        {
            rig.Step(_ => 150);
            Assert.True(lending.Auctions.InAuction.Span[0] <= 3e6 * (1 + 1e-9));
        }

        Assert.True(lending.Auctions.InAuction.Span[0] > 0 && rig.Lending.LateLiquidations.Span[0] > 0);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Every_parameter_affects_some_output()
    {
        var kind = BuiltInComponents.Catalog.Components["maker-lending"];
        Assert.Empty(kind.Parameters.Where(x => !AffectsOutputs(kind, x)).Select(x => x.Name));
    }

    private static ((double ZeroBidShare, double DeficitShare, double BadDebt) Result, MakerLending Lending)
        BlackThursday(MakerLending.Parameters p)
    {
        const int Paths = 16;
        const int Ticks = 576;
        var lending = new MakerLending(p);
        var path = new PricePath(new() { Shape = CrisisShape.BlackThursday2020 });
        var rig = new LendingRig(lending, poolQuote: 60e6, paths: Paths, count: Ticks, lagTicks: 12, gasPrice: 80);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        for (var tick = 0; tick < Ticks; tick++)
        {
            var price = 200 * Math.Exp(path.ValueAt(seconds: tick * 300.0, severity: 1));
            rig.Step(_ => price);
        }

        var sold = lending.Auctions.LotsSold.Span.ToArray().Sum();
        var zeroBidLots = lending.Auctions.ZeroBidLots.Span.ToArray().Sum();
        var badDebt = lending.Loans.LoanPool.BadDebtRealised.Span.ToArray().Sum();
        var zeroBidValue = lending.Auctions.ZeroBidCollateral.Span.ToArray().Sum();
        return ((zeroBidLots / sold, badDebt / zeroBidValue, badDebt / Paths), lending);
    }
}
