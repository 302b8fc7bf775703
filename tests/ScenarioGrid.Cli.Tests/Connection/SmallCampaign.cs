using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>The small campaign as a cluster has it: what was submitted, and the results of a run of it.</summary>
internal sealed record SmallCampaign(CampaignSubmission Submission, IReadOnlyList<CellResult> Results)
{
    /// <summary>From a finished run.</summary>
    public static async Task<SmallCampaign> Of(SmallRun run)
    {
        using var folder = await RunFolder.OpenAsync(run.Run, BuiltInComponents.Catalog);
        return new SmallCampaign(
            new CampaignSubmission(folder.Campaign.Text, folder.Manifest.BlockPaths), folder.Results);
    }

    /// <summary>The results, of which some cells failed.</summary>
    public IReadOnlyList<CellResult> WithFailed(params long[] cells) =>
        [.. Results.Select(r => cells.Contains(r.Cell) ? new CellResult(r.Cell, [], "NOT_FINITE: a test says so") : r)];
}
