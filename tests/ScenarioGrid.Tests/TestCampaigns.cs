using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests;

/// <summary>Helpers that load campaigns from inline text or from the test cases folder.</summary>
internal static class TestCampaigns
{
    /// <summary>Reads a campaign and asserts that it is valid.</summary>
    public static Campaign Parse(string text, ComponentCatalog? catalog = null)
    {
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read(text, catalog ?? BuiltInComponents.Catalog, problems);
        Assert.True(!problems.HasErrors, $"{problems}\n{text}");
        return campaign!;
    }

    /// <summary>Returns the text of a regression campaign in tests/cases.</summary>
    public static string ReadCase(string name) =>
        File.ReadAllText(Path.Combine(Corpus.Root, "tests", "cases", name + ".yaml"));
}
