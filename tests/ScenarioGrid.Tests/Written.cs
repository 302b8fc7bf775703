using ScenarioGrid.Campaigns;
using ScenarioGrid.Models.Kernel;
using ScenarioGrid.Tests.Campaigns;

namespace ScenarioGrid.Tests;

/// <summary>Helpers that load campaigns from inline text or from the test cases folder.</summary>
internal static class Written
{
    /// <summary>Reads a campaign and asserts that it is valid.</summary>
    public static Campaign Campaign(string text, ComponentCatalog? catalog = null)
    {
        var problems = new Problems();
        var campaign = CampaignFile.Read(text, catalog ?? ComponentCatalog.Default, problems);
        Assert.True(!problems.Any, $"{problems}\n{text}");
        return campaign!;
    }

    /// <summary>Returns the text of a regression campaign in tests/cases.</summary>
    public static string Case(string name) =>
        File.ReadAllText(Path.Combine(Corpus.Root, "tests", "cases", name + ".yaml"));
}
