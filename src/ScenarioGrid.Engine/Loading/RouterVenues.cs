using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using static ScenarioGrid.Engine.Loading.InstanceReferences;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The venues of registered routers, which enter a campaign as references of their own.</summary>
public static class RouterVenues
{
    /// <summary>The slot of a router that lists its venues.</summary>
    public const string Slot = "venues";

    /// <summary>The slots that a venue takes from its router, unless the campaign has an entry for it.</summary>
    private static readonly string[] InheritedSlots = ["chain", "market"];

    /// <summary>Returns true for a kind that splits the orders it receives among a list of venues.</summary>
    public static bool IsRouter(ComponentKind kind) => kind.Family == Family.Balancers
        && kind.FindPort("sell") is not null && kind.Slots.Any(slot => slot is { Name: Slot, IsList: true });

    /// <summary>Returns the registered names of the venues that a router in a file lists.</summary>
    internal static string[] ListNames(SpecMap root, SpecMap router, KeyReader keys)
    {
        var instances = IncludedFiles.FindInstances(root)?.Entries ?? [];
        var groups = new GroupResolver(instances.Select(entry => entry.Key), keys.Problems);
        string GetRegisteredName(string name) =>
            instances.FirstOrDefault(entry => entry.Key == name)?.Value is SpecMap venue && IsReference(venue)
                ? keys.Text(venue, FromKey)?.Text ?? name
                : name;
        var items = (keys.OptionalList(router, Slot)?.Items ?? []).Select(i => keys.As<SpecScalar>(i, Slot, "names"));
        var names = items.OfType<SpecScalar>().SelectMany(item => groups.Expand(item, item.Text));
        return [.. names.Select(GetRegisteredName)];
    }

    /// <summary>Returns a campaign in which each registered router without its own list names its venues.</summary>
    /// <remarks>A venue of another chain or asset is declared, but not listed. The references of a monitor therefore
    /// depend only on the version of the router.</remarks>
    /// <param name="root">The campaign.</param>
    /// <param name="snapshots">The snapshots that have been read. Routers without one are left as they are.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    internal static SpecMap Add(
        SpecMap root, FetchedSnapshots snapshots, ComponentCatalog catalog, DiagnosticBag problems)
    {
        foreach (var entry in FindEntries(root).Where(e => !((SpecMap)e.Value).TryGet(Slot, out _)).ToList())
        {
            var router = (SpecMap)entry.Value;
            if (Read(router, new DiagnosticBag()) is not { } reference
                || snapshots.Find(reference) is not { Venues.Count: > 0 } snapshot)
            {
                continue;
            }

            // A fixed router must not follow venues that change.
            var asOf = reference.Version is null ? reference.AsOf : snapshot.DataTime;
            var changes = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
            var names = new SpecList(null, Slot, router.File, router.Line, router.Column);
            var venues = snapshot.Venues.Select(name => new InstanceReference(name, AsOf: asOf)).ToList();
            var scope = snapshot.Scope.Complete(venues.Select(venue => FindScope(root, venue, snapshots)));
            List<Adjustment> omissions = [];
            foreach (var venue in venues)
            {
                var name = FindDeclared(root, venue.Name)?.Key;
                if (name is null)
                {
                    name = InstanceNames.Derive(venue.Name.Split(':')[^1], "instance-");
                    var place = new Place(entry, name, catalog, problems);
                    changes[ScenarioTree.InstancePrefix + name] = Declare(root, venue, snapshots, place);
                }

                if (scope.DescribeMismatch(FindScope(root, venue, snapshots)) is { } mismatch)
                {
                    omissions.Add(new Adjustment($"{entry.Key} leaves out {venue.Name}, because {mismatch}"));
                }
                else
                {
                    names.Append(CreateText(router, name));
                }
            }

            if (omissions.Count == venues.Count)
            {
                problems.Add(router, Code, $"{omissions[0].Text}, and has no venue left; push the router with venues "
                    + $"of its chain and asset, or set {entry.Key}.{Slot}");
            }

            changes[$"{ScenarioTree.InstancePrefix}{entry.Key}.{Slot}"] = names;
            root = CampaignAdjustments.Record(CampaignOverrides.Copy(root, changes), omissions);
        }

        return root;
    }

    private static SpecEntry? FindDeclared(SpecMap root, string registeredName) => FindEntries(root)
        .FirstOrDefault(entry => Read((SpecMap)entry.Value, new DiagnosticBag())?.Name == registeredName);

    /// <summary>Returns the scope of a venue, in the version that the campaign declares if it does.</summary>
    private static VenueScope FindScope(SpecMap root, InstanceReference venue, FetchedSnapshots snapshots)
    {
        var declared = FindDeclared(root, venue.Name)?.Value is SpecMap map ? Read(map, new DiagnosticBag()) : null;
        return snapshots.Find(declared ?? venue)?.Scope ?? default;
    }

    /// <summary>Creates the reference to a venue. A venue of that name in the campaign gives only its slots.</summary>
    private static SpecMap Declare(SpecMap root, InstanceReference venue, FetchedSnapshots snapshots, Place place)
    {
        var (router, name, _, problems) = place;
        if (snapshots.FindError(venue) is { } error)
        {
            problems.Add(router.Value, Code, $"{router.Key} needs its venue {venue.Name}, but {error}; push that "
                + $"venue, or set {router.Key}.{Slot}");
        }

        var map = new SpecMap(null, "", router.Value.File, router.Line, router.Column);
        void Append(string key, string text) =>
            map.Append(new SpecEntry(key, router.Line, router.Column, CreateText(router.Value, text)));
        Append(FromKey, venue.Name);
        if (venue.AsOf is { } time)
        {
            Append(AsOfKey, time.UtcDateTime.ToString(ExactTimeFormat, CultureInfo.InvariantCulture));
        }

        var slots = ((SpecMap)router.Value).Entries.Where(entry => InheritedSlots.Contains(entry.Key));
        if (IncludedFiles.FindInstances(root)!.TryGet(name, out var existing))
        {
            slots = ListKeptSlots(existing, snapshots.Find(venue), place);
        }

        slots.ToList().ForEach(map.Append);
        return map;
    }

    private static IEnumerable<SpecEntry> ListKeptSlots(SpecNode existing, ResolvedInstance? snapshot, Place place)
    {
        var (router, name, catalog, problems) = place;
        if (existing is not SpecMap own || !own.TryGet("kind", out var kindName)
            || catalog.Components.GetValueOrDefault(IncludeMerger.Format(kindName)) is not { } kind
            || kind.Family is not (Family.Venues or Family.Routes))
        {
            problems.Add(existing, Code, $"{name} is also the name of a venue of {router.Key}; rename this instance");
            return [];
        }

        var slots = InstanceDefinition.GetSlotKeys(kind);
        var values = InstanceDefinition.Flatten(own).Where(value => !slots.Contains(value.Key));
        if (snapshot is not null && values.Except(InstanceDefinition.Flatten(snapshot.Definition)).Any())
        {
            problems.Warn(existing, Code, $"the registered venue of {router.Key} replaces the settings of {name}; to "
                + $"keep them, set {router.Key}.{Slot}");
        }

        return own.Entries.Where(entry => slots.Contains(entry.Key));
    }

    private static SpecScalar CreateText(SpecNode at, string text) =>
        new(null, "", at.File, at.Line, at.Column, text, isPlain: false, textColumn: 0);

    /// <summary>The router that needs a venue, and the name of that venue in the campaign.</summary>
    private sealed record Place(SpecEntry Router, string Name, ComponentCatalog Catalog, DiagnosticBag Problems);
}
