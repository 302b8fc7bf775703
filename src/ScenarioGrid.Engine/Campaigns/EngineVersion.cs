using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The identity of the code that determines simulated values.</summary>
/// <remarks>
/// A version has the form <c>0.2.0+1a2b3c4d</c>: the release number and a hash of the sources of the kernel, the
/// engine and every assembly in the catalog but its plug-ins. Analysis, reporting and web code are not part of it.
/// The same sources give the same version on every machine and with every SDK. Each plug-in adds a comma and
/// its <see cref="PluginId"/>, as in <c>0.2.0+1a2b3c4d,Acme.Vaults@9f86d081884c</c>.
/// </remarks>
public static class EngineVersion
{
    private const int HashDigits = 8;

    /// <summary>The resource in which the build lists the hashes of an assembly's sources, and its packages.</summary>
    private const string SourceList = "ScenarioGrid.Sources";

    private static readonly ConditionalWeakTable<ComponentCatalog, string> Cache = [];

    /// <summary>The release number of the product. The version of its assemblies is that of the plug-in API.</summary>
    public static string Release { get; } = typeof(EngineVersion).Assembly
        .GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    /// <summary>Returns the engine version of a process that uses a catalog.</summary>
    public static string Compute(ComponentCatalog catalog) => Cache.GetValue(catalog, ComputeUncached);

    /// <summary>Returns the engine version within a version that is recorded in a run.</summary>
    /// <param name="recorded">An engine version, or a cluster's version, which appends a dot and a second hash.</param>
    public static string Extract(string recorded)
    {
        // The release number and the names of plug-ins also contain dots, but only before the last '+' or '@'.
        var lastHash = recorded.LastIndexOfAny(['+', '@']);
        var dot = lastHash < 0 ? -1 : recorded.IndexOf('.', lastHash);
        return dot < 0 ? recorded : recorded[..dot];
    }

    /// <summary>Returns the plug-ins that an engine version or a cluster's version names.</summary>
    public static IReadOnlyList<PluginId> GetPlugins(string version)
    {
        var plugins = new List<PluginId>();
        foreach (var entry in version.Split(',').Skip(1))
        {
            if (entry.Split('@') is [var name, var build] && SafeName.IsValid(name))
            {
                plugins.Add(new PluginId(name, build.Split('.')[0]));
            }
        }

        return plugins;
    }

    /// <summary>Returns the assemblies that the engine version covers.</summary>
    public static IReadOnlyList<Assembly> GetAssemblies(ComponentCatalog catalog) =>
        [typeof(Component).Assembly, typeof(EngineVersion).Assembly, .. catalog.Assemblies];

    /// <summary>Returns eight hexadecimal digits that identify a set of assemblies, whatever their order.</summary>
    public static string Hash(IEnumerable<Assembly> assemblies)
    {
        var lines = assemblies.Distinct().SelectMany(ListSources).Order(StringComparer.Ordinal);
        var bytes = Encoding.UTF8.GetBytes(string.Join('\n', lines));
        return Convert.ToHexStringLower(SHA256.HashData(bytes))[..HashDigits];
    }

    /// <summary>Returns the lines that identify an assembly. That of another program has only its module id.</summary>
    private static string[] ListSources(Assembly assembly)
    {
        if (assembly.GetManifestResourceStream(SourceList) is not { } list)
        {
            return [assembly.ManifestModule.ModuleVersionId.ToString()];
        }

        using var reader = new StreamReader(list);
        return reader.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
    }

    private static string ComputeUncached(ComponentCatalog catalog)
    {
        var plugins = Plugin.FindAll(catalog);
        var builtIn = GetAssemblies(catalog).Where(assembly => Plugin.FindAll([assembly]).Count == 0);
        return $"{Release}+{Hash(builtIn)}{string.Concat(plugins.Select(plugin => $",{plugin.Id}"))}";
    }
}
