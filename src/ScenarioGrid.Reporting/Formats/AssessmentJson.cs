using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>Writes a <see cref="RunAssessment"/> as JSON. <c>docs/verdicts.md</c> describes the fields.</summary>
public static class AssessmentJson
{
    /// <summary>Writes the properties <c>status</c>, <c>current</c> and <c>findings</c> into an open object.</summary>
    public static void WriteProperties(Utf8JsonWriter writer, RunAssessment assessment)
    {
        writer.WriteString("status", assessment.Status.ToCode());
        writer.WriteString("current", assessment.Current is { } verdict ? ToCode(verdict) : null);
        writer.WriteStartArray("findings");
        foreach (var finding in assessment.Findings)
        {
            ToJson(finding).WriteTo(writer);
        }

        writer.WriteEndArray();
    }

    private static JsonObject ToJson(Finding finding) => new()
    {
        ["code"] = ToCode(finding.Code),
        ["severity"] = ToCode(finding.Severity),
        ["subject"] = finding.Subject,
        ["parent"] = finding.Parent,
        ["cell"] = finding.Cell,
        ["figures"] = new JsonObject(
            finding.Figures.Select(figure => KeyValuePair.Create<string, JsonNode?>(figure.Key, figure.Value))),
    };

    private static string ToCode(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}
