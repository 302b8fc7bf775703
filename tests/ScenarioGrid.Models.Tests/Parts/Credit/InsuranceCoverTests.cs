using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Bridges;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

/// <summary>Tests of external insurance that pays a protocol's shortfall.</summary>
public class InsuranceCoverTests
{
    /// <summary>The reorganisation is deeper than the number of confirmations that a deposit requires.</summary>
    [Fact]
    public void A_bridge_is_fully_backed_again_after_its_shortfall_is_paid()
    {
        const double Loss = 72_000;
        var bridge = new MultisigBridge(new()
        {
            Escrow = new()
            {
                Inflow = new(50), Outflow = new(0), TransferSize = new(1),
                Confirmations = new() { DoubleSpendAmount = new(Loss) },
            },
        });
        var escrow = bridge.Escrow;
        var harness = new Harness(bridge, seconds: 600);
        harness.Set(escrow.ChainIsUp, 1).Set(escrow.Price, 1).Start();
        harness.Set(escrow.Confirmations.ReorgDepth, 200).Set(escrow.Confirmations.BlockInterval, 12).Step();
        Assert.Equal(Loss, escrow.InsuranceCover.Shortfall.Span[0], 1e-3);

        harness.Set(escrow.Confirmations.ReorgDepth, 0).Set(escrow.InsuranceCover.CoverPaid, Loss).Step();
        Assert.Equal(0, escrow.InsuranceCover.Shortfall.Span[0], 1e-3);
        Assert.Equal(1, escrow.Backing.Span[0], 1e-12);
    }

    /// <summary>
    /// A third of the claims is unbacked. With a run multiplier of 30 and no cover, withdrawals are eleven times as
    /// fast.
    /// </summary>
    [Theory]
    [InlineData(0, 11)]
    [InlineData(50e6, 6)]
    [InlineData(100e6, 1)]
    public void Insurance_cover_reduces_a_run_on_a_bridge(double cover, double outflowMultiple)
    {
        var bridge = new MultisigBridge(new()
        {
            Escrow = new()
            {
                Tvl = new(300e6), Inflow = new(0), Outflow = new(100), TransferSize = new(1), RunMultiplier = new(30),
                LargeShare = new(0),
            },
        });
        var escrow = bridge.Escrow;
        var harness = new Harness(bridge, seconds: 3600);
        harness.Set(escrow.ChainIsUp, 1).Set(escrow.Price, 1).Start();
        escrow.KnownBacking.Span.Fill(2.0 / 3);
        harness.Set(escrow.InsuranceCover.CoverLeft, cover).Step();

        // The normal outflow is 100 per second, or 360,000 per tick.
        Assert.Equal(outflowMultiple, escrow.Outgoing.Span[0] / 360_000, 0.1);
    }

    /// <summary>
    /// The fund pays 900 of a loss of 1000. The insurer then pays 60 twice, which is 20 more than needed.
    /// </summary>
    [Fact]
    public void A_lender_credits_cover_to_depositors_and_keeps_the_excess_in_its_reserve()
    {
        var rules = new LoanRules(Threshold: 0.8, LoanToValue: 0.75, PenaltyPerDebt: 0.05, RateCurve.Flat(0));
        var pool = new LoanPool(
            new() { InitialInsuranceFund = new(900), InitialUtilisation = new(0.7) }, rules, initialDebt: 7000);
        pool.CreateHarness();
        pool.Start(0);
        pool.AllocateLoss(loss: 1000, debtUnitPrice: 1, priceRatio: 1, i: 0);
        var cash = pool.Cash.Span[0];
        foreach (var (shortfall, reserve) in new[] { (40.0, 0.0), (0, 20) })
        {
            pool.InsuranceCover.CoverPaid.Span.Fill(60);
            pool.BeginTick(lent: 10, debtUnitPrice: 1, i: 0);
            pool.PublishCover(debtUnitPrice: 1, priceRatio: 1, i: 0);
            Assert.Equal((shortfall, reserve), (pool.InsuranceCover.Shortfall.Span[0], pool.Reserve.Span[0]));
            Assert.Equal((60, 10), (pool.UsdIn.Span[0], pool.UsdOut.Span[0]));
        }

        Assert.Equal((cash + 100, 1), (pool.Cash.Span[0], pool.IsCovered.Span[0]));
    }
}
