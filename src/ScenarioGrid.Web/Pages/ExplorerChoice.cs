using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>The JSON document with the outcome of the decision rule for the inputs chosen in the explorer.</summary>
/// <param name="Cell">The cell to which the outcome refers, or null if the campaign has no recommendation.</param>
/// <param name="Action">"keep", "change" or "none".</param>
/// <param name="Outcome">The predicate of the heading, whose subject is the cell.</param>
/// <param name="Reason">The reason for the action in up to three sentences.</param>
/// <param name="Verdicts">One letter per configuration: p for pass, f for fail and u for undecided.</param>
/// <param name="Options">The cells that are listed as options.</param>
internal sealed record ExplorerChoice(
    long? Cell, string Action, string Outcome, string Reason, string Verdicts, IEnumerable<long> Options)
{
    /// <summary>Applies the rule to a run. Returns null if an input is not valid.</summary>
    /// <param name="data">The run.</param>
    /// <param name="primary">The index of the primary objective, or null for the campaign's.</param>
    /// <param name="worths">
    /// The comma-separated price of each objective in display units, or null for the campaign's. A price may be empty.
    /// </param>
    /// <param name="excluded">The comma-separated numbers of the stress cases to leave out, or null for none.</param>
    public static ExplorerChoice? Create(ReportData data, string? primary, string? worths, string? excluded)
    {
        if (ReadVariation(data, primary, worths, excluded) is not { } variation)
        {
            return null;
        }

        var (cells, recommendation) = primary is null && worths is null && excluded is null
            ? (data.Cells, data.Recommendation)
            : variation.Apply(data.Campaign, data.Outcome.Grid, data.Frontier);
        var verdicts = string.Concat(cells.Select(cell => Encode(cell.Verdict)));
        if (recommendation is null)
        {
            const string Requirement = "A recommendation needs limits or an objective, and a sweep of decisions only.";
            return new ExplorerChoice(null, "none", "", Requirement, verdicts, []);
        }

        if (recommendation.Cell.AwaitsChecks)
        {
            return new ExplorerChoice(null, "none", "", "The run has not finished its checks.", verdicts, []);
        }

        var (outcome, reason) = Describe(recommendation.Reason);
        if (recommendation is { Reason: DecisionReason.CurrentUndecided, Current: { } current }
            && PathForecast.Compute(data.Campaign, current, data.Results[current.Index]) is { } paths)
        {
            var note = MorePathsNote.Create(data.Campaign, paths, "it", runFolder: null);
            reason = $"{reason} {note.Text} {note.Command}".TrimEnd();
        }

        var searches = data.Outcome.Evidence.TacticSearches.Where(search => search.TacticsTried > 0).ToList();
        if (recommendation.Passes && searches.Count > 0 && searches.All(s => s.Cell != recommendation.Cell.Index))
        {
            reason += " Attackers' tactics were not searched against it, so run the campaign with these inputs.";
        }

        return new ExplorerChoice(
            recommendation.Cell.Index, recommendation.Action.ToString().ToLowerInvariant(), outcome, reason, verdicts,
            recommendation.Options.Select(option => option.Cell.Index));
    }

    private static RuleVariation? ReadVariation(ReportData data, string? primary, string? worths, string? excluded)
    {
        var objectives = data.Campaign.Objectives;
        var allCases = data.Campaign.StressCases.All;
        var index = primary is null ? 0 : ReadIndex(primary, objectives.Count);
        var cases = (excluded ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries)
            .Select(text => ReadIndex(text, allCases.Count)).ToList();
        if (index < 0 || cases.Contains(-1) || (index > 0 && objectives[index].IsReportOnly))
        {
            return null;
        }

        // The campaign's prices are in terms of its own primary objective.
        double?[] prices = [.. objectives.Select(objective => index == 0 ? objective.Worth : null)];
        if (worths is not null && !TryReadWorths(data, index, worths.Split(','), prices))
        {
            return null;
        }

        return new RuleVariation(index, prices, cases.Select(number => allCases[number].Name).ToHashSet());
    }

    private static bool TryReadWorths(ReportData data, int primary, string[] texts, double?[] prices)
    {
        for (var j = 0; j < prices.Length && texts.Length == prices.Length; j++)
        {
            prices[j] = null;
            if (texts[j].Length == 0)
            {
                continue;
            }

            var isNumber = double.TryParse(texts[j], NumberStyles.Float, CultureInfo.InvariantCulture, out var worth);
            prices[j] = worth * data.ObjectiveUnits[primary].Factor / data.ObjectiveUnits[j].Factor;
            if (!isNumber || prices[j] is not (>= 0 and < double.PositiveInfinity)
                || j == primary || data.Campaign.Objectives[j].IsReportOnly)
            {
                return false;
            }
        }

        return texts.Length == prices.Length;
    }

    /// <summary>Returns an index below a count, or -1 if the text is not one.</summary>
    private static int ReadIndex(string text, int count) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var read) && read < count ? read : -1;

    private static char Encode(Verdict verdict) => verdict switch
    {
        Verdict.Pass => 'p',
        Verdict.Fail => 'f',
        _ => 'u',
    };

    private static (string Outcome, string Reason) Describe(DecisionReason reason) => reason switch
    {
        DecisionReason.CurrentPasses => ("needs no change", "No limit calls for a change."),
        DecisionReason.CurrentFails => ("is recommended", "The current configuration breaches a limit."),
        DecisionReason.BetterGoal => ("is recommended", "It is clearly better than the current configuration."),
        DecisionReason.NoCurrent => ("is recommended", "The campaign names no current configuration."),
        DecisionReason.LargestSafeCap => ("is recommended", "It has the largest tested cap that holds."),
        DecisionReason.ProposalPasses => ("is recommended", "The proposal meets every limit."),
        DecisionReason.ProposalLowersRisk => ("is recommended", "The proposal lowers the risk."),
        DecisionReason.ProposalInheritsBreach =>
            ("is recommended", "The proposal adds little to a breach that exists today, and meets the other limits."),
        DecisionReason.ProposalNotSupported =>
            ("is not recommended", "The proposal breaches a limit, is undecided or is not tested."),
        DecisionReason.CurrentUndecided =>
            ("is undecided", "It neither passes nor fails at 95 % confidence, so it needs more paths."),
        DecisionReason.CurrentNotEvaluated =>
            ("is the best that was evaluated", "The current configuration has no result, so no action is recommended."),
        DecisionReason.Untested => ("is not tested", "The scenario ends too early or blocks an attack."),
        _ => ("is nearest to passing", "No configuration passes every limit at 95 % confidence."),
    };
}
