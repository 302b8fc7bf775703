using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The binder of <see cref="InstanceSpec.PinnedTactics"/>.</summary>
internal static class TacticPins
{
    /// <summary>The key of an attack that lists its pinned tactics.</summary>
    public const string Key = "fixed";

    /// <summary>The value of <see cref="Key"/> that pins every tactic.</summary>
    public const string All = "all";

    /// <summary>Reads the optional key, which holds "all", one tactic or a list of tactics.</summary>
    public static IReadOnlyList<string> Read(SpecMap map, ComponentKind kind, KeyReader keys)
    {
        if (!map.TryGet(Key, out var node))
        {
            return [];
        }

        if (node is SpecScalar { Text: All })
        {
            return kind.Tactics;
        }

        if (node is SpecMap)
        {
            keys.Problems.Add(node, "SHAPE", $"{Key} takes {All} or the names of tactics, not a map; give the value "
                + $"beside it, as in 'at: 1h, {Key}: [at]'");
            return [];
        }

        var pinned = new HashSet<string>(StringComparer.Ordinal);
        var items = ((node as SpecList)?.Items ?? [node])
            .Select(item => keys.As<SpecScalar>(item, Key, "all or the names of tactics"));
        foreach (var name in items.OfType<SpecScalar>())
        {
            if (!kind.Tactics.Contains(name.Text))
            {
                keys.Problems.Add(name, "UNKNOWN_TACTIC", $"{Key}: {DescribeMistake(name.Text, kind)}");
            }
            else if (!pinned.Add(name.Text))
            {
                keys.Problems.Add(name, "DUPLICATE", $"{Key} names {name.Text} twice; remove one");
            }
        }

        return [.. kind.Tactics.Where(pinned.Contains)];
    }

    /// <summary>Returns the instances with every tactic pinned that the campaign itself varies.</summary>
    public static IReadOnlyList<InstanceSpec> PinVaried(
        IReadOnlyList<InstanceSpec> instances, Sweep sweep, StressCaseSet stressCases)
    {
        var varied = sweep.Axes.Concat(stressCases.Axes).SelectMany(axis => axis.Members)
            .Where(axis => axis.Target is AxisTarget.Instance or AxisTarget.Schedule)
            .ToLookup(axis => axis.Owner, axis => axis.Field, StringComparer.Ordinal);
        return [.. instances.Select(spec => spec.Kind.IsAttack ? Pin(spec, varied[spec.Name]) : spec)];
    }

    private static InstanceSpec Pin(InstanceSpec attack, IEnumerable<string> names) => attack with
    {
        PinnedTactics = [.. attack.Kind.Tactics.Intersect(attack.PinnedTactics.Concat(names))],
    };

    private static string DescribeMistake(string name, ComponentKind kind)
    {
        var known = $"the tactics of {kind.Name} are {string.Join(", ", kind.Tactics)}";
        if (name == All)
        {
            return $"write '{Key}: {All}' without a list";
        }

        if (kind.Parameters.FirstOrDefault(parameter => parameter.Name == name) is { } found)
        {
            var role = found.Role == ParameterRole.Resource ? "a resource" : "a fact";
            return $"{name} is {role}, which is never searched, so remove it; {known}";
        }

        var suggestion = Suggestion.Text(name, [.. kind.Tactics, All]);
        return $"there is no tactic {Diagnostic.Quote(name)}"
            + (suggestion.Length > 0 ? suggestion : $"; write {All} or a list of tactics ({known})");
    }
}
