using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>Finds what a name stands for: kind, part of a kind, statistic, unit.</summary>
public sealed class Glossary(ComponentCatalog catalog)
{
    private static readonly IReadOnlyList<UnitInfo> Units = [.. typeof(IUnit).Assembly.GetExportedTypes()
        .Where(t => t.IsValueType && typeof(IUnit).IsAssignableFrom(t)).OrderBy(t => t.Name, StringComparer.Ordinal)
        .Select(t => (UnitInfo)t.GetProperty(nameof(IUnit.Info))!.GetValue(null)!)];

    /// <summary>Everything that can be asked for by one word.</summary>
    public IEnumerable<string> Names => catalog.Components.Keys.Concat(catalog.Shocks.Keys)
        .Concat(CrisisLibrary.All.Select(c => c.Name)).Concat(StatisticCatalog.Names)
        .Concat(Units.Select(NameOf)).Concat(Units.SelectMany(u => u.Suffixes.Select(a => a.Suffix)))
        .Distinct().Order(StringComparer.Ordinal);

    /// <summary>The page of a name; null when nothing has it.</summary>
    public Explanation? Find(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (KindOf(name) is { } kind)
        {
            return KindPages.Kind(kind);
        }

        return OwnerOf(name) is { } owner ? KindPages.Part(owner, name[(owner.Name.Length + 1)..])
            : CrisisLibrary.Find(name) is { } crisis ? KindPages.Crisis(crisis)
            : StatisticCatalog.Find(name) is { } statistic ? Page(statistic)
            : Units.FirstOrDefault(u => NameOf(u) == name || u.Suffixes.Any(a => a.Suffix == name)) is { } unit
                ? Page(unit)
            : Told(name);
    }

    /// <summary>Says that nothing has a name, and what has a near one.</summary>
    public string Missing(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (OwnerOf(name) is { } owner)
        {
            var part = name[(owner.Name.Length + 1)..];
            return $"a {owner.Name} has no '{part}'{Suggestion.Text(part, KindPages.PartNames(owner))}";
        }

        return $"'{name}' is no kind, statistic, shock, crisis or unit{Hint(name)}";
    }

    /// <summary>The page of a plain name as reports write it: "bad debt in the worst 1 % of cases". An instance in
    /// brackets at its end is left out.</summary>
    private Explanation? Told(string name)
    {
        var words = name.EndsWith(')') ? name[..Math.Max(0, name.LastIndexOf(" (", StringComparison.Ordinal))] : name;
        var told = StatisticCatalog.ParseLabel(words);
        var measure = told?.Measure ?? words;
        var ports = catalog.Components.Values.OrderBy(k => k.Name, StringComparer.Ordinal)
            .SelectMany(k => k.Ports.Where(p => p.Aggregation != Aggregation.None
                && p.DisplayName.Equals(measure, StringComparison.OrdinalIgnoreCase)).Select(p => (Kind: k, Port: p)))
            .ToList();
        return ports.Count == 0 ? null : new Explanation(words, told is null ? "measure" : "statistic of a measure",
            told?.Statistic.Definition ?? "", [], told is { } t
                ? [Fact.Of("write", $"INSTANCE.{ports[0].Port.Name}.{t.Statistic.Name}")] : [],
            [FactTable.Of("measures", ["name", "meaning"], ports.Select(p => (IReadOnlyList<string>)
                [$"{p.Kind.Name}.{p.Port.Name}", Sentence(XmlDocs.Summary(p.Port))]))]);
    }

