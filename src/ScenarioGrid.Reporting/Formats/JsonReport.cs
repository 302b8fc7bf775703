using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>A JSON report for programs. Numbers are in base units, and those that are not finite are null.</summary>
[ReportFormat("json")]
internal sealed class JsonReport : ReportFormat
{
    /// <summary>
    /// The version of the format. It increases when a field changes or is removed, but not when one is added.
    /// </summary>
    public const int SchemaVersion = 3;

    public override string FileName => "report.json";

    public override void Write(RunOutcome outcome, Stream to)
    {
        var data = new ReportData(outcome);
        using var writer = new Utf8JsonWriter(to, new JsonWriterOptions { Indented = true, NewLine = "\n" });
        writer.WriteStartObject();
        foreach (var (name, value) in CreateHeader(data))
        {
            writer.WritePropertyName(name);
            if (value is null)
            {
                writer.WriteNullValue();
            }
            else
            {
                value.WriteTo(writer);
            }
        }

        AssessmentJson.WriteProperties(writer, data.Assessment);

        // Cells are written one at a time, so that the whole document is never in memory.
        writer.WriteStartArray("cells");
        foreach (var result in outcome.Results.OrderBy(r => r.Cell))
        {
            Cell(data, result).WriteTo(writer);
            writer.Flush();
        }

        writer.WriteEndArray();
        writer.WriteEndObject();
    }

    private static JsonObject CreateHeader(ReportData data) => new()
    {
        ["schemaVersion"] = SchemaVersion,
        ["campaign"] = data.Campaign.Name,
        ["description"] = data.Campaign.Description,
        ["seed"] = data.Campaign.Seed,
        ["paths"] = data.Campaign.Paths,
        ["horizonSeconds"] = data.Campaign.Grid.Horizon,
        ["tickSeconds"] = data.Campaign.Grid.BaseTick,
        ["ticks"] = data.Campaign.Ticks,
        ["timeGrid"] = data.Campaign.Grid.Describe(),
        ["provenance"] = JsonSerializer.SerializeToNode(data.Outcome.Provenance, ChartJson.Options),
        ["inputData"] = InputDataSummary.ToJson(data.Campaign),
        ["parameters"] = List(data.Axes.Select(a => new JsonObject
        {
            ["name"] = a.Name, ["unit"] = a.Unit?.Symbol ?? "", ["levels"] = a.Levels,
        })),
        ["objectives"] = List(data.Campaign.Objectives.Select(o => new JsonObject
        {
            ["axis"] = o.Axis,
            ["expression"] = o.Text(data.Campaign),
            ["unit"] = data.Campaign.GetUnit(o.Measure, o.Statistic).Symbol,
        })),
        ["limits"] = List(data.Campaign.Limits.Select(t => new JsonObject
        {
            ["expression"] = t.Text, ["limit"] = Number(t.Limit),
            ["unit"] = data.Campaign.GetUnit(t.Measure, t.Statistic).Symbol,
        })),
        ["recommendation"] = data.Recommendation is { } choice ? ConvertRecommendation(data, choice) : null,
        ["feedback"] = List(data.Outcome.Feedback.Select(ConvertFeedback)),
        ["passiveBorrowers"] = List(data.Outcome.Passive.Select(comparison => ConvertPassive(data, comparison))),
    };

    /// <summary>Converts the result of a cell with passive borrowers, next to that with the campaign's.</summary>
    private static JsonObject ConvertPassive(ReportData data, PassiveComparison comparison)
    {
        var cell = comparison.Assumed;
        var lenders = PassiveBorrowers.FindUncalibrated(data.Campaign, cell);
        var node = new JsonObject
        {
            ["cell"] = cell.Index,
            ["lenders"] = List(lenders.Select(name => JsonValue.Create(name))),
            ["assumed"] = ConvertCriteria(
                data, cell, limit => data.GetEstimate(cell.Index, limit.Measure, limit.Statistic)!.Value),
        };
        node["passive"] = comparison.Passive is { } passive
            ? ConvertCriteria(data, passive, limit => comparison.GetEstimate(data.Campaign, limit))
            : new JsonObject { ["error"] = comparison.Result.Error };
        return node;
    }

