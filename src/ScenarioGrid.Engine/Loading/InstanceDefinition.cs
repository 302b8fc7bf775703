using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The reader of one instance outside a campaign: a YAML map with its kind, parameters and tables.</summary>
/// <remarks>A definition has no slots, because the instances that they name belong to a campaign.</remarks>
public static class InstanceDefinition
{
    private const string FileName = "definition";

    /// <summary>Returns the kind of a definition, or null after reporting a problem.</summary>
    public static ComponentKind? ReadKind(string text, ComponentCatalog catalog, DiagnosticBag problems) =>
        Parse(text, problems) is { } map ? ReadKind(map, catalog, problems) : null;

    /// <summary>Validates a definition and decodes its tables. Returns null after reporting a problem.</summary>
    public static InstanceSpec? Bind(string text, TableSet tables, ComponentCatalog catalog, DiagnosticBag problems) =>
        Parse(text, problems) is { } map ? Bind(map, tables, catalog, problems) : null;

    /// <summary>Returns the text of each value of a valid definition, by names such as "assets.WETH.ltv".</summary>
    public static OrderedDictionary<string, string> Flatten(string text) =>
        Parse(text, new DiagnosticBag()) is { } map ? Flatten(map) : [];

    internal static SpecMap? Parse(string text, DiagnosticBag problems, string file = FileName)
    {
        var errorsBefore = problems.Count;
        var root = SpecReader.Read(file, Encoding.UTF8.GetBytes(text), problems);
        return root is not null && problems.Count == errorsBefore
            ? new KeyReader(problems).As<SpecMap>(root, "a definition", "a map with a kind and parameters")
            : null;
    }

    internal static OrderedDictionary<string, string> Flatten(SpecMap map)
    {
        var values = new OrderedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in map.Entries)
        {
            if (entry.Value is SpecMap inner)
            {
                Flatten(inner).ToList().ForEach(item => values[$"{entry.Key}.{item.Key}"] = item.Value);
            }
            else
            {
                values[entry.Key] = IncludeMerger.Format(entry.Value);
            }
        }

        return values;
    }

    internal static ComponentKind? ReadKind(SpecMap map, ComponentCatalog catalog, DiagnosticBag problems)
    {
        var reader = new KindReader(new KeyReader(problems), new ValueReader(problems));
        var kind = reader.ReadKind(map, "kind", catalog, [.. catalog.Components.Keys]);
        if (kind is { IsAttack: true } or { Family: Family.Markets or Family.Rules } or { ReadsSeries: true })
        {
            problems.Add(map, "UNKNOWN_KIND",
                $"{kind.NameWithArticle} is not a protocol, a venue or a bridge; declare it in the campaign");
            return null;
        }

        return kind;
    }

    /// <summary>Returns the keys that connect an instance to others.</summary>
    internal static List<string> GetSlotKeys(ComponentKind kind)
    {
        string[] factorKeys = [FactorPricing.OraclesKey, FactorPricing.RoutersKey, FactorPricing.AttackAssetKey];
        var keys = kind.Slots.Select(slot => slot.Name.Split('.')[0]);
        return [.. keys.Union(kind.AcceptsFactorPricing ? factorKeys : [])];
    }

    internal static InstanceSpec? Bind(SpecMap map, TableSet tables, ComponentCatalog catalog, DiagnosticBag problems)
    {
        var errorsBefore = problems.Count;
        var data = new DataBinder(problems, tables);
        if (ReadKind(map, catalog, problems) is not { } declared || data.Bind(map, declared) is not { } kind)
        {
            return null;
        }

        var slots = GetSlotKeys(kind);
        foreach (var entry in map.Entries.Where(entry => slots.Contains(entry.Key)))
        {
            problems.Add(entry.Value, "SLOT", $"{entry.Key} refers to other instances; set it in the campaign");
        }

        // A campaign decides whether a book has one price or several, and the parameters must be valid for one choice.
        bool IsValid(ComponentKind choice)
        {
            var trial = new DiagnosticBag();
            ReadValues(map, choice, slots, trial);
            return !trial.HasErrors;
        }

        var unpriced = kind;
        kind = !IsValid(kind) && kind.AcceptsFactorPricing ? WithFactorPricing(kind) : kind;
        var isValid = IsValid(kind) || IsValid(WithOnePair(unpriced));
        var values = ReadValues(map, kind, slots, isValid ? new DiagnosticBag() : problems);
        if (problems.Count > errorsBefore)
        {
            return null;
        }

        return new InstanceSpec(kind.Name, kind, values, new Dictionary<string, IReadOnlyList<string>>(), null)
        {
            WrittenParameters = KindReader.FindWritten(map, kind),
            Inputs = data.Describe(kind.Name, map, kind),
        };
    }

    private static double[] ReadValues(SpecMap map, ComponentKind kind, List<string> slots, DiagnosticBag problems) =>
        new KindReader(new KeyReader(problems), new ValueReader(problems)).ReadValues(map, kind, ["kind", .. slots]);

    private static ComponentKind WithOnePair(ComponentKind kind)
    {
        if (kind.Data.OfType<PositionBook>().FirstOrDefault() is not { } book || !SnapshotFit.CanFit(kind, book))
        {
            return kind;
        }

        var fit = new BookFit(book with { Unmerged = null });
        fit.FitPair(market: null, hasDebtMarket: false, SnapshotFit.MintsDebt(kind));
        return kind.WithData([.. kind.Data.Select(data => data is PositionBook ? fit.Book : data)]);
    }

    private static ComponentKind WithFactorPricing(ComponentKind kind)
    {
        if (kind.Data.OfType<MarginBook>().FirstOrDefault() is { HasTiers: true } exchange)
        {
            var followed = exchange.FindActiveMarkets().Select(market => exchange.Markets[market].Factor).Distinct();
            var withPrices = exchange with { Pricing = new FactorPricing([.. followed], AttackAsset: null) };
            return kind.WithData([.. kind.Data.Select(data => data is MarginBook ? withPrices : data)]);
        }

        if (kind.Data.OfType<PositionBook>().FirstOrDefault() is not { } book || !book.Accounts.Any(a => a.HasDebt))
        {
            return kind;
        }

        var factors = book.Assets.Select(asset => asset.Factor).Except([BookAsset.DollarFactor]);
        var priced = book with { Pricing = new FactorPricing([.. factors.Order(StringComparer.Ordinal)], null) };
        return kind.WithData([.. kind.Data.Select(data => data is PositionBook ? priced : data)]);
    }
}
