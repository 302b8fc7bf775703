using System.Globalization;
using System.Text;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The comparison of two versions of an instance.</summary>
internal static class SnapshotComparison
{
    public const string NewWarning = "there is a new warning: ";

    private const int MaxLeadingPrices = 3;

    /// <summary>The relative change from which a figure is listed before the changed parameters.</summary>
    private const double LargeChange = 0.05;

    /// <summary>The prefixes of the figures that give one quantity at several health factors or price moves.</summary>
    private static readonly string[] Series = ["debtBelowHealth", "liquidatableAfter", "aboveCollateralAfter"];

    public static SnapshotDiff Compare(
        SnapshotSummary from, SnapshotBody first, SnapshotSummary to, SnapshotBody second, ComponentCatalog catalog)
    {
        var parameters = CompareParameters(first.Content, second.Content, catalog);
        var figures = CompareFigures(first.Answers.Figures, second.Answers.Figures);
        var changed = Array.FindAll(figures, change => change.From?.Text != change.To?.Text && !IsTechnical(change));
        var visible = changed.DistinctBy(change => (GetSeries(change), change.From?.Text, change.To?.Text))
            .ToLookup(IsLarge);
        var described = changed.Select(change => change.Name).ToList();
        var rounded = parameters
            .Select(change => new ParameterChange(change.Name, Round(change.From), Round(change.To)))
            .Where(change => change.From != change.To);
        var isTable = rounded.Where(change => !described.Contains(change.Name)).ToLookup(
            change => Table.ParseReference(change.To ?? change.From!) is not null);
        var newWarnings = (second.Content.Warnings ?? [])
            .ExceptBy((first.Content.Warnings ?? []).Select(WarningKey.From), WarningKey.From);
        var sentences = newWarnings.Select(warning => NewWarning + warning.TrimEnd('.')).ToList();
        var prices = visible[true].Where(change => change is { From: not null, To.Factor: not null });
        var large = prices.Take(MaxLeadingPrices).Union(visible[true]);
        sentences.AddRange([.. large.Select(Describe), .. isTable[false].Select(Describe)]);
        sentences.AddRange(visible[false].Select(Describe));
        if (described.Count == 0)
        {
            sentences.AddRange(isTable[true].Select(change => $"the data of {change.Name} changed"));
        }

        return new SnapshotDiff(from, to, parameters, figures, [.. sentences]);
    }

    private static ParameterChange[] CompareParameters(
        SnapshotContent first, SnapshotContent second, ComponentCatalog catalog)
    {
        var before = ListValues(first);
        var after = ListValues(second);
        var changes = after.Keys.Union(before.Keys)
            .Select(name => new ParameterChange(name, before.GetValueOrDefault(name), after.GetValueOrDefault(name)));
        var kind = catalog.Components.GetValueOrDefault(after.GetValueOrDefault("kind", ""));
        return [.. changes.Where(change => change.From != change.To && !IsSameQuantity(change, kind))];
    }

    /// <summary>Returns true if two texts give a parameter the same value, as "2h" and "120m" do.</summary>
    private static bool IsSameQuantity(ParameterChange change, ComponentKind? kind)
    {
        var parameter = kind?.Parameters.FirstOrDefault(known => known.Name == change.Name);
        var problems = new DiagnosticBag();
        double? Read(string? text) => parameter is not null && text is not null
            && SpecReader.Read(change.Name, Encoding.UTF8.GetBytes(text), problems) is { } node
                ? new ValueReader(problems).Read(node, parameter)
                : null;
        return Read(change.From) is { } from && Read(change.To) is { } to && Axis.IsSame(from, to);
    }

    private static OrderedDictionary<string, string> ListValues(SnapshotContent content)
    {
        var values = InstanceDefinition.Flatten(content.Definition);
        (string Name, string? Text)[] identity =
            [("chain", content.FindChain()), ("asset", content.Asset), ("quoteAsset", content.QuoteAsset)];
        foreach (var (name, text) in identity.Where(entry => entry.Text is not null))
        {
            values[name] = text!;
        }

        if (content.Venues is { } venues)
        {
            values[RouterVenues.Slot] = $"[{string.Join(", ", venues)}]";
        }

        return values;
    }

    private static FigureChange[] CompareFigures(InstanceFigure[] before, InstanceFigure[] after)
    {
        FigureChange Pair(InstanceFigure figure) => new(figure.Name, figure.Label,
            Array.Find(before, other => other.Name == figure.Name),
            Array.Find(after, other => other.Name == figure.Name));
        var changes = after.UnionBy(before, figure => figure.Name).Select(Pair);
        return [.. changes.Where(change => change.From?.Value != change.To?.Value)];
    }

    /// <summary>Returns true for a figure that describes the merging of rows, and not the instance.</summary>
    private static bool IsTechnical(FigureChange change) => change.Name
        is "rows" or "liquidatableDebtError" or "debtAboveCollateralError" or "liquidatableError" or "deficitError";

    private static string GetSeries(FigureChange change) =>
        Array.Find(Series, prefix => change.Name.StartsWith(prefix, StringComparison.Ordinal)) ?? change.Name;

    /// <summary>Rounds a number without a unit to four significant digits. Other values are unchanged.</summary>
    private static string? Round(string? text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            ? QuantityFormat.Number(value)
            : text;

    private static bool IsLarge(FigureChange change) => change is not { From: { } from, To: { } to }
        || Math.Abs(to.Value - from.Value) >= LargeChange * Math.Abs(from.Value);

    private static string Describe(FigureChange change)
    {
        if (change is not { From: { } from, To: { } to })
        {
            return change.To is null
                ? $"{change.Label} was {change.From!.Text} and no longer applies"
                : $"{change.Label} is now {change.To.Text}";
        }

        const string Dollars = " USD";
        var start = from.Text.EndsWith(Dollars, StringComparison.Ordinal) ? from.Text[..^Dollars.Length] : from.Text;
        return $"{change.Label} {(to.Value > from.Value ? "rose" : "fell")} from {start} to {to.Text}";
    }

    private static string Describe(ParameterChange change)
    {
        static string Format(string? text) => text is null ? "its default" : Diagnostic.Quote(text).Trim('\'');
        return $"{change.Name} changed from {Format(change.From)} to {Format(change.To)}";
    }
}
