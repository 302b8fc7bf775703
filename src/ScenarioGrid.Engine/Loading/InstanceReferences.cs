using System.Globalization;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The resolution of instances such as <c>aave: {from: aave-ethereum}</c>.</summary>
/// <remarks>The keys of the reference are replaced by the snapshot's kind, parameters and table hashes. Other keys of
/// the instance are kept, and take precedence with a warning. The result does not depend on the registry.</remarks>
public sealed class InstanceReferences
{
    /// <summary>The most different references of a campaign.</summary>
    public const int MaxReferences = 128;

    internal const string FromKey = "from";
    internal const string VersionKey = "version";
    internal const string AsOfKey = "asOf";

    /// <summary>The top-level key under which a stored campaign records where its snapshots come from.</summary>
    internal const string SnapshotsKey = "snapshots";

    internal const string Code = "FROM";

    /// <summary>The format of a time in UTC that loses no digit.</summary>
    internal const string ExactTimeFormat = "yyyy-MM-ddTHH:mm:ss.FFFFFFFK";

    private static readonly string[] Keys = [FromKey, VersionKey, AsOfKey];
    private static readonly string[] TimeFormats = ["yyyy-MM-ddTHH:mmK", ExactTimeFormat];

    private readonly ComponentCatalog _catalog;
    private readonly List<RegisteredCaps> _caps = [];

    private FetchedSnapshots _snapshots = new();

    /// <summary>The names of the instances that have a reference.</summary>
    private string[] _instances = [];

    private List<Table> _tables = [];

    internal InstanceReferences(ComponentCatalog catalog) => _catalog = catalog;

    /// <summary>Returns the distinct valid references in a campaign's text, or none if it is malformed.</summary>
    public static IReadOnlyList<InstanceReference> Find(string text) =>
        Parse(text, new DiagnosticBag()) is { } root ? Find(root) : [];

    /// <summary>Replaces the references in a campaign's text. Returns null after reporting a problem.</summary>
    /// <returns>The new text with the tables of the snapshots. A text without references is unchanged.</returns>
    public static async Task<CampaignText?> ResolveAsync(
        string text, IInstanceSource source, ComponentCatalog catalog, DiagnosticBag problems)
    {
        var syntaxErrors = new DiagnosticBag();
        if (Parse(text, syntaxErrors) is not { } root || syntaxErrors.HasErrors || !IsUsedBy(root))
        {
            // The binder reports a malformed text.
            return new CampaignText(text, TableSet.Empty);
        }

        var references = new InstanceReferences(catalog);
        await references.FetchAsync(root, source);
        if (references.Merge(root, problems) is not { } combined
            || references.Fit(combined, problems) is not { } merged)
        {
            return null;
        }

        try
        {
            var tables = new TableSet(references.GetTables(merged));
            return new CampaignText(CampaignAdjustments.Rewrite(text, merged), tables);
        }
        catch (TableException e)
        {
            problems.Add(root, "TABLE", e.Message);
            return null;
        }
    }

    /// <summary>Writes the venues of registered routers into a campaign's text, as references.</summary>
    /// <returns>The text, which is unchanged without such a router, or null after reporting a problem.</returns>
    public static async Task<string?> AddVenuesAsync(
        string text, IInstanceSource source, ComponentCatalog catalog, DiagnosticBag problems)
    {
        if (Parse(text, new DiagnosticBag()) is not { } root)
        {
            return text;
        }

        var references = new InstanceReferences(catalog);
        await references.FetchAsync(root, source);
        var complete = RouterVenues.Add(root, references._snapshots, catalog, problems);
        if (problems.HasErrors)
        {
            return null;
        }

        return complete == root ? text : CampaignAdjustments.Rewrite(text, complete);
    }

    /// <summary>Returns whether a campaign has an instance with a reference, which may be invalid.</summary>
    internal static bool IsUsedBy(SpecMap root) => FindEntries(root).Any();

    /// <summary>Returns whether an instance is a reference. A kind may have a parameter with the same key.</summary>
    internal static bool IsReference(SpecMap instance) =>
        instance.TryGet(FromKey, out _) && !instance.TryGet("kind", out _);

    /// <summary>Returns whether an override, such as <c>aave.version=3</c>, changes a reference.</summary>
    internal static bool IsChangedBy(string setting, SpecMap root) =>
        FindEntries(root).Any(entry => Keys.Any(key => Sets(setting, entry.Key, key)));

