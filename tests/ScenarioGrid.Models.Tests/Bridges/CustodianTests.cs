using ScenarioGrid.Models.Bridges;

namespace ScenarioGrid.Models.Tests.Bridges;

public class CustodianTests
{
    private const double Day = 86_400;

    /// <summary>A custodian that misappropriates a fifth of 1bn USD, with no loss chasing and no leaks.</summary>
    private static readonly Custodian.Parameters Baseline = new()
    {
        Liabilities = new(1e9),
        MisappropriatedShare = new(0.2),
        LossChasingRate = new(0),
        LeakRate = new(0),
        ProofInterval = new(10 * Day),
    };

    [Fact]
    public void A_shortfall_stays_hidden_until_a_proof_is_verified()
    {
        var (custodian, harness) = Run(Baseline with { VerifyingShare = new(1) });
        harness.Set(custodian.MarketPrice, 50).Step(9);
        Assert.Equal((100e6, 0), (Value(custodian.ReserveShortfall), Value(custodian.Lost)));
        Assert.Equal(1, Value(custodian.KnownBacking));
        Assert.Equal(0.9, Value(custodian.Backing));
        harness.Step();
        Assert.Equal((100e6, 100e6), (Value(custodian.ReserveShortfall), Value(custodian.Lost)));
        Assert.Equal(0.9, Value(custodian.KnownBacking));

        // The position has been sold, so a price recovery no longer helps.
        harness.Set(custodian.MarketPrice, 100).Step();
        Assert.Equal(100e6, Value(custodian.Lost), 1e-6);
    }

    [Fact]
    public void A_price_recovery_before_the_next_proof_closes_the_shortfall()
    {
        var (custodian, harness) = Run(Baseline with { VerifyingShare = new(1) });
        harness.Set(custodian.MarketPrice, 50).Step(5).Set(custodian.MarketPrice, 100).Step(20);
        Assert.Equal((0, 0), (Value(custodian.ReserveShortfall), Value(custodian.IsDetected)));
    }

    [Fact]
    public void Loss_chasing_increases_the_loss_when_proofs_are_less_frequent()
    {
        double Lost(double days)
        {
            var p = Baseline with
            {
                VerifyingShare = new(1),
                LossChasingRate = new(12),
                ProofInterval = new(days * Day),
            };
            var (custodian, harness) = Run(p);
            harness.Step(120, tick => harness.Set(custodian.MarketPrice, 100 * Math.Exp(-0.02 * tick)));
            return Value(custodian.Lost);
        }

        Assert.True(Lost(7) < Lost(30) && Lost(30) < Lost(90), $"{Lost(7)} {Lost(30)} {Lost(90)}");
    }

    [Fact]
    public void Leaks_reveal_a_shortfall_without_a_proof()
    {
        const int Paths = 20_000;
        var custodian = new Custodian(Baseline with { VerifyingShare = new(0), LeakRate = new(365) });
        new Harness(custodian, Paths, Day).Set(custodian.MarketPrice, 100).Start().Set(custodian.MarketPrice, 50)
            .Step();
        var share = custodian.IsDetected.Span.ToArray().Average();
        Assert.Equal(1 - Math.Exp(-1), share, 4 * Math.Sqrt(0.25 / Paths));
    }

    [Fact]
    public void The_running_cost_is_proportional_to_the_number_of_proofs()
    {
        var (custodian, harness) = Run(Baseline with { ProofInterval = new(Day / 2), ProofCost = new(1000) });
        harness.Step();
        Assert.Equal(2000, Value(custodian.RunningCost));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (Custodian Custodian, Harness Harness) Run(Custodian.Parameters p)
    {
        var custodian = new Custodian(p);
        return (custodian, new Harness(custodian, seconds: Day).Set(custodian.MarketPrice, 100).Start());
    }
}
