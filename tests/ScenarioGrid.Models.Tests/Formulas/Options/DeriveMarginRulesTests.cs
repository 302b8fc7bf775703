using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class DeriveMarginRulesTests
{
    [Fact]
    public void The_default_scenarios_are_those_of_Derive()
    {
        var scenarios = new DeriveMarginRules().Scenarios;
        Assert.Equal(33, scenarios.Count);
        // The 23 regular scenarios and the 2 skew scenarios have full weight.
        Assert.Equal(23 + 2, scenarios.Count(scenario => scenario.Weight == 1));
        Assert.Equal(
            [0.21, 0.42, 0.2772, 0.1386, 0.0693, 0.0462, 0.03465, 0.02772],
            scenarios.Where(scenario => scenario.Weight < 1).Select(scenario => Math.Round(scenario.Weight, 9)));
    }
}
