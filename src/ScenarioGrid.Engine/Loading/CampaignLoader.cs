using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Loads campaigns for programs that use ScenarioGrid as a library.</summary>
/// <remarks>Warnings do not cause an exception. They are listed in <see cref="Campaign.Warnings"/>.</remarks>
public static class CampaignLoader
{
    /// <summary>Reads and validates a campaign file, together with the input files that it names.</summary>
    /// <param name="path">The path of the campaign file. Input files are looked for below its folder.</param>
    /// <param name="catalog">The component kinds that the campaign may use.</param>
    /// <param name="overrides">Settings in the syntax of <c>--set</c>, such as <c>paths=256</c>.</param>
    /// <param name="dataFolder">Another folder whose input files the campaign may read.</param>
    /// <exception cref="CampaignException">The campaign, an override or an input file is invalid.</exception>
    /// <exception cref="IOException">The campaign file cannot be read.</exception>
    public static Campaign Load(
        string path, ComponentCatalog catalog, IReadOnlyList<string>? overrides = null, string? dataFolder = null)
    {
        var errors = new DiagnosticBag();
        var source = CampaignSource.Open(path, BoundedFile.ReadAllBytes(path), catalog, errors, dataFolder);
        return source?.Bind(overrides ?? [], errors) ?? throw new CampaignException(errors);
    }

    /// <summary>Validates the text of a campaign. No file is read, so the text cannot name input files.</summary>
    /// <param name="yaml">The text of the campaign.</param>
    /// <param name="catalog">The component kinds that the campaign may use.</param>
    /// <exception cref="CampaignException">The campaign is invalid.</exception>
    public static Campaign Parse(string yaml, ComponentCatalog catalog)
    {
        var errors = new DiagnosticBag();
        return CampaignFile.Read("campaign.yaml", Encoding.UTF8.GetBytes(yaml), catalog, errors)
            ?? throw new CampaignException(errors);
    }
}
