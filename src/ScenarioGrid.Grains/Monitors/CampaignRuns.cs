using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The runs of monitors as ordinary campaigns of their owners, to which the same quotas apply.</summary>
internal sealed class CampaignRuns(
    ICampaignService service, MonitorCampaigns campaigns, MonitorArchive archive, ComponentCatalog catalog,
    AdmissionLimits limits, CampaignRepository stored, DecisionMemoryBudget memory, RequestQueue queue) : IMonitorRuns
{
    /// <summary>A sweep waits while those of the owner's monitors use this part of the quota, so that evaluations fit.
    /// </summary>
    private const double MaxSweepShare = 0.25;

    /// <inheritdoc/>
    /// <remarks>Binding a campaign and reading its results take time, so they use the owner's queue.</remarks>
    public Task<RunProgress> AdvanceAsync(MonitorRecord monitor, PlannedRun run) => run.IsExactOnly
        ? queue.RunWithinBudgetAsync(monitor.Owner, () => JudgeExactlyAsync(monitor, run))
        : queue.RunAsync(monitor.Owner, () => AdvanceInQueueAsync(monitor, run));

    public async Task<bool> IsDisputedAsync(MonitorRecord monitor, string run) =>
        await Connect(monitor).Client.FindAsync(run) is { Status: RunStatus.Disputed };

    public Task DiscardAsync(MonitorRecord monitor, string run) =>
        Connect(monitor).Client.DiscardAsync(run, $"monitor {monitor.Definition.Name} no longer needs it");

    private static async Task<RunProgress> ReadAsync(RemoteCluster cluster, CampaignStatus status, PlannedRun run)
    {
        if (!status.HasEnded)
        {
            // A campaign that has not ended has a reason only if no silo runs its engine.
            return status.Reason is null
                ? new RunProgress.Running(DateTimeOffset.FromUnixTimeMilliseconds(status.SubmittedMs))
                : new RunProgress.Orphaned();
        }

        var problem = status switch
        {
            { State: CampaignState.Cancelled } => $"the run was cancelled: {status.Reason}",
            { Status: RunStatus.Disputed } => "silos computed different results for the run",
            { Status: RunStatus.Incomplete or RunStatus.NoLimits } => "a simulation of the run ended with an error",
            _ => null,
        };
        try
        {
            return problem is null ? await ReadResultsAsync(cluster, status, run) : new RunProgress.Failed(problem);
        }
        catch (Exception e) when (e is RunFolderException || IsPermanent(e))
        {
            return new RunProgress.Failed($"the results of the run cannot be read: {e.Message}");
        }
    }

    private static async Task<RunProgress> ReadResultsAsync(
        RemoteCluster cluster, CampaignStatus status, PlannedRun run)
    {
        // A run that completed just before an upgrade is repeated, because this version may judge it differently.
        var record = await ClusterRecord.OpenAsync(cluster, status);
        if (!record.IsOfThisVersion)
        {
            return new RunProgress.Orphaned();
        }

        using var folder = await record.FetchAsync(campaign: null, CancellationToken.None);
        if (StoredDecision.Read(folder, status.ResultHash!) is not { } evidence)
        {
            return new RunProgress.Failed("the evidence for the verdict of the run is missing or damaged");
        }

        var decision = folder.Digest.Decision;
        var state = decision.GetState(evidence);
        var assessment = decision.Assess(evidence, isFinished: true, status.DisputedCells);
        return run.IsSweep
            ? new RunProgress.Completed(assessment.Reason, RunSummaries.DescribeRecommendation(assessment, state), [])
            : RunSummaries.DescribeEvaluation(assessment, state);
    }

    private static RunProgress.Failed Reject(GridException error) =>
        new($"the campaign was rejected: {error.Message}", Exists: false);

    private static bool IsPermanent(Exception exception) => exception is GridException
    {
        Code: GridErrorCode.Invalid or GridErrorCode.Conflict or GridErrorCode.TableMissing
            or GridErrorCode.TableDamaged or GridErrorCode.CampaignDamaged or GridErrorCode.ResultsDamaged
            or GridErrorCode.ResultsDiffer,
    };

    private async Task<RunProgress> AdvanceInQueueAsync(MonitorRecord monitor, PlannedRun run)
    {
        var cluster = Connect(monitor);
        if (await cluster.Client.FindAsync(run.Id) is not { } status)
        {
            // New snapshots can make the campaign slower to load than it was when the monitor was added.
            return await queue.RunWithinBudgetAsync(monitor.Owner, () => SubmitAsync(cluster, monitor, run));
        }

        if (status.HasEnded && await VerifyAsync(monitor, run) is { } failure)
        {
            return failure;
        }

        var keptBytes = run.IsSweep && status.HasEnded
            ? new SweepDecision(await BindAsync(monitor, run)).ShortlistBytes
            : 0;
        return await memory.RunAsync(
            monitor.Owner, keptBytes, () => ReadAsync(cluster, status, run), CancellationToken.None);
    }

    private async Task<RunProgress> JudgeExactlyAsync(MonitorRecord monitor, PlannedRun run)
    {
        try
        {
            return ExactVerdict.Judge(await BindAsync(monitor, run));
        }
        catch (GridException e) when (IsPermanent(e))
        {
            return Reject(e);
        }
    }

    private RemoteCluster Connect(MonitorRecord monitor) => new(service, monitor.GetCaller(), "the cluster", catalog);

    private async Task<Campaign> BindAsync(MonitorRecord monitor, PlannedRun run)
    {
        var tables = await archive.ReadTablesAsync(monitor);
        var (campaign, _) = await campaigns.BindAsync(
            monitor.Definition.Text, tables, run.Inputs, monitor.GetCaller(), run.IsSweep);
        return run.IsSweep ? campaign : MonitorCampaigns.RestrictToCurrent(campaign);
    }

    /// <summary>Returns a failure unless the campaign with the id of a run is the one that the monitor submits.
    /// </summary>
    private async Task<RunProgress?> VerifyAsync(MonitorRecord monitor, PlannedRun run)
    {
        try
        {
            var expected = await BindAsync(monitor, run);
            var submitted = await service.GetSubmissionAsync(run.Id, monitor.GetCaller());
            return submitted.Text == expected.Text && submitted.FollowUp is null
                ? null
                : new RunProgress.Failed($"another campaign has taken the id {run.Id}", Exists: false);
        }
        catch (GridException e) when (IsPermanent(e))
        {
            return new RunProgress.Failed($"the campaign of the run cannot be verified: {e.Message}");
        }
    }

    private async Task<RunProgress> SubmitAsync(RemoteCluster cluster, MonitorRecord monitor, PlannedRun run)
    {
        if (run.IsSweep)
        {
            await CheckRoomForSweepAsync(monitor.Owner);
        }

        try
        {
            var campaign = await BindAsync(monitor, run);
            var submission = new CampaignSubmission(campaign.Text, ScenarioPlan.DefaultBlockPaths)
            {
                Id = run.Id,
                Priority = run.IsSweep ? Priority.Low : Priority.Normal,
            };
            await cluster.Client.SubmitAsync(submission, campaign.Tables);
        }
        catch (GridException e) when (IsPermanent(e))
        {
            return Reject(e);
        }

        return await ReadAsync(cluster, await cluster.Client.GetStatusAsync(run.Id), run);
    }

    private async Task CheckRoomForSweepAsync(string owner)
    {
        var active = await stored.ListAsync(isActive: true);
        var running = active.Count(run => run is { IsOfMonitor: true, Priority: Priority.Low } && run.Owner == owner);
        if (running >= Math.Max(1, MaxSweepShare * limits.MaxCampaignsPerOwner))
        {
            throw new GridException(GridErrorCode.Busy, "the sweep waits for those of other monitors");
        }
    }
}
