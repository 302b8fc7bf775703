using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Cli.Connection;

/// <summary>The submission of a campaign to a cluster that must have the same plug-ins as this process.</summary>
internal static class PluginSubmission
{
    /// <summary>Submits a campaign, and withdraws it if the cluster has another build of one of its plug-ins.</summary>
    /// <remarks>Silos can differ, so the build is known only after one of them has accepted the campaign.</remarks>
    /// <exception cref="CommandException">The cluster lacks a plug-in, or has another build of it.</exception>
    public static async Task<SubmitResponse> SubmitAsync(
        CampaignClient client, CampaignSubmission submission, Campaign campaign)
    {
        var plugins = campaign.GetUsedPlugins();
        SubmitResponse response;
        try
        {
            response = await client.SubmitAsync(submission, campaign.Tables);
        }
        catch (GridException e) when (plugins.Count > 0 && e.Message.Contains("UNKNOWN_KIND", StringComparison.Ordinal))
        {
            var needed = string.Join(" and ", plugins.Select(plugin => plugin.Id));
            throw new CommandException(ExitCode.Usage, $"PLUGIN_MISSING: {campaign.Name} uses kinds of {needed} that "
                + "the cluster does not have. Start all of its silos with --plugin and the same build.");
        }

        if (plugins.Count == 0)
        {
            return response;
        }

        var status = await client.GetStatusAsync(response.Campaign);
        if (campaign.FindPluginMismatch(status.Engine) is not { } mismatch)
        {
            return response;
        }

        if (response.IsNew)
        {
            await client.DiscardAsync(response.Campaign, "its submitter has another build of a plug-in");
        }

        throw new CommandException(ExitCode.Usage, mismatch);
    }
}
