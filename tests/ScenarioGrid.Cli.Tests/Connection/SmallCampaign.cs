using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>The submission and the results of the small campaign, for use in a fake cluster.</summary>
internal sealed record SmallCampaign(CampaignSubmission Submission, IReadOnlyList<CellResult> Results)
{
    /// <summary>Reads both from a finished run.</summary>
    public static async Task<SmallCampaign> ReadAsync(SmallRun run)
    {
        using var folder = await RunFolder.OpenAsync(run.Run, BuiltInComponents.Catalog);
        return new SmallCampaign(
            new CampaignSubmission(folder.Campaign.Text, folder.Manifest.BlockPaths), folder.Digest.Decision.Results);
    }

    /// <summary>Returns the results with the given cells replaced by failures.</summary>
    public IReadOnlyList<CellResult> WithFailed(params long[] cells) =>
        [.. Results.Select(
            r => cells.Contains(r.Cell) ? new CellResult(r.Cell, [], "NOT_FINITE: injected by the test") : r)];
}
