using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Memo;

namespace ScenarioGrid.Tests.Reporting.Memo;

public sealed class OptionsPanelTests
{
    [Theory]
    [InlineData(0), InlineData(0.02), InlineData(0.23), InlineData(0.9)]
    public void A_bar_crosses_the_limit_only_if_its_interval_contains_it(double limit)
    {
        for (var low = 0; low <= 100; low++)
        {
            for (var high = low; high <= 100; high++)
            {
                var interval = default(Estimate) with { Value = low / 100.0, Low = low / 100.0, High = high / 100.0 };

                var bar = OptionsPanel.DrawBar(interval, limit);

                var containsLimit = interval.Low <= limit && limit <= interval.High;
                Assert.True(containsLimit == bar.Contains('\u253f'), $"{low} to {high} %: {bar}");
            }
        }
    }
}
