using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>The loader of campaigns that name the files of the examples' sample book.</summary>
internal static class SampleBook
{
    public static CampaignSource Open(string text)
    {
        var file = Path.Combine(Corpus.Root, "examples", "lending", "data", "campaign.yaml");
        return CampaignSource.Open(file, Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, new())!;
    }

    public static Campaign Bind(string text, params string[] overrides)
    {
        var problems = new DiagnosticBag();
        return Open(text).Bind(overrides, problems) ?? throw new InvalidOperationException(problems.ToString());
    }
}
