using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Models;
using ScenarioGrid.Testing.Relations;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>Metamorphic tests, which apply every relation to small systems of every family.</summary>
[Trait("Length", "Long")]
public class SmallSystemTests
{
    public static TheoryData<string> FirstOfFamilies => [.. Families.Select(family => family.First())];

    public static TheoryData<string> Others => [.. Families.SelectMany(family => family.Skip(1))];

    private static IEnumerable<IEnumerable<string>> Families =>
        SmallSystem.All.Select(system => system.Name).GroupBy(name => name.Split('-')[0]);

    [Theory]
    [MemberData(nameof(FirstOfFamilies))]
    public Task The_first_system_of_a_family_obeys_every_relation(string name) => AssertRelationsAsync(name);

    [Theory]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Others))]
    public Task A_further_system_obeys_every_relation(string name) => AssertRelationsAsync(name);

    [Fact]
    [Trait("Covers", "EveryKind")]
    public void Every_kind_with_losses_has_a_limit_in_some_system()
    {
        var limited = SmallSystem.All.SelectMany(system => ListLimitedKinds(system.Load()));
        var withLosses = BuiltInComponents.Catalog.Components.Values
            .Where(kind => kind.Ports.Any(port => port.HasExposure));
        var missing = withLosses.Select(kind => kind.Name).Except(limited).ToList();

        Assert.True(missing.Count == 0, $"Add a {nameof(SmallSystem)} that limits {string.Join(", ", missing)}.");
    }

    private static async Task AssertRelationsAsync(string name)
    {
        var system = SmallSystem.Get(name);
        var checker = system.CreateChecker();
        List<string> failures = [];
        foreach (var relation in Enum.GetValues<Relation>())
        {
            var isInapplicable = system.Inapplicable.Contains(relation);
            var expected = isInapplicable ? RelationOutcome.NotApplicable : RelationOutcome.Holds;
            var result = await checker.CheckAsync(relation);
            if (result.Outcome != expected)
            {
                failures.Add($"{relation} gives {result.Outcome} instead of {expected}. {result.Details}");
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    private static IEnumerable<string> ListLimitedKinds(Campaign campaign) =>
        campaign.Limits.Select(limit => campaign.Instances[campaign.Measures[limit.Measure].Instance].Kind.Name);
}
