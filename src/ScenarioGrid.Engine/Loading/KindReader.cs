using System.Collections.ObjectModel;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The reader of the keys that instances, shocks and attacks share: kind, parameters and slots.</summary>
internal sealed class KindReader(KeyReader keys, ValueReader values)
{
    /// <summary>The maps whose missing slots are already named in the error about an unknown key.</summary>
    private readonly HashSet<SpecMap> _explained = new(ReferenceEqualityComparer.Instance);

    /// <summary>Returns the kind that a key names, or null after reporting an error.</summary>
    public ComponentKind? ReadKind(SpecMap map, string key, ComponentCatalog catalog, List<string> allowed)
    {
        if (keys.Text(map, key) is not { } scalar)
        {
            return null;
        }

        if (allowed.Contains(scalar.Text))
        {
            return (key == "shock" ? catalog.Shocks : catalog.Components)[scalar.Text];
        }

        var suggestion = SuggestKind(scalar.Text, catalog, allowed);
        keys.Problems.Add(scalar, "UNKNOWN_KIND", $"there is no {key} {Diagnostic.Quote(scalar.Text)}"
            + (suggestion.Length > 0
                ? suggestion
                : " (list them with 'scenariogrid explain', or load a plug-in with --plugin PATH)"));
        return null;
    }

    /// <summary>Suggests the kinds that model a protocol of this name, or a kind with a similar name.</summary>
    private static string SuggestKind(string name, ComponentCatalog catalog, List<string> allowed)
    {
        string SuggestByProtocol(string protocol)
        {
            var kinds = catalog.FindByProtocol(protocol).Select(kind => kind.Name).Where(allowed.Contains).ToList();
            return kinds.Count > 0 ? $" (did you mean '{string.Join("' or '", kinds)}'?)" : "";
        }

        // The last word is dropped for names such as "uniswap-v3-pool".
        var stem = name[..Math.Max(0, name.LastIndexOf('-'))];

        // A family such as "bridge" has several kinds, and none of them is closer than the others.
        var family = allowed.Where(kind => catalog.Components.TryGetValue(kind, out var found)
            && found.Family.ToString().TrimEnd('s').Equals(name.TrimEnd('s'), StringComparison.OrdinalIgnoreCase));
        var choices = string.Join(", ", family.Order(StringComparer.Ordinal));
        var byFamily = choices.Length > 0 ? $" (choose one of {choices})" : "";
        string[] suggestions =
            [byFamily, SuggestByProtocol(name), Suggestion.Text(name, allowed), SuggestByProtocol(stem)];
        return suggestions.FirstOrDefault(text => text.Length > 0, "");
    }

    /// <summary>Reads the parameter values, using the default for each parameter that is omitted.</summary>
    /// <param name="map">The keys of the instance, shock or attack.</param>
    /// <param name="kind">Its kind.</param>
    /// <param name="otherKeys">The keys that are allowed besides parameters, slots and inputs.</param>
    /// <param name="findCurrent">Returns the value of a parameter in the section "current", or null.</param>
    public double[] ReadValues(
        SpecMap map, ComponentKind kind, IReadOnlyCollection<string> otherKeys,
        Func<string, SpecNode?>? findCurrent = null)
    {
        var numbers = kind.Parameters.Select(p => p.Default).ToArray();
        var names = kind.Parameters.Select(p => p.Name).ToList();
        CheckKeys(map, kind, otherKeys);
        var errorsBefore = keys.Problems.Count;
        var written = new Dictionary<string, SpecNode>(StringComparer.Ordinal);
        foreach (var entry in map.Entries.Where(entry => names.Exists(name => name.Split('.')[0] == entry.Key)))
        {
            CollectValues(entry.Key, entry.Value, names, written);
        }

        for (var i = 0; i < numbers.Length; i++)
        {
            if (written.TryGetValue(names[i], out var node))
            {
                numbers[i] = values.Read(node, kind.Parameters[i]) ?? numbers[i];
            }
            else if (kind.Parameters[i] is { IsDefaultFromData: true, ExclusionReason: null } parameter)
            {
                CheckDefaultFromData(map, parameter);
            }
        }

        // A default that the section "current" replaces must not make the instance invalid.
        if (keys.Problems.Count == errorsBefore && findCurrent is not null && kind.Check(numbers).Any())
        {
            foreach (var (index, name) in names.Index())
            {
                if (findCurrent(name) is { } node && written.TryAdd(name, node))
                {
                    numbers[index] = values.Read(node, kind.Parameters[index]) ?? numbers[index];
                }
            }
        }

        if (keys.Problems.Count == errorsBefore)
        {
            foreach (var (parameter, message) in kind.Check(numbers))
            {
                var isWritten = written.TryGetValue(parameter, out var at) || map.TryGet(parameter, out at);
                keys.Problems.Add(isWritten ? at! : map, "RANGE", message);
            }
        }

        return numbers;
    }

