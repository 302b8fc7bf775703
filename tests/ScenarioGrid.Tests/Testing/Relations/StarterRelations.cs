using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Testing.Relations;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>The check of all relations of the gate on a generated campaign.</summary>
internal static class StarterRelations
{
    /// <summary>Asserts that every relation holds, apart from those for which the campaign has no variant.</summary>
    public static async Task AssertHoldAsync(Campaign failing, Campaign passing, Relation[] inapplicable)
    {
        var checker = new RelationChecker(failing, passing);
        List<string> failures = [];
        foreach (var relation in Enum.GetValues<Relation>())
        {
            var expected = inapplicable.Contains(relation) ? RelationOutcome.NotApplicable : RelationOutcome.Holds;
            if (await checker.CheckAsync(relation) is var result && result.Outcome != expected)
            {
                failures.Add($"{relation} gives {result.Outcome} instead of {expected}. {result.Details}");
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }
}
