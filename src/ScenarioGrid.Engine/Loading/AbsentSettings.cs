using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The removal of the settings and figures of assets, modes or markets which have left a book.</summary>
/// <param name="tree">The campaign.</param>
/// <param name="instance">The name of the lender or the exchange.</param>
internal sealed class AbsentSettings(ScenarioTree tree, string instance)
{
    /// <summary>The names that were removed.</summary>
    public List<string> Removed { get; } = [];

    /// <summary>True if a removal could hide a failure. An unknown name may be a misspelling.</summary>
    public bool IsMaterial { get; private set; }

    /// <summary>Returns each place that names a setting of the instance, such as "assets.WETH.ltv".</summary>
    public List<(string Name, SpecNode Value)> Find()
    {
        var prefix = $"{ScenarioTree.InstancePrefix}{instance}.";
        var own = ScenarioTree.Descend(tree.Find(instance)).Where(node => node is SpecScalar)
            .Select(node => (node.Path[prefix.Length..], node));
        var varied = ScenarioTree.Descend(tree.Root).OfType<SpecMap>().SelectMany(map => map.Entries)
            .Where(entry => entry.Key.Contains('.') && NamePattern.Addresses(entry.Key, instance));
        return [.. own, .. varied.Select(entry => (NamePattern.GetField(entry.Key), entry.Value))];
    }

    /// <summary>Removes the settings and figures to which nothing in a lender's book corresponds.</summary>
    /// <param name="kind">The lender's kind, with the book that is simulated.</param>
    /// <param name="snapshot">The book as the snapshot states it.</param>
    public void Remove(ComponentKind kind, PositionBook snapshot) => Remove(
        name => IsAbsent(name, kind, snapshot), name => IsListed(name, snapshot), FindAbsentFigures(kind, kind));

    /// <summary>Removes the settings and figures of the markets that an exchange does not list.</summary>
    /// <param name="kind">The exchange's kind, with the book that is simulated.</param>
    /// <param name="snapshot">The book as the snapshot states it.</param>
    public void Remove(ComponentKind kind, MarginBook snapshot)
    {
        bool HasMarket(string name) => snapshot.Markets.Any((snapshot with { NamedKeys = [name] }).IsNamed);

        // Only the markets that a campaign names have figures, and none of them may remain.
        var figures = FindAbsentFigures(kind, tree.GetKind(instance)!.WithPlaceholderBook()!);
        Remove(name => name.Split('.') is ["assets", _, _, ..] && !HasMarket(name), HasMarket, figures);
    }

    private void Remove(Predicate<string> isAbsent, Predicate<string> isListed, IEnumerable<SpecNode> figures)
    {
        // The setting of a group also concerns its other members. It stays, and the binder reports it.
        var ofGroups = GroupAxes.FindEntries(tree.Root).SelectMany(same => same).Select(e => e.Value).ToHashSet();
        var absent = Find().FindAll(item => !ofGroups.Contains(item.Value) && isAbsent(item.Name));
        foreach (var (name, value) in absent)
        {
            var section = value.Path.Split('.')[0];
            var isInert = section is "sweep" or "change" or "labels"
                || (name.EndsWith(".thresholdCut", StringComparison.Ordinal) && value is SpecScalar { Text: "0 %" });
            IsMaterial |= !isInert && (section == "presets" || !isListed(name));
            Removed.Add(name);
        }

        HashSet<SpecNode> nodes = [.. absent.Select(setting => setting.Value), .. figures];
        if (nodes.Count > 0)
        {
            RemoveNodes(nodes);
        }
    }

    private static string GetOwner(string name) => name[(name.IndexOf('.') + 1)..name.LastIndexOf('.')];

    private static bool IsListed(string name, PositionBook snapshot) => name.Split('.') switch
    {
        ["assets", _, _, ..] => snapshot.IndexOfAsset(GetOwner(name)) >= 0,
        ["modes", var mode, "collateral" or "borrowable", .. var asset] =>
            snapshot.Modes.Any(known => known.Name == mode) && snapshot.IndexOfAsset(string.Join('.', asset)) >= 0,
        ["modes", _, _, ..] => snapshot.Modes.Any(known => known.Name == GetOwner(name)),
        _ => true,
    };

