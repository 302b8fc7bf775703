using ScenarioGrid.Models.Bridges;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Bridges;

public class CustodianTests
{
    private const double Day = 86_400;

    /// <summary>Ventures a fifth of a billion, and never more; nobody talks.</summary>
    private static readonly Custodian.Parameters Still = new()
    {
        Owed = new(1e9), Ventured = new(0.2), Chase = new(0), LeakRate = new(0), ProofInterval = new(10 * Day),
    };

    [Fact]
    public void A_hole_is_hidden_until_a_proof_that_somebody_checks()
    {
        var (custodian, harness) = Run(Still with { Checkers = new(1) });
        harness.Set(custodian.MarketPrice, 50).Step(9);
        Assert.Equal((100e6, 0, 1), (Of(custodian.Missing), Of(custodian.Lost), Of(custodian.KnownBacking)));
        Assert.Equal(0.9, Of(custodian.Backing));
        harness.Step();
        Assert.Equal((100e6, 100e6, 0.9), (Of(custodian.Missing), Of(custodian.Lost), Of(custodian.KnownBacking)));

        // All is sold: a better price comes too late.
        harness.Set(custodian.MarketPrice, 100).Step();
        Assert.Equal(100e6, Of(custodian.Lost), 1e-6);
    }

    [Fact]
    public void A_price_that_comes_back_in_time_fills_the_hole()
    {
        var (custodian, harness) = Run(Still with { Checkers = new(1) });
        harness.Set(custodian.MarketPrice, 50).Step(5).Set(custodian.MarketPrice, 100).Step(20);
        Assert.Equal((0, 0), (Of(custodian.Missing), Of(custodian.IsFound)));
    }

    [Fact]
    public void Who_chases_his_losses_loses_more_the_later_he_is_found()
    {
        double Lost(double days)
        {
            var p = Still with { Checkers = new(1), Chase = new(12), ProofInterval = new(days * Day) };
            var (custodian, harness) = Run(p);
            harness.Step(120, tick => harness.Set(custodian.MarketPrice, 100 * Math.Exp(-0.02 * tick)));
            return Of(custodian.Lost);
        }

        Assert.True(Lost(7) < Lost(30) && Lost(30) < Lost(90), $"{Lost(7)} {Lost(30)} {Lost(90)}");
    }

    [Fact]
    public void Leaks_find_it_too()
    {
        const int Paths = 20_000;
        var custodian = new Custodian(Still with { Checkers = new(0), LeakRate = new(365) });
        new Harness(custodian, Paths, Day).Set(custodian.MarketPrice, 100).Start().Set(custodian.MarketPrice, 50)
            .Step();
        var share = custodian.IsFound.Span.ToArray().Average();
        Assert.Equal(1 - Math.Exp(-1), share, 4 * Math.Sqrt(0.25 / Paths));
    }

    [Fact]
    public void Proofs_cost_what_they_are_many()
    {
        var (custodian, harness) = Run(Still with { ProofInterval = new(Day / 2), ProofCost = new(1000) });
        harness.Step();
        Assert.Equal(2000, Of(custodian.RunningCost));
    }

    private static double Of(Lane lane) => lane.Span[0];

    private static (Custodian Custodian, Harness Harness) Run(Custodian.Parameters p)
    {
        var custodian = new Custodian(p);
        return (custodian, new Harness(custodian, seconds: Day).Set(custodian.MarketPrice, 100).Start());
    }
}
