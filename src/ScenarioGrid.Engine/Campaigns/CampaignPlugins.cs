using ScenarioGrid.Engine.Plugins;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The plug-ins on which a campaign depends.</summary>
public static class CampaignPlugins
{
    /// <summary>Returns the plug-ins that provide a kind which the campaign uses, ordered by name.</summary>
    public static IReadOnlyList<Plugin> GetUsedPlugins(this Campaign campaign)
    {
        var kinds = campaign.Instances.Select(instance => instance.Kind).Concat(campaign.Shocks.Select(s => s.Kind));
        return Plugin.FindAll(kinds.Select(kind => kind.Type.Assembly));
    }

    /// <summary>Returns an error if another process lacks a plug-in that the campaign uses here, or has another build
    /// of it. Otherwise returns null.</summary>
    /// <remarks>Results are stored by position, so those of another build could be read as other measures.</remarks>
    /// <param name="campaign">The campaign, as this process has read it.</param>
    /// <param name="engineVersion">The engine version of the process that computes the campaign.</param>
    public static string? FindPluginMismatch(this Campaign campaign, string engineVersion)
    {
        var remotePlugins = EngineVersion.GetPlugins(engineVersion);
        var local = campaign.GetUsedPlugins().FirstOrDefault(plugin => !remotePlugins.Contains(plugin.Id));
        if (local is null)
        {
            return null;
        }

        var remote = remotePlugins.FirstOrDefault(id => id.Name == local.Id.Name)?.ToString() ?? $"no {local.Id.Name}";
        return $"PLUGIN_MISMATCH: {campaign.Name} uses the plug-in {local.Id} ({local.FullPath}), "
            + $"but the cluster has {remote}. Pass the same build with --plugin here and on the silos.";
    }
}
