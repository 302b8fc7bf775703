using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The time slices of one <see cref="CellRunner"/> on a silo, with the cluster's spare workers.</summary>
internal sealed class SplitRun : IDisposable
{
    /// <summary>The code that starts the error of a task on whose blocks silos disagree.</summary>
    public const string Disagreement = "NONDETERMINISM";

    /// <summary>Time without a time slice after which the owner is presumed to have given up its cells.</summary>
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromSeconds(30);

    /// <summary>Maximum time for a third silo to simulate a disputed block.</summary>
    private static readonly TimeSpan TieBreakTimeout = TimeSpan.FromSeconds(45);

    private readonly SplitServices _services;
    private readonly PlanReference _reference;
    private readonly CancellationTokenSource _closed;
    private readonly RemoteWorkers _remote;

    public SplitRun(SplitServices services, PlanReference reference, ScenarioPlan plan)
    {
        _services = services;
        _reference = reference;
        Splitter = new CellSplitter(plan, services.Limits.VerifiedShare);
        _closed = new CancellationTokenSource(AbandonedAfter, services.Time);
        _remote = new RemoteWorkers(services, reference, Splitter, _closed.Token);
        services.Spare.Queue.Add(Splitter);
        _closed.Token.Register(() => services.Spare.Queue.Remove(Splitter));
    }

    /// <summary>The splitter that the runner must use.</summary>
    public CellSplitter Splitter { get; }

    /// <summary>Runs one time slice. The run is closed when the runner is done or the slice fails.</summary>
    /// <exception cref="TimeoutException">The slice did not finish in time, and its thread was abandoned.</exception>
    /// <exception cref="GridException">
    /// Two silos disagree on a block, and the runner's results must be dropped. The code is INTERNAL if the faulty silo
    /// was identified, so that another attempt can succeed, and RESULTS_DIFFER otherwise.
    /// </exception>
    public async Task RunTimeSliceAsync(CellRunner runner)
    {
        var continues = false;
        try
        {
            _closed.CancelAfter(Timeout.InfiniteTimeSpan);
            var slice = _services.Compute.RunAsync(() => runner.RunTimeSlice(_services.Time));
            _services.Spare.Recruit();
            _remote.Recruit();
            await slice;
            if (Splitter.Dispute is { } dispute)
            {
                throw await SettleAsync(dispute);
            }

            continues = !runner.IsDone;
        }
        finally
        {
            if (continues)
            {
                _closed.CancelAfter(AbandonedAfter);
            }
            else
            {
                await _closed.CancelAsync();
            }
        }
    }

    /// <summary>Withdraws the remaining blocks from the spare workers.</summary>
    public void Dispose()
    {
        _closed.Cancel();
        _closed.Dispose();
    }

    /// <summary>Marks the silo that a third silo outvotes as faulty, and returns the error for this attempt.</summary>
    private async Task<GridException> SettleAsync(BlockDispute dispute)
    {
        string GetSilo(BlockVote vote) =>
            vote.Source == CellSplitter.LocalSource ? _services.Placement.LocalSilo.ToParsableString() : vote.Source;

        GridMeter.Conflicts.Add(1);
        BlockVote[] votes = [dispute.First, dispute.Second];
        string[] silos = [.. votes.Select(GetSilo)];
        var path = dispute.Block.First * Splitter.Plan.BlockPaths;
        var message = FormattableString.Invariant(
            $"{Disagreement}: {silos[0]} and {silos[1]} computed different values for the block at path {path}");
        _services.Log.LogCritical("{Problem} of {Campaign}", message, _reference.Campaign);
        if (await SimulateOnThirdSiloAsync(dispute.Block, silos) is not { } third
            || votes.Where(vote => !vote.AgreesWith(third)).ToList() is not [var outvoted])
        {
            return new GridException(GridErrorCode.ResultsDiffer, $"{message}, and no third silo confirmed either");
        }

        await _services.MarkFaultyAsync(GetSilo(outvoted));

        // The faulty silo fences itself at its next check of the store. It must not take part in the next attempt.
        await Task.Delay(2 * StoreMonitor.Interval, _services.Time);
        return new GridException(GridErrorCode.Internal, $"{message}, and {GetSilo(outvoted)} was outvoted");
    }

    private async Task<double[][]?> SimulateOnThirdSiloAsync(BlockRange block, string[] voters)
    {
        using var timeout = new CancellationTokenSource(TieBreakTimeout, _services.Time);
        var silos = await _services.Placement.GetEligibleSilosAsync();
        foreach (var silo in silos.Where(silo => !voters.Contains(silo.ToParsableString())))
        {
            try
            {
                var client = new RangeClient(_services.Grains, silo, _reference, Splitter.Plan) { IsUrgent = true };
                if ((await client.SimulateAsync(block, mayReplay: false, timeout.Token)).Values is { } values)
                {
                    return values;
                }
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                _services.Log.LogWarning("{Silo} failed to simulate a disputed block: {Problem}", silo, e.Message);
            }
        }

        return null;
    }
}
