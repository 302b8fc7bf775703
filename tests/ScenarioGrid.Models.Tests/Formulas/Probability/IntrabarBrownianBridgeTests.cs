using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class IntrabarBrownianBridgeTests
{
    private static readonly PriceSeries Series = new(60, [0.05], [0.2], [-0.1]);

    [Theory]
    [InlineData(3)]
    [InlineData(12)]
    public void The_path_visits_the_nearer_extreme_then_the_other_and_ends_at_the_close(int ticks) =>
        Gen.Select(Gen.Double[0, 1], Gen.Double[0, 1]).Sample((u, w) =>
        {
            var path = Walk(ticks, Math.Min(u, w), Math.Max(u, w));
            Assert.InRange(path.IndexOf(-0.1), 0, ticks - 3);
            Assert.InRange(path.IndexOf(0.2), path.IndexOf(-0.1) + 1, ticks - 2);
            Assert.Equal(0.05, path[^1]);
        });

    [Fact]
    public void An_extreme_is_shown_in_the_tick_in_which_it_falls()
    {
        var path = Walk(ticks: 10, first: 0.25, second: 0.61);
        Assert.Equal((2, 6), (path.IndexOf(-0.1), path.IndexOf(0.2)));
    }

    private static List<double> Walk(int ticks, double first, double second)
    {
        Vec x = 0;
        Vec reached = 0;
        List<double> path = [];
        for (var tick = 0.0; tick < ticks; tick++)
        {
            var bridge = new IntrabarBrownianBridge(Series, tick / ticks, (tick + 1) / ticks, 1.0 / ticks);
            x = bridge.Next(x, new BarVec(0.05, 0.2, -0.1), (first, second), ref reached, normal: 0);
            path.Add(x[0]);
        }

        return path;
    }
}