    /// <summary>
    /// Turns the instances for which an override such as <c>bridge.from=wormhole</c> names a snapshot into references.
    /// They keep only their slots, because any parameter would take precedence over the snapshot's. So would the
    /// venues of a router, which stay only if an override sets them.
    /// </summary>
    internal static SpecMap ReplaceDefinitions(SpecMap root, IReadOnlyList<string> overrides, ComponentCatalog catalog)
    {
        var changes = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
        foreach (var entry in IncludedFiles.FindInstances(root)?.Entries ?? [])
        {
            if (entry.Value is not SpecMap instance
                || !overrides.Any(setting => Sets(setting, entry.Key, FromKey))
                || !instance.TryGet("kind", out var name)
                || catalog.Components.GetValueOrDefault(IncludeMerger.Format(name)) is not { } kind
                || kind.IndexOf(FromKey) >= 0)
            {
                continue;
            }

            var slots = InstanceDefinition.GetSlotKeys(kind);
            if (RouterVenues.IsRouter(kind) && !overrides.Any(setting => Sets(setting, entry.Key, RouterVenues.Slot)))
            {
                slots.Remove(RouterVenues.Slot);
            }

            var reference = instance.CopyUnder(null, instance.Path);
            reference.Append(new SpecEntry(FromKey, entry.Line, entry.Column, name));
            instance.Entries.Where(own => slots.Contains(own.Key)).ToList().ForEach(reference.Append);
            changes[ScenarioTree.InstancePrefix + entry.Key] = reference;
        }

        return changes.Count == 0 ? root : CampaignOverrides.Copy(root, changes);
    }

    /// <summary>Returns the sentences under <see cref="SnapshotsKey"/>, and reports those that are no text.</summary>
    internal static string[] ReadOrigins(SpecMap root, KeyReader keys)
    {
        var items = keys.OptionalList(root, SnapshotsKey)?.Items ?? [];
        return [.. items.Select(item => keys.As<SpecScalar>(item, "a snapshot", "text")?.Text).OfType<string>()];
    }

    /// <summary>Reports each reference, for a caller that has no registry. Returns whether there is any.</summary>
    internal static bool Reject(SpecMap root, ComponentCatalog catalog, DiagnosticBag problems) =>
        new InstanceReferences(catalog).Merge(root, problems) is null;

    /// <summary>Returns the instances that are references.</summary>
    internal static IEnumerable<SpecEntry> FindEntries(SpecMap root) =>
        (IncludedFiles.FindInstances(root)?.Entries ?? []).Where(e => e.Value is SpecMap map && IsReference(map));

    /// <summary>Reads a reference. Returns null after reporting a problem.</summary>
    internal static InstanceReference? Read(SpecMap instance, DiagnosticBag problems)
    {
        var errorsBefore = problems.Count;
        var keys = new KeyReader(problems);
        var name = keys.Text(instance, FromKey);
        var version = (int)keys.Integer(instance, VersionKey, min: 1, int.MaxValue, defaultValue: 0);
        var asOf = instance.TryGet(AsOfKey, out _) ? ReadTime(keys.Text(instance, AsOfKey), problems) : null;
        if (version > 0 && asOf is not null)
        {
            problems.Add(instance, Code, $"give {VersionKey} or {AsOfKey}, but not both");
        }

        int? fixedVersion = version > 0 ? version : null;
        var isValid = name is not null && problems.Count == errorsBefore;
        return isValid ? new InstanceReference(name!.Text, fixedVersion, asOf) : null;
    }

    /// <summary>Reads the snapshots that a campaign refers to, for a later <see cref="Merge"/>.</summary>
    internal async Task FetchAsync(SpecMap root, IInstanceSource source)
    {
        _snapshots = new FetchedSnapshots();
        await _snapshots.FetchAsync(Find(root), source);
        root = RouterVenues.Add(root, _snapshots, _catalog, new DiagnosticBag());
        await _snapshots.FetchAsync(Find(root), source);
        _instances = [.. FindEntries(root).Select(entry => entry.Key)];
    }

    /// <summary>Adjusts a merged campaign to its snapshots. Returns null after reporting a problem.</summary>
    internal SpecMap? Fit(SpecMap merged, DiagnosticBag problems)
    {
        if (_instances.Length == 0)
        {
            return merged;
        }

        try
        {
            var tree = new ScenarioTree(merged, _catalog);
            _caps.ForEach(caps => caps.KeepUnfilled(tree));
            var fit = new SnapshotFit(tree, _instances, _snapshots.Tables.All);
            _tables = fit.Tables;
            return fit.Apply(problems);
        }
        catch (TableException e)
        {
            problems.Add(merged, "TABLE", e.Message);
            return null;
        }
    }

    /// <summary>Returns the tables of the snapshots that an adjusted campaign refers to.</summary>
    internal IEnumerable<Table> GetTables(SpecMap merged)
    {
        var hashes = TableReferences.Find(merged);
        return _tables.Where(table => hashes.Contains(table.Hash));
    }

