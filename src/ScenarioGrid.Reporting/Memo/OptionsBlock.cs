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

        var table = new TableBuilder<ConfigurationOption>(
            recommendation.Options.Where(option => option.Cell.Index != context.Current?.Index));
        var heading = $"Option, against {context.GetRole(baseline).ToLowerInvariant()}";
        table.AddText(heading, option => Describe(context, option.Cell, baseline));
        foreach (var objective in context.Objectives.Take(MaxObjectives))
        {
            table.AddFigures(
                objective.Label, option => objective.Format(option.Cell.Objectives[objective.Position].Value),
                isOptional: objective.Position > 0);
        }

        var hasPrices = context.Campaign.Objectives.Any(objective => objective.Worth is not null);
        table.AddFigures(hasPrices ? "Net gain" : "Gain", option =>
            option.Gain is { } gain ? Figures.FormatChange(gain.Value, context.Primary!.Unit) : "");
        table.AddFigures("Liquidatable", option => context.FormatChangeCost(option.Cell) ?? "");
        table.Add(new MemoColumn("Verdict"), option => context.FormatQualifiedVerdict(option.Cell));
        return new MemoBlock("options", "Options", table.Build(option => option.Cell.Index), []);
    }

    private static string Describe(MemoContext context, EvaluatedCell cell, EvaluatedCell baseline) =>
        context.Campaign.Sweep.GetPresetLabel(cell.Index) is { } preset
            ? Prose.Capitalise(preset)
            : context.DescribeDifferences(cell, baseline);
}
