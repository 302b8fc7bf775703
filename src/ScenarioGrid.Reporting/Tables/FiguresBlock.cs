using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The table of the exact figures that instances of any kind declare.</summary>
internal static class FiguresBlock
{
    /// <summary>The rows of one instance beyond which unchanged figures are left out.</summary>
    private const int MaxRowsPerInstance = 12;

    /// <summary>Creates the block, with one column per configuration and the definitions as notes.</summary>
    public static TextBlock Create(IReadOnlyList<(string Role, ConfigurationExposure Exposure)> configurations)
    {
        var values = configurations.Select(item => item.Exposure.Figures.ToDictionary(f => f.Measure)).ToList();
        var listed = values.SelectMany(byName => byName.Values).Where(value => value.Figure.Cell is null);
        var all = listed.DistinctBy(figure => figure.Measure).ToList();
        if (all.Count == 0)
        {
            return TextBlock.Empty;
        }

        bool IsChanged(FigureValue figure) =>
            values.Exists(byName => byName.GetValueOrDefault(figure.Measure)?.Value != figure.Value);
        IEnumerable<FigureValue> Shorten(IEnumerable<FigureValue> figures) => figures
            .OrderByDescending(figure => (IsChanged(figure), figure.Value is > 0 and < double.PositiveInfinity))
            .Where((figure, row) => row < MaxRowsPerInstance || IsChanged(figure));

        var shown = all.GroupBy(figure => figure.Instance).SelectMany(Shorten).ToList();
        var table = new TableBuilder<FigureValue>(shown);
        table.AddText("Exact figure", figure => $"{figure.Instance}: {figure.Figure.Label}");
        foreach (var (configuration, byName) in configurations.Zip(values))
        {
            table.AddFigures(configuration.Role, figure => Format(byName.GetValueOrDefault(figure.Measure)));
        }

        table.AddText("Name in limits", figure => figure.Measure, isOptional: true);
        var notes = shown.Select(Define).Distinct().ToList();
        notes.AddRange(configurations.SelectMany(item => ExplainUnknownLosses(item.Exposure)).Distinct());
        if (all.Count - shown.Count is > 0 and var hidden)
        {
            notes.Add(new TextNote("Not shown", $"The JSON output has {Prose.Count(hidden, "more figure")}."));
        }

        return new TextBlock("instance-figures", "Figures without simulation", table.Build(), notes);
    }

    private static IEnumerable<TextNote> ExplainUnknownLosses(ConfigurationExposure exposure)
    {
        var routes = exposure.Routes.ToLookup(item => item.Instance, item => item.Route);
        foreach (var loss in exposure.Figures.Where(f => f is { Value: null, Figure.Name: ExactFigure.AnnualLoss }))
        {
            var incomplete = routes[loss.Instance]
                .Where(route => route is { AnnualLoss: null } and not { IsEconomic: true, AnnualRate: null })
                .Select(route => Prose.Quote(route.Name)).ToList();
            var reason = incomplete.Count > 0
                ? $"The rate or the amount of {Prose.List(incomplete)} is unknown."
                : "No route has an annual rate. Compare what each costs with what it takes.";
            yield return new TextNote("Unknown", $"({loss.Measure}) {reason}");
        }
    }

    private static string Format(FigureValue? figure) =>
        figure is null ? "" : Figures.FormatIfKnown(figure.Value, figure.Figure.Unit);

    /// <summary>Defines a figure by its name without the subject, so that all subjects share one note.</summary>
    private static TextNote Define(FigureValue value) =>
        new("Definition", $"({value.Figure.Name.Split('.')[0]}) {value.Figure.Definition}");
}
