using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The tick is a numerical setting, so no parameter may be measured in it.</summary>
[Trait("Covers", "EveryKind")]
public partial class ParameterUnitTests
{
    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    [Fact]
    public void No_quantity_is_defined_per_tick() => Violations.AssertNone(
        from kind in Catalog.Components.Values.Concat(Catalog.Shocks.Values)
        from parameter in kind.Parameters
        where parameter.Unit is not null
        where PerTick().IsMatch(Describe(parameter))
        select $"{kind.Name}.{parameter.Name}: define it as a rate, per block or per interval");

    private static string Describe(ParameterInfo parameter)
    {
        var suffixes = string.Join(' ', parameter.Unit!.Suffixes.Select(suffix => suffix.Suffix));
        return $"{parameter.Name} {parameter.Unit.Name} {suffixes} {XmlDocs.Summary(parameter.Property)}";
    }

    [Theory]
    [InlineData("Maximum price impact accepted per tick of buying.", true)]
    [InlineData("Share of the backlog that is retried in a tick.", true)]
    [InlineData("Largest share that the orders of one tick may withdraw.", true)]
    [InlineData("Probability that a tick's matches fail to settle.", true)]
    [InlineData("Time for which the price is held, in whole ticks.", true)]
    [InlineData("Probability of a failure in each tick.", true)]
    [InlineData("capacityPerTick USD", true)]
    [InlineData("USD/tick", true)]
    [InlineData("Time between quote refreshes. Use 0 to refresh in every tick.", false)]
    [InlineData("tickSize Smallest price step of the order book.", false)]
    public void The_rule_recognises_the_usual_wordings(string text, bool isPerTick) =>
        Assert.Equal(isPerTick, PerTick().IsMatch(text));

    [GeneratedRegex(
        @"(per[ -]?|/)tick|\b(in|of) (a|one|each) tick\b|\ba tick's|\b(in|whole|number of) ticks\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex PerTick();
}
