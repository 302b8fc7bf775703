using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Formatting;
using static ScenarioGrid.Reporting.Reference.KindPages;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>Looks up the reference page of a kind, member, crisis, statistic, unit, key, term or protocol.</summary>
public sealed partial class Glossary(ComponentCatalog catalog)
{
    private static readonly IReadOnlyList<UnitInfo> Units = [.. typeof(IUnit).Assembly.GetExportedTypes()
        .Where(t => t.IsValueType && typeof(IUnit).IsAssignableFrom(t)).OrderBy(t => t.Name, StringComparer.Ordinal)
        .Select(t => (UnitInfo)t.GetProperty(nameof(IUnit.Info))!.GetValue(null)!)];

    private readonly TopicPages _topics = new(catalog);

    /// <summary>All top-level names that have a page.</summary>
    public IEnumerable<string> Names => catalog.Components.Keys.Concat(catalog.Shocks.Keys)
        .Concat(CrisisLibrary.All.Select(c => c.Name)).Concat(StatisticCatalog.Names)
        .Concat(UnitNames).Concat(_topics.Names).Concat(ReserveFigure.All.Select(figure => figure.Name))
        .Distinct().Order(StringComparer.Ordinal);

    private static IEnumerable<string> UnitNames =>
        Units.Select(GetName).Concat(Units.SelectMany(u => u.Suffixes.Select(a => a.Suffix)));

    /// <summary>Returns the page for a name, or null if there is none.</summary>
    public Explanation? Find(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return FindExact(name) ?? _topics.Find(name) ?? FindFigure(name) ?? FindByLabel(name)
            ?? FindExact(ToFileSpelling(name)) ?? FindMeasure(name);
    }

    /// <summary>Returns the measures with a name, which may follow that of an instance as in a limit.</summary>
    private Explanation? FindMeasure(string name)
    {
        var own = name[(name.LastIndexOf('.') + 1)..];
        var measures = FindOwner(name) is null ? FindMeasures(port => port.Name == own) : [];
        return measures is [] ? null : new Explanation(own, "measure", "", [], [], [CreateMeasureTable(measures)]);
    }

    /// <summary>Converts names such as "TWAP oracle" and "VaR 99" to their spelling in a campaign file.</summary>
    private static string ToFileSpelling(string name)
    {
        var lower = name.ToLowerInvariant().Replace(' ', '-');
        var tail = TailStatistic().Match(lower);
        var prefix = tail.Groups[1].Value == "var" ? "p" : "es";
        return tail.Success ? prefix + tail.Groups[2].Value : lower;
    }

    [GeneratedRegex("^(var|cvar|es)-?([0-9.]+)-?%?$")]
    private static partial Regex TailStatistic();

    private Explanation? FindExact(string name)
    {
        if (FindKind(name) is { } kind)
        {
            return CreateKindPage(kind, catalog);
        }

        if (FindOwner(name) is { } owner)
        {
            return CreateMemberPage(owner, name[(owner.Name.Length + 1)..], catalog);
        }

        if (CrisisLibrary.Find(name) is { } crisis)
        {
            return CreateCrisisPage(crisis);
        }

        if (StatisticCatalog.Find(name) is { } statistic)
        {
            return CreatePage(statistic);
        }

        var unit = Units.FirstOrDefault(u => GetName(u) == name || u.Suffixes.Any(a => a.Suffix == name));
        return unit is null ? null : CreatePage(unit);
    }

    /// <summary>Returns the error message for an unknown name, with a suggestion if there is a similar one.</summary>
    public string DescribeUnknownName(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (FindOwner(name) is { } owner)
        {
            var member = name[(owner.Name.Length + 1)..];
            var suggestion = Suggestion.Text(member, GetMemberNames(owner));
            return owner.HasExactFigures && suggestion.Length == 0
                ? $"{owner.NameWithArticle} has no parameter, slot or measure '{member}'; 'scenariogrid exposure' "
                    + "defines the exact figures of a campaign"
                : $"{owner.NameWithArticle} has no '{member}'{suggestion}";
        }

        return $"'{name}' is not a kind, statistic, shock, crisis, unit, key, term or protocol{Hint(name)}";
    }