    /// <summary>Returns the campaign with its snapshots merged in, or null after reporting a problem.</summary>
    internal SpecMap? Merge(SpecMap root, DiagnosticBag problems)
    {
        if (_snapshots.LimitError is { } limitError)
        {
            problems.Add(root, Code, limitError);
            return null;
        }

        var errorsBefore = problems.Count;
        root = RouterVenues.Add(root, _snapshots, _catalog, problems);
        if (problems.Count > errorsBefore)
        {
            return null;
        }

        _caps.Clear();
        var origins = new List<string>();
        var warnings = new List<string>();
        var changes = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
        foreach (var entry in FindEntries(root))
        {
            var instance = (SpecMap)entry.Value;
            if (Resolve(instance, problems) is { } snapshot
                && InstanceDefinition.Parse(snapshot.Definition, problems, $"snapshot of {entry.Key}") is { } map)
            {
                changes[$"scenario.instances.{entry.Key}"] = Combine(instance, map, problems);
                _caps.Add(new RegisteredCaps(entry.Key, instance, map));
                origins.Add(DescribeOrigin(entry, snapshot, map));
                foreach (var warning in snapshot.Warnings)
                {
                    problems.WarnAbout(entry.Value, "INPUT_DATA", entry.Key, name => $"{name}: {warning}");
                    warnings.Add($"Warning: {warning}");
                }
            }
        }

        if (problems.Count > errorsBefore)
        {
            return null;
        }

        if (changes.Count == 0)
        {
            return root;
        }

        var list = new SpecList(null, SnapshotsKey, root.File, root.Line, root.Column);
        foreach (var origin in ReadOrigins(root, new KeyReader(problems)).Concat(origins))
        {
            list.Append(new SpecScalar(null, "", root.File, root.Line, root.Column, origin, isPlain: false, 0));
        }

        // A warning about the data belongs beside the question, where every reader sees it.
        changes[SnapshotsKey] = list;
        return IncludedFiles.AppendNotes(CampaignOverrides.Copy(root, changes), warnings);
    }

    private static bool Sets(string setting, string instance, string key)
    {
        var name = setting.Split('=')[0].Replace(ScenarioTree.InstancePrefix, "", StringComparison.Ordinal);
        return NamePattern.Covers(name, $"{instance}.{key}");
    }

    private static SpecMap? Parse(string text, DiagnosticBag problems) =>
        text.Contains(FromKey, StringComparison.Ordinal)
            && SpecReader.Read("campaign", Encoding.UTF8.GetBytes(text), problems) is SpecMap root
            ? SharedSettings.Expand(root, problems)
            : null;

    private static InstanceReference[] Find(SpecMap root) =>
        [.. FindEntries(root).Select(e => Read((SpecMap)e.Value, new())).OfType<InstanceReference>().Distinct()];

    /// <summary>Reads a time in UTC. A date stands for the end of that day.</summary>
    private static DateTimeOffset? ReadTime(SpecScalar? value, DiagnosticBag problems)
    {
        const DateTimeStyles Style = DateTimeStyles.AssumeUniversal;
        if (value is null)
        {
            return null;
        }

        if (DateTimeOffset.TryParseExact(value.Text, "yyyy-MM-dd", CultureInfo.InvariantCulture, Style, out var time))
        {
            return time.AddTicks(TimeSpan.TicksPerDay - 1);
        }

        if (DateTimeOffset.TryParseExact(value.Text, TimeFormats, CultureInfo.InvariantCulture, Style, out time))
        {
            return time;
        }

        problems.Add(value, Code, $"{AsOfKey} is {Diagnostic.Quote(value.Text)}; write a date or a time, such as "
            + "2026-01-31 or 2026-01-31T12:00Z");
        return null;
    }

    private static SpecMap Combine(SpecMap instance, SpecMap definition, DiagnosticBag problems)
    {
        var own = instance.CopyUnder(null, instance.Path);
        foreach (var entry in instance.Entries.Where(entry => !Keys.Contains(entry.Key)))
        {
            own.Append(entry);
        }

        return new IncludeMerger(problems, firstTakesPrecedence: true).MergeAll(own, definition);
    }

    /// <summary>Returns the version of a snapshot, the values that the campaign replaces, and its source.</summary>
    private static string DescribeOrigin(SpecEntry entry, ResolvedInstance snapshot, SpecMap definition)
    {
        List<string> notes = [$"The instance {entry.Key} is {snapshot.Origin}."];
        var registered = InstanceDefinition.Flatten(definition);
        var own = InstanceDefinition.Flatten((SpecMap)entry.Value).Keys;
        var replaced = registered.Keys
            .Where(key => own.Any(name => name == key || name.StartsWith(key + '.', StringComparison.Ordinal)))
            .ToList();
        if (replaced.Count > 0)
        {
            notes.Add($"The campaign sets its own {string.Join(", ", replaced)}.");
        }

        if (!string.IsNullOrWhiteSpace(snapshot.Description))
        {
            notes.Add(snapshot.Description);
        }

        return string.Join(' ', notes);
    }

    private ResolvedInstance? Resolve(SpecMap instance, DiagnosticBag problems)
    {
        if (Read(instance, problems) is not { } reference)
        {
            return null;
        }

        var snapshot = _snapshots.Find(reference);
        if (snapshot is null)
        {
            instance.TryGet(FromKey, out var name);
            problems.Add(name!, Code, _snapshots.FindError(reference)
                ?? $"{Diagnostic.Quote(reference.Name)} names a registered instance, but no registry is available "
                + "here; if it is registered, use --cluster or the folder of that registry, and otherwise register it "
                + "with 'scenariogrid instance push'");
        }

        return snapshot;
    }
}
