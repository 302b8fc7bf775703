using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The origins of a campaign's inputs, and the assumed ones that move its results most.</summary>
internal static partial class AssumptionsBlock
{
    private const int MaxDefinitionWords = 23;
    private const double MostPaths = 0.5;

    public static MemoBlock Create(MemoContext context)
    {
        var campaign = context.Campaign;
        var inputs = new CampaignInputs(campaign);
        var cells = ProposalSummary.AppendToCells(context).Where(cell => cell.Assumptions is not null);
        var check = cells.Select(cell => cell.Assumptions).OrderByDescending(check => check!.Holds).LastOrDefault();
        var drivers = (check?.Drivers ?? []).Where(driver => driver.IsSignificant).ToList();
        AssumedRange?[] leaders = [check?.Condition?.Input, check?.Condition?.Partner?.Input];
        var ranges = leaders.OfType<AssumedRange>().Concat(drivers.Select(driver => driver.Input))
            .DistinctBy(range => range.Key).ToList();

        var table = new TableBuilder<AssumedRange>(ranges);
        table.AddText("Assumption", range => ConditionText.GetLabel(campaign, range));
        table.AddText("Key", range => range.Key, isOptional: true);
        table.AddFigures("Assumed", range => ConditionText.Format(campaign, range, range.Value));
        table.AddFigures("Lowest", range => ConditionText.Format(campaign, range, range.Low));
        table.AddFigures("Highest", range => ConditionText.Format(campaign, range, range.High));
        table.AddFigures("Rank correlation", range => drivers.Find(driver => driver.Input.Key == range.Key)
            ?.Correlation.ToString("+0.00;-0.00", CultureInfo.InvariantCulture) ?? "");

        List<MemoNote> notes = [.. cells.Reverse().Select(cell => Describe(context, cell))];
        notes.Add(new MemoNote("Inputs", DescribeOrigins(inputs)));
        notes.AddRange(DataNotes.Create(context.Campaign));
        notes.AddRange(ShockSummary.GetNotes(context.Campaign));
        notes.AddRange(ranges.Select(range => Define(campaign, range)));
        return new MemoBlock("assumptions", "Assumptions", table.Build(), notes);
    }

    /// <summary>States the result for the tightest limit when the assumed inputs vary.</summary>
    public static string Describe(MemoContext context, AssumptionCheck check)
    {
        if (check.Error is { } error)
        {
            return $"Other plausible values cannot be simulated. {error.TrimEnd('.')}.";
        }

        var limit = context.Limits[check.Limit];
        var inputs = check.ListedValues.Count > 0 ? "At the worst listed assumptions" : "When assumptions vary";
        var place = check.StressCase is null ? "" : " under stress";

        // A percentile from few paths is rough, so the share of breaches is preferred unless most paths breach.
        if (check.BreachShare is not ({ } share and < MostPaths))
        {
            var statistic = MeasureLabels.Get(context.Campaign, limit.Measure, limit.Statistic);
            return $"{inputs}{place}, {statistic} is {limit.Format(check.Value)} (limit {limit.LimitText}).";
        }

        var allowed = QuantityFormat.Rounded(limit.Limit!.GetToleratedShare(), 6);
        var measure = MeasureLabels.Get(context.Campaign, limit.Measure);
        var bound = Figures.FormatExact(limit.Limit.Limit, limit.Unit);
        return $"{inputs}{place}, {measure} is {(limit.IsHigherBetter ? "below" : "above")} {bound} on "
            + $"{Figures.Format(share, Fraction.Info, allowed)} of paths "
            + $"({Figures.FormatExact(allowed, Fraction.Info)} allowed).";
    }

    private static MemoNote Describe(MemoContext context, EvaluatedCell cell)
    {
        var check = cell.Assumptions!;
        var inputs = check.ListedValues.Count > 0
            ? $"{Prose.Count(check.ListedValues.Count, "listed value")} tried"
            : $"{Prose.Count(check.Inputs, "input")} drawn {check.Draws} times";
        var end = check.Case?.Continuation is null ? "" : ", with shocks completed";
        var scope = $"{inputs} for {context.Name(cell)} in {context.NameCase(check.StressCase)}{end}.";
        var text = check switch
        {
            { Error: not null } => Describe(context, check),
            { Inputs: 0 } => $"No input of {context.Name(cell)} has a range of plausible values.",
            _ => $"{scope} {Describe(context, check)}",
        };
        return new MemoNote("Assumptions", text);
    }

    /// <summary>Returns the key by which a file sets an input, and the first sentence of its documentation.</summary>
    private static MemoNote Define(Campaign campaign, AssumedRange input)
    {
        var property = ConditionText.FindParameter(campaign, input).Property;
        var summary = Parenthesis().Replace(property is null ? "" : XmlDocs.Summary(property), "");
        var sentence = summary.Split(". ")[0].TrimEnd('.');
        var meaning = sentence.Length == 0 ? "" : $" {Prose.Shorten($"{sentence}.", MaxDefinitionWords)}";
        var key = campaign.Assumptions.FirstOrDefault(axis => axis.Sets(input.Key))?.Name ?? input.Key;
        return new MemoNote("Definition", $"{key}:{meaning}".TrimEnd(':'));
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