    /// <summary>Returns the names of the parameters that a map sets.</summary>
    public static string[] FindWritten(SpecMap map, ComponentKind kind) =>
        [.. kind.Parameters.Select(parameter => parameter.Name).Where(name => IsWritten(map, name))];

    private static bool IsWritten(SpecMap map, string name) => map.Entries.Any(entry => entry.Key == name
        || (entry.Value is SpecMap inner && name.StartsWith(entry.Key + ".", StringComparison.Ordinal)
            && IsWritten(inner, name[(entry.Key.Length + 1)..])));

    /// <summary>Reports unknown keys. One may stand for a missing slot, so the first error names those.</summary>
    private void CheckKeys(SpecMap map, ComponentKind kind, IReadOnlyCollection<string> otherKeys)
    {
        string[] known =
        [
            .. otherKeys, .. kind.Parameters.Select(parameter => parameter.Name.Split('.')[0]).Distinct(),
            .. kind.Slots.Select(slot => slot.Name.Split('.')[0]).Distinct(),
            .. kind.DataInputs.Select(input => input.Name),
        ];
        var missing = kind.Slots
            .Where(slot => slot.Required && !otherKeys.Contains(slot.Name) && !map.TryGetNested(slot.Name, out _))
            .ToList();
        foreach (var entry in map.Entries.Where(entry => !known.Contains(entry.Key)))
        {
            var advice = Suggestion.Text(entry.Key, known);
            if (advice.Length == 0)
            {
                advice = $" (list the keys with 'scenariogrid explain {kind.Name}')";
            }

            if (missing.Count > 0 && _explained.Add(map))
            {
                var needs = missing.Select(slot => $"{slot.Name}: {DescribeRole(kind, slot)}".TrimEnd(':', ' '));
                advice += $"; {kind.NameWithArticle} needs {string.Join(" It also needs ", needs)}";
            }

            keys.Problems.Add(map.GetFile(entry), entry.Line, entry.Column, "UNKNOWN_KEY",
                $"unknown key {Diagnostic.Quote(entry.Key)}{advice}");
        }
    }

    /// <summary>Returns the first sentence of a slot's description, which names the role of its instance.</summary>
    private static string DescribeRole(ComponentKind kind, SlotInfo slot)
    {
        var description = kind.DescribeSlot(slot.Name);
        var end = description.IndexOf(". ", StringComparison.Ordinal);
        return end < 0 ? description : description[..(end + 1)];
    }

    private void CheckDefaultFromData(SpecMap map, ParameterInfo parameter)
    {
        var value = parameter.Default;
        if ((value < parameter.Low || value > parameter.High) && !(parameter.AllowsNone && value is Quantity.None))
        {
            string Format(double bound) => ParameterBound.Format(parameter, bound);
            var given = QuantityFormat.Text(value, parameter.Unit);
            keys.Problems.Add(map, "RANGE", $"the input files give {parameter.Name} the value {given}, but it "
                + $"must be between {Format(parameter.Low)} and {Format(parameter.High)}; correct the files, or set "
                + parameter.Name);
        }
    }

