using System.Collections.Concurrent;
using System.Reflection;

namespace ScenarioGrid.Testing;

/// <summary>Finds the kind that a class implements.</summary>
internal static class KindLookup
{
    private static readonly ConcurrentDictionary<Assembly, ComponentCatalog> Catalogs = new();

    /// <summary>Returns the kind of a component.</summary>
    public static ComponentKind Find(Component component)
    {
        var type = component.GetType();
        return Find(Catalogs.GetOrAdd(type.Assembly, assembly => new ComponentCatalog(assembly)), type);
    }

    /// <summary>Returns the kind of a catalog that the given class implements.</summary>
    public static ComponentKind Find(ComponentCatalog catalog, Type type) =>
        catalog.Components.Values.Concat(catalog.Shocks.Values).FirstOrDefault(kind => kind.Type == type)
        ?? throw new ArgumentException(
            $"{type.FullName} does not declare a kind. Make it public and add a [Component] or [Shock] attribute.");
}
