using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Bridges;

namespace ScenarioGrid.Models.Tests.Attacks;

public class BridgeKeyCompromiseTests
{
    private const double Day = 86_400;

    private static readonly AttackerParameters Irrational = new() { Rational = false };

    [Fact]
    public void The_added_breach_rate_applies_from_the_onset_until_the_budget_is_spent()
    {
        var p = new BridgeKeyCompromise.Parameters
        {
            AddedBreachRate = new(8), For = new(10 * Day), Spending = new(1000 / Day), Budget = new(3500),
            Attacker = Irrational,
        };
        var attack = new BridgeKeyCompromise(p) { Onset = 2 * Day };
        var harness = new Harness(attack, paths: 8, Day);
        var hazards = new List<double>();
        harness.Step(8, _ => hazards.Add(attack.Hazard.Span[0]));
        Assert.Equal([0, 0, 0, 8, 8, 8, 4, 0], hazards);
        Assert.Equal(3500, attack.Cost.Span[0], 1e-9);
        Assert.Equal(-3500, attack.Profit.Span[0], 1e-9);
        Assert.Equal(0, attack.Success.Span[0]);
    }

    [Fact]
    public void Only_thefts_after_the_onset_count_as_profit_and_success_ends_the_attack()
    {
        var p = new BridgeKeyCompromise.Parameters
        {
            Spending = new(1000 / Day), For = new(100 * Day), Attacker = Irrational,
        };
        var attack = new BridgeKeyCompromise(p) { Onset = 2 * Day };
        var harness = new Harness(attack, paths: 8, Day);
        harness.Set(attack.TargetStolen, 50).Step(4).Set(attack.TargetStolen, 9050).Step(3);
        Assert.Equal(2000, attack.Cost.Span[0], 1e-9);
        Assert.Equal(7000, attack.Profit.Span[0], 1e-9);
        Assert.Equal(1, attack.Success.Span[0]);
        Assert.Equal(0, attack.Hazard.Span[0]);
    }

    [Fact]
    public void The_attack_stops_when_its_duration_ends()
    {
        var attack = new BridgeKeyCompromise(
            new() { For = new(3 * Day), Spending = new(0), Attacker = Irrational });
        var harness = new Harness(attack, paths: 8, Day).Step(3);
        Assert.Equal(5, attack.Hazard.Span[0]);
        harness.Step();
        Assert.Equal(0, attack.Hazard.Span[0]);
        Assert.Equal(0, attack.Cost.Span[0]);
    }

    /// <summary>
    /// One of ten keys is compromised at a rate of 100 a year, and payments stop at the theft. At 1,000 USD a day, the
    /// attack therefore breaks even at a prize of 3,650 USD, whatever its duration.
    /// </summary>
    [Theory]
    [InlineData(3600, 0)]
    [InlineData(3700, 1)]
    [InlineData(1e6, 1)]
    public void A_rational_attacker_starts_only_if_the_expected_gain_exceeds_the_cost(double prize, double attempted)
    {
        var attack = new BridgeKeyCompromise(new()
        {
            AddedBreachRate = new(10), For = new(10 * Day), Spending = new(1000 / Day), Budget = new(1e9),
        });
        var harness = new Harness(attack, paths: 8, Day)
            .Set(attack.TargetIntactOrganisations, 10)
            .Set(attack.TargetBreachesNeeded, 1);
        harness.Set(attack.TargetPrize, prize).Step(20);

        Assert.Equal(attempted, attack.Attempted.Span[0]);
        Assert.Equal(10_000 * attempted, attack.Cost.Span[0], 1e-6);
    }

