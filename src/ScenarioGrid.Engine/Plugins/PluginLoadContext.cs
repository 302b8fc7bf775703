using System.Reflection;
using System.Runtime.Loader;
using System.Security.Cryptography;
using System.Text;

namespace ScenarioGrid.Engine.Plugins;

/// <summary>The load context of one plug-in and its own dependencies.</summary>
/// <remarks>
/// Shared assemblies always come from the host, even if the plug-in's folder has copies. Otherwise the plug-in's
/// components would derive from a different <c>Component</c> class than the one that the engine uses.
/// </remarks>
internal sealed class PluginLoadContext : AssemblyLoadContext
{
    private readonly string _path;
    private readonly IReadOnlyList<Assembly> _shared;
    private readonly AssemblyDependencyResolver _resolver;

    /// <summary>Loads a plug-in with all of its dependencies, so that none is found missing during a run.</summary>
    /// <param name="path">The absolute path of the plug-in.</param>
    /// <param name="shared">The assemblies of the host that the plug-in may use.</param>
    /// <exception cref="PluginException">A dependency is missing or has an incompatible version.</exception>
    public PluginLoadContext(string path, IReadOnlyList<Assembly> shared)
        : base(path)
    {
        _path = path;
        _shared = shared;
        _resolver = new AssemblyDependencyResolver(path);
        MainAssembly = LoadFromAssemblyPath(path);
        OwnAssemblies = LoadDependencies();
        var id = new PluginId(MainAssembly.GetName().Name!, ComputeBuild());
        Plugin = new Plugin(id, path, HashFile(MainAssembly));
    }

    /// <summary>The assembly that contains the components.</summary>
    public Assembly MainAssembly { get; }

    /// <summary>The main assembly, followed by the dependencies that came with it.</summary>
    public IReadOnlyList<Assembly> OwnAssemblies { get; }

    /// <summary>The identity of the plug-in.</summary>
    public Plugin Plugin { get; }

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        if (FindShared(assemblyName) is { } shared)
        {
            return shared;
        }

        // Null leaves the assembly to the host, which provides the .NET libraries.
        return _resolver.ResolveAssemblyToPath(assemblyName) is { } path ? LoadFromAssemblyPath(path) : null;
    }

    protected override nint LoadUnmanagedDll(string unmanagedDllName) =>
        _resolver.ResolveUnmanagedDllToPath(unmanagedDllName) is { } path ? LoadUnmanagedDllFromPath(path) : 0;

    /// <summary>Applies semantic versioning, under which every minor version before 1.0 may break the API.</summary>
    private static bool IsCompatible(Version required, Version available) =>
        required.Major == available.Major
        && required <= available
        && (available.Major > 0 || required.Minor == available.Minor);

    private static string HashFile(Assembly assembly)
    {
        using var file = File.OpenRead(assembly.Location);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    private string ComputeBuild()
    {
        var hashes = string.Concat(OwnAssemblies.Select(HashFile).Order(StringComparer.Ordinal));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(hashes)))[..PluginId.BuildDigits];
    }

    private Assembly? FindShared(AssemblyName name) =>
        _shared.FirstOrDefault(assembly => assembly.GetName().Name == name.Name);

    private List<Assembly> LoadDependencies()
    {
        List<Assembly> own = [MainAssembly];
        for (var i = 0; i < own.Count; i++)
        {
            foreach (var dependency in own[i].GetReferencedAssemblies().Select(LoadDependency))
            {
                if (GetLoadContext(dependency) == this && !own.Contains(dependency))
                {
                    own.Add(dependency);
                }
            }
        }

        return own;
    }

    private Assembly LoadDependency(AssemblyName name)
    {
        if (FindShared(name)?.GetName().Version is { } available && !IsCompatible(name.Version!, available))
        {
            throw new PluginException(_path, $"it needs the API of {name.Name} {name.Version!.ToString(3)}, but this "
                + $"program has the API {available.ToString(3)}. Rebuild it against this program's packages.");
        }

        try
        {
            return LoadFromAssemblyName(name);
        }
        catch (Exception e) when (e is FileNotFoundException or FileLoadException or BadImageFormatException)
        {
            throw new PluginException(_path, $"its dependency {name.Name} {name.Version} is missing or damaged. Set "
                + "EnableDynamicLoading in the plug-in's project, and copy its whole output folder.");
        }
    }
}
