using ScenarioGrid.Models.Oracles;
using Parameters = ScenarioGrid.Models.Oracles.CompositeOracle.Parameters;
using Rule = ScenarioGrid.Models.Oracles.CompositeOracle.Rule;

namespace ScenarioGrid.Models.Tests.Oracles;

public class CompositeOracleTests
{
    private static readonly Parameters Liquity = new() { Rule = Rule.Liquity };

    private static readonly Parameters Fallback = new() { Rule = Rule.Fallback };

    [Theory]
    [InlineData(CompositeOracle.Rule.Median, 0)]
    [InlineData(CompositeOracle.Rule.Fallback, 0)]
    [InlineData(CompositeOracle.Rule.Liquity, 1)]
    public void Only_the_Liquity_rule_returns_the_last_good_price_when_all_sources_are_frozen(
        CompositeOracle.Rule rule, double isValid)
    {
        var fixture = new Fixture(
            new() { Rule = rule }, sources: 2).SetSource(0, 90, age: 20_000).SetSource(1, 90, age: 20_000);

        fixture.Step();

        Assert.Equal((100, false, isValid),
            (fixture.Price, fixture.IsFresh, fixture.Oracle.OracleAnswer.IsValid.Span[0]));
    }

    [Fact]
    public void The_median_uses_only_the_live_sources() =>
        Gen.Select(Gen.Double[1, 100].Array[5], Gen.Bool.Array[5]).Sample((prices, fresh) =>
        {
            var fixture = new Fixture(new() { MinSources = new(1) }, sources: 5);
            for (var source = 0; source < 5; source++)
            {
                fixture.SetSource(source, prices[source], fresh[source]);
            }

            fixture.Step();
            var live = prices.Where((_, k) => fresh[k]).Order().ToArray();
            Assert.Equal(live.Length > 0, fixture.IsFresh);
            if (live.Length > 0)
            {
                var median = 0.5 * (live[(live.Length - 1) / 2] + live[live.Length / 2]);
                Assert.Equal(median, fixture.Price, 1e-12 * fixture.Price);
            }
        }, iter: 200);

    [Fact]
    public void One_false_source_out_of_three_cannot_move_the_median_outside_the_other_two()
    {
        var fixture = new Fixture(new(), sources: 3).SetSource(0, 1e6).SetSource(1, 100).SetSource(2, 101);
        fixture.Step();
        Assert.Equal(101, fixture.Price);
    }

    [Fact]
    public void A_median_with_too_few_sources_is_frozen()
    {
        var fixture = new Fixture(new(), sources: 3);
        fixture.SetSource(0, 90).SetSource(1, 90, isValid: false).SetSource(2, 90, age: 20_000);
        fixture.Step();
        Assert.Equal((100, false, 12),
            (fixture.Price, fixture.IsFresh, fixture.Oracle.OracleAnswer.FrozenTime.Span[0]));
    }

    [Fact]
    public void The_second_source_is_used_while_the_first_is_stale_and_they_agree()
    {
        var fixture = new Fixture(Fallback, sources: 2);
        fixture.SetSource(0, 100, age: 20_000).SetSource(1, 104).Step();
        Assert.Equal((104, true, 1), (fixture.Price, fixture.IsFresh, fixture.Oracle.UsesFallback.Span[0]));
        fixture.SetSource(1, 106).Step();
        Assert.Equal((104, false, 0), (fixture.Price, fixture.IsFresh, fixture.Oracle.UsesFallback.Span[0]));
        fixture.SetSource(0, 107).Step();
        Assert.Equal((107, true, 0), (fixture.Price, fixture.IsFresh, fixture.Oracle.UsesFallback.Span[0]));
    }

    /// <summary>
    /// The transitions of Liquity's PriceFeed.sol. Each row gives the state, the price and condition of both sources,
    /// and then the expected state and price.
    /// </summary>
    [Theory]
    [InlineData(0, "101", "100", 0, 101)]
    [InlineData(0, "101", "100 broken", 4, 101)]
    [InlineData(0, "101 broken", "100.5", 1, 100.5)]
    [InlineData(0, "101 broken", "100.5 frozen", 1, 100)]
    [InlineData(0, "101 broken", "100.5 broken", 2, 100)]
    [InlineData(0, "101 frozen", "100.5", 3, 100.5)]
    [InlineData(0, "101 frozen", "100.5 frozen", 3, 100)]
    [InlineData(0, "101 frozen", "100.5 broken", 4, 100)]
    [InlineData(0, "300", "100.5", 1, 100.5)]
    [InlineData(0, "300", "295", 0, 300)]
    [InlineData(0, "300", "295 frozen", 1, 100)]
    [InlineData(0, "300", "295 broken", 2, 100)]
    [InlineData(0, "49", "100", 1, 100)]
    [InlineData(0, "51", "100", 0, 51)]
    [InlineData(1, "101", "102", 0, 101)]
    [InlineData(1, "101", "110", 1, 110)]
    [InlineData(1, "101 frozen", "110 frozen", 1, 100)]
    [InlineData(1, "101", "110 broken", 2, 100)]
    [InlineData(2, "101", "102", 0, 101)]
    [InlineData(2, "101", "110", 2, 100)]
    [InlineData(2, "101 broken", "102", 2, 100)]
    [InlineData(3, "101", "102", 0, 101)]
    [InlineData(3, "101", "110", 1, 110)]
    [InlineData(3, "101", "110 frozen", 3, 100)]
    [InlineData(3, "101", "110 broken", 4, 101)]
    [InlineData(3, "101 frozen", "110", 3, 110)]
    [InlineData(3, "101 frozen", "110 broken", 4, 100)]
    [InlineData(3, "101 broken", "110", 1, 110)]
    [InlineData(3, "101 broken", "110 frozen", 1, 100)]
    [InlineData(3, "101 broken", "110 broken", 2, 100)]
    [InlineData(4, "101", "102", 0, 101)]
    [InlineData(4, "101", "110", 4, 101)]
    [InlineData(4, "101 frozen", "102", 4, 100)]
    [InlineData(4, "101 broken", "102", 2, 100)]
    [InlineData(4, "300", "100", 2, 100)]
    [InlineData(4, "300", "299", 0, 300)]
    public void The_state_transitions_match_those_of_Liquity(
        int state, string first, string second, int next, double price)
    {
        var fixture = new Fixture(Liquity, sources: 2);
        fixture.Oracle.Status.Span.Fill(state);
        fixture.SetSource(0, first).SetSource(1, second).Step();
        Assert.Equal((next, price), (fixture.Oracle.Status.Span[0], fixture.Price));
        Assert.Equal(price != 100 || (next == 1 && second == "100"), fixture.IsFresh);
    }