    /// <summary>
    /// Returns the page for a display label from a report, such as "VaR 99 of bad debt". An instance name in
    /// parentheses at the end is ignored.
    /// </summary>
    private Explanation? FindByLabel(string name)
    {
        var label = name.EndsWith(')') ? name[..Math.Max(0, name.LastIndexOf(" (", StringComparison.Ordinal))] : name;

        // The label of a measure can itself look like that of a statistic, as in "probability of ruin".
        if (FindMeasures(label) is { Count: > 0 } measures)
        {
            return new Explanation(label, "measure", "", [], [], [CreateMeasureTable(measures)]);
        }

        if (StatisticCatalog.ParseLabel(label) is not var (statistic, measure)
            || FindMeasures(measure) is not [var first, ..] matches)
        {
            return null;
        }

        var syntax = Fact.FromText("syntax", $"INSTANCE.{first.Port.Name}.{statistic.Name}");
        return new Explanation(
            label, "statistic of a measure", statistic.Definition, [], [syntax], [CreateMeasureTable(matches)]);
    }

    /// <summary>Returns the page of an exact figure, with any simulated measures that have the same label.</summary>
    private Explanation? FindFigure(string name)
    {
        bool Matches(ReserveFigure known) => new Term(known.Label, [known.Name], known.Definition).HasName(name);
        if (ReserveFigure.All.FirstOrDefault(Matches) is not { } figure)
        {
            return null;
        }

        var summary = $"{figure.Definition} It is computed from a lender's full book, and includes neither price moves "
            + "nor the reaction of users. 'scenariogrid exposure --change' compares it before and after a change. "
            + $"A limit names it without a statistic, as in lending.{figure.Name}.WETH.";
        return new Explanation(figure.Label, "exact figure", summary, [], [], [CreateMeasureTable(FindMeasures(name))]);
    }

    private List<(ComponentKind Kind, PortInfo Port)> FindMeasures(string label) =>
        FindMeasures(port => port.DisplayName.Equals(label, StringComparison.OrdinalIgnoreCase));

    private List<(ComponentKind Kind, PortInfo Port)> FindMeasures(Func<PortInfo, bool> matches) =>
    [
        .. from kind in catalog.Components.Values.OrderBy(k => k.Name, StringComparer.Ordinal)
           from port in kind.Ports
           where port.Aggregation != Aggregation.None && matches(port)
           select (kind, port),
    ];

    private static FactTable CreateMeasureTable(List<(ComponentKind Kind, PortInfo Port)> measures) =>
        CreateNameTable("measures", measures.Select(
            m => new[] { $"{m.Kind.Name}.{m.Port.Name}", GetFirstSentence(XmlDocs.Summary(m.Port)) }));

    private static FactTable CreateNameTable(string title, IEnumerable<string[]> rows) =>
        FactTable.FromText(title, ["name", "meaning"], rows);

    /// <summary>Returns the index page.</summary>
    public Explanation GetIndex()
    {
        var components = catalog.Components.Values.Where(k => !k.IsAttack).OrderBy(k => k.Stage)
            .ThenBy(k => k.Family.ToString(), StringComparer.Ordinal)
            .ThenBy(k => k.Name, StringComparer.Ordinal);
        var attacks = catalog.Components.Values.Where(k => k.IsAttack).OrderBy(k => k.Name, StringComparer.Ordinal);
        var shocks = catalog.Shocks.Values.OrderBy(k => k.Name, StringComparer.Ordinal);
        var componentRows = components.Select(
            k => new[] { k.Family.ToString(), k.Name, GetFirstSentence(XmlDocs.Summary(k.Type)) });
        var crisisRows = CrisisLibrary.All.Select(c => new[] { c.Name, GetFirstSentence(c.Description) });
        var statisticRows = StatisticCatalog.Names.Select(n => new[] { n, StatisticCatalog.Get(n).Definition });
        var unitRows = Units.Select(
            u => new[] { GetName(u), string.Join(", ", u.Suffixes.Select(a => a.Suffix)), u.Example });
        var formatRows = ReportFormats.All.Select(f => new[] { f.Key, f.Value.FileName });
        FactTable[] tables =
        [
            FactTable.FromText("kinds", ["family", "name", "meaning"], componentRows),
            CreateKindTable("attacks", attacks),
            CreateKindTable("shocks", shocks),
            CreateNameTable("crises", crisisRows),
            CreateNameTable("statistics", statisticRows),
            FactTable.FromText("units", ["name", "accepted", "example"], unitRows),
            FactTable.FromText("formats", ["name", "file"], formatRows),
            FactTable.FromText("skipped", ["class"], catalog.Skipped.Select(s => new[] { s })),
        ];
        const string Category = "index of everything that a campaign can use";
        return new Explanation("scenariogrid", Category, "", [], [], [.. tables, .. _topics.GetTables()]);
    }

