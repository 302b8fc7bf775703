namespace ScenarioGrid.Conventions.Tests;

/// <summary>Reports all violations of a convention at once, one per line.</summary>
internal static class Violations
{
    /// <summary>Fails the test with the full list if there are any violations.</summary>
    public static void AssertNone(IEnumerable<string?> violations)
    {
        var all = violations.ToArray();
        Assert.True(all.Length == 0, $"{all.Length} violations:\n{string.Join('\n', all)}");
    }
}
