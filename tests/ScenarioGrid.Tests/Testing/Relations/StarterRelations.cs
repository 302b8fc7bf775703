using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Testing.Relations;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>The check of all relations of the gate on a generated campaign.</summary>
internal static class StarterRelations
{
    /// <summary>Asserts that every restatement holds, apart from those that the campaign has no variant for.</summary>
    public static async Task AssertHoldAsync(Campaign failing, Campaign passing, Relation[] inapplicable)
    {
        var checker = new RelationChecker(failing, passing);
        List<string> failures = [];
        foreach (var relation in Enum.GetValues<Relation>().Except([Relation.Weaken]))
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
