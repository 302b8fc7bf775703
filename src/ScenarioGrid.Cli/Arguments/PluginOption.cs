using System.CommandLine;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Arguments;

/// <summary>The <c>--plugin</c> option, which every command accepts.</summary>
internal static class PluginOption
{
    public const string Name = "--plugin";

    public static Option<string[]> Create() => new(Name)
    {
        Description = $"Load components from this assembly (repeatable; default: {PluginLoader.EnvironmentVariable})",
        HelpName = "path",
        Arity = ArgumentArity.OneOrMore,
        AllowMultipleArgumentsPerToken = false,
        Recursive = true,
    };

    /// <summary>Returns the plug-ins that the command line names, or else those of the environment.</summary>
    public static IReadOnlyList<string> GetPaths(ParseResult parsed)
    {
        var option = (Option<string[]>)parsed.RootCommandResult.Command.Options.First(option => option.Name == Name);
        return parsed.GetValue(option) is [_, ..] paths
            ? paths
            : PluginLoader.SplitPaths(Environment.GetEnvironmentVariable(PluginLoader.EnvironmentVariable));
    }

    /// <summary>Loads plug-ins.</summary>
    /// <returns>The catalog. Without plug-ins it is created on first use, because many commands need none.</returns>
    /// <exception cref="PluginException">A plug-in cannot be used.</exception>
    public static Lazy<ComponentCatalog> LoadCatalog(IReadOnlyList<string> paths) => paths.Count == 0
        ? new Lazy<ComponentCatalog>(() => BuiltInComponents.Catalog)
        : new Lazy<ComponentCatalog>(PluginLoader.Load(BuiltInComponents.Catalog, paths));

    /// <summary>Returns the catalog for a command that shows descriptions, and warns of plug-ins without any.</summary>
    public static ComponentCatalog GetDocumentedCatalog(this ParseResult parsed)
    {
        var catalog = parsed.GetCatalog();
        foreach (var plugin in Plugin.FindAll(catalog).Where(plugin => !File.Exists(plugin.DocumentationPath)))
        {
            Terminal.WriteError($"warning: {plugin.DocumentationPath} is missing, so the kinds of {plugin.Id.Name} "
                + "have no descriptions. Set GenerateDocumentationFile in the plug-in's project.");
        }

        return catalog;
    }
}
