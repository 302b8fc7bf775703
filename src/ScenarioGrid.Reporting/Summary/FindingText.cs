using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Writes the caveats among a run's findings as sentences.</summary>
/// <remarks>The verdict and the tables of the memo cover the status, limits, stress cases and attacks.</remarks>
internal static class FindingText
{
    public const string AdjustmentRemedy = "Give each adjusted asset a market, an oracle and a venue, and remove "
        + "settings that no longer apply. For a monitor, then repeat 'monitor add'.";

    private const int MaxTermsNamed = 4;

    /// <summary>Returns the notes for some findings of a run. Related findings share a note.</summary>
    public static IEnumerable<Note> GetNotes(ReportData data, IEnumerable<Finding> findings) => findings
        .GroupBy(GetNoteKey)
        .Select(group => GetNote(data, [.. group]))
        .OfType<Note>();

    private static object GetNoteKey(Finding finding) => finding.Code switch
    {
        FindingCode.LossContribution => finding.Parent!,
        FindingCode.RouteNotRated => (finding.Code, finding.Parent),
        FindingCode.NarrowSweep => finding.Code,
        FindingCode.TacticError => (finding.Code, finding.Subject),
        FindingCode.LosingTacticExcluded or FindingCode.TimeStepChangesTactic => (finding.Code, finding.Subject),
        _ => finding,
    };

    private static Note? GetNote(ReportData data, IReadOnlyList<Finding> findings)
    {
        var finding = findings[0];
        return finding.Code switch
        {
            FindingCode.ExtraPathsInsufficient => new Note(
                FormattableString.Invariant(
                    $"The budget of {finding.Figures["budget"]:N0} extra paths cannot decide every result."),
                "A larger extraPaths helps, unless an estimate lies almost on its limit."),
            FindingCode.ObjectiveNotSupported => new Note(
                $"The choice does not rest on the {finding.Subject}, because too few paths determine it.",
                "Raise paths to compare the passing configurations by it."),
            FindingCode.ConfigurationNotEvaluated => $"Not evaluated: {finding.Subject}. "
                + $"Reason: {finding.Parent ?? "too many configurations had already been added to the sweep"}.",
            FindingCode.LossContribution => DescribeTerms(data.Campaign, findings),
            FindingCode.TacticError =>
                $"Some tactics of {finding.Subject} could not be simulated, so its result is undecided.",
            FindingCode.TacticRoundsExhausted => new Note(
                "Attackers broke one choice after another until the search reached its limit. "
                + "Configurations without a search are undecided.",
                "Narrow the sweep."),
            FindingCode.LosingTacticExcluded => DescribeExclusion(findings),
            FindingCode.TimeStepChangesTactic => new Note(
                $"The best tactic of {finding.Subject} meets the limits only at this tick.",
                $"Run the campaign again with a tick of {Prose.Duration(finding.Figures["fineTick"])}."),
            FindingCode.OnlySuccessLimited => new Note(
                $"The success of {finding.Subject} measures the attacker's profit, not the victims' loss.",
                $"Add a limit on {finding.Subject}.victimLoss."),
            FindingCode.Draft when data.Campaign.MissingInputs is [_, ..] missing => DescribeMissing(missing),
            FindingCode.Draft when data.Campaign.HasMaterialAdjustment =>
                new Note("The campaign no longer fits its snapshot.", AdjustmentRemedy),
            FindingCode.Draft =>
                new Note("This is a draft with placeholder values.", "Replace them, then delete \"draft: true\"."),
            FindingCode.ProposalOmitted => "The proposal was not assessed, because sweep.only omits it.",
            FindingCode.PeakExceedsLimit => DescribePeak(data, finding),
            FindingCode.RouteNotStaged or FindingCode.RouteProfitable => RouteText.Describe(data, finding),
            FindingCode.RouteNotRated => DescribeUnratedRoutes(findings),
            FindingCode.CoarseSweep => DescribeSuggestion(data, finding),
            FindingCode.NarrowSweep => "A better value may lie beyond the tested range of "
                + $"{Prose.List(findings.Select(narrow => narrow.Subject!))}.",
            _ => BlockedAttackText.GetNote(data, finding),
        };
    }

