using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Hosting;

/// <summary>The computation of a local run on a silo embedded in this process. It also stores the decision.</summary>
/// <param name="folder">The run.</param>
/// <param name="workers">Number of worker slots.</param>
/// <param name="pathValues">Receives the values of the individual paths. May be null.</param>
public sealed class EmbeddedCellSource(RunFolder folder, int workers, IPathSink? pathValues = null) : ICellSource
{
    /// <inheritdoc cref="CellRunner.Store"/>
    public SimulationStore Store { get; init; } = SimulationStore.None;

    public async Task RunAsync(
        ScenarioPlan plan, IEnumerable<CellResult> known, Action<IReadOnlyList<CellResult>> arrived,
        Action<RunProgress> progress, CancellationToken stop)
    {
        if (folder.Count == plan.Cells.Count && StoredDecision.Exists(folder, folder.ResultHash))
        {
            return;
        }

        var campaign = folder.Id;
        await using var grid = await EmbeddedGrid.StartAsync(
            plan.Campaign.Catalog, workers, plan, pathValues, folder, Store);
        await grid.RestoreAsync(campaign, plan.Cells.Count, known);
        var client = new CampaignClient(grid.Service, Caller.Local) { MaxPollInterval = TimeSpan.FromSeconds(0.25) };
        var submission = new CampaignSubmission(plan.Campaign.Text, plan.BlockPaths, Id: campaign);
        await client.SubmitAsync(submission, plan.Campaign.Tables);
        using var results = new StreamingSink(known, arrived);
        CampaignStatus? latest = null;
        try
        {
            await client.FollowAsync(campaign, results, status =>
            {
                latest = status;
                progress(status.ToProgress());
                folder.Work.ReportAdvance();
                return Task.CompletedTask;
            }, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            await client.CancelAsync(campaign, "interrupted");
            throw;
        }
        finally
        {
            // The CPU time of this process is measured directly.
            folder.Work.Add(latest?.GetPhases().Select(phase => phase with { CpuSeconds = 0 }) ?? []);
        }

        // The caller repeats a failed decision to get its exception, but an endless case would hang it.
        if (latest?.Reason is { } reason
            && reason.Contains(ComputePool.ThreadAbandoned, StringComparison.Ordinal))
        {
            throw new GridException(GridErrorCode.Stuck, "a simulation after the sweep did not finish a time slice in "
                + "three attempts; check the campaign's plug-ins for an endless loop, and resume the run");
        }

        if (await grid.Service.GetDecisionAsync(campaign, Caller.Local) is [_, ..] evidence)
        {
            StoredDecision.Save(folder, evidence);
        }
    }
}