    /// <summary>The list of everything there is.</summary>
    public Explanation All()
    {
        var components = catalog.Components.Values.Where(k => !k.IsAttack).OrderBy(k => k.Stage)
            .ThenBy(k => k.Family.ToString(), StringComparer.Ordinal)
            .ThenBy(k => k.Name, StringComparer.Ordinal);
        var attacks = catalog.Components.Values.Where(k => k.IsAttack).OrderBy(k => k.Name, StringComparer.Ordinal);
        return new Explanation("scenariogrid", "what campaigns are made of", "", [], [],
        [
            FactTable.Of("kinds", ["family", "name", "meaning"], components.Select(k => (IReadOnlyList<string>)
                [k.Family.ToString(), k.Name, Sentence(XmlDocs.Summary(k.Type))])),
            Kinds("attacks", attacks),
            Kinds("shocks", catalog.Shocks.Values.OrderBy(k => k.Name, StringComparer.Ordinal)),
            FactTable.Of("crises", ["name", "meaning"], CrisisLibrary.All.Select(c => (IReadOnlyList<string>)
                [c.Name, Sentence(c.Description)])),
            FactTable.Of("statistics", ["name", "meaning"], StatisticCatalog.Names.Select(n => (IReadOnlyList<string>)
                [n, StatisticCatalog.Find(n)!.Definition])),
            FactTable.Of("units", ["name", "accepted", "example"], Units.Select(u => (IReadOnlyList<string>)
                [NameOf(u), string.Join(", ", u.Suffixes.Select(a => a.Suffix)), u.Example])),
            FactTable.Of("formats", ["name", "file"],
                ReportFormats.All.Select(f => (IReadOnlyList<string>)[f.Key, f.Value.FileName])),
            FactTable.Of("skipped", ["class"], catalog.Skipped.Select(s => (IReadOnlyList<string>)[s])),
        ]);
    }

    private static FactTable Kinds(string name, IEnumerable<ComponentKind> kinds) => FactTable.Of(
        name, ["name", "meaning"],
            kinds.Select(k => (IReadOnlyList<string>)[k.Name, Sentence(XmlDocs.Summary(k.Type))]));

    /// <summary>"duration" of "a duration".</summary>
    private static string NameOf(UnitInfo unit) => unit.Name[(unit.Name.IndexOf(' ', StringComparison.Ordinal) + 1)..];

    private static string Sentence(string text) => text.ReplaceLineEndings(" ").Split(". ")[0].TrimEnd('.');

    private static Explanation Page(Statistic statistic) => new(statistic.Name, "statistic", statistic.Definition,
        XmlDocs.Remarks(statistic.GetType()), [Fact.Of("interval", "95 % confidence")], []);

    private static Explanation Page(UnitInfo unit) =>
        new(NameOf(unit), "unit", $"{unit.Name}, such as {unit.Example}.", [],
        [Fact.Of("base", unit.Symbol.Length > 0 ? unit.Symbol : "1"),
            Fact.Of("bare", unit.AllowsNoSuffix ? "a number without suffix is accepted" : "a suffix is needed")],
        [new FactTable("accepted", ["suffix", "factor"], [.. unit.Suffixes.Select(a => (IReadOnlyList<FormattedValue>)
            [new FormattedValue(a.Suffix, a.Suffix),
                new FormattedValue(a.Factor, a.Factor.ToString("R", CultureInfo.InvariantCulture))])])]);

    /// <summary>The kind before the dot.</summary>
    private ComponentKind? OwnerOf(string name) =>
        name.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot ? KindOf(name[..dot]) : null;

    private ComponentKind? KindOf(string name) =>
        catalog.Components.GetValueOrDefault(name) ?? catalog.Shocks.GetValueOrDefault(name);

    /// <summary>A near name, or the kinds that have a part of that name.</summary>
    private string Hint(string name)
    {
        var dot = name.IndexOf('.', StringComparison.Ordinal);
        var typed = dot > 0 ? name[..dot] : name;
        var measures = catalog.Components.Values.SelectMany(k => k.Ports).Where(p => p.Aggregation != Aggregation.None)
            .Select(p => p.DisplayName).Distinct();
        if (name.Contains(' ', StringComparison.Ordinal)
            && Suggestion.Text(StatisticCatalog.ParseLabel(name)?.Measure ?? name, measures) is { Length: > 0 } words)
        {
            return words;
        }

        if (Suggestion.Text(typed, Names) is { Length: > 0 } near)
        {
            return near;
        }

        var owners = catalog.Components.Values.Concat(catalog.Shocks.Values)
            .Where(k => KindPages.PartNames(k).Contains(name)).Select(k => $"{k.Name}.{name}")
                .Order(StringComparer.Ordinal).Take(5).ToList();
        return owners.Count > 0 ? $" (did you mean {string.Join(" or ", owners)}?)"
            : "; 'scenariogrid explain' lists all";
    }
}
