using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The source of a local run's results, which computes cells on a silo embedded in this process.</summary>
/// <param name="catalog">The available component kinds.</param>
/// <param name="campaign">The id to give the campaign on the grid.</param>
/// <param name="workers">Number of worker slots.</param>
/// <param name="pathValues">Receives the values of the individual paths. May be null.</param>
public sealed class EmbeddedCellSource(
    ComponentCatalog catalog, string campaign, int workers, IPathValueCache? pathValues = null) : ICellSource
{
    public async Task RunAsync(
        ScenarioPlan plan, IReadOnlyList<CellResult> known, Action<IReadOnlyList<CellResult>> arrived,
        Action<RunProgress> progress, CancellationToken stop)
    {
        if (known.Count == plan.Cells.Count)
        {
            return;
        }

        await using var grid = await EmbeddedGrid.StartAsync(catalog, workers, plan, pathValues);
        await grid.RestoreAsync(campaign, plan.Cells.Count, known);
        var client = new CampaignClient(grid.Service, Caller.Local);
        var submission = new CampaignSubmission(plan.Campaign.Text, plan.BlockPaths, Id: campaign)
        {
            FollowUp = FollowUp.None,
        };
        await client.SubmitAsync(submission, plan.Campaign.Tables);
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
            await client.CancelAsync(campaign, "interrupted");
            throw;
        }
    }
}
