using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The workers of one silo, which are shared among the campaigns that have tasks ready.</summary>
/// <remarks>
/// A task normally starts when a worker is free. A campaign that has less than its part may also start an extra task on
/// a busy silo, so that it does not wait for whole cells of others. The compute threads then alternate time slices. An
/// extra task starts only if the memory of all tasks fits. A fixed limit on their number would starve the last owner.
/// </remarks>
/// <param name="workers">The number of compute threads.</param>
/// <param name="workerBytes">The memory that each worker may use.</param>
internal sealed class WorkerPool(int workers, long workerBytes)
{
    /// <summary>The nominal length of a time slice, which serves as an estimate before any measurement.</summary>
    private const double SliceSeconds = 0.05;

    private readonly Lock _lock = new();
    private readonly FairShare _fairShare = new();

    /// <summary>The campaigns, including those that have left while their tasks are still stopping.</summary>
    private readonly List<Share> _shares = [];

    /// <summary>Adds a campaign, which is signalled whenever workers are reserved for it.</summary>
    public Share Join(CampaignRecord campaign, WakeSignal reserved)
    {
        lock (_lock)
        {
            _shares.Add(new Share(campaign, reserved));
            return _shares[^1];
        }
    }

    /// <summary>Removes a campaign that has released all its workers.</summary>
    public void Leave(Share share)
    {
        lock (_lock)
        {
            _shares.Remove(share);
            Reserve();
        }
    }

    /// <summary>Sets the number of tasks that a campaign could start in addition to its running ones.</summary>
    public void SetDemand(Share share, int demand)
    {
        lock (_lock)
        {
            share.Demand = demand;
            share.Reserved = Math.Min(share.Reserved, demand);
            Reserve();
        }
    }

    /// <summary>Takes the workers that are reserved for a campaign. The caller must release each of them.</summary>
    /// <returns>The number of tasks that the campaign may start.</returns>
    public int Claim(Share share)
    {
        lock (_lock)
        {
            var claimed = share.Reserved;
            share.Reserved = 0;
            share.Demand -= claimed;
            share.Running += claimed;
            return claimed;
        }
    }

    /// <summary>Returns the number of workers that no other campaign uses or waits for.</summary>
    public int CountSpare(Share share)
    {
        lock (_lock)
        {
            return Math.Max(0, workers - _shares.Where(other => other != share).Sum(o => o.Running + o.Demand));
        }
    }

    /// <summary>Takes a worker for a guess, if one is idle. The caller must release it.</summary>
    public bool TryClaimIdle(Share share)
    {
        lock (_lock)
        {
            var isIdle = _shares.Sum(other => other.Tasks) < workers;
            share.Running += isIdle ? 1 : 0;
            return isIdle;
        }
    }

    /// <summary>Returns true if a campaign shares the silo, and a task waits for a worker or shares one.</summary>
    /// <remarks>Its guesses must then stop. If it is alone, its coordinator knows whether another silo is idle.
    /// </remarks>
    public bool IsContested(Share share)
    {
        lock (_lock)
        {
            return _shares.Exists(other => other != share && other.Demand + other.Running > 0)
                && _shares.Sum(other => other.Demand + other.Running) > workers;
        }
    }

    /// <summary>Returns claimed workers for which there was no task.</summary>
    public void ReleaseUnused(Share share, int count)
    {
        lock (_lock)
        {
            share.Running -= count;
            Reserve();
        }
    }

    /// <summary>Returns a worker whose assignment has ended after the given time.</summary>
    public void Release(Share share, TimeSpan used)
    {
        lock (_lock)
        {
            share.Durations.Add(used.TotalSeconds);
            share.Running--;
            Reserve();
        }
    }