    private static Note DescribeSuggestion(ReportData data, Finding finding)
    {
        // A finding omits the value "none", which is not finite.
        var axes = data.Campaign.Sweep.Axes;
        var values = axes.Select(axis => axis.FormatValue(finding.GetFigure(axis.Name) ?? Quantity.None)).ToList();
        var preset = string.Join(", ", axes.Zip(values, (axis, value) => $"{axis.YamlKey}: {value}"));
        var gain = Figures.Format(Math.Round(finding.Figures["gain"], 2), Fraction.Info);
        return new Note(
            $"Coarse sweep: {Prose.List(values)} may be {gain} better. Not tested.",
            $"Run again with --set 'presets.suggested={{{preset}}}'");
    }

    /// <summary>Returns the note on the inputs that a campaign lists as missing.</summary>
    internal static Note DescribeMissing(IEnumerable<string> inputs) =>
        new($"The campaign cannot pass without {Prose.List(inputs)}.", "Add that, and delete any \"missing\".");

    private static string DescribeUnratedRoutes(IReadOnlyList<Finding> findings)
    {
        var routes = Prose.List(findings.Select(finding => Prose.Quote(finding.Subject!)));
        return $"The annual loss of {findings[0].Parent} leaves out {routes}, for which no rate is known. "
            + "Only an attack in the scenario tests such a route.";
    }

    private static string DescribeExclusion(IReadOnlyList<Finding> findings)
    {
        var attack = findings[0].Subject;
        var loss = Figures.FormatDollars(findings.Min(finding => -finding.Figures["profit"]));
        var stressCases = findings.Select(finding => finding.Parent).OfType<string>().Distinct().Count();
        var cases = new List<string>();
        if (findings.Any(finding => finding.Parent is null))
        {
            cases.Add("the tested scenario");
        }

        if (stressCases > 0)
        {
            cases.Add(Prose.Count(stressCases, "stress case"));
        }

        return $"The limits in {Prose.List(cases)} disregard the tactic of {attack} in the file. "
            + $"It loses at least {loss}, which exceeds {attack}.maxLoss. Other figures include it.";
    }

    private static string DescribeTerms(Campaign campaign, IReadOnlyList<Finding> terms)
    {
        var sum = campaign.Measures[campaign.IndexOfMeasure(terms[0].Parent!)];
        var named = terms.Take(MaxTermsNamed)
            .Select(term => $"{GetTermLabel(campaign, term.Subject!)}: {FormatMean(term, sum.Port.Unit)}.")
            .ToList();
        if (terms.Count > MaxTermsNamed || sum.PricedParameters.Count + sum.FigureTerms.Count > 0 || sum.Offset != 0)
        {
            named.Add("Other terms add the rest.");
        }

        return $"Breakdown of average {sum.Port.DisplayName} in the tested scenario. {string.Join(' ', named)}";
    }

    private static string GetTermLabel(Campaign campaign, string key) =>
        campaign.IndexOfMeasure(key) is >= 0 and var measure
            ? Prose.Capitalise(MeasureLabels.Get(campaign, measure))
            : key;

    private static string FormatMean(Finding finding, UnitInfo unit)
    {
        var mean = Figures.Format(finding.Figures["mean"], unit);
        var currentMean = finding.GetFigure("currentMean") is { } value ? Figures.Format(value, unit) : mean;
        return currentMean == mean ? mean : $"{mean} (currently {currentMean})";
    }

    private static string DescribePeak(ReportData data, Finding finding)
    {
        var limit = data.Campaign.Limits.First(candidate => candidate.Text == finding.Subject);
        var unit = data.Campaign.GetUnit(limit.Measure, limit.Statistic);
        string Format(string figure) => Figures.Format(finding.Figures[figure], unit, limit.Limit);
        return $"In {data.NameCell(finding.Cell!.Value)}, the limit {limit.Text} holds only because prices recover. "
            + $"The value is {Format("peak")} at its worst, and {Format("value")} at the end"
            + $"{HiddenLossText.DescribePlace(data.Campaign, finding)}.";
    }
}
