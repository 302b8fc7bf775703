using ScenarioGrid.Models.Cryptography;
using ScenarioGrid.Models.Formulas.Security;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Cryptography;

/// <summary>Tests of the proving speed, the queue and the cost of forgery.</summary>
public class ProverFleetTests
{
    private const double Minute = 60;
    private const double Load = 2e6;

    /// <summary>
    /// A thousand fully parallel machines of 4,000 gas a second each. The test load is half of their capacity.
    /// </summary>
    private static readonly ProverFleet.Parameters Ideal = new()
    {
        Provers = new(1000), ProverSpeed = new(4000), ParallelShare = new(1), BreakRate = new(0),
    };

    /// <summary>A billion dollars is enough to break 91.77 bits of security.</summary>
    [Fact]
    public void The_forgery_cost_follows_the_bits_of_security()
    {
        var bitsLost = ProofScheme.From(ProofSystem.Groth).Bits - 91.7745207222;
        Assert.Equal(1e9, ProofScheme.From(ProofSystem.Groth).ForgeryUsd(bitsLost)[0], 1.0);
        var fleet = new ProverFleet(Ideal);
        new Harness(fleet, paths: 8, Minute).Start().Set(fleet.BitsLost, bitsLost).Step();
        Assert.Equal(1e9, fleet.ForgeryCost.Span[0], 1.0);
    }

    /// <summary>64 machines give a speed-up of 15.42 if a twentieth of the work is serial.</summary>
    [Fact]
    public void The_speed_up_follows_Amdahls_law()
    {
        var (fleet, harness) = Run(Ideal with { Provers = new(64), ParallelShare = new(0.95) }, load: 0);
        harness.Set(fleet.Work, 1e9).Step(10).Set(fleet.Work, 0).Step(10);
        var before = fleet.Queue.Span[0];
        harness.Step();
        Assert.Equal(15.421686747 * 4000 * Minute, before - fleet.Queue.Span[0], 1.0);
    }

    /// <summary>
    /// Just after a batch closes, the next one closes an interval later and takes load / speed of an interval to prove.
    /// </summary>
    [Theory]
    [InlineData(600)]
    [InlineData(3600)]
    public void A_transaction_is_proven_together_with_its_batch(double interval)
    {
        var (fleet, harness) = Run(Ideal with { BatchInterval = new(interval) }, Load);
        var longest = 0.0;
        for (var tick = 0; tick < 300; tick++)
        {
            harness.Step();
            longest = Math.Max(longest, fleet.Latency.Span[0]);
        }

        Assert.Equal(1.5 * interval + 30, longest, 1e-6 * interval);
    }

    [Theory]
    [InlineData(250, 7200)]
    [InlineData(1000, 7200)]
    [InlineData(1000, 900)]
    public void The_queue_and_the_latency_do_not_depend_on_the_tick(int provers, double seconds)
    {
        ProverFleet After(double tick)
        {
            var fleet = new ProverFleet(Ideal with { Provers = new(provers), BatchInterval = new(700) });
            new Harness(fleet, seconds: tick).Start().Set(fleet.Work, Load * tick).Step((int)(14_400 / tick));
            return fleet;
        }

        Assert.Equal(After(10).Queue.Span[0], After(seconds).Queue.Span[0], 1.0);
        Assert.Equal(After(10).Latency.Span[0], After(seconds).Latency.Span[0], 1e-6);
    }

    [Fact]
    public void The_queue_grows_by_the_capacity_shortfall()
    {
        var (fleet, harness) = Run(Ideal with { Provers = new(250) }, Load);
        harness.Step(1000);
        Assert.Equal(Load / 2 * 1000 * Minute, fleet.Queue.Span[0], Load * 600);
        Assert.True(fleet.Latency.Span[0] > 900 * Minute);
    }

    [Fact]
    public void A_second_proof_doubles_the_work_and_only_joint_breaks_count()
    {
        var singleProof = Ideal with { BreakRate = new(2), BreakCorrelation = new(0) };
        var (fleet, harness) = Run(singleProof with { SecondProof = ProofSystem.Stark }, Load);
        harness.Step(11);
        Assert.Equal(2 * Load * 600 - 4e6 * Minute, fleet.Queue.Span[0], 1.0);
        Assert.Equal(2 * 2 * (1 - Math.Exp(-2.0 / 365)), fleet.Breaks.Span[0], 1e-12);
    }

    [Theory]
    [InlineData(ProofSystem.None, true)]
    [InlineData(ProofSystem.Groth, true)]
    [InlineData(ProofSystem.Plonk, true)]
    [InlineData(ProofSystem.GrothBls, false)]
    [InlineData(ProofSystem.Stark, false)]
    public void A_second_proof_stays_secure_if_it_relies_on_a_different_assumption(ProofSystem second, bool isForged)
    {
        var (fleet, harness) = Run(Ideal with { SecondProof = second }, Load);
        harness.Set(fleet.BitsLost, 256).Step();
        Assert.Equal(isForged, fleet.ForgeryCost.Span[0] < 1);
    }

    [Fact]
    public void Breaks_occur_at_their_rate_and_last_for_the_repair_time()
    {
        const int Paths = 8192;
        var fleet = new ProverFleet(Ideal with { BreakRate = new(50), RepairTime = new(6 * 3600) });
        new Harness(fleet, Paths, seconds: 3600).Start().Step(200);
        var brokenShare = fleet.ForgeryCost.Span.ToArray().Count(c => c <= 0) / (double)Paths;
        AssertShare(1 - Math.Exp(-50 * 6 / 8760.0), brokenShare, Paths);
    }

    /// <summary>
    /// A batch costs 20 USD, there are 5 transactions a second, and waiting costs 1e-5 USD a second. The cheapest batch
    /// size is 4,472, at 0.00894 USD per transaction.
    /// </summary>
    [Fact]
    public void The_cheapest_batch_size_balances_proof_cost_against_waiting_cost()
    {
        const double Rate = 5;
        const double WaitingCost = 1e-5;
        double Cost(double size)
        {
            var p = Ideal with { BatchInterval = new(size / Rate), ProverCost = new(0) };
            var (fleet, harness) = Run(p, load: 0, size / Rate);
            var gas = ProofScheme.From(ProofSystem.Groth).Gas;
            harness.Set(fleet.Gas.NativePrice, 1).Set(fleet.Gas.GasPrice, 20 / (gas * 1e-9)).Step();
            return fleet.ProvingCost.Span[0] / size + WaitingCost * size / Rate / 2;
        }

        Assert.Equal(0.00894427191, Cost(4472.135955), 1e-11);
        Assert.Equal(4500, new double[] { 3500, 4000, 4500, 5000, 5500 }.MinBy(Cost));
    }

    private static (ProverFleet Fleet, Harness Harness) Run(
        ProverFleet.Parameters p, double load, double seconds = Minute)
    {
        var fleet = new ProverFleet(p);
        return (fleet, new Harness(fleet, paths: 8, seconds).Start().Set(fleet.Work, load * seconds));
    }
}
