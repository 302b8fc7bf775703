using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>
/// The checks that this process interprets the results of a run in the same way as the process that stored them.
/// </summary>
/// <remarks>
/// Results are stored by position. A catalog in which a kind has other measures would shift those positions.
/// </remarks>
internal static class RunCompatibility
{
    /// <summary>Returns the plug-ins to record for a new run, or null if its campaign uses none.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="origin">The cluster that computes the results, or null for this process.</param>
    /// <exception cref="RunFolderException">The cluster has another build of one of the plug-ins.</exception>
    public static IReadOnlyList<RunPlugin>? GetPlugins(Campaign campaign, RunOrigin? origin)
    {
        if (origin is not null && campaign.FindPluginMismatch(origin.Engine) is { } mismatch)
        {
            throw new RunFolderException(mismatch);
        }

        RunPlugin[] used = [.. campaign.GetUsedPlugins().Select(p => new RunPlugin(p.Id.Name, p.Sha256, p.Id.Build))];
        return used.Length == 0 ? null : used;
    }

    /// <summary>Returns the layout hash to record for a new run.</summary>
    /// <param name="id">The run's id.</param>
    /// <param name="campaign">The campaign.</param>
    /// <param name="origin">The cluster that computes the results, or null for this process.</param>
    /// <exception cref="RunFolderException">The cluster's results have another layout.</exception>
    public static string GetLayout(string id, Campaign campaign, RunOrigin? origin)
    {
        // An adaptive search runs one campaign per round, and the layout of each was checked when it was fetched.
        if (origin is { CanBeFetched: true })
        {
            origin.CheckLayout(id, campaign);
        }

        return ResultLayout.ComputeHash(campaign);
    }

    /// <summary>Checks that every plug-in that a run uses is loaded, in any build.</summary>
    /// <exception cref="RunFolderException">A plug-in is missing.</exception>
    public static void CheckPlugins(RunManifest manifest, ComponentCatalog catalog)
    {
        var loaded = Plugin.FindAll(catalog).Select(plugin => plugin.Id.Name).ToHashSet();
        if (manifest.Plugins?.Where(plugin => !loaded.Contains(plugin.Name)).ToList() is [_, ..] missing)
        {
            var options = string.Join(' ', missing.Select(plugin => $"--plugin PATH/{plugin.Name}.dll"));
            throw new RunFolderException($"PLUGIN_MISSING: {manifest.Run} needs {Describe(missing)}. Add {options}");
        }
    }

    /// <summary>Checks that a campaign, as this process has read it, has the layout of the stored results.</summary>
    /// <exception cref="RunFolderException">The layout differs.</exception>
    public static void CheckLayout(RunManifest manifest, Campaign campaign)
    {
        if (manifest.Layout == ResultLayout.ComputeHash(campaign))
        {
            return;
        }

        var plugins = manifest.Plugins is { } used ? $" with {Describe(used)}" : "";
        throw new RunFolderException($"LAYOUT_CHANGED: the components of {manifest.Run} now have other measures or "
            + $"stress cases, so its results cannot be read. Use version {manifest.Engine}{plugins}, or run it again.");
    }

    private static string Describe(IEnumerable<RunPlugin> plugins) =>
        string.Join(" and ", plugins.Select(plugin => $"the plug-in {plugin.Name} (SHA-256 {plugin.Sha256})"));
}
