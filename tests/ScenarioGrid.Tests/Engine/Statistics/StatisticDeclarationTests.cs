using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Engine.Statistics;

/// <summary>Tests that every statistic behaves as its members declare.</summary>
public class StatisticDeclarationTests
{
    private const int Paths = 1000;

    public static TheoryData<string> Names { get; } = [.. StatisticCatalog.Names];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_statistic_scales_with_its_measure_only_if_it_has_its_unit(string name)
    {
        var statistic = StatisticCatalog.Get(name);
        var factor = statistic.GetUnit(Usd.Info) == Usd.Info ? 2 : 1;

        Assert.Equal(factor * Evaluate(statistic, rank => rank), Evaluate(statistic, rank => 2 * rank));
        Assert.Equal(factor * statistic.GetBounds(0, Paths).Highest, statistic.GetBounds(0, 2 * Paths).Highest);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_statistic_stays_within_its_bounds(string name)
    {
        var statistic = StatisticCatalog.Get(name);
        foreach (var low in (int[])[-8, -2, 0, 8])
        {
            var (lowest, highest) = statistic.GetBounds(low, low + 4);

            Assert.InRange(Evaluate(statistic, rank => low + rank % 5), lowest - 1e-9, highest + 1e-9);
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_statistic_is_comparable_with_paths_only_if_it_equals_a_constant_measure(string name)
    {
        var statistic = StatisticCatalog.Get(name);

        Assert.Equal(statistic.IsComparableWithPaths, Evaluate(statistic, _ => -7) == -7);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_percentile_or_an_extreme_selects_the_declared_path(string name)
    {
        var statistic = StatisticCatalog.Get(name);

        var selected = Evaluate(statistic, rank => Paths + rank) - Paths;

        Assert.Equal(statistic.IsExtreme(isHighest: true), selected == Paths);
        Assert.Equal(statistic.IsExtreme(isHighest: false), selected == 1);
        var isPercentile = selected == (double?)(statistic.Percentile * Paths / 100);
        Assert.Equal(statistic.LimitTest == LimitTest.BreachCount, isPercentile);
    }

    private static double Evaluate(Statistic statistic, Func<int, double> getValue) =>
        statistic.Evaluate(new Sample([.. Enumerable.Range(1, Paths).Select(getValue)])).Value;
}
