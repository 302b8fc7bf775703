using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The origins of a campaign's inputs, and the defaults that move its results most.</summary>
internal static class AssumptionsBlock
{
    public static MemoBlock Create(MemoContext context)
    {
        var inputs = new CampaignInputs(context.Campaign);
        var screening = context.Data.Outcome.Evidence.Assumptions;
        var table = new TableBuilder<AssumptionEffect>(screening?.Effects ?? []);
        table.AddText("Assumption", Name);
        table.AddText("Origin", effect => DescribeOrigin(inputs, effect), isOptional: true);
        table.AddFigures("Value", effect => FormatInput(inputs, effect, effect.Value));
        table.AddFigures("Tried", effect => FormatInput(inputs, effect, effect.TriedValue));
        table.AddText("Measured in", effect => DescribePlace(context, effect), isOptional: true);
        table.AddText("Measure", effect => GetCriterion(context, effect).Label);
        table.AddFigures("Effect", effect => FormatEffect(context, effect));
        table.Add(new MemoColumn("Verdict"), FormatVerdict);

        List<MemoNote> notes = [new("Inputs", $"{DescribeOrigins(inputs)} {DescribeScreening(screening)}")];
        var behaviour = FindingText.GetSentences(context.Data, context.GetFindings(FindingCode.UncalibratedBehaviour));
        notes.AddRange(behaviour.Select(sentence => new MemoNote("Behaviour", sentence)));
        return new MemoBlock("assumptions", "Assumptions", table.Build(), notes);
    }

    /// <summary>Returns a warning if a plausible value overturns a pass or leaves it undecided.</summary>
    public static IEnumerable<string> GetWarnings(MemoContext context)
    {
        var effects = (context.Data.Outcome.Evidence.Assumptions?.Effects ?? [])
            .Where(effect => effect is { VerdictBefore: Verdict.Pass, VerdictAfter: Verdict.Fail or Verdict.Undecided })
            .OrderByDescending(effect => effect.OverturnsVerdict)
            .ToList();
        if (effects is not [var first, ..])
        {
            yield break;
        }

        var value = FormatInput(new CampaignInputs(context.Campaign), first, first.TriedValue);
        var subject = context.Data.FindCell(first.Cell) is { } cell ? context.Name(cell) : "the configuration";
        var place = first.StressCase is null ? "" : $" in {MemoContext.NameCase(first.StressCase)}";
        var others = effects.Count > 1 ? $" {effects.Count} assumptions put a pass in doubt." : "";
        yield return first.OverturnsVerdict
            ? $"One plausible value overturns the pass. With {Name(first)} at {value}, {subject} fails{place}.{others}"
            : $"With {Name(first)} at a plausible {value}, {subject} is undecided{place}.{others}";
    }

    private static string Name(AssumptionEffect effect) => $"{effect.Owner}.{effect.Parameter}"
        + (effect.OtherOwners.Count > 0 ? $" (+{effect.OtherOwners.Count})" : "");

    private static Criterion GetCriterion(MemoContext context, AssumptionEffect effect) =>
        context.Objectives.Concat(context.Limits).ElementAt(effect.Criterion);

    private static string DescribePlace(MemoContext context, AssumptionEffect effect)
    {
        var cell = context.Cells.Count > 1 ? context.Data.FindCell(effect.Cell) : null;
        string?[] parts = [cell is null ? null : context.GetRole(cell).ToLowerInvariant(), effect.StressCase];
        return string.Join(", ", parts.OfType<string>());
    }

    private static string DescribeOrigin(CampaignInputs inputs, AssumptionEffect effect) =>
        inputs.Find(effect.Owner, effect.Parameter)?.Origin == InputOrigin.SourcedDefault ? "sourced" : "assumed";

    private static string FormatInput(CampaignInputs inputs, AssumptionEffect effect, double value) =>
        inputs.Find(effect.Owner, effect.Parameter) is { } input
            ? ReportData.ParameterText(input.Parameter, value)
            : QuantityFormat.Number(value);

    private static string FormatEffect(MemoContext context, AssumptionEffect effect)
    {
        var criterion = GetCriterion(context, effect);
        return Figures.Join(criterion.Format(effect.Before.Value), "\u2192", criterion.Format(effect.After.Value));
    }

    private static MemoValue FormatVerdict(AssumptionEffect effect) =>
        effect.VerdictAfter is { } verdict ? MemoContext.FormatVerdict(verdict) : new MemoValue("");

    private static string DescribeOrigins(CampaignInputs inputs)
    {
        (InputOrigin Origin, string Text)[] origins =
        [
            (InputOrigin.File, "from the file"), (InputOrigin.Data, "from data"),
            (InputOrigin.SourcedDefault, "sourced defaults"), (InputOrigin.AssumedDefault, "assumed defaults"),
        ];
        var counts = origins.Where(item => inputs.Count(item.Origin) > 0)
            .Select(item => $"{inputs.Count(item.Origin)} {item.Text}");
        return inputs.All.Count == 0 ? "None." : $"{Prose.Capitalise(Prose.List(counts))}.";
    }

    private static string DescribeScreening(AssumptionScreening? screening) => screening switch
    {
        null or { InputsScreened: 0 } => "Defaults were not screened.",
        { Effects.Count: 0 } =>
            $"Screened: {screening.InputsScreened} of {screening.InputsEligible}, with no clear effect.",
        _ => $"Screened: {screening.InputsScreened} of {screening.InputsEligible}.",
    };
}
