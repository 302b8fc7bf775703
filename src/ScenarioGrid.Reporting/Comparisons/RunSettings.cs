using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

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

    /// <summary>Lists what a campaign file states, for a run that has not stored its defaults.</summary>
    public static RunSettings FromText(string campaign)
    {
        static IEnumerable<SpecScalar> ListValues(SpecNode? node) => node switch
        {
            SpecMap map => map.Entries.SelectMany(entry => ListValues(entry.Value)),
            SpecList list => list.Items.SelectMany(ListValues),
            _ => node is SpecScalar value ? [value] : [],
        };

        static string GetName(SpecScalar value) =>
            value.Path.Replace("scenario.instances.", "").Replace("scenario.", "");

        static Dictionary<string, string> Convert(IEnumerable<SpecScalar> values) =>
            values.DistinctBy(GetName).ToDictionary(GetName, value => value.Text);

        var root = SpecReader.Read("campaign", Encoding.UTF8.GetBytes(campaign), new DiagnosticBag());
        var isScenario = ListValues(root).Where(value => value.Path is not ("campaign" or "description"))
            .ToLookup(value => value.Path.Split('.')[0] is "seed" or "paths" or "scenario");
        return new RunSettings(Convert(isScenario[true]), Convert(isScenario[false]));
    }

    internal void Write(Stream to) => JsonSerializer.Serialize(to, this, Json);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(RunSettings))]
internal sealed partial class SettingsJson : JsonSerializerContext;
