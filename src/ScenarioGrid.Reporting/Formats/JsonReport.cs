using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Reporting.Summary.JsonValues;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>A JSON report for programs. Numbers are in base units, and those that are not finite are null.</summary>
[ReportFormat("json")]
internal sealed class JsonReport : ReportFormat
{
    public override string FileName => "report.json";

    public override void Write(ReportData data, Stream to) =>
        JsonSerializer.Serialize(
            to, data.Summarise() with { Evidence = ListEvidence(data) }, SummaryJson.Options);

    private static Dictionary<string, object?> ListEvidence(ReportData data) => new()
    {
        ["title"] = new SummaryScreen(data.Summarise()).Title,
        ["tailSampling"] = data.Outcome.Evidence.TailSampling,
        ["tickSeconds"] = data.Campaign.Grid.BaseTick,
        ["ticks"] = data.Campaign.Ticks,
        ["timeGrid"] = data.Campaign.Grid.Describe(),
        ["timeStepCheck"] = data.Assessment.TimeStep is { } check ? AssessmentJson.ToJson(check) : null,
        ["inputData"] = InputDataSummary.ToJson(data.Campaign),
        ["exposure"] = ToArray(ConvertExposures(data)),
        ["attacks"] = EvidenceJson.ConvertAttacks(data),
        ["assumptions"] = EvidenceJson.ConvertAssumptions(data),
        ["inputs"] = EvidenceJson.ConvertInputs(new CampaignInputs(data.Campaign)),
        ["feedback"] = ToArray(data.Outcome.Feedback.Select(ConvertFeedback)),
        ["pegFailures"] = ToArray(data.Pegs.Select(ConvertPeg)),
    };

    private static IEnumerable<JsonObject> ConvertExposures(ReportData data)
    {
        foreach (var cell in ProposalSummary.AppendToCells(data))
        {
            var node = ExposureJson.ConvertConfiguration(data.Exposures.Get(cell.Index));
            node.Insert(0, "cell", cell.Index);
            yield return node;
        }
    }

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
}
