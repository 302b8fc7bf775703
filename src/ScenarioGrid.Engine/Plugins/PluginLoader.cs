using System.Reflection;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Plugins;

/// <summary>Loads components from assemblies that the host program does not reference.</summary>
/// <remarks>
/// A plug-in runs with all rights of the process. Its path must come from the person who starts the process, never from
/// a campaign file, a run folder or a request. .NET has no sandbox that could contain it.
/// </remarks>
public static class PluginLoader
{
    /// <summary>The environment variable that lists plug-ins, in the format of <see cref="SplitPaths"/>.</summary>
    public const string EnvironmentVariable = "SCENARIOGRID_PLUGINS";

    /// <summary>Splits a list of paths that are separated as in <c>PATH</c>: by colons, or semicolons on Windows.
    /// </summary>
    public static IReadOnlyList<string> SplitPaths(string? list) =>
        list?.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Returns a catalog with the kinds of the host and those of some plug-ins.</summary>
    /// <param name="host">The host's own kinds. Plug-ins share their assemblies, and can use their parts.</param>
    /// <param name="paths">The paths of the plug-in assemblies. Their order does not matter.</param>
    /// <exception cref="PluginException">A plug-in cannot be used.</exception>
    public static ComponentCatalog Load(ComponentCatalog host, IEnumerable<string> paths)
    {
        Assembly[] shared = [typeof(Component).Assembly, .. host.Assemblies];
        var catalog = host;
        foreach (var path in paths)
        {
            try
            {
                catalog = Add(catalog, LoadFile(path, shared));
            }
            catch (Exception e) when (e is not (PluginException or OutOfMemoryException))
            {
                // Reading the kinds runs the plug-in's constructors, which can throw anything.
                throw new PluginException(path, Describe(e));
            }
        }

        return catalog;
    }

    private static PluginLoadContext LoadFile(string path, Assembly[] shared)
    {
        if (!File.Exists(path))
        {
            var error = Directory.Exists(path) ? "this is a folder" : "the file does not exist";
            throw new PluginException(path, $"{error}. Give the path of the plug-in's .dll file.");
        }

        var name = AssemblyName.GetAssemblyName(path).Name ?? "";
        if (shared.Any(assembly => assembly.GetName().Name == name))
        {
            throw new PluginException(path, $"{name} is part of ScenarioGrid. Give the path of your own assembly.");
        }

        if (!SafeName.IsValid(name))
        {
            throw new PluginException(path, $"{Diagnostic.Quote(name)} is not a valid assembly name; {SafeName.Rule}");
        }

        var context = new PluginLoadContext(Path.GetFullPath(path), shared);
        PluginChecks.ResolveReferences(context.MainAssembly);
        return PluginChecks.FindMistakeInKinds(context.MainAssembly) is { } mistake
            ? throw new PluginException(path, mistake)
            : context;
    }

    private static ComponentCatalog Add(ComponentCatalog catalog, PluginLoadContext loaded)
    {
        var plugin = loaded.Plugin;
        if (Plugin.FindAll(catalog).FirstOrDefault(other => other.Id.Name == plugin.Id.Name) is not { } earlier)
        {
            return ComponentCatalog.FromValidated([.. catalog.Assemblies, loaded.MainAssembly]);
        }

        return earlier.Id == plugin.Id
            ? catalog
            : throw new PluginException(
                plugin.FullPath, $"{earlier.FullPath} is another build of {plugin.Id.Name}. Load only one of them.");
    }

    private static string Describe(Exception exception)
    {
        var cause = exception is ReflectionTypeLoadException { LoaderExceptions: [{ } first, ..] }
            ? first
            : exception.GetBaseException();
        return cause switch
        {
            BadImageFormatException => "the file is not a .NET assembly that can be run. Give the path of the .dll "
                + "file in the plug-in's output folder.",
            TypeLoadException or MissingMemberException =>
                $"it was built against another version of ScenarioGrid or of a dependency. Rebuild it. {cause.Message}",
            _ => exception.Message,
        };
    }
}
