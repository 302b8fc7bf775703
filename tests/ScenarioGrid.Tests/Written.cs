using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests;

/// <summary>Campaigns that stand in a test, or beside the tests.</summary>
internal static class Written
{
    /// <summary>Reads a campaign in which nothing is wrong.</summary>
    public static Campaign Campaign(string text, ComponentCatalog? catalog = null)
    {
        var problems = new Problems();
        var campaign = CampaignFile.Read(text, catalog ?? BuiltInComponents.Catalog, problems);
        Assert.True(!problems.Any, $"{problems}\n{text}");
        return campaign!;
    }

    /// <summary>The text of a small campaign that once got a wrong answer.</summary>
    public static string Case(string name) =>
        File.ReadAllText(Path.Combine(Corpus.Root, "tests", "cases", name + ".yaml"));
}
