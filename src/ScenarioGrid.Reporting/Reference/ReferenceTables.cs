using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Reflection;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The reference cases that ship with the models: known results that a component must reproduce.</summary>
internal static class ReferenceTables
{
    private static readonly ConcurrentDictionary<Assembly, ImmutableArray<ReferenceCase>> Cache = new();

    /// <summary>Returns the cases that a kind reproduces, in the order of their tables.</summary>
    public static IEnumerable<ReferenceCase> GetCases(ComponentKind kind) =>
        Cache.GetOrAdd(kind.Type.Assembly, ReadAll).Where(c => c.Kinds.Contains(kind.Name));

    private static ImmutableArray<ReferenceCase> ReadAll(Assembly assembly)
    {
        return
        [
            .. assembly.GetManifestResourceNames().Where(n => n.StartsWith("References/", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal).SelectMany(name =>
                {
                    using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
                    return ReferenceCase.Parse(reader.ReadToEnd().Split('\n'));
                }),
        ];
    }
}