    private void Reserve()
    {
        if (!_shares.Exists(share => share.IsWaiting))
        {
            return;
        }

        var competing = _shares.Where(share => share.Demand + share.Running > 0).Select(share => share.Campaign);
        var fractions = FairShare.GetFractions([.. competing]);
        while (FindNext(fractions) is { } next)
        {
            var size = next.Campaign.Size;
            var nominalSeconds = SliceSeconds * size.PathTicks / Math.Max(1, size.SlicePathTicks);
            _fairShare.Charge(next.Campaign, next.Durations.Mean ?? nominalSeconds, fractions[next.Campaign.Id]);
            next.Reserved++;
            next.IsOwedTurn = false;
            next.Signal.Set();
        }
    }

    /// <summary>Returns the campaign that starts the next task, or null if all must wait.</summary>
    private Share? FindNext(Dictionary<string, double> fractions)
    {
        var order = _fairShare.Order(_shares.ConvertAll(share => share.Campaign));
        var inOrder = order.SelectMany(campaign => _shares.Where(share => share.Campaign == campaign));
        var waiting = inOrder.Where(share => share.IsWaiting);
        if (_shares.Sum(share => share.Tasks) < workers)
        {
            return waiting.FirstOrDefault();
        }

        var totalBytes = (double)workers * workerBytes;
        var freeBytes = totalBytes - _shares.Sum(share => share.Tasks * share.TaskBytes);
        var entitled = waiting.Where(share => share.IsOwedTurn || IsBelowPart(share, fractions[share.Campaign.Id]))
            .ToList();
        if (entitled is not [var first, ..])
        {
            return null;
        }

        if (first.TaskBytes <= freeBytes)
        {
            return first;
        }

        // The first campaign lacks memory. Others may overtake it only if it still fits once the running tasks end.
        var spareBytes = totalBytes - first.TaskBytes;
        bool MayOvertake(Share share) =>
            (share.Tasks + 1) * share.TaskBytes <= spareBytes * fractions[share.Campaign.Id];

        // A task of the same owner would use up that owner's turn, so it may overtake only with a higher priority.
        bool TakesTurn(Share share) =>
            share.Campaign.Owner == first.Campaign.Owner && share.Campaign.Priority <= first.Campaign.Priority;

        var fitting = entitled.Where(share => share.TaskBytes <= freeBytes);
        var overtaking = fitting.FirstOrDefault(share => MayOvertake(share) && !TakesTurn(share));
        first.IsOwedTurn |= overtaking is not null;
        return overtaking;
    }

    /// <summary>
    /// Returns true if a campaign lacks a whole worker of its part. A part can be smaller than that, so its first task
    /// also starts if its owner has no task, or has one of lower priority.
    /// </summary>
    private bool IsBelowPart(Share share, double fraction)
    {
        const double RoundingError = 1e-9;

        var campaign = share.Campaign;
        var served = _shares.FindAll(other => other.Tasks > 0 && other.Campaign.Owner == campaign.Owner);
        var lacksWorker = share.Tasks + 1 <= workers * fraction + RoundingError;
        var isOvertaken = share.Tasks == 0 && served.Exists(other => other.Campaign.Priority < campaign.Priority);
        return lacksWorker || served.Count == 0 || isOvertaken;
    }

    /// <summary>One campaign's part of the pool. Only the pool changes it.</summary>
    internal sealed class Share(CampaignRecord campaign, WakeSignal signal)
    {
        public CampaignRecord Campaign => campaign;

        public WakeSignal Signal => signal;

        public RecentDurations Durations { get; } = new();

        /// <summary>The number of further tasks that the campaign could start. It includes the reserved ones.</summary>
        public int Demand { get; set; }

        public int Reserved { get; set; }

        public int Running { get; set; }

        /// <summary>True from when a smaller task overtakes the campaign until the campaign starts a task.</summary>
        public bool IsOwedTurn { get; set; }

        public int Tasks => Reserved + Running;

        /// <summary>The memory that one task needs.</summary>
        public double TaskBytes => campaign.Size.WorkerBytes;

        public bool IsWaiting => Reserved < Demand;
    }
}
