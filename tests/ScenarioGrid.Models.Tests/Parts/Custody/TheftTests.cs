using ScenarioGrid.Models.Governance;
using ScenarioGrid.Models.Parts.Custody;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

public class TheftTests
{
    /// <summary>An attacker who acts immediately.</summary>
    private static readonly TheftParameters Immediate = new() { LaunchRate = new(1e9), TheftCost = new(0) };

    // In the last row, the vault is so small that its value limits the loss.
    [Trait("Length", "Long")]
    [Theory]
    [InlineData(1e8, 5e6, 1e7 / 86_400, 1800, 600, 5_277_777.77778)]
    [InlineData(1e8, 1e6, 50, 3600, 300, 1_195_000.0)]
    [InlineData(1.3e6, 1e6, 50, 3600, 300, 1_158_047.8616356163)]
    public void A_rate_limit_caps_the_theft_until_it_is_stopped(
        double value, double capacity, double rate, double detection, double response, double expected)
    {
        var vault = CreateVault(Immediate with { DetectionTime = new(detection), ResponseTime = new(response) },
            new() { Limit = Limiter.TokenBucket, BucketCapacity = new(capacity), BucketRate = new(rate) }, value);
        var harness = StartWithLostKey(vault, paths: 2048, seconds: 600).Step();
        while (vault.Theft.IsDraining.Span.ContainsAnyExcept(0.0))
        {
            harness.Step();
        }

        var closedForm = RateLimitedLoss.Mean(value, capacity, rate, detection, response);
        Assert.Equal(expected, closedForm, 1e-6 * expected);
        var stolen = vault.Theft.StolenFunds.Stolen.Span.ToArray();
        var deviation = Math.Sqrt(stolen.Sum(s => (s - stolen.Average()) * (s - stolen.Average())) / stolen.Length);
        AssertMean(closedForm, stolen.Average(), deviation, stolen.Length);
        Assert.All(stolen, s => Assert.True(s <= value));
        Assert.Equal(1, vault.Theft.StolenFunds.IsExploited.Mean());
    }

    [Fact]
    public void An_attacker_steals_if_the_value_justifies_the_cost()
    {
        // If the cost equals the value, half of the opportunities to steal are taken.
        double Drained(double cost, double rationality, int paths)
        {
            var vault = CreateVault(
                new() { LaunchRate = new(365), TheftCost = new(cost), Rationality = new(rationality) },
                new() { Limit = Limiter.TokenBucket }, 300e6);
            StartWithLostKey(vault, paths, seconds: 86_400).Step();
            return vault.Theft.StolenFunds.IsExploited.Mean();
        }

        AssertShare((1 - Math.Exp(-1)) / 2, Drained(cost: 300e6, rationality: 4, paths: 16_384), 16_384);
        Assert.Equal(0, Drained(cost: 3e9, rationality: 32, paths: 256));
    }

    private static CouncilTreasury CreateVault(TheftParameters theft, OutflowLimitParameters limits, double value)
    {
        KeyParameters oneKey = new() { Signers = new(1), Threshold = new(1) };
        var keys = oneKey with { KeyCompromise = new(0), KeyRotation = new(0), CommonCause = new(0) };
        OwnerParameters owner = new() { Immutable = true };
        return new(new()
        {
            Keys = keys, Theft = theft, Limits = limits, Owner = owner, Value = new(value), Spending = new(0),
        });
    }

    /// <summary>Starts a vault whose key was lost at random, so that the thief chooses when to act.</summary>
    private static Harness StartWithLostKey(CouncilTreasury vault, int paths, double seconds) =>
        new Harness(vault, paths, seconds).Start()
            .Set(vault.KeyHolders.Keys, 1).Set(vault.KeyHolders.KeysCompromised, 1);
}
