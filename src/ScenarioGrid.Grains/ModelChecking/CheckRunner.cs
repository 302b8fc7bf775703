using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <summary>The service that runs admitted model checks on the silos of a cluster and stores their outcomes.</summary>
/// <param name="checks">The stored checks.</param>
/// <param name="grains">The grain factory.</param>
/// <param name="placement">The policy that chooses the silos among which the explored states are divided.</param>
/// <param name="compute">This silo's compute threads.</param>
/// <param name="budget">The memory budget of this silo's checks.</param>
/// <param name="host">This silo.</param>
/// <param name="time">The clock.</param>
/// <param name="log">The silo's log.</param>
internal sealed class CheckRunner(
    CheckRepository checks, IGrainFactory grains, PartitionPlacement placement, ComputePool compute,
    CheckMemoryBudget budget, LocalSilo host, TimeProvider time, ILogger<CheckRunner> log)
{
    private const int MaxRestarts = 5;

    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(2);

    /// <summary>Runs a check and stores its result or its error.</summary>
    /// <param name="record">The running check.</param>
    /// <param name="progress">Receives the progress after each level of the breadth-first search.</param>
    /// <param name="stop">Stops the check without storing anything.</param>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task RunAsync(CheckRecord record, Action<ExplorationProgress> progress, CancellationToken stop)
    {
        if (await checks.ReadRequestAsync(record.Job.Id) is not { } request)
        {
            return;
        }

        var job = record.Job with { Engine = host.Engine };
        try
        {
            var result = await ExploreAsync(request, job.Owner, progress, stop);
            job = job with { State = CheckState.Completed, Status = result };
        }
        catch (GridException e) when (e.Code is GridErrorCode.Invalid or GridErrorCode.Busy)
        {
            job = job with { State = CheckState.Failed, ErrorCode = e.CodeText, Reason = e.Message };
        }
        catch (Exception e) when (!stop.IsCancellationRequested)
        {
            log.LogError(e, "model check {Check} failed", job.Id);
            job = job with
            {
                State = CheckState.Failed,
                ErrorCode = GridErrorCode.Internal.ToText(),
                Reason = "the check failed repeatedly; the log of the silos has the details",
            };
        }

        await checks.EndAsync(record, job);
        log.LogInformation("model check {Check} of {Owner} ended: {State}", job.Id, job.Owner, job.State);
    }

    private async Task<CheckStatus> ExploreAsync(
        CheckRequest request, string owner, Action<ExplorationProgress> progress, CancellationToken stop)
    {
        CheckModel? model = null;
        await compute.RunAsync(() => model = request.ParseModel());
        var start = time.GetTimestamp();
        for (var restarts = 0; ; restarts++)
        {
            // Each silo gets one partition per worker. The number of partitions does not affect the result.
            var eligibleSilos = await placement.GetEligibleSilosAsync();
            var silos = eligibleSilos.SelectMany(silo => Enumerable.Repeat(silo, compute.Threads)).ToList();
            var partitions = new DistributedPartitions(grains, silos, stop);
            try
            {
                await partitions.StartAsync(request, owner);
                var outcome = await Exploration.RunAsync(model!, partitions, request.MaxStates, progress, stop);
                outcome = await SiloLiveness.DecideAsync(model!, outcome, budget, owner, stop);
                return CheckStatus.From(outcome, time.GetElapsedTime(start));
            }
            catch (Exception error) when (restarts < MaxRestarts
                && error is not (OperationCanceledException
                    or GridException { Code: GridErrorCode.Invalid or GridErrorCode.Busy }))
            {
                // A silo was lost with its states, so the check restarts on the remaining silos.
                await Task.Delay(RestartPause * restarts, time, stop);
            }
            finally
            {
                partitions.End();
            }
        }
    }
}
