using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The origins of a campaign's inputs, and the assumed ones that move its results most.</summary>
internal static partial class AssumptionsBlock
{
    private const int MaxDefinitionWords = 23;
    private const double MostPaths = 0.5;

    public static TextBlock Create(ReportData data)
    {
        var campaign = data.Campaign;
        var inputs = new CampaignInputs(campaign);
        var cells = ProposalSummary.AppendToCells(data).Where(cell => cell.Assumptions is not null);
        var check = cells.Select(cell => cell.Assumptions).OrderByDescending(check => check!.Holds).LastOrDefault();
        var drivers = (check?.Drivers ?? []).Where(driver => driver.IsSignificant).ToList();
        var ranges = (check?.LeadingInputs ?? []).Concat(drivers.Select(driver => driver.Input))
            .DistinctBy(range => range.Key).ToList();

        var table = new TableBuilder<AssumedRange>(ranges);
        table.AddText("Assumption", range => ConditionText.GetLabel(campaign, range));
        table.AddText("Key", range => range.Key, isOptional: true);
        table.AddFigures("Assumed", range => ConditionText.Format(campaign, range, range.Value));
        table.AddFigures("Lowest", range => ConditionText.Format(campaign, range, range.Low));
        table.AddFigures("Highest", range => ConditionText.Format(campaign, range, range.High));
        table.AddFigures("Rank correlation", range => drivers.Find(driver => driver.Input.Key == range.Key)
            ?.Correlation.ToString("+0.00;-0.00", CultureInfo.InvariantCulture) ?? "");

        List<TextNote> notes = [.. cells.Reverse().Select(cell => Describe(data, cell))];
        notes.Add(new TextNote("Inputs", DescribeOrigins(inputs)));
        notes.AddRange(DataNotes.Create(data.Campaign));
        notes.AddRange(ShockSummary.GetNotes(data.Campaign));
        notes.AddRange(ranges.Select(range => Define(campaign, range)));
        return new TextBlock("assumptions", "Assumptions", table.Build(), notes);
    }

    /// <summary>States the result for the tightest limit when the assumed inputs vary.</summary>
    public static string Describe(ReportData data, AssumptionCheck check)
    {
        if (check.Error is { } error)
        {
            return $"Other plausible values cannot be simulated. {error.TrimEnd('.')}.";
        }

        var limit = data.Limits[check.Limit];
        var inputs = check.ListedValues.Count > 0 ? "At the worst listed assumptions" : "When assumptions vary";
        var place = check.StressCase is null ? "" : " under stress";

        // A percentile from few paths is rough, so the share of breaches is preferred unless most paths breach.
        if (check.BreachShare is not ({ } share and < MostPaths))
        {
            var statistic = MeasureLabels.Get(data.Campaign, limit.Measure, limit.Statistic);
            return $"{inputs}{place}, {statistic} is {limit.FormatInFull(check.Value)} (limit {limit.LimitText}).";
        }

        var allowed = QuantityFormat.Rounded(limit.Spec!.GetToleratedShare(), 6);
        var measure = MeasureLabels.Get(data.Campaign, limit.Measure);
        var bound = Figures.FormatExact(limit.Spec.Limit, limit.UnitInfo);
        return $"{inputs}{place}, {measure} is {(limit.Spec.IsUpper ? "above" : "below")} {bound} on "
            + $"{Figures.Format(share, Fraction.Info, allowed)} of paths "
            + $"({Figures.FormatExact(allowed, Fraction.Info)} allowed).";
    }

    private static TextNote Describe(ReportData data, EvaluatedCell cell)
    {
        var check = cell.Assumptions!;
        var inputs = check.ListedValues.Count > 0
            ? $"{Prose.Count(check.ListedValues.Count, "listed value")} tried"
            : $"{Prose.Count(check.Inputs, "input")} drawn {check.Draws} times";
        var end = check.Case?.Continuation is null ? "" : ", with shocks completed";
        var scope = $"{inputs} for {data.Name(cell)} in {data.NameCase(check.StressCase)}{end}.";
        var text = check switch
        {
            { Error: not null } => Describe(data, check),
            { Inputs: 0 } => $"No input of {data.Name(cell)} has a range of plausible values.",
            _ => $"{scope} {Describe(data, check)}",
        };
        return new TextNote("Assumptions", text);
    }

    /// <summary>Returns the key by which a file sets an input, and the first sentence of its documentation.</summary>
    private static TextNote Define(Campaign campaign, AssumedRange input)
    {
        var property = ConditionText.FindParameter(campaign, input).Property;
        var summary = Parenthesis().Replace(property is null ? "" : XmlDocs.Summary(property), "");
        var sentence = summary.Split(". ")[0].TrimEnd('.');
        var meaning = sentence.Length == 0 ? "" : $" {Prose.Shorten($"{sentence}.", MaxDefinitionWords)}";
        var key = campaign.Assumptions.FirstOrDefault(axis => axis.Sets(input.Key))?.Name ?? input.Key;
        return new TextNote("Definition", $"{key}:{meaning}".TrimEnd(':'));
    }

    private static string DescribeOrigins(CampaignInputs inputs)
    {
        (InputOrigin Origin, string Text)[] origins =
        [
            (InputOrigin.File, "from the file"), (InputOrigin.Data, "from data"),
            (InputOrigin.SourcedDefault, "sourced defaults"), (InputOrigin.AssumedDefault, "assumed defaults"),
        ];
        var counts = origins.Where(item => inputs.Count(item.Origin) > 0)
            .Select(item => (Count: inputs.Count(item.Origin), item.Text))
            .Select(item => $"{item.Count} {(item.Count == 1 ? item.Text.TrimEnd('s') : item.Text)}");
        return inputs.All.Count == 0 ? "None." : $"{Prose.Capitalise(Prose.List(counts))}.";
    }

    /// <summary>Matches a remark in parentheses, which usually gives the source of a default.</summary>
    [GeneratedRegex(@" \([^()]*\)(?=[.,]|$)")]
    private static partial Regex Parenthesis();
}
