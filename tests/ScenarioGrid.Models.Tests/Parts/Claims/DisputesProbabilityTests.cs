using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

/// <summary>Compares the dispute formulas with closed forms evaluated to 40 digits (Python's mpmath).</summary>
public class DisputesProbabilityTests
{
    /// <summary>
    /// Watchers that are always online and detect fraud immediately, and a dispute game without errors.
    /// </summary>
    private static readonly DisputesParameters Perfect = new()
    {
        WatcherPresence = new(1), CommonCause = new(0), DetectionTime = new(0), DisputeErrorProbability = new(0),
    };

    [Theory]
    [InlineData(0.05, 0.559873331348)]
    [InlineData(0.2, 0.971852502329)]
    [InlineData(0.1, 0.814697981115)]
    [InlineData(0.35, 0.998984654832)]
    public void One_honest_includer_of_sixteen_is_enough(double honest, double expected) =>
        AssertClose(expected, ChallengeCensorship.InclusionListProbability(honest));

    [Theory]
    [InlineData(3, 0.9, 0.01, 0.98901)]
    [InlineData(5, 0.95, 0.001, 0.998999687812)]
    public void Common_cause_outages_limit_the_watchers(
        int watchers, double presence, double common, double expected) =>
        AssertClose(expected, 1 - FraudProbability(Perfect with
        {
            Watchers = new(watchers), WatcherPresence = new(presence), CommonCause = new(common),
        }));

    [Fact]
    public void The_bribe_ratio_solves_the_bidding_game()
    {
        // The table holds the attacker's winning budget divided by the defender's, with t blocks left and k moves
        // needed. ChallengeCensorship states the recurrence.
        const int Size = 50;
        var value = new double[Size + 1, Size + 1];
        for (var k = 1; k <= Size; k++)
        {
            for (var t = 1; t <= Size; t++)
            {
                value[t, k] = k == 1 ? t : value[t, k - 1] * (1 + value[t - 1, k]) / (1 + value[t, k - 1]);
                AssertClose(value[t, k], ChallengeCensorship.BribeRatio(t, k)[0]);
            }
        }

        AssertClose(5, ChallengeCensorship.BribeRatio(5, 1)[0]);
        AssertClose(3, ChallengeCensorship.BribeRatio(6, 2)[0]);
        AssertClose(10 / 3.0, ChallengeCensorship.BribeRatio(10, 3)[0]);
        AssertClose(1, ChallengeCensorship.BribeRatio(50, 50)[0]);
        AssertClose(7000, 10 * ChallengeCensorship.BribeRatio(50_400, 72)[0]);
    }

    [Fact]
    public void The_miss_probability_falls_exponentially_with_watchers_detection_rate_and_window() =>
        AssertClose(0.049787068367863944,
            FraudProbability(Perfect with { Watchers = new(5), DetectionTime = new(10), Window = new(6) }));

    [Fact]
    public void Locking_a_bond_for_a_week_costs_one_week_of_interest()
    {
        AssertClose(958.904109589, DelayCost(bond: 1e6, rate: 0.05, 7 * 86_400));
        AssertClose(5_192_307.69231, DelayCost(bond: 5.4e9, rate: 0.05, Tick.SecondsPerYear / 52));
    }

    [Theory]
    [InlineData(3, 0.9, 2.5)]
    [InlineData(5, 0.5, 3)]
    [InlineData(20, 0.1, 10)]
    [InlineData(5, 1, 1)]
    public void The_fraud_probability_is_the_mean_over_the_number_of_online_watchers(
        int watchers, double presence, double window)
    {
        var missed = 0.0;
        var combinations = 1.0;
        for (var online = 0; online <= watchers; online++)
        {
            var weight = combinations * Math.Pow(presence, online) * Math.Pow(1 - presence, watchers - online);
            missed += weight * Math.Exp(-online * window);
            combinations *= (watchers - online) / (online + 1.0);
        }

        AssertClose(1 - 0.99 * (1 - missed) * 0.999, FraudProbability(new()
        {
            Watchers = new(watchers), WatcherPresence = new(presence), CommonCause = new(0.01), DetectionTime = new(1),
            Window = new(window), DisputeErrorProbability = new(0.001),
        }));
    }

    /// <summary>
    /// Returns the capital cost of locking a bond for a window, inferred from the share of attackers who act on a
    /// certain gain.
    /// </summary>
    internal static double DelayCost(double bond, double rate, double window)
    {
        var unwatched = Perfect with
        {
            Watchers = new(0), Bond = new(bond), Window = new(window), Rationality = new(1),
        };
        var gain = bond * rate * window / 1e7;
        return gain * (1 / new Disputes(unwatched, rate).AttackerShare(gain, 0)[0] - 1);
    }

    private static double FraudProbability(DisputesParameters p) => new Disputes(p, 0).EstimatedFraudProbability;

    private static void AssertClose(double expected, double actual, double relative = 1e-9) =>
        Assert.True(
            Math.Abs(actual - expected) <= relative * Math.Abs(expected) + 1e-300, $"{actual:R}, not {expected:R}");
}
