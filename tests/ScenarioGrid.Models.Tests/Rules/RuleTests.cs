using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models.Rules;

namespace ScenarioGrid.Models.Tests.Rules;

/// <remarks>Formulas need the loader, so their tests are in ScenarioGrid.Tests/Rules.</remarks>
public class RuleTests
{
    [Fact]
    public void A_program_gives_the_kind_its_parameters_and_ports()
    {
        var program = new RuleProgram
        {
            Parameters = [("cap", Usd.Info)],
            Values = [new RuleValue("held", Register: 3, Usd.Info, 1, 0) { Aggregation = Aggregation.Max }],
        };

        var kind = BuiltInComponents.Catalog.Components["rule"].WithProgram(program);

        Assert.Equal(["every", "cap"], kind.Parameters.Select(parameter => parameter.Name));
        Assert.Equal((Aggregation.Max, Usd.Info), (kind.FindPort("held")!.Aggregation, kind.FindPort("held")!.Unit));
        Assert.Equal(Aggregation.None, kind.FindPort("held.latest")!.Aggregation);
    }

    [Fact]
    public void A_tick_holds_a_bounded_number_of_steps()
    {
        var rule = new Rule(new() { Every = new(2), Program = new() { Size = 1000 } });

        var limit = Assert.Single(rule.GetTickLimits(blockSeconds: 12));

        Assert.Equal((8000, true), (limit.LongestTick, limit.IsRequired));
    }
}
