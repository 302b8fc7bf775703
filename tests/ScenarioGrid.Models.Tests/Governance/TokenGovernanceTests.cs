using ScenarioGrid.Models.Governance;

namespace ScenarioGrid.Models.Tests.Governance;

public class TokenGovernanceTests
{
    private const double Hour = 3600;

    /// <summary>
    /// Voting delay, voting period and timelock of one day each, with a fixed turnout and no guardians.
    /// </summary>
    private static readonly TokenGovernance.Parameters OneDayEach = new()
    {
        VotingDelay = new(24 * Hour), VotingPeriod = new(24 * Hour), Timelock = new(24 * Hour), Guardians = new(0),
        TurnoutSpread = new(0), Attendance = new() { Availability = new(1) },
    };

    [Theory]
    [InlineData(682_191, 1)]
    [InlineData(633_000, 0)]
    public void An_attacker_who_wins_the_vote_steals_the_treasury_after_the_timelock(double votes, double captured)
    {
        var (dao, harness) = Run(OneDayEach);
        harness.Set(dao.AttackVotes, votes).Step(25).Set(dao.AttackVotes, 0).Step(47);
        Assert.Equal((0, captured), (dao.Stolen.Span[0], dao.IsPending.Span[0]));
        harness.Step();
        Assert.Equal((captured, 24e6 * captured, 0),
            (dao.IsCaptured.Span[0], dao.Stolen.Span[0], dao.IsPending.Span[0]));
        harness.Step(200);
        Assert.Equal(24e6 * captured, dao.Stolen.Span[0]);
    }

    /// <summary>
    /// Owners withdraw 150M USD a day from a treasury of 1bn USD during a timelock of two days.
    /// </summary>
    [Fact]
    public void Owners_withdraw_up_to_the_exit_limit_during_the_timelock()
    {
        var (dao, harness) = Run(OneDayEach with
        {
            Treasury = new(1e9), Timelock = new(48 * Hour), ExitLimit = new(150e6 / (24 * Hour)),
        });
        harness.Set(dao.AttackVotes, 1e6).Step(100);
        Assert.Equal((1 - 0.3) * 1e9, dao.Stolen.Span[0], 1e-3);
    }

    /// <summary>With an availability of 60 %, six of eight guardians are rarely online together.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(6)]
    public void The_pass_probability_accounts_for_the_wait_for_a_quorum_of_guardians(double needed)
    {
        const int Paths = 8192;
        var (dao, harness) = Run(OneDayEach with
        {
            Guardians = new(8), VetoThreshold = new(needed), DetectionTime = new(12 * Hour),
            Attendance = new() { Availability = new(0.6), SigningTime = new(0) },
        }, Paths);
        var predicted = dao.PassProbability.Span[0];
        harness.Set(dao.AttackVotes, 1e6).Step(80);
        Assert.Equal(predicted, dao.IsCaptured.Mean(), tolerance: 0.03 + 0.15 * predicted);
    }

    [Fact]
    public void Nothing_passes_below_the_quorum()
    {
        var (dao, harness) = Run(OneDayEach with { HonestVotes = new(1000) });
        harness.Set(dao.AttackVotes, 399_999).Step(100);
        Assert.Equal(0, dao.IsCaptured.Span[0]);
    }

    /// <summary>
    /// Beanstalk, April 2022: flash-loaned tokens can vote if there is no earlier snapshot of voting power.
    /// </summary>
    [Theory]
    [InlineData(0, 1)]
    [InlineData(12, 0)]
    public void Flash_loaned_tokens_count_only_without_a_voting_delay(double delay, double captured)
    {
        var (dao, harness) = Run(
            OneDayEach with { VotingDelay = new(delay), VotingPeriod = new(0), Timelock = new(0) });
        harness.Set(dao.AttackVotes, 1e6).Step().Set(dao.AttackVotes, 0).Step(3);
        Assert.Equal(captured, dao.IsCaptured.Span[0]);
    }

    /// <summary>
    /// With a mean detection time of five hours, 54.9 % of proposals survive 3 hours and 1.50 % survive 21 hours.
    /// </summary>
    [Theory]
    [InlineData(3, 0.54881163609402643)]
    [InlineData(21, 0.014995576820477703)]
    public void A_proposal_passes_if_the_guardians_do_not_notice_it_in_time(double hours, double expected)
    {
        const int Paths = 20_000;
        var (dao, harness) = Run(OneDayEach with
        {
            VotingDelay = new(0), VotingPeriod = new(0), Timelock = new(hours * Hour), Guardians = new(8),
            DetectionTime = new(5 * Hour),
        }, Paths);
        Assert.Equal(expected, dao.PassProbability.Span[0], 1e-12);
        harness.Set(dao.AttackVotes, 1e6).Step().Set(dao.AttackVotes, 0).Step(22);
        var share = dao.IsCaptured.Span.ToArray().Average();
        Assert.Equal(expected, share, 4 * Math.Sqrt(expected * (1 - expected) / Paths));
        Assert.Equal(0, dao.IsPending.Span[0]);
    }

    /// <summary>
    /// The fourth of eight signatures arrives after 0.63 times the mean signing time, or 15 hours for a mean of one
    /// day.
    /// </summary>
    [Theory]
    [InlineData(14, 1)]
    [InlineData(17, 0)]
    public void A_veto_fails_if_signing_takes_longer_than_the_timelock(double hours, double captured)
    {
        var (dao, harness) = Run(OneDayEach with
        {
            VotingDelay = new(0), VotingPeriod = new(0), Timelock = new(hours * Hour), Guardians = new(8),
            DetectionTime = new(1), Attendance = new() { Availability = new(1), SigningTime = new(24 * Hour) },
        });
        harness.Set(dao.AttackVotes, 1e6).Step().Set(dao.AttackVotes, 0).Step(20);
        Assert.Equal(captured, dao.IsCaptured.Span[0]);
    }

