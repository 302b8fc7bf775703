using System.Reflection;
using System.Runtime.Loader;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Plugins;

/// <summary>An assembly of components that <see cref="PluginLoader"/> has loaded.</summary>
/// <param name="Id">The name and the build.</param>
/// <param name="FullPath">The absolute path of the assembly.</param>
/// <param name="Sha256">The SHA-256 hash of that file, in lower-case hexadecimal.</param>
public sealed record Plugin(PluginId Id, string FullPath, string Sha256)
{
    /// <summary>The path at which the XML documentation of the assembly is expected.</summary>
    public string DocumentationPath => Path.ChangeExtension(FullPath, ".xml");

    /// <summary>Returns the plug-ins of a catalog, ordered by name.</summary>
    public static IReadOnlyList<Plugin> FindAll(ComponentCatalog catalog) => FindAll(catalog.Assemblies);

    /// <summary>Returns the plug-ins among some assemblies, each once and ordered by name.</summary>
    public static IReadOnlyList<Plugin> FindAll(IEnumerable<Assembly> assemblies) =>
    [
        .. assemblies.Select(AssemblyLoadContext.GetLoadContext).OfType<PluginLoadContext>()
            .Select(context => context.Plugin).Distinct().OrderBy(plugin => plugin.Id.Name, StringComparer.Ordinal),
    ];
}