    private static FactTable CreateKindTable(string title, IEnumerable<ComponentKind> kinds) =>
        CreateNameTable(title, kinds.Select(k => new[] { k.Name, GetFirstSentence(XmlDocs.Summary(k.Type)) }));

    /// <summary>Returns the name of a unit without its article.</summary>
    private static string GetName(UnitInfo unit) => unit.Name[(unit.Name.IndexOf(' ', StringComparison.Ordinal) + 1)..];

    private static Explanation CreatePage(Statistic statistic) => new(statistic.Name, "statistic", statistic.Definition,
        XmlDocs.Remarks(statistic.GetType()), [Fact.FromText("interval", "95 % confidence")], []);

    private static Explanation CreatePage(UnitInfo unit)
    {
        Fact[] facts =
        [
            Fact.FromText("base unit", unit.Symbol.Length > 0 ? unit.Symbol : "1"),
            Fact.FromText("suffix", unit.AllowsNoSuffix ? "optional" : "required"),
        ];
        var rows = unit.Suffixes.Select(a => new FormattedValue[]
        {
            new(a.Suffix, a.Suffix), new(a.Factor, a.Factor.ToString("R", CultureInfo.InvariantCulture)),
        });
        var suffixes = new FactTable("accepted", ["suffix", "factor"], [.. rows]);
        return new Explanation(GetName(unit), "unit", $"{unit.Name}, such as {unit.Example}.", [], facts, [suffixes]);
    }

    /// <summary>Returns the kind that is named before the first dot, or null.</summary>
    private ComponentKind? FindOwner(string name) =>
        name.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot ? FindKind(name[..dot]) : null;

    private ComponentKind? FindKind(string name) =>
        catalog.Components.GetValueOrDefault(name) ?? catalog.Shocks.GetValueOrDefault(name);

    /// <summary>Suggests a similar name, or the kinds that have a member with this name.</summary>
    private string Hint(string name)
    {
        var dot = name.IndexOf('.', StringComparison.Ordinal);
        var firstPart = dot > 0 ? name[..dot] : name;
        var measures = catalog.Components.Values.SelectMany(k => k.Ports).Where(p => p.Aggregation != Aggregation.None)
            .Select(p => p.DisplayName).Distinct();
        var isLabel = name.Contains(' ', StringComparison.Ordinal);
        var similarLabel = isLabel ? Suggestion.Text(StatisticCatalog.ParseLabel(name)?.Measure ?? name, measures) : "";
        if (similarLabel.Length > 0)
        {
            return similarLabel;
        }

        var owners = catalog.Components.Values.Concat(catalog.Shocks.Values)
            .Where(k => GetMemberNames(k).Contains(name)).Select(k => $"{k.Name}.{name}")
            .Order(StringComparer.Ordinal).Take(5).ToList();
        if (owners.Count > 0)
        {
            return $" (did you mean {string.Join(" or ", owners)}?)";
        }

        return Suggestion.Text(firstPart, Names) is { Length: > 0 } similarName
            ? similarName
            : "; run 'scenariogrid explain' for a list";
    }
}