    /// <summary>
    /// Two stages of one day each finish within two days with probability 59.4 %. Three stages of two days each finish
    /// within seven days with probability 67.9 %. Reference values come from an independent script with 40-digit
    /// precision.
    /// </summary>
    [Theory]
    [InlineData(2, 1, 2, 0.59399415029)]
    [InlineData(3, 2, 7, 0.679152801138)]
    public void Detection_in_several_stages_follows_the_Erlang_distribution(
        double stages, double daysPerStage, double days, double expected)
    {
        const int Paths = 20_000;
        var (dao, harness) = Run(OneDayEach with
        {
            VotingDelay = new(0), VotingPeriod = new(0), Timelock = new(days * 24 * Hour), Guardians = new(8),
            DetectionTime = new(stages * daysPerStage * 24 * Hour), NoticeStages = new(stages),
        }, Paths);
        Assert.Equal(1 - expected, dao.PassProbability.Span[0], 1e-11);
        harness.Set(dao.AttackVotes, 1e6).Step().Set(dao.AttackVotes, 0).Step((int)days * 24 + 1);
        Assert.Equal(1 - expected, dao.IsCaptured.Mean(), 4 * Math.Sqrt(expected * (1 - expected) / Paths));
    }

    /// <summary>The guardians detect the proposal in two stages and must then reach a quorum.</summary>
    [Fact]
    public void Detection_stages_and_the_wait_for_a_quorum_of_guardians_add_up()
    {
        const int Paths = 8192;
        var (dao, harness) = Run(OneDayEach with
        {
            Guardians = new(8), VetoThreshold = new(6), DetectionTime = new(24 * Hour), NoticeStages = new(2),
            Attendance = new() { Availability = new(0.6), SigningTime = new(0) },
        }, Paths);
        var predicted = dao.PassProbability.Span[0];
        harness.Set(dao.AttackVotes, 1e6).Step(80);
        Assert.Equal(predicted, dao.IsCaptured.Mean(), tolerance: 0.03 + 0.15 * predicted);
    }

    /// <summary>
    /// Four equal delegates have a mean voting time of two days. Each votes within two days with probability 63 %, and
    /// at least three do so with probability 53 %. A useful vote is therefore held 1.9 times on average.
    /// </summary>
    [Fact]
    public void Slow_delegates_lower_the_quorum_probability_and_lengthen_decisions()
    {
        const int Paths = 20_000;
        var (dao, _) = Run(OneDayEach with
        {
            Delegates = new(4), DelegateSkew = new(0), MeanVotingTime = new(48 * Hour), HonestVotes = new(1000),
            Quorum = new(750),
        }, Paths);
        var inTime = 1 - Math.Exp(-1);
        var expected = Math.Pow(inTime, 4) + 4 * Math.Pow(inTime, 3) * (1 - inTime);
        Assert.Equal(expected, dao.QuorumProbability.Span[0], 1e-12);
        var quorumShare = dao.Against.Span.ToArray().Average(votes => votes >= 750 ? 1 : 0);
        Assert.Equal(expected, quorumShare, 4 * Math.Sqrt(expected * (1 - expected) / Paths));
        Assert.Equal((48 / expected + 24) * Hour, dao.DecisionTime.Span[0], 1e-6);
        Assert.Equal(1000, dao.VotesNeeded.Span[0]);
    }

    [Fact]
    public void Guardians_cannot_veto_after_their_term()
    {
        var (dao, harness) = Run(OneDayEach with
        {
            Guardians = new(8), DetectionTime = new(60), GuardianTerm = new(100 * Hour),
        });
        harness.Set(dao.AttackVotes, 1e6).Step(2).Set(dao.AttackVotes, 0).Step(100);
        Assert.Equal((0, 1), (dao.IsCaptured.Span[0], dao.PassProbability.Span[0]));
        harness.Set(dao.AttackVotes, 1e6).Step(80);
        Assert.Equal(1, dao.IsCaptured.Span[0]);
    }

    /// <summary>The voting delay and period are 32,850 blocks, or 4.5625 days. The timelock takes two days.</summary>
    [Fact]
    public void A_decision_takes_as_long_as_at_Compound()
    {
        var (dao, _) = Run(new() { VotingDelay = new(157_680), Timelock = new(48 * Hour), TurnoutSpread = new(0) });
        Assert.Equal((4.5625 + 2) * 24 * Hour, dao.DecisionTime.Span.ToArray().Min());
    }

    [Theory]
    [InlineData(633_636, 72)]
    [InlineData(633_637, 87_600)]
    public void A_useful_decision_needs_a_quorum_too(double quorum, double hours) => Assert.Equal(
        hours * Hour, Run(OneDayEach with { Quorum = new(quorum) }).Dao.DecisionTime.Span[0]);

    [Fact]
    public void A_veto_threshold_above_the_number_of_guardians_is_rejected() => Assert.Equal(
        ["vetoThreshold"], new TokenGovernance.Parameters { Guardians = new(3) }.Check().Select(c => c.Parameter));

    private static (TokenGovernance Dao, Harness Harness) Run(TokenGovernance.Parameters p, int paths = 8)
    {
        var dao = new TokenGovernance(p);
        return (dao, new Harness(dao, paths, Hour).Start());
    }
}
