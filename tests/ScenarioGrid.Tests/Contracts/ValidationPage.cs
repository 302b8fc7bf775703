using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>The tables of docs/validation.md that tests generate.</summary>
internal static class ValidationPage
{
    private static readonly Lock FileLock = new();

    /// <summary>
    /// Asserts that the page has the given lines below the comment that names the table. If
    /// SCENARIOGRID_UPDATE_SNAPSHOTS is 1, it writes them there instead.
    /// </summary>
    public static void AssertTable(string name, IReadOnlyList<string> expected)
    {
        var file = Path.Combine(Corpus.Root, "docs", "validation.md");
        lock (FileLock)
        {
            var lines = File.ReadAllLines(file);
            var comment = Array.IndexOf(lines, $"<!-- A test generates this table: {name} -->");
            Assert.True(comment >= 0, $"{file} has no comment for the table '{name}'.");

            var start = comment + 2;
            string[] actual = [.. lines.Skip(start).TakeWhile(line => line.StartsWith('|'))];
            if (Environment.GetEnvironmentVariable("SCENARIOGRID_UPDATE_SNAPSHOTS") == "1")
            {
                string[] updated = [.. lines[..start], .. expected, .. lines[(start + actual.Length)..]];
                File.WriteAllText(file, string.Join('\n', updated) + '\n');
                return;
            }

            Assert.Equal(string.Join('\n', expected), string.Join('\n', actual));
        }
    }
}
