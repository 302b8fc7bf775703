using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The changes that fit a campaign to its snapshots. The campaign's description records each of them.
/// </summary>
public static partial class CampaignAdjustments
{
    internal const string MaterialClause = "the snapshot differs so much from the campaign that the result is a draft";

    /// <summary>Returns true if the changes have made a campaign a draft.</summary>
    public static bool AreMaterial(Campaign campaign) =>
        List(campaign).Any(clause => clause.EndsWith(MaterialClause, StringComparison.Ordinal));

    /// <summary>Returns one clause for each change that was made to a campaign.</summary>
    public static IEnumerable<string> List(Campaign campaign) =>
        Sentence().Matches(campaign.Description).Select(match => match.Groups[1].Value);

    /// <summary>Returns a well-formed campaign text without some keys.</summary>
    /// <param name="text">The text.</param>
    /// <param name="paths">The keys, such as "current.bridge.threshold".</param>
    /// <param name="reason">The clause that records the change.</param>
    public static string Remove(string text, IEnumerable<string> paths, string reason)
    {
        var root = (SpecMap)SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), new DiagnosticBag())!;
        root = SharedSettings.Expand(root, new DiagnosticBag())!;
        return Rewrite(text, Record(root.Without([.. paths]), [reason]));
    }

    internal static SpecMap Record(SpecMap root, IEnumerable<string> clauses) =>
        IncludedFiles.AppendNotes(root, [.. clauses.Select(clause => $"Adjustment: {clause}.")]);

    /// <summary>Formats a changed tree after the leading comments of its text, which name the input files.</summary>
    internal static string Rewrite(string text, SpecMap root)
    {
        var comments = text.Split('\n').TakeWhile(line => line.StartsWith('#')).Select(line => line + "\n");
        return string.Concat(comments) + CampaignOverrides.ToYaml(root);
    }

    [GeneratedRegex(@"Adjustment: (.{1,400}?)\.(?: |$)")]
    private static partial Regex Sentence();
}
