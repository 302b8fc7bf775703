using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Reporting.Summary.JsonValues;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>A JSON report for programs. Numbers are in base units, and those that are not finite are null.</summary>
[ReportFormat("json")]
internal sealed class JsonReport : ReportFormat
{
    /// <summary>
    /// The version of the format. It increases when a field changes or is removed, but not when one is added.
    /// </summary>
    public const int SchemaVersion = 5;

    public override string FileName => "report.json";

    public override void Write(ReportData data, Stream to)
    {
        using var writer = new Utf8JsonWriter(to, new JsonWriterOptions { Indented = true, NewLine = "\n" });
        writer.WriteStartObject();
        foreach (var (name, value) in CreateHeader(data, new CampaignInputs(data.Campaign)))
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
        foreach (var result in data.Outcome.Results.OrderBy(r => r.Cell))
        {
            Cell(data, result).WriteTo(writer);
            writer.Flush();
        }

        writer.WriteEndArray();
        writer.WriteEndObject();
    }

    private static JsonObject CreateHeader(ReportData data, CampaignInputs inputs) => new()
    {
        ["schemaVersion"] = SchemaVersion,
        ["campaign"] = data.Campaign.Name,
        ["description"] = data.Description,
        ["seed"] = data.Campaign.Seed,
        ["paths"] = data.Campaign.Paths,
        ["tailSampling"] = JsonSerializer.SerializeToNode(data.Outcome.Evidence.TailSampling, ChartJson.Options),
        ["horizonSeconds"] = data.Campaign.Grid.Horizon,
        ["tickSeconds"] = data.Campaign.Grid.BaseTick,
        ["ticks"] = data.Campaign.Ticks,
        ["timeGrid"] = data.Campaign.Grid.Describe(),
        ["provenance"] = JsonSerializer.SerializeToNode(data.Outcome.Provenance, ChartJson.Options),
        ["inputData"] = InputDataSummary.ToJson(data.Campaign),
        ["parameters"] = ToArray(data.Axes.Select(a => new JsonObject
        {
            ["name"] = a.Name, ["label"] = a.Label, ["unit"] = a.Unit?.Symbol ?? "", ["levels"] = a.Levels,
        })),
        ["objectives"] = ToArray(data.Campaign.Objectives.Select(o => new JsonObject
        {
            ["axis"] = o.Axis,
            ["expression"] = o.Text(data.Campaign),
            ["unit"] = data.Campaign.GetUnit(o.Measure, o.Statistic).Symbol,
        })),
        ["limits"] = ToArray(data.Campaign.Limits.Select(t => new JsonObject
        {
            ["expression"] = t.Text, ["limit"] = ToNumber(t.Limit),
            ["unit"] = data.Campaign.GetUnit(t.Measure, t.Statistic).Symbol,
        })),
        ["memo"] = ConvertMemo(DecisionMemo.Create(data)),
        ["losses"] = ToArray(ProposalSummary.AppendToCells(new MemoContext(data, null)).SelectMany(
            cell => data.RankLosses(cell).Where(loss => loss.IsMaterial),
            (cell, loss) => ConvertInstanceLoss(cell.Index, loss))),
        ["uncoveredLosses"] = ToArray(data.UncoveredLosses.Select(ConvertLoss)),
        ["exposure"] = ToArray(ConvertExposures(data)),
        ["recommendation"] = RecommendationJson.Convert(data),
        ["attacks"] = EvidenceJson.ConvertAttacks(data),
        ["assumptions"] = EvidenceJson.ConvertAssumptions(data),
        ["inputs"] = EvidenceJson.ConvertInputs(inputs),
        ["feedback"] = ToArray(data.Outcome.Feedback.Select(ConvertFeedback)),
        ["pegFailures"] = ToArray(PeggedCollateral.Find(data.Campaign).Select(ConvertPeg)),
    };

    private static JsonObject ConvertMemo(DecisionMemo memo) => new()
    {
        ["title"] = memo.JudgesProposal ? $"{memo.Label.Split(' ', 2)[1]}: {memo.Title}" : memo.Title,
        ["scenario"] = memo.Screen.Scenario,
        ["explanation"] = string.Join(' ', memo.Verdict),
        ["caveats"] = ToArray(memo.Caveats.Select(caveat => caveat.ToString())),
        ["appendix"] = ToArray(memo.Appendix),
    };

    private static IEnumerable<JsonObject> ConvertExposures(ReportData data)
    {
        foreach (var cell in ProposalSummary.AppendToCells(new MemoContext(data, null)))
        {
            var node = ExposureJson.ConvertConfiguration(data.GetExposure(cell));
            node.Insert(0, "cell", cell.Index);
            yield return node;
        }
    }

    private static JsonObject ConvertInstanceLoss(long cell, InstanceLoss loss) => new()
    {
        ["cell"] = cell,
        ["instance"] = loss.Instance.Name,
        ["chain"] = InstanceLoss.GetChain(loss.Instance),
        ["measure"] = loss.Measure,
        ["type"] = loss.Type,
        ["mean"] = ToNumber(loss.Mean),
        ["es99"] = ToNumber(loss.ExpectedShortfall),
    };

    private static JsonObject ConvertLoss(UncoveredLoss loss) => new()
    {
        ["measure"] = loss.Measure.Name,
        ["bearer"] = loss.Bearer,
        ["mean"] = loss.Mean,
        ["es99"] = loss.ExpectedShortfall,
    };

    private static JsonObject ConvertPeg(PeggedCollateral peg)
    {
        var node = ExposureJson.ConvertPegFailure(peg.Failure);
        node["lender"] = peg.Lender;
        node["testedDiscount"] = peg.TestedDiscount;
        return node;
    }

    /// <summary>Converts a feedback attribution, which compares a cell with and without price impact.</summary>
    private static JsonObject ConvertFeedback(FeedbackAttribution loop) => new()
    {
        ["cell"] = loop.Cell,
        ["instance"] = loop.Instance,
        ["loopGain"] = ToNumber(loop.Gain),
        ["isMaterial"] = loop.IsMaterial,
        ["liquidated"] = ToNumber(loop.Liquidated.WithImpact),
        ["liquidatedWithoutImpact"] = ToNumber(loop.Liquidated.WithoutImpact),
        ["badDebt"] = ToNumber(loop.BadDebt.WithImpact),
        ["badDebtWithoutImpact"] = ToNumber(loop.BadDebt.WithoutImpact),
    };

    private static JsonObject Cell(ReportData data, CellResult result)
    {
        var settings = data.Outcome.Grid.Settings(result.Cell);
        var verdict = data.GetVerdict(result);
        var node = new JsonObject
        {
            ["cell"] = result.Cell,
            ["name"] = data.Campaign.GetCellName(result.Cell),
            ["parameters"] = ConvertSettings(data, settings),
            ["verdict"] = verdict.Status.ToCode(),
            ["reason"] = verdict.Reason.ToCode(),
        };
        if (data.FindCell(result.Cell) is not { } cell)
        {
            node["error"] = result.Error;
            return node;
        }

        node["objectives"] = ToArray(cell.Objectives.Select(ConvertEstimate));
        node["limits"] = ToArray(cell.Limits.Select(limit => ToCode(limit.Verdict)));
        node["stoppedEarly"] = cell.IsStopped;
        node["onFrontier"] = data.IsOnFrontier(result.Cell);
        node["frontierProbability"] = ToNumber(data.GetFrontierProbability(result.Cell));
        node["isRecommended"] = RecommendationJson.GetChoice(data) is { Action: not RecommendedAction.None } choice
            && choice.Cell.Index == result.Cell;
        return node;
    }
}
