using ScenarioGrid.Models.Cryptography;
using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Tests.Kernel;
using static ScenarioGrid.Models.Tests.Kernel.StandardErrors;

namespace ScenarioGrid.Models.Tests.Cryptography;

/// <summary>Rows CR-9 and CR-10 (Amdahl's law), and the laws of the queue.</summary>
public class ProverFleetTests
{
    private const double Minute = 60, Load = 2e6;

    /// <summary>A thousand machines of 4,000 gas a second that nothing slows down: half of what they can do.</summary>
    private static readonly ProverFleet.Parameters Plain = new()
    {
        Provers = new(1000), ProverSpeed = new(4000), ParallelShare = new(1), BreakRate = new(0),
    };

    /// <summary>CR-9: a billion dollars pay for 91.77 bits.</summary>
    [Fact]
    public void A_forgery_costs_as_much_as_its_bits()
    {
        var lost = ProofScheme.Of(ProofSystem.Groth).Bits - 91.7745207222;
        Assert.Equal(1e9, ProofScheme.Of(ProofSystem.Groth).ForgeryUsd(lost)[0], 1.0);
        var fleet = new ProverFleet(Plain);
        new Harness(fleet, 8, Minute).Start().Set(fleet.BitsLost, lost).Step();
        Assert.Equal(1e9, fleet.ForgeryCost.Span[0], 1.0);
    }

    /// <summary>CR-10: 64 machines work as fast as 15.42 where a twentieth of the work cannot be shared.</summary>
    [Fact]
    public void More_machines_help_less_and_less()
    {
        var (fleet, harness) = Run(Plain with { Provers = new(64), ParallelShare = new(0.95) }, 0);
        harness.Set(fleet.Work, 1e9).Step(10).Set(fleet.Work, 0).Step(10);
        var before = fleet.Queue.Span[0];
        harness.Step();
        Assert.Equal(15.421686747 * 4000 * Minute, before - fleet.Queue.Span[0], 1.0);
    }

    /// <summary>Just after a batch is closed the next one is an interval away, and takes load / speed of it.</summary>
    [Theory]
    [InlineData(600)]
    [InlineData(3600)]
    public void What_is_done_now_is_proven_with_its_batch(double interval)
    {
        var (fleet, harness) = Run(Plain with { BatchInterval = new(interval) }, Load);
        var longest = 0.0;
        for (var tick = 0; tick < 300; tick++)
        {
            harness.Step();
            longest = Math.Max(longest, fleet.Latency.Span[0]);
        }

        Assert.Equal(1.5 * interval + 30, longest, 1e-6 * interval);
    }

    [Fact]
    public void Too_few_machines_fall_behind_by_what_they_lack()
    {
        var (fleet, harness) = Run(Plain with { Provers = new(250) }, Load);
        harness.Step(1000);
        Assert.Equal(Load / 2 * 1000 * Minute, fleet.Queue.Span[0], Load * 600);
        Assert.True(fleet.Latency.Span[0] > 900 * Minute);
    }

    [Fact]
    public void A_second_proof_takes_as_much_work_again_and_strikes_back_only_together()
    {
        var one = Plain with { BreakRate = new(2), BreakCorrelation = new(0) };
        var (fleet, harness) = Run(one with { SecondProof = ProofSystem.Stark }, Load);
        harness.Step(11);
        Assert.Equal(2 * Load * 600 - 4e6 * 2 * Minute, fleet.Queue.Span[0], 1.0);
        Assert.Equal(2 * 2 * (1 - Math.Exp(-2.0 / 365)), fleet.Breaks.Span[0], 1e-12);
    }

    [Theory]
    [InlineData(ProofSystem.None, true)]
    [InlineData(ProofSystem.Groth, true)]
    [InlineData(ProofSystem.Plonk, true)]
    [InlineData(ProofSystem.GrothBls, false)]
    [InlineData(ProofSystem.Stark, false)]
    public void A_second_proof_holds_where_it_rests_on_something_else(ProofSystem second, bool isForged)
    {
        var (fleet, harness) = Run(Plain with { SecondProof = second }, Load);
        harness.Set(fleet.BitsLost, 256).Step();
        Assert.Equal(isForged, fleet.ForgeryCost.Span[0] < 1);
    }

    [Fact]
    public void Breaks_come_as_often_as_told_and_last_until_they_are_mended()
    {
        const int Paths = 8192;
        var fleet = new ProverFleet(Plain with { BreakRate = new(50), RepairTime = new(6 * 3600) });
        new Harness(fleet, Paths, 3600).Start().Step(200);
        var open = fleet.ForgeryCost.Span.ToArray().Count(c => c <= 0) / (double)Paths;
        AssertShare(1 - Math.Exp(-50 * 6 / 8760.0), open, Paths);
    }

    /// <summary>CR-9: a batch that costs 20 USD, 5 transactions a second, 1e-5 USD for a second of waiting: batches of
    /// 4,472 are the cheapest, at 0.00894 USD a transaction.</summary>
    [Fact]
    public void The_cheapest_batch_balances_its_proof_against_the_wait()
    {
        const double Rate = 5, Wait = 1e-5;
        double Cost(double size)
        {
            var p = Plain with { BatchInterval = new(size / Rate), ProverCost = new(0) };
            var (fleet, harness) = Run(p, 0, size / Rate);
            var gas = ProofScheme.Of(ProofSystem.Groth).Gas;
            harness.Set(fleet.Gas.NativePrice, 1).Set(fleet.Gas.GasPrice, 20 / (gas * 1e-9)).Step();
            return fleet.ProvingCost.Span[0] / size + Wait * size / Rate / 2;
        }

        Assert.Equal(0.00894427191, Cost(4472.135955), 1e-11);
        Assert.Equal(4500, new double[] { 3500, 4000, 4500, 5000, 5500 }.MinBy(Cost));
    }

    private static (ProverFleet Fleet, Harness Harness) Run(
        ProverFleet.Parameters p, double load, double seconds = Minute)
    {
        var fleet = new ProverFleet(p);
        return (fleet, new Harness(fleet, 8, seconds).Start().Set(fleet.Work, load * seconds));
    }
}
