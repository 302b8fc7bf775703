using System.Text.RegularExpressions;
using ScenarioGrid.Engine.DataFormats;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Renames;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The replacement of old names in a campaign's tree, so that the binders see only current names.</summary>
/// <remarks>
/// There are two passes. The first replaces the top-level keys and the names in the scenario. The second replaces
/// references such as <c>vaults.actHealth</c>, whose meaning depends on the kinds in the scenario.
/// </remarks>
internal static partial class CampaignUpgrade
{
    private const string Uncertainties = "uncertainties";

    /// <summary>Returns the tree with current names, and reports a warning for each old name.</summary>
    public static SpecMap Apply(SpecMap root, ComponentCatalog catalog, DiagnosticBag problems)
    {
        var declarations = new TreeRenamer(problems);
        declarations.RenameKeys(root, RenameScope.Key, RenameTable.CampaignOwner);
        var scenario = GetChild(root, "scenario");
        foreach (var instance in GetChildren(GetChild(scenario, "instances")).OfType<SpecMap>())
        {
            RenameDeclaration(declarations, instance, "kind");
        }

        RenameStress(declarations, GetChild(scenario, "stress"), []);
        root = declarations.Apply(root);

        var tree = new TreeRenamer(problems);
        var references = CreateReferenceRenamer(root, catalog);
        RenameSettingSections(tree, references, root);
        RenameExpressionSections(tree, references, root);
        return tree.Apply(root);
    }

    /// <summary>Returns the name of an override, such as <c>across.share</c>, with current names.</summary>
    /// <param name="root">The campaign's tree, which has current names.</param>
    /// <param name="name">The part of the override before the equals sign.</param>
    /// <param name="catalog">The component kinds.</param>
    /// <param name="warn">Receives each rename that is applied.</param>
    public static string RenameOverride(SpecMap root, string name, ComponentCatalog catalog, Action<Rename> warn)
    {
        var parts = name.Split('.');
        void RenamePart(int index, RenameScope scope, string owner)
        {
            if (index < parts.Length && RenameTable.Find(scope, owner, parts[index]) is { } rename)
            {
                parts[index] = rename.NewName;
                warn(rename);
            }
        }

        var scenario = GetChild(root, "scenario");
        var stress = GetChildren(GetChild(scenario, "stress")).ToList();
        var namesEntry = GetChild(GetChild(scenario, "instances"), parts[0]) is not null
            || stress.Any(entry => GetText(entry, "name") == parts[0]);
        if (parts.Length == 1 || !namesEntry)
        {
            RenamePart(0, RenameScope.Key, RenameTable.CampaignOwner);
        }

        if (parts is ["scenario", var position, _]
            && stress.Where((_, index) => position == "stress" + SpecList.Segment(index)).FirstOrDefault() is { } listed
            && GetStressKind(listed) is { } kind)
        {
            RenamePart(2, RenameScope.Parameter, kind);
        }

        if (parts[0] == Uncertainties && parts.Length == 2)
        {
            RenamePart(1, RenameScope.Key, Uncertainties);
        }

        var settingStart = parts switch
        {
            ["scenario", "instances", ..] or ["presets", _, ..] => 2,
            ["sweep" or Uncertainties or "current" or "change" or "labels" or AssumptionBinder.Key, ..] => 1,
            _ => 0,
        };
        var setting = string.Join('.', parts[settingStart..]);
        if (CreateReferenceRenamer(root, catalog).RenameSetting(setting) is not { } renamed)
        {
            return string.Join('.', parts);
        }

        warn(renamed.Rename);
        return string.Join('.', [.. parts[..settingStart], renamed.Text]);
    }

    /// <summary>Returns the second of two unnamed stress entries with the same old kind name, or null.</summary>
    /// <remarks>
    /// Such entries are numbered among those that are enabled. The upgrade fixes their names, so an override that
    /// enables, disables or replaces one of them would make references point at another entry than before.
    /// </remarks>
    public static SpecNode? FindNumberedEntry(SpecMap root)
    {
        static IEnumerable<SpecNode> Flatten(SpecNode? entries) =>
            GetChildren(entries).SelectMany(entry => Flatten(GetChild(entry, "with")).Prepend(entry));
        static bool HasOldKind(SpecNode entry) =>
            RenameTable.Find(RenameScope.Kind, RenameTable.CampaignOwner, GetStressKind(entry) ?? "") is not null;

        var unnamed = Flatten(GetChild(GetChild(root, "scenario"), "stress")).Where(e => GetChild(e, "name") is null);
        return unnamed.Where(HasOldKind).GroupBy(GetStressKind).SelectMany(alike => alike.Skip(1)).FirstOrDefault();
    }

    /// <summary>Renames the kind, the parameters and the choices of an instance, a shock or an attack.</summary>
    private static void RenameDeclaration(TreeRenamer tree, SpecMap map, string kindKey)
    {
        if (GetChild(map, kindKey) is not SpecScalar kindNode)
        {
            return;
        }

        var kind = tree.RenameValue(kindNode, RenameScope.Kind, RenameTable.CampaignOwner);
        tree.RenameKeys(map, RenameScope.Parameter, kind);
        foreach (var entry in map.Entries)
        {
            if (entry.Value is SpecScalar value)
            {
                var parameter = RenameTable.Find(RenameScope.Parameter, kind, entry.Key)?.NewName ?? entry.Key;
                tree.RenameValue(value, RenameScope.Choice, $"{kind}.{parameter}");
            }
        }
    }

