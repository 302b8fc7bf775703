using System.Collections.Immutable;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Engine.Loading;

/// <summary>A historical crisis or attack, modelled as a schedule of shocks and attacks with sources.</summary>
/// <param name="Name">The name used in campaign files, such as "black-thursday-2020".</param>
/// <param name="Id">A short unique identifier, such as "S1".</param>
/// <param name="Description">A description of the event, with published figures.</param>
/// <param name="Source">The source of the figures.</param>
/// <param name="Roles">The possible targets. A campaign assigns instances to the roles that apply to it.</param>
/// <param name="Events">The shocks and attacks. An event is omitted unless all its roles are assigned.</param>
public sealed record Crisis(
    string Name, string Id, string Description, string Source, IReadOnlyList<CrisisRole> Roles,
    IReadOnlyList<CrisisEvent> Events)
{
    /// <summary>The values of the events that have no source, each written as "kind.parameter".</summary>
    public IReadOnlyList<string> Assumed { get; init; } = [];
}

/// <summary>A role in a crisis.</summary>
/// <param name="Name">Key in the campaign file.</param>
/// <param name="Description">A description of the instances that suit the role.</param>
public sealed record CrisisRole(string Name, string Description);

/// <summary>One entry of a crisis's stress schedule, with role names in place of instance names.</summary>
/// <param name="Entry">The parsed entry.</param>
/// <param name="Roles">The roles that the entry needs.</param>
public sealed record CrisisEvent(SpecMap Entry, IReadOnlyList<string> Roles)
{
    /// <summary>The name of its kind of shock, or null for an attack.</summary>
    public string? Shock => Entry.TryGet("shock", out var kind) ? (kind as SpecScalar)?.Text : null;

    /// <summary>Returns the seconds from the start of the crisis to the end of this shock, before any recovery.
    /// </summary>
    public double GetEnd(ComponentCatalog catalog)
    {
        ArgumentNullException.ThrowIfNull(catalog);
        var reader = new ValueReader(new DiagnosticBag());
        double? Read(ParameterInfo parameter) =>
            Entry.TryGet(parameter.Name, out var node) ? reader.Read(node, parameter) : null;
        double GetLength(ParameterInfo parameter) => (parameter.Name, Read(parameter)) switch
        {
            ("shape", { } shape) => CrisisPaths.Points((CrisisShape)(int)shape, CrisisAsset.Eth)[^1].Seconds,
            ("fall" or "for", { } seconds) => seconds,
            _ => 0,
        };

        var lengths = Shock is null ? [] : catalog.Shocks[Shock].Parameters.Select(GetLength);
        return (Read(StressBinder.GetFieldParameter(0)) ?? 0) + lengths.DefaultIfEmpty().Max();
    }
}

/// <summary>The built-in crises that campaigns can refer to. Each is defined by one embedded data file.</summary>
public static class CrisisLibrary
{
    private const string Folder = "ScenarioGrid.Crises/";

    /// <remarks>This mode does not cache the exception of a request that ends while it reads the files.</remarks>
    private static readonly Lazy<ImmutableArray<Crisis>> Loaded = new(ReadAll, LazyThreadSafetyMode.PublicationOnly);

    /// <summary>All crises, ordered by name.</summary>
    public static IReadOnlyList<Crisis> All => Loaded.Value;

    /// <summary>Returns the crisis with the given name, or null.</summary>
    public static Crisis? Find(string name) => All.FirstOrDefault(c => c.Name == name);

    private static ImmutableArray<Crisis> ReadAll()
    {
        var assembly = typeof(CrisisLibrary).Assembly;
        var crises = ImmutableArray.CreateBuilder<Crisis>();
        var names = assembly.GetManifestResourceNames().Where(n => n.StartsWith(Folder, StringComparison.Ordinal));
        foreach (var name in names.Order(StringComparer.Ordinal))
        {
            using var stream = assembly.GetManifestResourceStream(name)!;
            using var bytes = new MemoryStream();
            stream.CopyTo(bytes);
            crises.Add(Parse(name[Folder.Length..], bytes.ToArray()));
        }

        return crises.ToImmutable();
    }

    /// <summary>Parses the data file of a crisis.</summary>
    /// <exception cref="FormatException">The file is invalid.</exception>
    internal static Crisis Parse(string file, byte[] bytes)
    {
        var problems = new DiagnosticBag();
        var keys = new KeyReader(problems);
        if (SpecReader.Read(file, bytes, problems) is not SpecMap map)
        {
            throw new FormatException($"{file}: {problems.Sorted().Select(p => p.ToString()).FirstOrDefault()}");
        }

        keys.CheckKnown(map, ["id", "description", "source", "assumed", "roles", "stress"]);
        var roles = keys.Map(map, "roles")?.Entries
            .Select(e => new CrisisRole(e.Key, keys.As<SpecScalar>(e.Value, e.Key, "text")?.Text ?? "")).ToList();
        var stress = keys.Required(map, "stress") as SpecList;
        var id = keys.Text(map, "id")?.Text ?? "";
        var description = keys.Text(map, "description")?.Text ?? "";
        var source = keys.Text(map, "source")?.Text ?? "";
        var assumed = keys.OptionalList(map, "assumed")?.Items ?? [];
        var entries = (stress?.Items ?? []).Select(item => keys.As<SpecMap>(item, "an entry of stress", "a map"));
        CrisisEvent[] events = [.. entries.OfType<SpecMap>().Select(entry => CreateEvent(entry, roles ?? []))];
        var crisis = new Crisis(Path.GetFileNameWithoutExtension(file), id, description, source, roles ?? [], events)
        {
            Assumed = [.. assumed.OfType<SpecScalar>().Select(item => item.Text)],
        };
        return problems.HasErrors || crisis.Events.Count == 0
            ? throw new FormatException($"{file}: {problems.Sorted().Select(p => p.ToString()).FirstOrDefault()}")
            : crisis;
    }

    private static CrisisEvent CreateEvent(SpecMap entry, List<CrisisRole> roles)
    {
        var values = entry.Entries.Where(e => e.Key is not ("shock" or "attack")).Select(e => e.Value);
        var texts = values.SelectMany(v => (v as SpecList)?.Items ?? [v]).OfType<SpecScalar>().Select(s => s.Text);
        return new CrisisEvent(entry, [.. texts.Where(text => roles.Exists(r => r.Name == text)).Distinct()]);
    }
}
