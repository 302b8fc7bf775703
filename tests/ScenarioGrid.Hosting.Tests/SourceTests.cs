namespace ScenarioGrid.Hosting.Tests;

/// <summary>Checks that the product's source code does not use unsafe APIs.</summary>
public class SourceTests
{
    [Theory]
    [InlineData("AllowAllTypes")]
    [InlineData("TypeNameHandling")]
    [InlineData("BinaryFormatter")]
    [InlineData("Newtonsoft")]
    [InlineData("UseDashboard")]
    public void The_source_does_not_deserialise_by_type_name_or_open_a_separate_dashboard_port(string word)
    {
        var generated = $"{Path.DirectorySeparatorChar}obj{Path.DirectorySeparatorChar}";
        var files = Directory.GetFiles(Path.Combine(FindRepositoryRoot(), "src"), "*.cs", SearchOption.AllDirectories)
            .Where(f => !f.Contains(generated, StringComparison.Ordinal)).ToList();
        Assert.True(files.Count > 100, "The source files were not found.");
        Assert.DoesNotContain(files, f => File.ReadAllText(f).Contains(word, StringComparison.Ordinal));
    }

    private static string FindRepositoryRoot()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "ScenarioGrid.sln")))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        return folder;
    }
}