    /// <summary>With a prize of 1,825 USD, the expected loss after t years is 1,825 (1 - exp(-100 t)) USD.</summary>
    [Theory]
    [InlineData(500)]
    [InlineData(1500)]
    public void A_griefer_attacks_until_the_expected_loss_reaches_the_maximum(double maxLoss)
    {
        var attack = new BridgeKeyCompromise(new()
        {
            AddedBreachRate = new(10), For = new(10 * Day), Spending = new(1000 / Day),
            Attacker = new() { MaxLoss = new(maxLoss) },
        });
        Prepare(attack, prize: 1825).Step(20);
        var days = -Math.Log(1 - maxLoss / 1825) * 3.65;
        Assert.Equal(1000 * days, attack.Cost.Span[0], tolerance: 10 * days);
    }

    [Theory]
    [InlineData(true, 9000)]
    [InlineData(false, 2000)]
    public void After_a_theft_the_attacker_continues_with_the_stolen_money(bool repeats, double cost)
    {
        var attack = new BridgeKeyCompromise(new()
        {
            AddedBreachRate = new(10), For = new(10 * Day), Spending = new(1000 / Day), Budget = new(2000),
            Repeat = repeats,
        });
        Prepare(attack, prize: 1e6).Step(2).Set(attack.TargetStolen, 1e6).Step(20);
        Assert.Equal(cost, attack.Cost.Span[0], 1e-6);
        Assert.Equal(2000, attack.Capital.Span[0], 1e-6);
        Assert.Equal(1e6, attack.VictimLoss.Span[0]);
    }

    [Fact]
    public void A_theft_is_not_attributed_to_an_attacker_who_was_deterred()
    {
        var attack = new BridgeKeyCompromise(new());
        Prepare(attack, prize: 1).Step(2).Set(attack.TargetStolen, 1e6).Step();
        Assert.Equal((0, 0), (attack.Success.Span[0], attack.Profit.Span[0]));
    }

    [Fact]
    public void The_success_rate_equals_the_probability_of_compromising_a_quorum()
    {
        // Each of five keys is compromised with probability 1 - exp(-breach rate * duration). Three allow a theft.
        const int Paths = 8192;
        const int Days = 10;
        var bridge = new MultisigBridge(new()
        {
            Keys = new()
            {
                Signers = new(5),
                Threshold = new(3),
                KeyCompromise = new(0),
                KeyRotation = new(0),
                CommonCause = new(0),
            },
            Theft = new() { LaunchRate = new(1e9), TheftCost = new(0) },
            Escrow = new() { Inflow = new(0), Outflow = new(0) },
        });
        var attack = new BridgeKeyCompromise(
            new() { AddedBreachRate = new(15), For = new(Days * Day), Budget = new(1e9), Attacker = Irrational });
        var bridgeHarness = new Harness(bridge, Paths, Day)
            .Set(bridge.Escrow.ChainIsUp, 1).Set(bridge.Escrow.Price, 1).Start();
        var attackHarness = new Harness(attack, Paths, Day);
        for (var day = 0; day <= Days + 1; day++)
        {
            bridgeHarness.Step();
            bridge.Theft.StolenFunds.Stolen.Span.CopyTo(attack.TargetStolen.Span);
            attackHarness.Step();
            attack.Hazard.Span.CopyTo(bridge.KeyHolders.CompromiseRate.Span);
        }

        var expected = Quorum.Theft(5, 3, 1 - Math.Exp(-15.0 * Days / 365));
        var actual = attack.Success.Span.ToArray().Average();
        var error = Math.Sqrt(expected * (1 - expected) / Paths);
        Assert.True(Math.Abs(actual - expected) <= 4 * error, $"{actual}, not {expected} within 4 x {error}");
        Assert.Equal(bridge.Theft.StolenFunds.Stolen.Span[0] - attack.Cost.Span[0], attack.Profit.Span[0], 1e-6);
    }

    private static Harness Prepare(BridgeKeyCompromise attack, double prize) => new Harness(attack, paths: 8, Day)
        .Set(attack.TargetIntactOrganisations, 10)
        .Set(attack.TargetBreachesNeeded, 1)
        .Set(attack.TargetPrize, prize);
}
