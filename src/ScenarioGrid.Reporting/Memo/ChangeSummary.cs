using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The exact figures of a proposal, as the memo, the command exposure and the form What if show them.
/// </summary>
/// <param name="Title">The change in words.</param>
/// <param name="Sentences">The main effects.</param>
/// <param name="Blocks">The tables.</param>
public sealed record ChangeSummary(string Title, IReadOnlyList<string> Sentences, IReadOnlyList<MemoBlock> Blocks)
{
    /// <summary>Describes a comparison.</summary>
    public static ChangeSummary Create(BookComparison comparison)
    {
        static string Format(ComparedFigure row, double? value) =>
            value is { } known ? Figures.Format(known, row.Figure.GetUnit(row.Asset)) : "";

        var table = new TableBuilder<ComparedFigure>(comparison.Figures.Where(row => row.Differs));
        table.AddText("Figure", row => $"{row.Asset.Name} {row.Figure.Label}");
        table.AddFigures("Current", row => Format(row, row.Current));
        table.AddFigures("Proposed", row => Format(row, row.Proposed));
        var title = string.Join(", ", comparison.Changes.Select(change => change.Setting.Key));
        return new ChangeSummary(title, [], [new MemoBlock("exact", "Exact figures", table.Build(), [])]);
    }
}
