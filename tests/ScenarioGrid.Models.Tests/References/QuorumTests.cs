using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.References;

public class QuorumTests
{
    /// <summary>Source: the unit test of CalculateQuorum in wormhole-foundation/wormhole @640e184.</summary>
    [Fact]
    public void Two_thirds_quorums_match_Wormhole() => Assert.Equal(
        [1, 1, 2, 3, 3, 4, 5, 5, 7, 9, 9, 13, 13, 34, 67, 667],
        new[] { 0, 1, 2, 3, 4, 5, 6, 7, 9, 12, 13, 18, 19, 50, 100, 1000 }.Select(Quorum.TwoThirds));

    /// <summary>
    /// The cases are the quorums of Wormhole, Ronin and Harmony, evaluated independently with 40 digits.
    /// </summary>
    [Theory]
    [InlineData(19, 13, 2.49052573228e-13)]
    [InlineData(9, 5, 3.32222070312e-5)]
    [InlineData(5, 2, 0.0225925)]
    public void Independent_keys_match_the_binomial_tail(int n, int k, double expected) =>
        Reference.AssertClose(expected, Quorum.Theft(n, k, 0.05), 3e-12);

    /// <summary>
    /// One organisation holds four of nine keys, as at Ronin. The expected value was computed independently.
    /// </summary>
    [Fact]
    public void An_organisation_with_many_keys_matches_the_reference_value() => Reference.AssertClose(
        0.01131125,
        Quorum.TheftByOrganisation([4, 1, 1, 1, 1, 1], [0.05, 0.05, 0.05, 0.05, 0.05, 0.05], 5), 1e-11);

    /// <summary>The expected values were computed independently.</summary>
    [Theory]
    [InlineData(19, 13, 0.1, 2.15961861155e-4)]
    [InlineData(9, 5, 0.3, 0.0247668128797)]
    public void Correlated_keys_match_the_beta_binomial_tail(int n, int k, double correlation, double expected) =>
        Reference.AssertClose(expected, Quorum.Theft(n, k, 0.05, correlation), 3e-12);

    /// <summary>The expected value was computed independently.</summary>
    [Fact]
    public void Keys_with_unequal_risks_match_the_Poisson_binomial_tail() => Reference.AssertClose(
        2.194832e-4,
        Quorum.TheftByOrganisation([1, 1, 1, 1, 1, 1, 1], [.01, .02, .03, .04, .05, .1, .2], 4), 1e-10);

    /// <summary>The expected values were computed independently.</summary>
    [Fact]
    public void Liveness_and_signing_time_match_the_reference_values() => Reference.AssertAllClose(
        [0.999976935083, 32.9321897143, 14.9126984127],
        [Quorum.Liveness(19, 13, 0.95), Quorum.SigningTime(19, 13, 30), Quorum.SigningTime(9, 5, 20)], 3e-12);

    [Fact]
    public void The_quorum_is_the_smallest_number_above_two_thirds() => Gen.Int[0, int.MaxValue].Sample(n =>
    {
        var quorum = Quorum.TwoThirds(n);
        Assert.True(3L * quorum > 2L * n && 3L * (quorum - 1) <= 2L * n, $"{quorum} of {n}");
    });

    [Fact]
    public void A_higher_threshold_is_safer_but_slower_and_less_live() =>
        Gen.Select(Gen.Int[2, 40], Gen.Int[1, 39], Gen.Double[0.01, 0.5], Gen.Double[0, 0.5])
            .Where((n, k, _, _) => k < n)
            .Sample((n, k, p, correlation) =>
            {
                Assert.True(Quorum.Theft(n, k + 1, p, correlation) < Quorum.Theft(n, k, p, correlation));
                Assert.True(Quorum.Liveness(n, k + 1, 1 - p) <= Quorum.Liveness(n, k, 1 - p));
                Assert.True(Quorum.SigningTime(n, k + 1, 30) > Quorum.SigningTime(n, k, 30));
            });
}
