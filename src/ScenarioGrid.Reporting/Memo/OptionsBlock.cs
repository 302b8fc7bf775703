using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The options of the decision rule, each with its gain, cost of change and verdict.</summary>
internal static class OptionsBlock
{
    private const int MaxObjectives = 3;

    public static MemoBlock Create(MemoContext context)
    {
        if (context.Data.Recommendation is not { Cell: var baseline } recommendation)
        {
            return MemoBlock.Empty;
        }

        var compared = ProposalSummary.GetComparedCells(context).Select(cell => cell.Index).ToList();
        var table = new TableBuilder<ConfigurationOption>(
            recommendation.Options.Where(option => !compared.Contains(option.Cell.Index)));
        var heading = $"Alternative to {context.GetRole(baseline).ToLowerInvariant()}";
        table.AddText(heading, option => Describe(context, option.Cell, baseline));
        foreach (var objective in context.Objectives.Take(MaxObjectives))
        {
            table.AddFigures(
                objective.Label, option => objective.FormatEstimate(option.Cell.Objectives[objective.Position]),
                isOptional: objective.Position > 0);
        }

        var hasPrices = context.Campaign.Objectives.Any(objective => objective.Worth is not null);
        table.AddFigures(hasPrices ? "Net gain" : "Gain", option => FormatGain(context, option));
        var basis = DataNotes.HasMergedAccounts(context.Campaign) ? " (merged)" : "";
        table.AddFigures($"Liquidatable at once{basis}", option => context.FormatChangeCost(option.Cell) ?? "");
        table.Add(new MemoColumn("Verdict"), option => context.FormatVerdict(option.Cell));
        var tables = table.Build(option => option.Cell.Index);
        return new MemoBlock("options", "Options", tables, tables.Count > 0 && hasPrices ? [DefineGain(context)] : []);
    }

    private static MemoNote DefineGain(MemoContext context) =>
        new("Net gain", $"The improvement in the primary objective plus priced changes.{context.DescribePrices()}");

    private static string FormatGain(MemoContext context, ConfigurationOption option)
    {
        if (option.Gain is not { } gain)
        {
            return "";
        }

        var text = Figures.FormatChange(gain.Value, context.Primary!.Unit);
        return gain is { Low: < 0, High: > 0 } && text.Length > 0 ? $"{text} (unclear)" : text;
    }

    private static string Describe(MemoContext context, EvaluatedCell cell, EvaluatedCell baseline) =>
        context.Campaign.Sweep.GetPresetLabel(cell.Index) is { } preset
            ? Prose.Capitalise(preset)
            : context.DescribeDifferences(cell, baseline);
}
