using ScenarioGrid.Models.Oracles;
using static ScenarioGrid.Testing.StandardErrors;

namespace ScenarioGrid.Models.Tests.Oracles;

public class OptimisticOracleTests
{
    private const double BlockTime = 12;
    private const double Minute = 60;

    /// <summary>
    /// Parameters with one perfect watcher, so that a dispute fails only if the chain does not include it.
    /// </summary>
    private static readonly OptimisticOracle.Parameters PerfectWatcher = new()
    {
        Disputes = new()
        {
            Window = new(10 * Minute), Moves = new(1), Watchers = new(1), WatcherPresence = new(1),
            CommonCause = new(0),
            DetectionTime = new(0), DisputeErrorProbability = new(0), CensorshipOnset = new(0),
            FraudRate = new(0), GriefRate = new(0),
        },
    };

    [Fact]
    public void The_oracle_reports_the_market_price_of_at_least_one_window_ago()
    {
        var (oracle, harness) = Run(PerfectWatcher);
        harness.Set(oracle.MarketPrice, 50).Step(9);
        Assert.Equal((100, 1), (oracle.OracleAnswer.Price.Span[0], oracle.OracleAnswer.IsFresh.Span[0]));
        harness.Step();
        Assert.Equal(100, oracle.OracleAnswer.Price.Span[0]);
        harness.Step(9);
        Assert.Equal(19 * Minute, oracle.OracleAnswer.Age.Span[0]);
        harness.Step();
        Assert.Equal((50, 10 * Minute), (oracle.OracleAnswer.Price.Span[0], oracle.OracleAnswer.Age.Span[0]));
    }

    /// <summary>The window has 50 blocks, each of which includes the dispute with the given probability.</summary>
    [Theory]
    [InlineData(0.1)]
    [InlineData(0.02)]
    public void A_false_price_is_accepted_if_no_block_includes_the_dispute(double inclusion)
    {
        const int Paths = 16_384;
        var (oracle, harness) = Run(PerfectWatcher, Paths);
        harness.Set(oracle.Disputes.ParentInclusion, inclusion).Set(oracle.Disputes.FraudClaim, 1e6).Step();
        harness.Set(oracle.Disputes.FraudClaim, 0).Step(9);
        AssertShare(ChallengeWindowFormulas.Miss(inclusion, 50), oracle.FalseAccepted.Mean(), Paths);
        var answers = oracle.OracleAnswer.Price.Span.ToArray();
        Assert.Equal(oracle.FalseAccepted.Span.ToArray().Select(f => f > 0 ? 300.0 : 100), answers);
        Assert.Equal(2e7 / 3 * oracle.FalseAccepted.Mean(), oracle.Stolen.Mean(), 1.0);
    }

    [Fact]
    public void An_attacker_gains_nothing_by_asserting_the_true_price()
    {
        var unwatched = PerfectWatcher.Disputes with { FraudRate = new(100_000), Watchers = new(0) };
        var p = PerfectWatcher with { Disputes = unwatched };
        var (oracle, harness) = Run(p with { FalseMultiple = new(1) });
        harness.Step(100);
        Assert.Equal((0, 0), (oracle.FalseAccepted.Mean(), oracle.Stolen.Mean()));
    }

    [Fact]
    public void A_dispute_delays_the_price_by_one_window()
    {
        var (oracle, harness) = Run(PerfectWatcher);
        harness.Step(9).Set(oracle.MarketPrice, 80).Set(oracle.Disputes.FraudClaim, 1e6).Step();
        harness.Set(oracle.Disputes.FraudClaim, 0).Step(9);
        Assert.Equal((100, 0), (oracle.OracleAnswer.Price.Span[0], oracle.FalseAccepted.Span[0]));
        harness.Step();
        Assert.Equal(80, oracle.OracleAnswer.Price.Span[0]);
    }

    [Fact]
    public void A_price_that_is_too_old_is_stale_but_still_returned()
    {
        var (oracle, harness) = Run(PerfectWatcher with { StaleAge = new(15 * Minute) });
        harness.Step(8).Set(oracle.ChainIsUp, 0).Step(10);
        Assert.Equal(0, oracle.OracleAnswer.IsFresh.Span[0]);
        Assert.Equal(1, oracle.OracleAnswer.IsValid.Span[0]);
        harness.Set(oracle.ChainIsUp, 1).Step(3);
        Assert.Equal(0, oracle.OracleAnswer.IsFresh.Span[0]);
        harness.Step(9);
        Assert.Equal(1, oracle.OracleAnswer.IsFresh.Span[0]);
    }

    [Fact]
    public void No_false_price_is_asserted_if_nothing_can_be_borrowed()
    {
        var unwatched = PerfectWatcher.Disputes with { FraudRate = new(100_000), Watchers = new(0) };
        var p = PerfectWatcher with { Disputes = unwatched };
        var (oracle, harness) = Run(p);
        harness.Set(oracle.FalsePriceLoans.Lendable[0], 0).Set(oracle.FalsePriceLoans.Lendable[1], 0).Step(100);
        Assert.Equal(0, oracle.FalseAccepted.Mean());
        harness.Set(oracle.FalsePriceLoans.Lendable[0], 1e9).Step(100);
        Assert.Equal(1, oracle.FalseAccepted.Mean());
    }

    private static (OptimisticOracle Oracle, Harness Harness) Run(OptimisticOracle.Parameters p, int paths = 8)
    {
        var oracle = new OptimisticOracle(p);
        var harness = new Harness(oracle, paths, Minute).Set(oracle.MarketPrice, 100).Set(oracle.ChainIsUp, 1)
            .Set(oracle.Disputes.ParentInclusion, 1).Set(oracle.Disputes.ParentBlocks, Minute / BlockTime);
        harness.Set(oracle.FalsePriceLoans.Lendable[0], 6e6).Set(oracle.FalsePriceLoans.Lendable[1], 4e6);
        return (oracle, harness.Start());
    }
}
