using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>A coordinator's writes to the job store. Each is one transaction that only one coordinator can win.
/// </summary>
/// <remarks>
/// A write succeeds only if neither the <see cref="CampaignHead"/> nor the campaign's record has changed since this
/// writer last saw them. That excludes a second activation, a cancelled or removed campaign, and a store that was
/// rolled back.
/// </remarks>
internal sealed class FencedWriter(CoordinatorServices services, string id, CancellationToken stop)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    private readonly string _name = $"{services.Silo.Name} {services.Time.GetTimestamp()}";
    private readonly List<StoreEffect> _effects = [];
    private readonly Dictionary<string, long> _increments = [];
    private Dictionary<string, long> _counters = [];
    private StoreRecord _head;
    private byte[] _storedCampaign = [];
    private TaskProgress? _storedProgress;

    /// <summary>The campaign's record, including changes that are not written yet.</summary>
    public CampaignRecord Campaign { get; private set; } = null!;

    /// <summary>True while an operation is being repeated because the store does not respond.</summary>
    public bool IsStoreDown { get; private set; }

    /// <summary>True if more than counters must be written.</summary>
    public bool HasChanges => _effects.Count > 0;

    /// <summary>Reads the campaign, and returns false if it does not exist.</summary>
    public async Task<bool> LoadAsync()
    {
        var stored = await ReadFenceAsync();
        if (stored[1].Value is not { } campaign)
        {
            return false;
        }

        _head = stored[0];
        _storedCampaign = campaign;
        Campaign = CampaignRecord.Read(campaign);
        _counters = await RetryAsync(() => services.Campaigns.GetCountersAsync(id));
        return true;
    }

    /// <summary>Fences any other activation, and reads the state that it has left.</summary>
    /// <remarks>The newest activation must win, because it is the one that the grain directory lists.</remarks>
    /// <exception cref="CoordinatorReplacedException">The campaign has changed, or was claimed again.</exception>
    public async Task ClaimAsync(TaskProgress progress)
    {
        var campaign = _storedCampaign;
        var head = new CampaignHead(_name, progress).ToBytes();
        var claim = new StoreChange(
            StoreKeys.NoRecord, 0, null, new StoreEffect.Require(StoreKeys.Campaign(id), campaign),
            new StoreEffect.Put(StoreKeys.Head(id), head));
        await RetryAsync(() => services.Store.ApplyAsync(claim));
        Require(await LoadAsync() && Contains(_head, head) && campaign.SequenceEqual(_storedCampaign));
    }

    /// <summary>Adds effects to the next write.</summary>
    public void Add(params IEnumerable<StoreEffect> effects) => _effects.AddRange(effects);

    /// <summary>Changes the campaign's record with the next write.</summary>
    public void Update(CampaignRecord campaign)
    {
        Campaign = campaign;
        Add(new StoreEffect.Put(StoreKeys.Campaign(id), campaign.ToBytes()));
    }

    /// <summary>Adds a line to the campaign's log.</summary>
    public void Log(string text) => Add(CampaignRepository.CreateLogEffect(id, services.Monitor.NowMs, text));

    /// <summary>Returns a counter of the campaign, including changes that are not written yet.</summary>
    public long GetCounter(string name) => _counters.GetValueOrDefault(name);

    /// <summary>Sets a counter of the campaign.</summary>
    public void SetCounter(string name, long value) => Count(name, value - GetCounter(name));

    /// <summary>Adds to a counter of the campaign.</summary>
    public void Count(string name, long by = 1)
    {
        if (by != 0)
        {
            _counters[name] = GetCounter(name) + by;
            _increments[name] = _increments.GetValueOrDefault(name) + by;
        }
    }

    /// <summary>Writes all changes. Without any, it only checks that this coordinator may still write.</summary>
    /// <exception cref="CoordinatorReplacedException">The coordinator may no longer write.</exception>
    public async Task WriteAsync(TaskProgress progress)
    {
        if (!HasChanges && _increments.Count == 0 && progress == _storedProgress)
        {
            var stored = await ReadFenceAsync();
            Require(Contains(stored[0], _head.Value) && Contains(stored[1], _storedCampaign));
            return;
        }

        var head = new CampaignHead($"{_name} {_head.Version}", progress).ToBytes();
        Add(_increments.Select(counter => new StoreEffect.Add(StoreKeys.Counters(id), counter.Key, counter.Value)));
        Add(new StoreEffect.Require(StoreKeys.Campaign(id), _storedCampaign));
        if (_head.Value is { } previous)
        {
            // A store that has lost its latest writes can reuse a version, so the content is compared too.
            Add(new StoreEffect.Require(StoreKeys.Head(id), previous));
        }

        // An attempt that seemed to fail may have been applied. Its repetition is then rejected.
        var change = new StoreChange(StoreKeys.Head(id), _head.Version, head, [.. _effects]);
        var isApplied = await RetryAsync(() => services.Store.ApplyAsync(change));
        Require(isApplied || Contains((await ReadFenceAsync())[0], head));

        var update = _effects.OfType<StoreEffect.Put>().LastOrDefault(put => put.Key == StoreKeys.Campaign(id));
        _storedCampaign = update?.Value ?? _storedCampaign;
        _head = new StoreRecord(head, _head.Version + 1);
        _storedProgress = progress;
        _effects.Clear();
        _increments.Clear();
    }

    /// <summary>Repeats an operation until the store responds, so that an outage loses no running work.</summary>
    public async Task<T> RetryAsync<T>(Func<Task<T>> operation)
    {
        while (true)
        {
            try
            {
                var result = await operation();
                IsStoreDown = false;
                return result;
            }
            catch (StoreException e)
            {
                IsStoreDown = true;
                GridMeter.StoreFailures.Add(1);
                services.Log.LogDebug("coordinator of {Campaign}: {Problem}", id, e.Message);
                await Task.Delay(RetryDelay, services.Time, stop);
            }
        }
    }

    private static bool Contains(StoreRecord record, byte[]? value) => record.Value.AsSpan().SequenceEqual(value);

    private static void Require(bool isCurrent)
    {
        if (!isCurrent)
        {
            throw new CoordinatorReplacedException();
        }
    }

    private Task<StoreRecord[]> ReadFenceAsync() =>
        RetryAsync(() => services.Store.ReadAsync(StoreKeys.Head(id), StoreKeys.Campaign(id)));
}

/// <summary>The exception that stops a coordinator whose campaign was changed by someone else.</summary>
internal sealed class CoordinatorReplacedException() : Exception("the stored campaign has changed");