    private static JsonObject ConvertCriteria(ReportData data, EvaluatedCell cell, Func<LimitSpec, Estimate> estimate)
    {
        var limits = data.Campaign.Limits.Zip(cell.Limits, (limit, outcome) =>
        {
            var node = ConvertEstimate(estimate(limit));
            node["verdict"] = outcome.Verdict.ToString().ToLowerInvariant();
            return node;
        });
        return new JsonObject
        {
            ["objectives"] = List(cell.Objectives.Select(ConvertEstimate)),
            ["limits"] = List(limits),
            ["passes"] = cell.Passes,
        };
    }

    /// <summary>Converts a feedback attribution, which compares a cell with and without price impact.</summary>
    private static JsonObject ConvertFeedback(FeedbackAttribution loop) => new()
    {
        ["cell"] = loop.Cell,
        ["instance"] = loop.Instance,
        ["loopGain"] = Number(loop.Gain),
        ["isMaterial"] = loop.IsMaterial,
        ["liquidated"] = Number(loop.Liquidated.WithImpact),
        ["liquidatedWithoutImpact"] = Number(loop.Liquidated.WithoutImpact),
        ["badDebt"] = Number(loop.BadDebt.WithImpact),
        ["badDebtWithoutImpact"] = Number(loop.BadDebt.WithoutImpact),
    };

    private static JsonObject ConvertRecommendation(ReportData data, Recommendation choice) => new()
    {
        ["cell"] = choice.Cell.Index,
        ["name"] = data.Campaign.GetCellName(choice.Cell.Index),
        ["passes"] = choice.Passes,
        ["reason"] = JsonNamingPolicy.CamelCase.ConvertName(choice.Reason.ToString()),
        ["settings"] = data.FormatSettings(choice.Cell.Settings),
        ["cellsPassing"] = choice.Passing,
    };

    private static JsonObject Cell(ReportData data, CellResult result)
    {
        var settings = data.Outcome.Grid.Settings(result.Cell);
        var node = new JsonObject
        {
            ["cell"] = result.Cell,
            ["name"] = data.Campaign.GetCellName(result.Cell),
            ["parameters"] = new JsonObject(data.Axes.Select((a, i) =>
                KeyValuePair.Create<string, JsonNode?>(a.Name, Setting(data, a, i, settings[i])))),
        };
        if (data.FindCell(result.Cell) is not { } cell)
        {
            node["error"] = result.Error;
            return node;
        }

        node["objectives"] = List(cell.Objectives.Select(ConvertEstimate));
        node["limits"] = List(cell.Limits
            .Select(t => JsonValue.Create(t.Verdict.ToString().ToLowerInvariant())));
        node["passes"] = cell.Passes;
        node["onFrontier"] = data.IsOnFrontier(result.Cell);
        node["frontierProbability"] = Number(data.GetFrontierProbability(result.Cell));
        node["isRecommended"] = data.Recommendation?.Cell.Index == result.Cell;
        return node;
    }

    private static JsonValue? Setting(ReportData data, Axis axis, int position, double value) =>
        axis.Unit is null || !double.IsFinite(value) ? JsonValue.Create(data.Label(position, value)) : Number(value);

    private static JsonObject ConvertEstimate(Estimate estimate) => new()
    {
        ["value"] = Number(estimate.Value),
        ["low"] = Number(estimate.Low),
        ["high"] = Number(estimate.High),
        ["standardError"] = Number(estimate.StandardError),
        ["paths"] = estimate.Paths,
    };

    private static JsonValue? Number(double value) => double.IsFinite(value) ? JsonValue.Create(value) : null;

    private static JsonArray List(IEnumerable<JsonNode?> items) => new([.. items]);
}
