using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Statistics;
using static ScenarioGrid.Reporting.Summary.JsonValues;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>
/// Writes a <see cref="RunAssessment"/> as JSON. <c>docs/reference/report-json.md</c> describes the fields.
/// </summary>
public static class AssessmentJson
{
    /// <summary>
    /// Writes the properties <c>status</c>, <c>reason</c>, <c>current</c>, <c>findings</c> and <c>timeStepCheck</c>
    /// into an open object. The last one is omitted if the run has no check.
    /// </summary>
    public static void WriteProperties(Utf8JsonWriter writer, RunAssessment assessment)
    {
        writer.WriteString("status", assessment.Status.ToCode());
        writer.WriteString("reason", assessment.Reason.ToCode());
        writer.WriteString("current", assessment.Current?.ToCode());
        writer.WriteStartArray("findings");
        foreach (var finding in assessment.Findings)
        {
            ToJson(finding).WriteTo(writer);
        }

        writer.WriteEndArray();
        if (assessment.TimeStep is { } check)
        {
            writer.WritePropertyName("timeStepCheck");
            ToJson(check).WriteTo(writer);
        }
    }

    /// <summary>Converts a check of the time step. A number that is not finite becomes null.</summary>
    internal static JsonObject ToJson(TimeStepCheck check) => new()
    {
        ["fineTick"] = check.Tick,
        ["fineStressTick"] = check.StressTick,
        ["paths"] = check.Paths,
        ["cases"] = new JsonArray([.. check.Cases.Select(ToJson)]),
    };

    private static JsonObject ToJson(CheckedCase result) => new()
    {
        ["cell"] = result.Cell,
        ["stressCase"] = result.StressCase,
        ["error"] = result.Error,
        ["means"] = new JsonArray([.. result.Means.Select(ToJson)]),
        ["limits"] = new JsonArray([.. result.Limits.Select(ToJson)]),
    };

    private static JsonObject ToJson(MeanComparison mean) => new()
    {
        ["measure"] = mean.Measure,
        ["mean"] = ToNumber(mean.Coarse),
        ["fineMean"] = ToNumber(mean.Fine),
        ["standardError"] = ToNumber(mean.StandardError),
        ["tolerance"] = ToNumber(mean.Tolerance),
        ["isMaterial"] = mean.IsMaterial,
    };

    private static JsonObject ToJson(LimitComparison limit) => new()
    {
        ["value"] = ToNumber(limit.Value),
        ["verdict"] = ToCode(limit.Verdict),
        ["fineValue"] = ToNumber(limit.FineValue),
        ["fineVerdict"] = ToCode(limit.FineVerdict),
    };

    private static JsonObject ToJson(Finding finding) => new()
    {
        ["code"] = ToCode(finding.Code),
        ["severity"] = ToCode(finding.Severity),
        ["subject"] = finding.Subject,
        ["parent"] = finding.Parent,
        ["cell"] = finding.Cell,
        ["missingLimit"] = finding.Missing?.ToString(),
        ["figures"] = new JsonObject(
            finding.Figures.Select(figure => KeyValuePair.Create<string, JsonNode?>(figure.Key, figure.Value))),
    };
}
