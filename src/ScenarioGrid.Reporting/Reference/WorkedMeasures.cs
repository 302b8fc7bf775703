using System.Collections.Concurrent;
using System.Reflection;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The measures and exact figures that worked cases compare with independent answers.</summary>
/// <remarks>An assembly lists them in a resource, with lines such as "treasury saleCost ordinary, shortage".</remarks>
internal static class WorkedMeasures
{
    private static readonly ConcurrentDictionary<Assembly, ILookup<string, Entry>> Cache = new();

    /// <summary>Returns a name with a wildcard for any subject, such as "lossRate.*" for "lossRate.WETH".</summary>
    public static string GetFamily(string name) => name.Split('.') is [var family, _, ..] ? family + ".*" : name;

    /// <summary>Returns the conditions under which a measure is checked, or "none".</summary>
    public static string Describe(ComponentKind kind, PortInfo measure) =>
        List(kind).FirstOrDefault(entry => entry.Name == GetFamily(measure.Name))?.Conditions ?? "none";

    /// <summary>Creates the table of the checked exact figures, which no table of measures has.</summary>
    public static FactTable CreateFigureTable(ComponentKind kind)
    {
        var ports = kind.Ports.Concat(kind.WithPlaceholderBook()?.Ports ?? []);
        var measures = ports.Where(port => port.Aggregation != Aggregation.None).Select(p => GetFamily(p.Name));
        var figures = List(kind).ExceptBy(measures, entry => entry.Name);
        return FactTable.FromText(
            "further figures with worked cases", ["name", "worked cases"],
            figures.Select(entry => new[] { entry.Name, entry.Conditions }));
    }

    private static IEnumerable<Entry> List(ComponentKind kind) => Cache.GetOrAdd(kind.Type.Assembly, Read)[kind.Name];

    private static ILookup<string, Entry> Read(Assembly assembly)
    {
        using var reader = new StreamReader(assembly.GetManifestResourceStream("WorkedMeasures.txt") ?? Stream.Null);
        return reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(' ', 3, StringSplitOptions.TrimEntries))
            .ToLookup(fields => fields[0], fields => new Entry(fields[1], fields[2]));
    }

    private sealed record Entry(string Name, string Conditions);
}
