using ScenarioGrid.Grains.Coordination;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>The workers of one silo, which are shared among the campaigns that have tasks ready.</summary>
internal sealed class WorkerPool(int workers)
{
    /// <summary>The nominal length of a time slice, which serves as an estimate before any measurement.</summary>
    private const double SliceSeconds = 0.05;

    private readonly Lock _lock = new();
    private readonly FairShare _fairShare = new();
    private readonly List<Share> _shares = [];

    /// <summary>The idle workers. The most recent one is used first, because it still has its scenario.</summary>
    private readonly Stack<int> _idle = new(Enumerable.Range(0, workers).Reverse());

    /// <summary>Adds a campaign, which is signalled whenever workers are reserved for it.</summary>
    public Share Join(CampaignRecord campaign, WakeSignal reserved)
    {
        lock (_lock)
        {
            _shares.Add(new Share(campaign, reserved));
            return _shares[^1];
        }
    }

    /// <summary>Removes a campaign.</summary>
    public void Leave(Share share)
    {
        lock (_lock)
        {
            _shares.Remove(share);
            SetDemand(share, 0);
        }
    }

    /// <summary>Sets the number of workers that a campaign could use in addition to those that it has.</summary>
    public void SetDemand(Share share, int demand)
    {
        lock (_lock)
        {
            share.Demand = demand;
            while (share.Reserved.Count > demand)
            {
                _idle.Push(share.Reserved.Pop());
            }

            Reserve();
        }
    }

    /// <summary>Takes the workers that are reserved for a campaign. The caller must release each of them.</summary>
    public int[] Claim(Share share)
    {
        lock (_lock)
        {
            int[] claimed = [.. share.Reserved.Reverse()];
            share.Reserved.Clear();
            share.Demand -= claimed.Length;
            return claimed;
        }
    }

    /// <summary>Makes a worker idle.</summary>
    /// <param name="share">The campaign that had claimed it.</param>
    /// <param name="worker">The worker's number.</param>
    /// <param name="used">The time that its assignment took, or null if it got none.</param>
    public void Release(Share share, int worker, TimeSpan? used = null)
    {
        lock (_lock)
        {
            if (used is { } duration)
            {
                share.Durations.Add(duration.TotalSeconds);
            }

            _idle.Push(worker);
            Reserve();
        }
    }

    private void Reserve()
    {
        while (_idle.Count > 0 && _shares.FindAll(share => share.Reserved.Count < share.Demand) is [_, ..] waiting)
        {
            var order = _fairShare.Order(_shares.ConvertAll(share => share.Campaign));
            var next = order.SelectMany(campaign => waiting.Where(share => share.Campaign == campaign)).First();
            var size = next.Campaign.Size;
            var nominalSeconds = SliceSeconds * size.PathTicks / Math.Max(1, size.SlicePathTicks);
            _fairShare.Charge(next.Campaign, next.Durations.Mean ?? nominalSeconds);
            next.Reserved.Push(_idle.Pop());
            next.Signal.Set();
        }
    }

    /// <summary>One campaign's part of the pool. Only the pool changes it.</summary>
    internal sealed class Share(CampaignRecord campaign, WakeSignal signal)
    {
        public CampaignRecord Campaign => campaign;

        public WakeSignal Signal => signal;

        public Stack<int> Reserved { get; } = new();

        public RecentDurations Durations { get; } = new();

        public int Demand { get; set; }
    }
}
