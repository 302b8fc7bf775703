using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The tables of the exact figures that declare a <see cref="FigureCell"/>, one per instance.</summary>
internal static class SubjectsBlock
{
    /// <summary>Creates the block for the last configuration, which it compares with the first.</summary>
    public static TextBlock Create(IReadOnlyList<(string Role, ConfigurationExposure Exposure)> configurations)
    {
        if (configurations is not [.., var (role, reported)])
        {
            return TextBlock.Empty;
        }

        var figures = SelectShown(reported.Figures);
        if (figures.Count == 0)
        {
            return TextBlock.Empty;
        }

        var current = configurations[0].Exposure.Figures.ToDictionary(value => value.Measure);
        var instances = figures.GroupBy(value => value.Instance).ToList();
        var tables = instances.SelectMany(instance => Tabulate(instance, current, namesInstance: instances.Count > 1));
        var notes = figures.DistinctBy(value => GetCell(value).Column)
            .Select(value => new TextNote(GetCell(value).Column, value.Figure.Definition));
        var title = $"By {GetCell(figures[0]).Subjects.ToLowerInvariant()}";
        var suffix = configurations.Count > 1 ? $" ({role.ToLowerInvariant()})" : "";
        return new TextBlock("subjects", title + suffix, [.. tables], [.. notes]);
    }

    private static FigureCell GetCell(FigureValue value) => value.Figure.Cell!;

    /// <summary>Returns the figures that have a cell, except for columns of actions in which nothing happens.</summary>
    private static List<FigureValue> SelectShown(IEnumerable<FigureValue> all)
    {
        var figures = all.Where(value => value.Figure.Cell is not null).ToList();
        var usedColumns = figures.Where(value => !GetCell(value).IsAction || value.Value != 0)
            .Select(value => (value.Instance, GetCell(value).Column)).ToHashSet();
        return figures.FindAll(value => usedColumns.Contains((value.Instance, GetCell(value).Column)));
    }

    private static IReadOnlyList<TextTable> Tabulate(
        IGrouping<string, FigureValue> figures, Dictionary<string, FigureValue> current, bool namesInstance)
    {
        static double GetRank(IEnumerable<FigureValue> row) =>
            row.Where(value => GetCell(value).SortsRows).Sum(value => value.Value ?? double.PositiveInfinity);

        var rows = figures.GroupBy(value => GetCell(value).Row).OrderByDescending(GetRank);
        var table = new TableBuilder<string>(rows.Select(row => row.Key));
        var subjects = GetCell(figures.First()).Subjects;
        table.AddText(namesInstance ? $"{subjects} of {figures.Key}" : subjects, row => row);
        foreach (var column in figures.GroupBy(value => GetCell(value).Column))
        {
            var texts = column.ToDictionary(value => GetCell(value).Row, value => Format(value, current));
            table.AddFigures(column.Key, row => texts.GetValueOrDefault(row, ""));
        }

        return table.Build();
    }

    private static string Format(FigureValue figure) => figure.Value is { } value && double.IsFinite(value)
        ? BookFigures.Format(value, figure.Figure.Unit)
        : Figures.FormatIfKnown(figure.Value, figure.Figure.Unit);

    private static string Format(FigureValue value, Dictionary<string, FigureValue> current)
    {
        var text = Format(value);
        if (GetCell(value).IsAction || !current.TryGetValue(value.Measure, out var before))
        {
            return text;
        }

        var textBefore = Format(before);
        return textBefore == text ? text : Figures.Join(textBefore, "\u2192", text);
    }
}
