using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

/// <summary>Properties of the recorded price, tested on every oracle that reads a venue.</summary>
public class PoolObservationsTests
{
    private const double Price = 2000;

    public static TheoryData<string> Kinds => ["twap-oracle", "ema-oracle"];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_averaging_type_window_and_move_limit_are_published(string kind)
    {
        var (oracle, answer, _) = Make(kind, touchInterval: 0, truncation: 9116);
        Assert.Equal(Price, oracle.InitialSpot.Span[0]);
        Assert.Equal(Price, answer.Price.Span[0]);
        Assert.Equal(9116 * Math.Log(1.0001), oracle.MoveLimit.Span[0], 1e-9);
        Assert.Equal(
            kind == "ema-oracle"
                ? (600 / Math.Log(2), (double)Averaging.ExponentialArithmetic)
                : (1800, (double)Averaging.Geometric),
            (oracle.Window.Span[0], oracle.Averaging.Span[0]));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_recorded_price_moves_by_at_most_the_limit_per_block(string kind)
    {
        var (oracle, _, harness) = Make(kind, touchInterval: 0, truncation: 100);
        harness.Set(oracle.VenueSpot, Price / 2);
        for (var block = 1; block <= 3; block++)
        {
            harness.Step();
            Assert.Equal(-block * 100 * Math.Log(1.0001), oracle.Recorded.Span[0], 1e-12);
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Nothing_is_recorded_while_the_chain_is_down(string kind)
    {
        var (oracle, _, harness) = Make(kind, touchInterval: 0, truncation: Quantity.None);
        harness.Set(oracle.VenueSpot, 2 * Price).Set(oracle.ChainIsUp, 0).Step(5);
        Assert.Equal((0.0, 60.0), (oracle.Recorded.Span[0], oracle.TimeSinceTouch.Span[0]));
        harness.Set(oracle.ChainIsUp, 1).Step();
        Assert.Equal(Math.Log(2), oracle.Recorded.Span[0], 1e-12);
        Assert.Equal(0, oracle.TimeSinceTouch.Span[0]);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_touch_probability_follows_from_the_touch_interval(string kind)
    {
        const int Paths = 20_000;
        var (oracle, _, harness) = Make(kind, touchInterval: 60, truncation: Quantity.None, Paths);
        harness.Set(oracle.VenueSpot, 2 * Price).Step();
        var expected = 1 - Math.Exp(-0.2);
        var share = (double)oracle.Recorded.Span.ToArray().Count(z => z > 0) / Paths;
        Assert.Equal(expected, share, 4 * Math.Sqrt(expected * (1 - expected) / Paths));
    }

    private static (PoolObservations Oracle, OracleAnswer Answer, Harness Harness) Make(
        string name, double touchInterval, double truncation, int paths = 8)
    {
        var kind = BuiltInComponents.Catalog.Components[name];
        double[] values = [.. kind.Parameters.Select(x => x.Name switch
        {
            "touchInterval" => touchInterval,
            "truncation" => truncation,
            _ => x.Default,
        })];
        var component = kind.Create(values);
        var (oracle, answer) = component is TwapOracle twap
            ? (twap.PoolObservations, twap.OracleAnswer)
            : (((EmaOracle)component).PoolObservations, ((EmaOracle)component).OracleAnswer);
        var harness = new Harness(component, paths);
        harness.Set(oracle.VenueSpot, Price).Set(oracle.MarketPrice, Price).Set(oracle.ChainIsUp, 1).Start();
        return (oracle, answer, harness);
    }
}