    [Fact]
    public void A_single_source_has_no_fallback()
    {
        var fixture = new Fixture(Liquity, sources: 1);
        fixture.SetSource(0, 101).Step();
        Assert.Equal((4, 101), (fixture.Oracle.Status.Span[0], fixture.Price));
        fixture.SetSource(0, 102, isValid: false).Step();
        Assert.Equal((2, 101, false), (fixture.Oracle.Status.Span[0], fixture.Price, fixture.IsFresh));
    }

    [Fact]
    public void A_chain_outage_freezes_the_state_and_price_and_starts_the_grace_period()
    {
        var fixture = new Fixture(Liquity with { GracePeriod = new(24) }, sources: 2);
        fixture.Harness.Set(fixture.Oracle.ChainIsUp, 0);
        fixture.SetSource(0, 300).SetSource(1, 100).Step();
        Assert.Equal((0, 100, false), (fixture.Oracle.Status.Span[0], fixture.Price, fixture.IsFresh));
        fixture.Harness.Set(fixture.Oracle.ChainIsUp, 1);
        fixture.SetSource(0, 101).Step();
        Assert.False(fixture.IsFresh);
        fixture.Step();
        Assert.True(fixture.IsFresh);
    }

    [Fact]
    public void A_halted_oracle_keeps_its_state()
    {
        var fixture = new Fixture(Liquity, sources: 2);
        fixture.Harness.Set(fixture.Oracle.OracleAnswer.Halted, 1);
        fixture.SetSource(0, 101, isValid: false).Step();
        Assert.Equal((0, 0), (fixture.Oracle.Status.Span[0], fixture.Oracle.UsesFallback.Span[0]));
        Assert.Equal((100, false), (fixture.Price, fixture.IsFresh));
    }

    [Fact]
    public void The_error_is_inferred_from_the_first_source_if_there_is_no_market()
    {
        // The first source reports 100 and an error of 25 %, which implies a market price of 80.
        var fixture = new Fixture(Fallback, sources: 2);
        fixture.Harness.Set(fixture.Oracle.MarketPrice, 0).Set(fixture.Oracle.SourceError[0], Math.Log(1.25));
        fixture.SetSource(0, 100).SetSource(1, 101).Step();
        Assert.Equal(Math.Log(1.25), fixture.Oracle.OracleAnswer.Error.Span[0], tolerance: 1e-12);
        fixture.SetSource(0, 100, isValid: false).Step();
        Assert.Equal(Math.Log(101 / 80.0), fixture.Oracle.OracleAnswer.Error.Span[0], tolerance: 1e-12);
    }

    private sealed class Fixture
    {
        public Fixture(Parameters parameters, int sources)
        {
            Oracle = new(parameters);
            Harness = new(Oracle, lists: sources);
            for (var source = 0; source < sources; source++)
            {
                SetSource(source, 100);
            }

            Harness.Set(Oracle.ChainIsUp, 1).Set(Oracle.MarketPrice, 100).Start();
        }

        public CompositeOracle Oracle { get; }

        public Harness Harness { get; }

        public double Price => Oracle.OracleAnswer.Price.Span[0];

        public bool IsFresh => Oracle.OracleAnswer.IsFresh.Span[0] == 1;

        public Fixture SetSource(int source, double price, bool isValid = true, double age = 60)
        {
            Harness.Set(Oracle.SourcePrice[source], price).Set(Oracle.SourceAge[source], age)
                .Set(Oracle.SourceIsValid[source], isValid ? 1 : 0);
            return this;
        }

        public Fixture SetSource(int source, string description) => SetSource(
            source, double.Parse(description.Split(' ')[0], System.Globalization.CultureInfo.InvariantCulture),
            !description.EndsWith("broken", StringComparison.Ordinal),
            description.EndsWith("frozen", StringComparison.Ordinal) ? 20_000 : 60);

        public void Step() => Harness.Step();
    }
}
