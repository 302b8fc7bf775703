using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>Runs cells on a silo inside this process.</summary>
/// <param name="catalog">The kinds that instances may have.</param>
/// <param name="campaign">Id of the campaign on the grid.</param>
/// <param name="workers">Worker slots.</param>
/// <param name="kept">Keeps what each path comes to, or null.</param>
public sealed class EmbeddedCells(
    ComponentCatalog catalog, string campaign, int workers, IPathValues? kept = null) : ICellSource
{
    public async Task Run(
        ScenarioPlan plan, IReadOnlyList<CellResult> known, Action<IReadOnlyList<CellResult>> arrived,
        Action<RunProgress> progress, CancellationToken stop)
    {
        if (known.Count == plan.Cells.Count)
        {
            return;
        }

        await using var grid = await EmbeddedGrid.Start(catalog, workers, plan, kept);
        await grid.Restore(campaign, plan.Cells.Count, known);
        var client = new CampaignClient(grid.Front, Caller.Local);
        var submission = new CampaignSubmission(plan.Campaign.Text, plan.BlockPaths, Id: campaign);
        await client.Submit(submission, plan.Campaign.Tables);
        using var results = new StreamingSink(known, arrived);
        try
        {
            await client.FollowAsync(campaign, results, status =>
            {
                progress(new RunProgress(status.Cells, status.Done, status.Failed, status.PathTicks));
                return Task.CompletedTask;
            }, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            await client.Cancel(campaign, "interrupted");
            throw;
        }
    }
}