    /// <summary>
    /// Finds the values of parameters. A name with dots, such as "assets.WETH.ltv", is written as nested maps.
    /// </summary>
    private void CollectValues(string path, SpecNode node, List<string> names, Dictionary<string, SpecNode> written)
    {
        if (names.Contains(path))
        {
            if (!written.TryAdd(path, node))
            {
                keys.Problems.Add(node, "DUPLICATE", $"{path} is set twice");
            }

            return;
        }

        var members = names.Where(name => name.StartsWith(path + ".", StringComparison.Ordinal))
            .Select(name => name[(path.Length + 1)..]).ToList();
        var map = keys.As<SpecMap>(node, path, "a map");
        foreach (var entry in map?.Entries ?? [])
        {
            if (members.Exists(name => name == entry.Key || name.StartsWith(entry.Key + ".", StringComparison.Ordinal)))
            {
                CollectValues($"{path}.{entry.Key}", entry.Value, names, written);
            }
            else
            {
                keys.ReportUnknown(map!, entry, members.Select(name => name.Split('.')[0]).Distinct());
            }
        }
    }

    /// <summary>Reads the instance names in each slot. A group never includes the owner of the slot.</summary>
    public ReadOnlyDictionary<string, IReadOnlyList<string>> ReadSlots(
        SpecMap map, ComponentKind kind, GroupResolver groups, string? owner = null)
    {
        var slots = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        foreach (var slot in kind.Slots)
        {
            if (!map.TryGetNested(slot.Name, out var node) || IsLeftEmpty(node, slot, groups))
            {
                if (slot.Required && !_explained.Contains(map))
                {
                    keys.Problems.Add(map, "MISSING_KEY", $"{kind.NameWithArticle} needs {slot.Name}: the name of "
                        + (slot.IsList ? "one or more instances" : "an instance"));
                }

                continue;
            }

            var names = (node as SpecList)?.Items ?? [node];
            if (node is SpecList && !slot.IsList)
            {
                keys.Problems.Add(node, "SHAPE", $"{slot.Name} takes one name, not a list");
            }

            if (names.Count == 0 && kind.SlotDefaults.All(rule => rule.Slot != slot.Name))
            {
                keys.Problems.Add(node, "EMPTY", $"{slot.Name} is empty; name at least one instance"
                    + (slot.Required ? "" : ", or leave it out"));
            }

            if (slot.IsList)
            {
                IEnumerable<SpecNode> Expand(SpecNode item) =>
                    item is SpecScalar name ? groups.Expand(name, except: owner) : new[] { item };
                names = [.. names.SelectMany(Expand)];
            }
            else if (node is SpecScalar { Text: var text } && NamePattern.IsGroup(text))
            {
                keys.Problems.AddRootCause(node.File, node.Line, node.Column, "SEVERAL",
                    $"{slot.Name} takes one instance, not a group; name one of its members");
            }

            if (kind.MaxSlotCounts.TryGetValue(slot.Name, out var maxCount) && names.Count > maxCount)
            {
                keys.Problems.Add(node, "TOO_MANY",
                    $"{slot.Name} names {names.Count} instances; {kind.NameWithArticle} takes at most {maxCount}");
            }

            slots[slot.Name] = ReadNames(slot.Name, names);
        }

        foreach (var needed in kind.RequiredSlotGroups.Where(n => n.Count > 1 && !n.Any(slots.ContainsKey)))
        {
            keys.Problems.Add(map, "MISSING_KEY",
                $"{kind.NameWithArticle} needs {string.Join(" or ", needed)}: the name of an instance");
        }

        return slots.AsReadOnly();
    }

    private static bool IsLeftEmpty(SpecNode node, SlotInfo slot, GroupResolver groups) =>
        node is SpecScalar { Text: Quantity.NoneText } && !slot.IsList && !groups.IsDeclared(Quantity.NoneText);

    private List<string> ReadNames(string slot, IReadOnlyList<SpecNode> nodes)
    {
        var names = new List<string>();
        foreach (var name in nodes.Select(n => keys.As<SpecScalar>(n, slot, "a name")).OfType<SpecScalar>())
        {
            if (names.Contains(name.Text))
            {
                keys.Problems.Add(name, "DUPLICATE", $"{slot} names {Diagnostic.Quote(name.Text)} twice");
            }

            names.Add(name.Text);
        }

        return names;
    }
}
