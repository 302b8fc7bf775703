using System.Collections.Frozen;
using System.Globalization;
using System.Reflection;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>All statistics of this assembly, by name.</summary>
public static class StatisticCatalog
{
    private const string Placeholder = "{percent}";

    private static readonly Registration[] Known =
    [
        .. from type in typeof(Statistic).Assembly.GetTypes()
           let attribute = type.GetCustomAttribute<StatisticAttribute>()
           where attribute is not null
           orderby attribute.Name
           select new Registration(attribute.Name, type, attribute.Examples),
    ];

    /// <summary>The statistics that a label can refer to. Families are enumerated in steps of 0.1 %.</summary>
    private static readonly Lazy<IReadOnlyList<Statistic>> LabelCandidates = new(() =>
    [
        .. Known.SelectMany(k => k.Examples.Count == 0 ? [k.Name] : Enumerable.Range(1, 999).Select(tenths =>
            k.Name.Replace(Placeholder, (tenths / 10m).ToString("0.#", CultureInfo.InvariantCulture),
                StringComparison.Ordinal))).Select(Get),
    ]);

    /// <summary>
    /// Names for help texts and suggestions: every single statistic and the common members of each family.
    /// </summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. Known.SelectMany(k => k.Examples.Count > 0 ? k.Examples : [k.Name]).Order(StringComparer.Ordinal)];

    /// <summary>The statistics of <see cref="Names"/>, which reports look up for every cell.</summary>
    private static FrozenDictionary<string, Statistic?> Common { get; } =
        Names.ToFrozenDictionary(name => name, Create, StringComparer.Ordinal);

    /// <summary>Returns the statistic with this name.</summary>
    /// <exception cref="ArgumentException">There is no such statistic.</exception>
    public static Statistic Get(string name) =>
        Find(name) ?? throw new ArgumentException($"unknown statistic '{name}'", nameof(name));

    /// <summary>Returns the statistic with this name, or null if there is none.</summary>
    public static Statistic? Find(string name) => Common.GetValueOrDefault(name) ?? Create(name);

    private static Statistic? Create(string name)
    {
        foreach (var (pattern, type, _) in Known)
        {
            var isFamily = pattern.EndsWith(Placeholder, StringComparison.Ordinal);
            if (!isFamily && pattern == name)
            {
                return (Statistic)Activator.CreateInstance(type)!;
            }

            if (isFamily
                && name.StartsWith(pattern[..^Placeholder.Length], StringComparison.Ordinal)
                && ParsePercent(name[(pattern.Length - Placeholder.Length)..]) is { } percent)
            {
                return (Statistic)Activator.CreateInstance(type, name, percent)!;
            }
        }

        return null;
    }

    /// <summary>
    /// Splits a display label into its statistic and the label of its measure. Returns null if no statistic matches.
    /// </summary>
    public static (Statistic Statistic, string Measure)? ParseLabel(string label)
    {
        var templates =
            from statistic in LabelCandidates.Value
            from template in new[] { statistic.GetLabel("\n"), statistic.GetLossLabel("\n") }
            select (statistic, template.Split('\n'));
        foreach (var (statistic, affixes) in templates)
        {
            if (label.Length > affixes[0].Length + affixes[1].Length
                && label.StartsWith(affixes[0], StringComparison.OrdinalIgnoreCase)
                && label.EndsWith(affixes[1], StringComparison.OrdinalIgnoreCase))
            {
                return (statistic, label[affixes[0].Length..^affixes[1].Length]);
            }
        }

        return null;
    }

    /// <summary>
    /// Parses a percentage between 0 and 100 in canonical form. Accepts 5, 99.9 and 0.1, but not 05, 99.90 or 1e1.
    /// </summary>
    /// <remarks>Dividing a decimal by 1.000... removes its trailing zeros.</remarks>
    private static decimal? ParsePercent(string text) =>
        text.Length <= 12
        && decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
        && percent is > 0 and < 100
        && (percent / 1.0000000000000000000000000000m).ToString(CultureInfo.InvariantCulture) == text
            ? percent
            : null;

    private sealed record Registration(string Name, Type Type, IReadOnlyList<string> Examples);
}
