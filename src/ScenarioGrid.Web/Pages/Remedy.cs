using System.Text.Json;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Pages;

/// <summary>A reason why a campaign cannot pass yet, with the edit that settles it.</summary>
/// <param name="Text">The reason.</param>
/// <param name="Action">The label of the button, or the instruction if there is no edit.</param>
/// <param name="Edit">The edit, or null.</param>
public sealed record Remedy(string Text, string Action, WhatIfEdit? Edit = null)
{
    /// <summary>Returns the reasons that a campaign states, and those that an earlier run of it has found.</summary>
    internal static IReadOnlyList<Remedy> List(Campaign campaign, IEnumerable<OpenFinding> findings)
    {
        var remedies = campaign.MissingInputs.Select(input => new Remedy(
            $"The campaign lacks {input}. Check that the fields state it correctly.", "They do",
            new(EditKind.Settled, "", input))).ToList();
        if (campaign is { IsDraft: true, MissingInputs.Count: 0, HasMaterialAdjustment: false })
        {
            remedies.Add(new Remedy(
                "This is a draft with placeholder values. Review the fields, including the folded ones and the limits.",
                "The values are my own", new(EditKind.Reviewed, "", "")));
        }

        bool IsSettled(OpenFinding finding) => finding.MissingLimit is { } limit
            ? campaign.Limits.Any(stated => GetFigure(stated.Text) == GetFigure(limit))
            : finding.Code == FindingCode.Draft && !campaign.HasMaterialAdjustment;
        var open = findings.Where(finding => !IsSettled(finding)).DistinctBy(f => f.MissingLimit ?? f.Text);
        return [.. remedies, .. open.Select(FromFinding)];
    }

    /// <summary>Returns the findings of a run that prevent a pass. A breach has its figure and its case.</summary>
    /// <remarks>Without them, it would seem to contradict estimates that meet the limit in the scenario.</remarks>
    internal static IEnumerable<OpenFinding> ListFindings(StoredReport report)
    {
        static string Read(JsonElement json, string name) =>
            json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var text) ? text.ToString() : "";

        OpenFinding AddCase(OpenFinding breach)
        {
            var all = report.Json.GetProperty("findings").EnumerateArray();
            var detail = Read(all.FirstOrDefault(json => Read(json, "text") == breach.Text), "detail");
            var scope = "The estimates above leave out stress cases and checks.";
            return breach with { Advice = $"{detail} {scope} {breach.Advice}".Trim() };
        }

        var findings = report.ListOpenFindings();
        return findings.Select(finding => finding.Code == FindingCode.LimitBlocks ? AddCase(finding) : finding);
    }

    private static string GetFigure(string limit) => limit.Split('<')[0].Trim();

    private static Remedy FromFinding(OpenFinding finding) => finding.MissingLimit is { } limit
        ? new($"The run found: {finding.Text}.", $"Accept the limit {limit}", new(EditKind.Limit, "", limit))
        : new($"The run found: {finding.Text}.", finding.Advice);
}
