using Microsoft.Extensions.Logging;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The spare workers of other silos that simulate ranges of one owner's cells.</summary>
/// <param name="services">The silo's services.</param>
/// <param name="reference">The reference from which other silos create the plan.</param>
/// <param name="splitter">The source of the ranges.</param>
/// <param name="stop">Ends all calls.</param>
internal sealed class RemoteWorkers(
    SplitServices services, PlanReference reference, CellSplitter splitter, CancellationToken stop)
{
    /// <summary>The smallest batch that other silos take part in, in time slices.</summary>
    private const double MinBatchSlices = 4;

    private static readonly TimeSpan RecruitInterval = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan DelayAfterRejection = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DelayAfterFailure = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();

    /// <summary>The silo of each worker. A worker that was rejected or lost stays listed during its delay.</summary>
    private readonly List<SiloAddress> _workers = [];

    private Task _recruiting = Task.CompletedTask;

    /// <summary>Starts workers on the silos that have spare threads. This method does not wait.</summary>
    /// <remarks>
    /// The owner must have completed a block first. A scenario that crashes its process on every path then stops one
    /// silo per attempt, as it does without splitting.
    /// </remarks>
    public void Recruit()
    {
        if (_recruiting.IsCompleted && splitter is { HasOwnerCompletedBlock: true, BatchSlices: >= MinBatchSlices })
        {
            _recruiting = Task.Run(RecruitAsync, CancellationToken.None);
        }
    }

    private async Task RecruitAsync()
    {
        var offered = await services.Placement.FindSpareThreadsAsync();
        lock (_lock)
        {
            foreach (var (silo, threads) in offered.CountBy(silo => silo))
            {
                for (var count = _workers.Count(silo.Equals); count < threads; count++)
                {
                    _workers.Add(silo);
                    _ = Task.Run(() => WorkAsync(silo), CancellationToken.None);
                }
            }
        }

        await DelayAsync(RecruitInterval);
    }

    private async Task WorkAsync(SiloAddress silo)
    {
        try
        {
            await SendRangesAsync(silo);
            await DelayAsync(DelayAfterRejection);
        }
        catch (Exception e)
        {
            if (!stop.IsCancellationRequested)
            {
                services.Log.LogWarning(
                    "{Silo} failed to simulate a range of {Campaign}: {Problem}", silo, reference.Campaign, e.Message);
                await DelayAsync(DelayAfterFailure);
            }
        }

        lock (_lock)
        {
            _workers.Remove(silo);
        }
    }

    /// <summary>Sends ranges to a silo until it rejects one.</summary>
    private async Task SendRangesAsync(SiloAddress silo)
    {
        var client = new RangeClient(services.Grains, silo, reference, splitter.Plan);
        var source = silo.ToParsableString();
        while (true)
        {
            var offer = splitter.NextOffer;
            if (splitter.BatchSlices < MinBatchSlices || splitter.TryTake(source) is not { } lease)
            {
                await offer.WaitAsync(stop);
                continue;
            }

            // The range of a lost silo is left to the owner. If it caused the loss, it must not reach further silos.
            double[][]? values = null;
            try
            {
                var response = await client.SimulateAsync(lease.Range, mayReplay: lease.Recordings is not null, stop);
                values = response.Values;
                if (!response.IsAccepted)
                {
                    lease.Release();
                    return;
                }
            }
            finally
            {
                lease.Complete(values);
            }
        }
    }

    private async Task DelayAsync(TimeSpan delay) =>
        await Task.Delay(delay, services.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
