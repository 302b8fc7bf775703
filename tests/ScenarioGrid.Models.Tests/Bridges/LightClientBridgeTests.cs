using ScenarioGrid.Models.Bridges;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Bridges;

public class LightClientBridgeTests
{
    private const double Hour = 3600;

    private static readonly LightClientBridge.Parameters Quiet = new()
    {
        Escrow = new()
        {
            Inflow = new(0), Outflow = new(0), PauseTime = new(Hour), Limits = new() { Limit = Limiter.None },
            Bugs = new() { BugRate = new(0) },
        },
    };

    [Fact]
    public void Corrupt_validators_of_the_other_chain_take_everything_once()
    {
        var (bridge, harness) = Run(Quiet);
        harness.Step(5);
        Assert.Equal(0, bridge.Theft.StolenFunds.Stolen.Span[0]);
        harness.Set(bridge.IsCorrupted, 1).Step(5);
        Assert.Equal((300e6, 0), (bridge.Theft.StolenFunds.Stolen.Span[0], bridge.Escrow.Backing.Span[0]));
    }

    [Fact]
    public void Corrupt_validators_cannot_steal_while_the_bridge_is_paused()
    {
        var (bridge, harness) = Run(Quiet);
        harness.Set(bridge.Escrow.Halted, 1).Set(bridge.IsCorrupted, 1).Step(5);
        Assert.Equal(0, bridge.Theft.StolenFunds.Stolen.Span[0]);
        harness.Set(bridge.Escrow.Halted, 0).Step();
        Assert.Equal(300e6, bridge.Theft.StolenFunds.Stolen.Span[0]);
    }

    [Fact]
    public void The_expected_loss_follows_the_corruption_rate()
    {
        var (bridge, harness) = Run(Quiet);
        harness.Set(bridge.CorruptionRate, 0.01).Step();
        Assert.Equal(-300e6 * double.ExpM1(-0.01 / 8760),
            bridge.ForgedProofs.RollupTrustAssumptions.ExpectedLoss.Span[0], tolerance: 1e-6);
    }

    [Fact]
    public void Headers_cost_gas_unless_a_prover_checks_them()
    {
        var (bridge, harness) = Run(Quiet);
        harness.Set(bridge.Gas.GasPrice, 10).Set(bridge.Gas.NativePrice, 2000).Step();

        // An hour has three headers of 600,000 gas each, at 10 gwei and 2000 USD per token.
        Assert.Equal(3 * 600_000 * 10e-9 * 2000, bridge.Escrow.RunningCost.Span[0], tolerance: 1e-9);
        harness.Set(bridge.ForgedProofs.RollupTrustAssumptions.ProvingTime, 600)
            .Set(bridge.ForgedProofs.RollupTrustAssumptions.ForgeryCost, 1e20)
            .Set(bridge.ForgedProofs.RollupTrustAssumptions.ProvingCost, 14)
            .Set(bridge.ForgedProofs.RollupTrustAssumptions.ProverLoad, 6 * 600_000)
            .Step(2);

        // The bridge submits half of the prover's load, so it pays half of the proving cost.
        Assert.Equal(7, bridge.Escrow.RunningCost.Span[0]);
        Assert.Equal(3 * 600_000, bridge.ForgedProofs.RollupTrustAssumptions.Work.Span[0], tolerance: 1e-6);
    }

    [Fact]
    public void A_broken_proof_system_or_a_hostile_upgrade_drains_the_bridge()
    {
        var (broken, harness) = Run(
            Quiet with { Forgeries = Quiet.Forgeries with { FraudulentBlockRate = new(100_000) } });
        harness.Set(broken.ForgedProofs.RollupTrustAssumptions.ProvingTime, 600).Step(2);
        Assert.Equal(300e6, broken.Theft.StolenFunds.Stolen.Span[0]);

        var (captured, capturedHarness) = Run(Quiet);
        capturedHarness.Set(captured.Theft.UpgradeOwner.Captures, 1).Step();
        Assert.Equal(300e6, captured.Theft.StolenFunds.Stolen.Span[0]);
    }

    [Fact]
    public void A_forgery_takes_its_share_and_corrupt_validators_take_all()
    {
        var (bridge, harness) =
            Run(Quiet with
            {
                Forgeries = Quiet.Forgeries with { FraudulentBlockRate = new(100_000), ClaimShare = new(0.01) },
            });
        harness.Set(bridge.ForgedProofs.RollupTrustAssumptions.ProvingTime, 600).Step(2);
        Assert.Equal(3e6, bridge.Theft.StolenFunds.Stolen.Span[0]);
        harness.Set(bridge.IsCorrupted, 1).Step(5);
        Assert.Equal(300e6, bridge.Theft.StolenFunds.Stolen.Span[0]);
    }

    private static (LightClientBridge Bridge, Harness Harness) Run(LightClientBridge.Parameters p)
    {
        var bridge = new LightClientBridge(p);
        return (bridge, new Harness(bridge, seconds: Hour).Start());
    }
}
