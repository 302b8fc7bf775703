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
        var vault = new Vault(Immediate with { DetectionTime = new(detection), ResponseTime = new(response) },
            new() { Limit = Limiter.TokenBucket, BucketCapacity = new(capacity), BucketRate = new(rate) }, value);
        var harness = new Harness(vault, paths: 2048, seconds: 600).Start().Step();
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
    public void A_governor_limits_the_loss_only_if_the_theft_is_stopped_within_a_day()
    {
        double Stolen(double response, int ticks)
        {
            var vault = new Vault(Immediate with { DetectionTime = new(0), ResponseTime = new(response) },
                new() { Limit = Limiter.Governor, DailyLimit = new(1e7) }, 300e6);
            new Harness(vault, paths: 8, seconds: 600).Start().Step(ticks);
            return vault.Theft.StolenFunds.Stolen.Span[0];
        }

        Assert.Equal(1e7, Stolen(12 * 3600, ticks: 201));
        Assert.Equal(300e6, Stolen(6 * 86_400, ticks: 145));
    }

    [Fact]
    public void An_attacker_steals_if_the_value_justifies_the_cost()
    {
        // If the cost equals the value, half of the opportunities to steal are taken.
        double Drained(double cost, double rationality, int paths)
        {
            var vault = new Vault(
                new() { LaunchRate = new(365), TheftCost = new(cost), Rationality = new(rationality) },
                new() { Limit = Limiter.TokenBucket }, 300e6);
            new Harness(vault, paths, seconds: 86_400).Start().Step();
            return vault.Theft.StolenFunds.IsExploited.Mean();
        }

        AssertShare((1 - Math.Exp(-1)) / 2, Drained(cost: 300e6, rationality: 4, paths: 16_384), 16_384);
        Assert.Equal(0, Drained(cost: 3e9, rationality: 32, paths: 256));
    }

    /// <summary>
    /// A vault whose keys are compromised in the first tick, and stay so until a theft that starts then is stopped.
    /// </summary>
    private sealed class Vault(TheftParameters p, OutflowLimitParameters limits, double value) : Component
    {
        public Theft Theft { get; } = new(p);

        public OutflowLimit Limit { get; } = new(limits);

        public Lane<Usd> Value { get; } = Lane.State<Usd>(value);

        protected override void BeginTick(in Tick tick) => Limit.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            var isOpen = Value[i] >= 0;
            Limit.Refill(i);
            var drains = Theft.Launch(tick, i, tick.Index == 0 ? isOpen : Theft.IsDraining[i], isOpen, Value[i]);
            Value[i] -= Theft.Take(tick, i, drains, Limit, Value[i]);
            Theft.AdvanceDetection(tick, i, drains, !isOpen);
            Limit.Take(i, 0);
        }
    }
}
