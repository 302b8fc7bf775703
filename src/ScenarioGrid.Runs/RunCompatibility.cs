using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>The check that this process computes exactly what the process that started a run would.</summary>
public static class RunCompatibility
{
    /// <summary>Returns true if this process may compute results or a verdict for a run.</summary>
    /// <remarks>A plug-in that the run does not use makes no difference.</remarks>
    public static bool CanCompute(RunManifest manifest, ComponentCatalog catalog) =>
        HasSameCode(manifest.Engine, catalog)
            && manifest.Plugins?.Any(plugin => !IsLoaded(plugin.Name, catalog)) != true;

    /// <summary>Returns true if a <see cref="RunVersion"/> differs from this one at most in which plug-ins it has.
    /// </summary>
    public static bool HasSameCode(string engine, ComponentCatalog catalog)
    {
        static string RemovePlugins(string version) =>
            version.Contains(',') ? $"{version.Split(',')[0]}.{version.Split('.')[^1]}" : version;

        var loaded = Plugin.FindAll(catalog).Select(plugin => plugin.Id).ToList();
        var otherBuilds = EngineVersion.GetPlugins(engine)
            .Where(plugin => loaded.Exists(own => own.Name == plugin.Name && own != plugin));
        return RemovePlugins(engine) == RemovePlugins(RunVersion.Compute(catalog)) && !otherBuilds.Any();
    }

    /// <summary>Binds the campaign of a run in order to compute. Other versions may have other defaults, models and
    /// checks, so only that of the run may do so.</summary>
    /// <param name="manifest">The run.</param>
    /// <param name="catalog">The kinds of this process.</param>
    /// <param name="folder">The folder of the run, or null if it is only on its cluster.</param>
    /// <param name="readInputs">Returns the inputs of the run.</param>
    /// <exception cref="RunFolderException">The version differs, or a plug-in or an input is missing.</exception>
    public static Campaign Bind(
        RunManifest manifest, ComponentCatalog catalog, string? folder, Func<RunInputs> readInputs)
    {
        var missing = EngineVersion.GetPlugins(manifest.Engine).Where(plugin => !IsLoaded(plugin.Name, catalog))
            .Where(plugin => manifest.Plugins?.Any(used => used.Name == plugin.Name) ?? manifest.Cluster is not null)
            .ToList();
        string[] options = [.. missing.SelectMany(plugin => new[] { "--plugin", $"PATH/{plugin.Name}.dll" })];
        if (!HasSameCode(manifest.Engine, catalog))
        {
            throw new RunFolderException($"OTHER_VERSION: {manifest.Run} was computed by version {manifest.Engine}, "
                + $"and this is {RunVersion.Compute(catalog)}, whose results may differ. Its reports and results "
                + $"still open. To compute with this version, run it again: {FormatRerun(manifest, folder, options)}")
            {
                IsOfOtherVersion = true,
            };
        }

        var inputs = readInputs();
        try
        {
            return inputs.Bind(catalog);
        }
        catch (RunFolderException) when (missing.Count > 0)
        {
            throw new RunFolderException($"PLUGIN_MISSING: {manifest.Run} needs the plug-in "
                + $"{string.Join(" and ", missing)}. Add {string.Join(' ', options)}");
        }
    }

    /// <summary>Returns the plug-ins to record for a new run, or null if its campaign uses none.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="origin">The cluster that computes the results, or null for this process.</param>
    /// <exception cref="RunFolderException">The cluster has another build of one of the plug-ins.</exception>
    internal static IReadOnlyList<RunPlugin>? GetPlugins(Campaign campaign, RunOrigin? origin)
    {
        if (origin is not null && campaign.FindPluginMismatch(origin.Engine) is { } mismatch)
        {
            throw new RunFolderException(mismatch);
        }

        RunPlugin[] used = [.. campaign.GetUsedPlugins().Select(p => new RunPlugin(p.Id.Name, p.Sha256, p.Id.Build))];
        return used.Length == 0 ? null : used;
    }

    /// <summary>Returns the advice that follows the name of a damaged file of a run.</summary>
    /// <remarks>A fetched run gets both remedies, because the cluster's copy can be damaged or gone too.</remarks>
    internal static string DescribeRepair(RunManifest manifest, ComponentCatalog kinds, string path)
    {
        var fetch = manifest.Cluster is { } cluster
            ? $"delete it and fetch it again with: {ShellCommand.Format(["show", manifest.Run, "--cluster", cluster])}"
            : null;
        var compute = CanCompute(manifest, kinds)
            ? $"compute it again with: {ShellCommand.Format(["resume", RunLayout.GetShortPath(path)])}"
            : null;
        var remedies = new[] { fetch, compute }.OfType<string>().DefaultIfEmpty("restore it from a copy of the run");
        return string.Join("; or ", remedies);
    }

    private static bool IsLoaded(string plugin, ComponentCatalog catalog) =>
        Plugin.FindAll(catalog).Any(loaded => loaded.Id.Name == plugin);

    private static string FormatRerun(RunManifest manifest, string? folder, string[] options)
    {
        var path = folder is null ? $"runs/{manifest.Run}" : RunLayout.GetShortPath(folder);
        var file = Path.Combine(path, RunLayout.Campaign).Replace(Path.DirectorySeparatorChar, '/');
        var run = ShellCommand.Format(["run", file, .. options]);
        return folder is null
            ? $"{ShellCommand.Format(["show", manifest.Run, "--cluster", manifest.Cluster!])} && {run}"
            : run;
    }
}
