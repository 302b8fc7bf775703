using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>The settings of a run as text, including its defaults. A run stores them as <c>settings.json</c>.</summary>
/// <param name="Scenario">The settings before the sweep changes any of them, by names such as <c>twap.window</c>.
/// </param>
/// <param name="Questions">The sweep, the uncertainties, the objectives and the limits.</param>
public sealed record RunSettings(
    IReadOnlyDictionary<string, string> Scenario, IReadOnlyDictionary<string, string> Questions)
{
    internal static JsonTypeInfo<RunSettings> Json => SettingsJson.Default.RunSettings;

    /// <summary>Formats the settings of a campaign.</summary>
    public static RunSettings From(Campaign campaign) =>
        new(SettingsText.Format(campaign), CampaignComparison.DescribeQuestions(campaign));

    internal void Write(Stream to) => JsonSerializer.Serialize(to, this, Json);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(RunSettings))]
internal sealed partial class SettingsJson : JsonSerializerContext;
