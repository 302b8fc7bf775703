using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The filter that restricts a sweep to selected levels, by generating campaign overrides.</summary>
/// <remarks>
/// The levels are preserved bit for bit, so a configuration has the same results as in the full sweep. Presets are kept
/// if they have one of the selected levels. The current configuration and the proposal are always kept, because the
/// verdict is about them.
/// </remarks>
public static class CellFilter
{
    /// <summary>Creates the overrides that keep only the matching configurations.</summary>
    /// <param name="campaign">The campaign with its full sweep.</param>
    /// <param name="filters">Filters such as "twap.window=30m" or "twap.window=30m,1h". All must match.</param>
    /// <param name="problems">The collector of errors.</param>
    public static IReadOnlyList<string> CreateOverrides(
        Campaign campaign, IReadOnlyList<string> filters, DiagnosticBag problems)
    {
        var overrides = new List<string>();
        var wanted = new List<(int Axis, double[] Values)>();
        foreach (var filter in filters)
        {
            var equals = filter.IndexOf('=', StringComparison.Ordinal);
            var name = equals < 0 ? filter : filter[..equals].Trim();
            var axis = campaign.Sweep.Axes.FirstOrDefault(a => a.Name == name);
            if (equals < 1)
            {
                problems.Add("--cells", 1, 1, "FILTER", $"{Diagnostic.Quote(filter)} is invalid; write setting=level");
            }
            else if (campaign.Sweep.Design != Design.Grid)
            {
                problems.Add("--cells", 1, 1, "FILTER",
                    "only a grid can be filtered by level, and this sweep uses a sampled design");
            }
            else if (axis is null)
            {
                var known = campaign.Sweep.Axes.Select(a => a.Name).ToList();
                var suggestion = Suggestion.Text(name, known);
                problems.Add("--cells", 1, 1, "FILTER", $"{Diagnostic.Quote(name)} is not swept"
                    + (suggestion.Length > 0 ? suggestion : $" (swept: {string.Join(", ", known)})"));
            }
            else if (ParseLevels(axis, filter[(equals + 1)..], problems) is { Count: > 0 } levels)
            {
                var values = levels.Order().Select(axis.Value).ToArray();
                wanted.Add((campaign.Sweep.Axes.ToList().IndexOf(axis), values));
                if (axis.IsSwept)
                {
                    overrides.Add(
                        $"sweep.{axis.Name}=[{string.Join(", ", values.Select(v => FormatExactly(axis, v)))}]");
                }
            }
        }

        return [.. overrides, .. problems.HasErrors ? [] : FilterPresets(campaign, wanted)];
    }

    /// <summary>Creates the override that removes the presets that do not match.</summary>
    private static IEnumerable<string> FilterPresets(Campaign campaign, List<(int Axis, double[] Values)> wanted)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        bool IsWanted(long cell) =>
            cell == campaign.Proposal || wanted.TrueForAll(w => w.Values.Contains(grid.Settings(cell)[w.Axis]));
        if (campaign.Sweep.Presets.Any(p => !IsWanted(p.Cell)))
        {
            string FormatSetting(Axis axis, double value) => $"{axis.YamlKey}: {FormatExactly(axis, value)}";
            string FormatSettings(long cell) => string.Join(", ", grid.Axes.Zip(grid.Settings(cell), FormatSetting));
            var kept = campaign.Sweep.Presets.Where(p => IsWanted(p.Cell))
                .Select(p => $"{p.Name}: {{{FormatSettings(p.Cell)}}}");
            yield return $"presets={{{string.Join(", ", kept)}}}";
        }
    }

    private static List<int> ParseLevels(Axis axis, string wanted, DiagnosticBag problems)
    {
        var levels = new List<int>();
        foreach (var text in wanted.Split(',', StringSplitOptions.TrimEntries))
        {
            var value = axis.Unit is null ? null : Read(text, axis.Unit);
            var level = Enumerable.Range(0, axis.Levels).FirstOrDefault(
                l => axis.LevelLabels?[l] == text || (value is { } number && Axis.IsSame(number, axis.Value(l))), -1);
            if (level < 0)
            {
                var known = Enumerable.Range(0, Math.Min(axis.Levels, 20)).Select(l => Label(axis, l));
                problems.Add("--cells", 1, 1, "FILTER",
                    $"{axis.Name} has no level {Diagnostic.Quote(text)} (levels: {string.Join(", ", known)})");
            }
            else if (!levels.Contains(level))
            {
                levels.Add(level);
            }
        }

        return levels;
    }

    private static string Label(Axis axis, int level) =>
        axis.LevelLabels?[level] ?? axis.FormatValue(axis.Value(level));

    /// <summary>Formats a value so that it parses back to the same number, using its label if possible.</summary>
    public static string FormatExactly(Axis axis, double value)
    {
        var label = axis.FormatValue(value);
        if (axis.Unit is null || Read(label, axis.Unit) == value)
        {
            return label;
        }

        var digits = QuantityFormat.Divide(value, axis.Suffix.Factor).ToString("R", CultureInfo.InvariantCulture);
        var written = $"{digits} {axis.Suffix.Suffix}".TrimEnd();
        return Read(written, axis.Unit) == value ? written : QuantityFormat.Exact(value, axis.Unit);
    }

    /// <summary>Reads a value as a campaign file writes it. Returns null if the text is no such value.</summary>
    public static double? Read(string text, UnitInfo unit)
    {
        if (text == Quantity.NoneText)
        {
            return Quantity.None;
        }

        var scalar = new SpecScalar(null, "", "--cells", line: 1, column: 1, text, isPlain: true, textColumn: 0);
        return new ValueReader(new DiagnosticBag()).ReadQuantity(scalar, "the value", unit, out _);
    }
}