    private static bool IsAbsent(string name, ComponentKind kind, PositionBook snapshot)
    {
        if (name.Split('.') is not (["assets" or "modes", _, _, ..] or ["pairChoice"]))
        {
            return false;
        }

        if (kind.IndexOf(name) is >= 0 and var index)
        {
            return kind.Parameters[index].ExclusionReason is not null || !IsListed(name, snapshot);
        }

        // A term that no other asset has is misspelt, and the binder reports it.
        var term = '.' + name.Split('.')[^1];
        var book = kind.Data.OfType<PositionBook>().First();
        var isModeOmitted = name.StartsWith("modes.", StringComparison.Ordinal) && book.Modes.Count == 0;
        return !IsListed(name, snapshot) || isModeOmitted
            || kind.Parameters.Any(other => other.Name.EndsWith(term, StringComparison.Ordinal));
    }

    private HashSet<string> ListFigures(ComponentKind kind)
    {
        double[] defaults = [.. kind.Parameters.Select(parameter => parameter.Default)];
        var spec = new InstanceSpec(instance, kind, defaults, new Dictionary<string, IReadOnlyList<string>>(), null);
        return [.. new ExactAnalysis(spec).GetFigures(instance).Select(figure => figure.Name)];
    }

    /// <summary>Returns the limits and objectives on the figures of subjects that are not listed.</summary>
    /// <param name="kind">The kind, with the book that is simulated.</param>
    /// <param name="example">The same kind, with a book that has every family of figures.</param>
    private IEnumerable<SpecNode> FindAbsentFigures(ComponentKind kind, ComponentKind example)
    {
        var known = ListFigures(kind);
        var families = ListFigures(example).Where(name => name.Contains('.'))
            .Select(name => $"{instance}.{name.Split('.')[0]}.").Distinct().ToList();
        var keyedPorts = kind.Ports.Where(port => port is { IsLossRate: true, Key: not null })
            .ToLookup(port => port.Name.Split('.')[0], port => port.Key);
        bool IsMissing(string word)
        {
            if (word.Split('.') is [var owner, var port, var key, ..] && owner == instance
                && keyedPorts.Contains(port))
            {
                return !keyedPorts[port].Contains(key);
            }

            return families.Exists(family => word.StartsWith(family, StringComparison.Ordinal))
                && word.Split('.', 3)[2] is not "*" and var subject && StatisticCatalog.Find(subject) is null
                && !known.Contains(word[(instance.Length + 1)..].Replace(".mean", "", StringComparison.Ordinal));
        }

        var sections = tree.Root.Entries.Where(entry => entry.Key is "limits" or "objectives");
        foreach (var item in sections.SelectMany(section => ScenarioTree.GetChildren(section.Value)))
        {
            var words = ScenarioTree.Descend(item).Append(item).OfType<SpecScalar>()
                .SelectMany(text => text.Text.Split(' '));
            if (words.FirstOrDefault(IsMissing) is { } figure)
            {
                Removed.Add(figure[(instance.Length + 1)..]);
                IsMaterial = true;
                yield return item;
            }
        }
    }

    /// <summary>Removes some nodes, and the maps that contain nothing else.</summary>
    private void RemoveNodes(HashSet<SpecNode> nodes)
    {
        bool IsGone(SpecNode node) => nodes.Contains(node)
            || (node is SpecMap { Entries.Count: > 0, Path: not "current" } map
                && map.Entries.All(entry => IsGone(entry.Value)));
        var root = tree.Root;
        tree.Remove(ScenarioTree.Descend(root).Where(IsGone).Select(node => node.Path));
        if (root.TryGet("limits", out var section) && section is SpecList limits && !limits.Items.All(IsGone))
        {
            var kept = limits.CopyUnder(null, "");
            limits.Items.Where(limit => !IsGone(limit)).ToList().ForEach(kept.Append);
            tree.Set("limits", kept);
        }

        if (root.TryGetNested("presets.proposal", out _) && !root.TryGet("current", out _))
        {
            tree.Set("current", root.CopyUnder(null, ""));
        }
    }
}
