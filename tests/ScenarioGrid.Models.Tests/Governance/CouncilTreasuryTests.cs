using ScenarioGrid.Models.Governance;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Governance;

public class CouncilTreasuryTests
{
    private const double Hour = 3600;

    private static readonly CouncilTreasury.Parameters Calm = new()
    {
        Keys = new() { Signers = new(7), Threshold = new(4), KeyCompromise = new(0), CommonCause = new(0) },
        Attendance = new() { Availability = new(1), SigningTime = new(0) },
        Value = new(1e6),
        Spending = new(1),
    };

    [Fact]
    public void Bills_are_paid_and_the_runway_is_the_funds_divided_by_the_spending()
    {
        var (treasury, _) = Run(Calm, hours: 100);
        Assert.Equal(1e6 - 100 * Hour, treasury.Funds.Span[0], 1e-6);
        Assert.Equal(treasury.Funds.Span[0], treasury.Runway.Span[0], 1e-6);
        Assert.Equal(0, treasury.Unpaid.Span[0]);
    }

    /// <summary>
    /// The fourth of seven signatures arrives after 1/7 + 1/6 + 1/5 + 1/4 times the mean signing time.
    /// </summary>
    [Fact]
    public void Bills_wait_for_the_signatures()
    {
        var (treasury, _) = Run(
            Calm with { Attendance = new() { Availability = new(1), SigningTime = new(Hour) } }, hours: 9);
        Assert.Equal((1 / 7.0 + 1 / 6.0 + 1 / 5.0 + 1 / 4.0) * Hour, treasury.Unpaid.Span[0], 1e-6);
    }

    [Fact]
    public void Bills_wait_while_too_few_signers_are_online()
    {
        var (treasury, _) = Run(Calm with { Attendance = new() { Availability = new(0.01) } }, hours: 24);
        Assert.Equal(24 * Hour, treasury.Unpaid.Span[0], 1e-6);
    }

    [Fact]
    public void An_attacker_with_enough_keys_steals_up_to_the_rate_limit()
    {
        var p = Calm with
        {
            Keys = Calm.Keys with { CommonCause = new(1000) },
            Theft = new()
            {
                LaunchRate = new(1e9),
                TheftCost = new(0),
                DetectionTime = new(Hour),
                ResponseTime = new(0),
            },
            Limits = new() { Limit = Limiter.TokenBucket, BucketCapacity = new(1e5), BucketRate = new(0) },
            Owner = new() { Immutable = true },
            Spending = new(0),
        };
        var (treasury, _) = Run(p, hours: 12);
        Assert.All(treasury.Theft.StolenFunds.Stolen.Span.ToArray(), stolen => Assert.InRange(stolen, 0, 1e5));
        Assert.Contains(1e5, treasury.Theft.StolenFunds.Stolen.Span.ToArray());
    }

    [Fact]
    public void A_treasury_in_its_own_token_falls_with_it()
    {
        var (treasury, harness) = Run(Calm with { Spending = new(0) }, hours: 1);
        harness.Set(treasury.Price, 0.4).Step();
        Assert.Equal(4e5, treasury.Funds.Span[0], 1e-6);
    }

    private static (CouncilTreasury Treasury, Harness Harness) Run(CouncilTreasury.Parameters p, int hours)
    {
        var treasury = new CouncilTreasury(p);
        return (treasury, new Harness(treasury, paths: 64, Hour).Set(treasury.Price, 1).Start().Step(hours));
    }
}
