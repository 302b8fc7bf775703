using ScenarioGrid.Models.Oracles;
using Parameters = ScenarioGrid.Models.Oracles.PushFeed.Parameters;

namespace ScenarioGrid.Models.Tests.Oracles;

public class PushFeedTests
{
    private const double Price = 2000;

    /// <summary>Parameters with a single node that has no noise and no delay.</summary>
    private static readonly Parameters IdealNode = new()
    {
        Nodes = new(1), NodeBias = new(0), NodeNoise = new(0), NodeDelay = new(0), NodeAvailability = new(1),
        Latency = new(0),
    };

    private static readonly Parameters ManyNodes = IdealNode with { Nodes = new(31) };

    // Monitoring once per tick widens the band by 0.5826 standard deviations of a tick's return (Broadie, Glasserman
    // and Kou).
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1e6)]
    [InlineData(3600)]
    public void The_mean_time_between_pushes_matches_the_closed_form(double heartbeat)
    {
        const int Paths = 512;
        const int Ticks = 10_000;
        const double Seconds = 12;
        const double Sigma = 0.8;
        var (feed, harness) = Make(IdealNode with { Heartbeat = new(Math.Min(heartbeat, 604_800)) }, Seconds, Paths);
        var step = Sigma * Math.Sqrt(Seconds / Tick.SecondsPerYear);
        var pushes = 0.0;
        for (var tick = 0; tick < Ticks; tick++)
        {
            for (var i = 0; i < harness.Tick.Vectors; i++)
            {
                feed.MarketPrice[i] *= LaneMath.Exp(step * harness.Tick.Normal(900, i) - 0.5 * step * step);
            }

            harness.Step();
            pushes += feed.Pushes.Span.ToArray().Sum();
        }

        var band = 0.005 + 0.5826 * step;
        var expected = TwapLag.PushSeconds(Sigma, band, heartbeat);
        Assert.Equal(expected, Paths * Ticks * Seconds / pushes, 0.015 * expected);
    }

    [Fact]
    public void The_error_stays_within_the_deviation_threshold_without_delays()
    {
        var (feed, harness) = Make(IdealNode, paths: 64);
        for (var tick = 0; tick < 500; tick++)
        {
            for (var i = 0; i < harness.Tick.Vectors; i++)
            {
                feed.MarketPrice[i] *= LaneMath.Exp(0.002 * harness.Tick.Normal(900, i));
            }

            harness.Step();
            var errors = feed.OracleAnswer.Error.Span.ToArray();
            Assert.All(errors, error => Assert.InRange(error, Math.Log(1 / 1.00501), Math.Log(1 / 0.99499)));
        }
    }

    [Fact]
    public void Fewer_than_half_byzantine_nodes_do_not_move_the_median() =>
        Gen.Select(Gen.Int[3, 63], Gen.Double[-3, 3]).Sample((nodes, shift) =>
        {
            var (feed, harness) = Make(ManyNodes with
            {
                Nodes = new(nodes), ByzantineNodes = new((nodes - 1) / 2), ByzantineShift = new(shift),
            });
            harness.Set(feed.MarketPrice, 1.2 * Price).Step();
            Assert.Equal(1.2 * Price, feed.OracleAnswer.Price.Span[0], 1e-9 * Price);
        }, iter: 60);

    [Fact]
    public void A_Byzantine_majority_controls_the_price()
    {
        var (feed, harness) = Make(ManyNodes with { ByzantineNodes = new(16), ByzantineShift = new(-0.5) });
        harness.Step();
        Assert.Equal(Price * Math.Exp(-0.5), feed.OracleAnswer.Price.Span[0], 1e-9 * Price);
    }

    [Fact]
    public void The_median_of_noisy_nodes_is_less_noisy_than_one()
    {
        double Deviation(int nodes)
        {
            var (feed, harness) = Make(
                ManyNodes with { Nodes = new(nodes), NodeNoise = new(0.01), Deviation = new(0) }, paths: 2000);
            harness.Step();
            return Math.Sqrt(feed.OracleAnswer.Error.Span.ToArray().Average(e => e * e));
        }

        // For large n, the median of n standard normals has variance pi/(2 n). For n = 31, it is 0.97 times that.
        Assert.Equal(0.01, Deviation(1), 4 * 0.01 / Math.Sqrt(2 * 2000));
        var expected = 0.01 * Math.Sqrt(Math.PI / 62 * 0.975);
        Assert.Equal(expected, Deviation(31), 4 * expected / Math.Sqrt(2 * 2000) + 0.01 * expected);
    }

    [Fact]
    public void Single_nodes_are_simulated_only_where_they_can_matter()
    {
        Parameters[] detailed =
        [
            new() { ByzantineNodes = new(1) }, new() { NodeAvailability = new(0.9) }, new() { Quorum = new(1) },
            new() { Nodes = new(7), NodeAvailability = new(1) }, new() { NodeDelay = new(60) },
            new() { NodeNoise = new(0.01) },
        ];

        Assert.False(Make(new()).Feed.SimulatesNodes);
        Assert.All(detailed, parameters => Assert.True(Make(parameters).Feed.SimulatesNodes));
    }

    [Theory]
    [InlineData(0.4, 0)]
    [InlineData(2, 0)]
    [InlineData(12, 0)]
    [InlineData(12, 0.005)]
    [InlineData(120, 0.005)]
    public void The_modelled_median_lags_and_pushes_like_the_median_of_single_nodes(double seconds, double deviation)
    {
        // A quorum of all nodes makes the feed simulate each of them, although hardly any fails.
        (double Lag, double Pushes) Simulate(double quorum)
        {
            var parameters = new Parameters
            {
                Quorum = new(quorum),
                NodeAvailability = new(1 - 1e-8),
                Deviation = new(deviation),
                Latency = new(0),
            };
            var (feed, harness) = Make(parameters, seconds, paths: 64);
            Assert.Equal(quorum == 1, feed.SimulatesNodes);
            var lag = 0.0;
            var pushes = 0.0;
            for (var tick = 0; tick < 200; tick++)
            {
                for (var i = 0; i < harness.Tick.Vectors; i++)
                {
                    var noise = 1.5e-4 * Math.Sqrt(seconds) * harness.Tick.Normal(900, i);
                    feed.MarketPrice[i] *= LaneMath.Exp(noise - 2e-4 * seconds);
                }

                harness.Step();
                lag += feed.OracleAnswer.Lag.Mean();
                pushes += feed.Pushes.Mean();
            }

            return (lag, pushes);
        }

        var nodes = Simulate(quorum: 1);
        var median = Simulate(quorum: 0.5);

        // Where the noise of the votes is as large as the move, the delay of their median is nearer to the mean age.
        Assert.Equal(1, median.Lag / nodes.Lag, 0.15);
        Assert.Equal(1, median.Pushes / nodes.Pushes, 0.02);
    }

    [Fact]
    public void Nothing_is_pushed_without_a_quorum_and_the_price_goes_stale()
    {
        var (feed, harness) = Make(
            ManyNodes with { NodeAvailability = new(0.05), NodeOutage = new(2_592_000), StaleAge = new(600) },
            paths: 64);
        harness.Set(feed.MarketPrice, 0.5 * Price).Step(100);
        Assert.Equal(1, feed.WithoutQuorum.Span.ToArray().Average(), 0.05);
        Assert.All(feed.OracleAnswer.Price.Span.ToArray(), p => Assert.Equal(Price, p));
        Assert.All(feed.OracleAnswer.IsFresh.Span.ToArray(), f => Assert.Equal(0, f));
    }

    [Fact]
    public void Node_uptime_matches_the_configured_availability()
    {
        var (feed, harness) = Make(ManyNodes with { NodeAvailability = new(0.8), NodeOutage = new(60) }, paths: 1000);
        harness.Step(20);
        var share = feed.NodeIsUp.AllRows.ToArray().Average();
        Assert.Equal(0.8, share, 4 * Math.Sqrt(0.16 / 31_000));
    }

    [Fact]
    public void A_push_is_delayed_by_the_latency_and_by_chain_congestion()
    {
        var (feed, harness) = Make(IdealNode with { Latency = new(40), CongestionShare = new(2) });
        harness.Set(feed.ChainDelay, 60).Set(feed.MarketPrice, 0.9 * Price).Step(14);
        Assert.Equal(Price, feed.OracleAnswer.Price.Span[0]);
        harness.Step();
        Assert.Equal(0.9 * Price, feed.OracleAnswer.Price.Span[0], 1e-9 * Price);
        Assert.Equal(168, feed.OracleAnswer.Age.Span[0]);
    }

    [Fact]
    public void Nodes_stop_pushing_while_gas_is_above_their_maximum_price()
    {
        var (feed, harness) = Make(IdealNode with { MaxGasPrice = new(100), PushGas = new(1e6) });
        harness.Set(feed.GasCost.GasPrice, 300).Set(feed.GasCost.NativePrice, 1000);
        harness.Set(feed.MarketPrice, 0.7 * Price).Step(50);
        Assert.Equal((Price, 0), (feed.OracleAnswer.Price.Span[0], feed.PushCost.Span[0]));
        harness.Set(feed.GasCost.GasPrice, 90).Step();
        Assert.Equal(0.7 * Price, feed.OracleAnswer.Price.Span[0], 1e-9 * Price);
        Assert.Equal(90, feed.PushCost.Span[0], 1e-9);
    }

    // In May 2022, the LUNA feed stayed at its minimum answer while the market fell to a tenth of it.
    [Fact]
    public void The_minimum_answer_overvalues_a_collapsed_token()
    {
        var (feed, harness) = Make(IdealNode with { MinAnswer = new(0.1) });
        harness.Set(feed.MarketPrice, 0.01).Step(400);
        Assert.Equal((0.1, 1, 1), (feed.OracleAnswer.Price.Span[0], feed.OracleAnswer.IsFresh.Span[0],
            feed.OracleAnswer.FalseShare.Span[0]));
        Assert.Equal(Math.Log(10), feed.OracleAnswer.Error.Span[0], 1e-9);
    }

    [Fact]
    public void The_security_module_shows_the_price_of_one_to_two_delays_ago()
    {
        var (feed, harness) = Make(IdealNode with { OsmDelay = new(3600), Deviation = new(0) }, seconds: 600);
        for (var tick = 0; tick < 60; tick++)
        {
            harness.Set(feed.MarketPrice, Price + tick).Step();
            var lastUpdate = (tick + 1) / 6 * 6;
            var expected = lastUpdate <= 6 ? Price : Price + lastUpdate - 7;
            Assert.Equal(expected, feed.OracleAnswer.Price.Span[0], 1e-9 * Price);

            // The published price was read at the second-last update of the module.
            Assert.Equal(600 * (tick + 1 - Math.Max(lastUpdate - 6, 0)), feed.OracleAnswer.Age.Span[0]);
        }
    }

    [Fact]
    public void The_price_is_not_fresh_until_the_grace_period_after_an_outage_ends()
    {
        var (feed, harness) = Make(IdealNode with { GracePeriod = new(3600) }, seconds: 600);
        harness.Step(2);
        Assert.Equal(1, feed.OracleAnswer.IsFresh.Span[0]);
        harness.Set(feed.ChainIsUp, 0).Step(3).Set(feed.ChainIsUp, 1);
        for (var tick = 1; tick <= 7; tick++)
        {
            harness.Step();
            Assert.Equal(tick >= 6 ? 1 : 0, feed.OracleAnswer.IsFresh.Span[0]);
            Assert.Equal(tick >= 6 ? 0 : 600, feed.OracleAnswer.FrozenTime.Span[0]);
        }
    }

    [Fact]
    public void A_halted_feed_neither_pushes_nor_pays_and_resumes_afterwards()
    {
        var (feed, harness) = Make(IdealNode);
        harness.Set(feed.GasCost.GasPrice, 20).Set(feed.OracleAnswer.Halted, 1);
        harness.Set(feed.MarketPrice, 1.1 * Price).Step(400, _ =>
            Assert.Equal((0, 0), (feed.Pushes.Span[0], feed.PushCost.Span[0])));
        Assert.Equal((Price, 0), (feed.OracleAnswer.Price.Span[0], feed.OracleAnswer.IsFresh.Span[0]));
        harness.Set(feed.OracleAnswer.Halted, 0).Step();
        Assert.Equal((1, 1), (feed.Pushes.Span[0], feed.OracleAnswer.IsFresh.Span[0]));
        Assert.Equal(1.1 * Price, feed.OracleAnswer.Price.Span[0], 1e-9);
    }

    [Fact]
    public void Contradictory_parameters_are_rejected()
    {
        Assert.Equal("byzantineNodes", Assert.Single(new Parameters { ByzantineNodes = new(40) }.Check()).Parameter);
        var answers = new Parameters { MinAnswer = new(10), MaxAnswer = new(1) };
        Assert.Equal("maxAnswer", Assert.Single(answers.Check()).Parameter);
    }

    [Theory]
    [InlineData(0, 60)]
    [InlineData(3000, 10)]
    [InlineData(7200, 1)]
    public void The_initial_age_brings_the_first_heartbeat_forward(double age, int minutes)
    {
        var (feed, harness) = Make(IdealNode with { InitialAge = new(age) }, seconds: 60);
        Assert.Equal(age, feed.OracleAnswer.Age.Span[0]);
        Assert.Equal(Math.Max(3600 - age, 0), feed.HeartbeatTime.Span[0]);

        while (feed.Pushes.Span[0] == 0 && harness.Ticks < 100)
        {
            harness.Step();
        }

        Assert.Equal(minutes, harness.Ticks);
    }

    [Theory]
    [InlineData(0, 0, 1)]
    [InlineData(20_000, 0, 0)]
    [InlineData(20_000, 3600, 0)]
    public void A_report_keeps_ageing_from_its_initial_age_until_the_next_is_included(
        double age, double osmDelay, double isFresh)
    {
        var (feed, harness) = Make(IdealNode with
        {
            InitialAge = new(age), OsmDelay = new(osmDelay), Latency = new(600),
        });
        Assert.Equal(isFresh, feed.OracleAnswer.IsFresh.Span[0]);

        harness.Step();

        Assert.Equal((age + 12, isFresh), (feed.OracleAnswer.Age.Span[0], feed.OracleAnswer.IsFresh.Span[0]));
    }

    [Fact]
    public void A_fixed_seed_gives_the_pinned_result()
    {
        var (feed, harness) = Make(new() { NodeAvailability = new(0.8) });
        harness.Step(300, tick => harness.Set(feed.MarketPrice, Price * (1 + tick % 50 * 0.004)));
        Assert.Equal([2349.1328924211798, 60], new[] { feed.OracleAnswer.Price.Span[0], feed.IncludedAge.Span[0] });
    }

    private static (PushFeed Feed, Harness Harness) Make(Parameters parameters, double seconds = 12, int paths = 8)
    {
        var feed = new PushFeed(parameters);
        var harness = new Harness(feed, paths, seconds, lists: 0);
        harness.Set(feed.MarketPrice, Price).Set(feed.ChainIsUp, 1).Start();
        return (feed, harness);
    }
}
