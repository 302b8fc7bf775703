using System.Reflection;

namespace ScenarioGrid.Models;

/// <summary>The components, attacks and shocks that ship with ScenarioGrid.</summary>
public static class BuiltInComponents
{
    /// <summary>The assembly that contains them. Pass it to a <see cref="ComponentCatalog"/> together with your
    /// own.</summary>
    public static Assembly Assembly { get; } = typeof(BuiltInComponents).Assembly;

    /// <summary>A catalog of the built-in kinds only.</summary>
    public static ComponentCatalog Catalog => LazyCatalog.Value;

    private static Lazy<ComponentCatalog> LazyCatalog { get; } = new(() => ComponentCatalog.FromValidated(Assembly));
}