    private static void RenameStress(TreeRenamer tree, SpecNode? stress, Dictionary<string, int> usesByKind)
    {
        foreach (var entry in GetChildren(stress).OfType<SpecMap>())
        {
            var kindKey = entry.TryGet("shock", out _) ? "shock" : "attack";
            RenameDeclaration(tree, entry, kindKey);
            if (GetChild(entry, kindKey) is SpecScalar { Text: var kind }
                && RenameTable.Find(RenameScope.Kind, RenameTable.CampaignOwner, kind) is not null
                && !entry.TryGet("name", out _))
            {
                // An unnamed entry is named after its kind. It keeps the old name, because the rest of the file
                // refers to that name, and because names determine the random streams and the tick order.
                var use = usesByKind.GetValueOrDefault(kind) + 1;
                var isDisabled = GetChild(entry, "enabled") is SpecScalar { Text: "false" };
                usesByKind[kind] = isDisabled ? use - 1 : use;
                tree.AddEntry(entry, "name", use == 1 ? kind : FormattableString.Invariant($"{kind}-{use}"));
            }

            RenameStress(tree, GetChild(entry, "with"), usesByKind);
        }
    }

    /// <summary>Creates a translator that binds the scenario only if a reference may contain an old name.</summary>
    private static ReferenceRenamer CreateReferenceRenamer(SpecMap root, ComponentCatalog catalog)
    {
        var scenario = new Lazy<BoundScenario>(() =>
        {
            // Errors in the scenario are reported when the campaign is bound.
            var ignored = new DiagnosticBag();
            var binder = new ScenarioBinder(catalog, new KeyReader(ignored), new ValueReader(ignored), TableSet.Empty);
            return binder.Read(GetChild(root, "scenario") as SpecMap);
        });
        var costs = GetChild(root, "costs") as SpecMap;
        var sums = new[] { GetChild(root, "measures"), costs }.OfType<SpecMap>().SelectMany(map => map.Entries);
        var hasOwnSum = sums.Any(sum => ReferenceRenamer.FindTotalCostRename(sum.Key) is not null);
        return new ReferenceRenamer(
            name => ReferenceRenamer.FindKind(scenario.Value.Instances, scenario.Value.Shocks, name),
            costs is not null && !hasOwnSum);
    }

    private static void RenameSettingSections(TreeRenamer tree, ReferenceRenamer references, SpecMap root)
    {
        var uncertainties = GetChild(root, Uncertainties);
        if (uncertainties is SpecMap section)
        {
            tree.RenameKeys(section, RenameScope.Key, Uncertainties);
        }

        // The listed stress cases are the only maps inside the lists of that section.
        var listedCases = GetChildren(uncertainties).OfType<SpecList>().SelectMany(list => list.Items);
        SpecNode?[] settingMaps =
        [
            GetChild(root, "sweep"), GetChild(root, "current"), uncertainties, .. listedCases,
            .. GetChildren(GetChild(root, "presets")), GetChild(root, "change"), GetChild(root, "labels"),
            GetChild(root, AssumptionBinder.Key),
        ];
        foreach (var map in settingMaps.OfType<SpecMap>())
        {
            foreach (var entry in map.Entries)
            {
                RenameSetting(tree, references, map, entry);
            }
        }
    }

    private static void RenameSetting(TreeRenamer tree, ReferenceRenamer references, SpecMap map, SpecEntry entry)
    {
        var renamed = references.RenameSetting(entry.Key);
        if (renamed is not null)
        {
            tree.RenameKey(map, entry, renamed.Text, renamed.Rename);
        }

        foreach (var level in GetScalars(entry.Value))
        {
            if (references.FindChoiceRename(renamed?.Text ?? entry.Key, level.Text) is { } choice)
            {
                tree.ReplaceText(level, choice.NewName);
                tree.Warn(level, 0, choice);
            }
        }
    }

    private static void RenameExpressionSections(TreeRenamer tree, ReferenceRenamer references, SpecMap root)
    {
        foreach (var entry in root.Entries)
        {
            if (entry.Key is "measures" or "costs")
            {
                RenameExpressions(tree, entry.Value, references.RenameTerm);
            }
            else if (entry.Key is "objectives" or "limits" or "rareEvent")
            {
                RenameExpressions(tree, entry.Value, references.RenameMeasure);
            }
        }
    }

    private static void RenameExpressions(TreeRenamer tree, SpecNode section, Func<string, RenamedReference?> rename)
    {
        foreach (var expression in GetScalars(section))
        {
            var text = DottedName().Replace(expression.Text, match =>
            {
                if (rename(match.Value) is not { } renamed)
                {
                    return match.Value;
                }

                tree.Warn(expression, match.Index, renamed.Rename);
                return renamed.Text;
            });
            if (text != expression.Text)
            {
                tree.ReplaceText(expression, text);
            }
        }
    }

    private static string? GetStressKind(SpecNode entry) => GetText(entry, "shock") ?? GetText(entry, "attack");

    private static string? GetText(SpecNode node, string key) => (GetChild(node, key) as SpecScalar)?.Text;

    private static SpecNode? GetChild(SpecNode? node, string key) =>
        node is SpecMap map && map.TryGet(key, out var child) ? child : null;

    private static IEnumerable<SpecNode> GetChildren(SpecNode? node) => node switch
    {
        SpecMap map => map.Entries.Select(entry => entry.Value),
        SpecList list => list.Items,
        _ => [],
    };

    private static IEnumerable<SpecScalar> GetScalars(SpecNode node) =>
        node is SpecScalar scalar ? [scalar] : GetChildren(node).SelectMany(GetScalars);

    [GeneratedRegex("[A-Za-z][A-Za-z0-9_.-]*")]
    private static partial Regex DottedName();
}
