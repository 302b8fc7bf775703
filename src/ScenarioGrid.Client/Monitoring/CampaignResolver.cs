using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>The resolution of references to registered instances in a campaign that is about to be submitted.
/// </summary>
public static class CampaignResolver
{
    /// <summary>Replaces each <c>from</c> by its snapshot, and copies the snapshots' tables to the grid.</summary>
    /// <returns>The submission with a self-contained text. It is unchanged if it has no reference.</returns>
    /// <exception cref="GridException">INVALID: a reference is invalid or unknown. BUSY, FORBIDDEN.</exception>
    public static async Task<CampaignSubmission> ResolveAsync(
        CampaignSubmission submission, IRegistryService registry, ICampaignService campaigns, ComponentCatalog catalog,
        Caller caller)
    {
        ArgumentNullException.ThrowIfNull(submission);
        var problems = new DiagnosticBag();
        var source = new RegistrySource(registry, caller);
        var resolved = await InstanceReferences.ResolveAsync(submission.Text, source, catalog, problems)
            ?? throw new GridException(GridErrorCode.Invalid, problems.ToString());
        foreach (var table in resolved.Tables.All)
        {
            await TableTransfer.UploadAsync(table, chunk => campaigns.WriteTableAsync(chunk, caller));
        }

        return submission with { Text = resolved.Text };
    }
}
