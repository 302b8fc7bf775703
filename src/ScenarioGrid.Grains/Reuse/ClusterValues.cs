using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Reuse;

/// <summary>A silo's access to the simulated values that the cluster keeps. Any thread may use it.</summary>
/// <remarks>
/// They are in the memory of the silos and not in the job store, so they cannot take room from a campaign. A call that
/// fails or is late counts as a miss.
/// </remarks>
internal sealed class ClusterValues(
    IGrainFactory grains, IJobStore store, LocalSilo silo, ReuseOptions options, TimeProvider time)
{
    /// <summary>The number of grains over which the values of an owner are spread.</summary>
    private const uint Parts = 16;

    /// <summary>The size of the sweep above which a submission does not count its stored cells.</summary>
    private const int MaxCountedCells = 10_000;

    /// <summary>The size of the values on their way to other silos, above which further ones are dropped.</summary>
    private const long MaxSendingBytes = 16 << 20;

    /// <summary>The time without look-ups after a failed one. A lost silo would otherwise delay every task.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(5);

    private long _pausedUntil = long.MinValue;
    private long _sendingBytes;

    /// <summary>Opens the values for one assignment.</summary>
    /// <param name="plan">The assignment's campaign.</param>
    /// <param name="faultySilos">The <see cref="StoreKeys.FaultySilos"/>.</param>
    public ValueSession Open(PlanReference plan, IEnumerable<string> faultySilos)
    {
        var scope = GetScope(plan.Owner!, options.SpansCampaigns ? "" : plan.Incarnation!);
        return new ValueSession(this, scope, ResultAuthor.NameValues(silo.Name), faultySilos.ToHashSet());
    }

    /// <summary>Returns the number of cells whose base case an owner has simulated before on some paths.</summary>
    public async Task<int> CountStoredAsync(ScenarioPlan plan, string owner)
    {
        if (!options.SpansCampaigns || plan.Cells.Count > MaxCountedCells)
        {
            return 0;
        }

        var keys = new KeyRecorder();
        SweepReuse.FindStored(plan, new SimulationStore(keys));
        var scope = GetScope(owner, campaign: "");
        async Task<int[]> CountAsync()
        {
            var faultySilos = await store.GetMembersAsync(StoreKeys.FaultySilos);
            var parts = keys.Select(scope.GetGroup).GroupBy(group => group % Parts);
            return await Task.WhenAll(parts.Select(part => GetGrain(scope, part.Key).Count([.. part], faultySilos)));
        }

        return (await TryAsync(CountAsync, options.MaxWait))?.Sum() ?? 0;
    }

    /// <summary>Calls the grain of a group, and blocks until it responds. Returns null after a failure.</summary>
    /// <param name="scope">The values.</param>
    /// <param name="group">The group.</param>
    /// <param name="call">The call.</param>
    /// <param name="waited">The time for which the current time slice has waited. It is increased.</param>
    public T? Call<T>(ValueScope scope, ulong group, Func<IValueGrain, Task<T>> call, ref TimeSpan waited)
    {
        var start = time.GetTimestamp();
        var response = TryAsync(() => call(GetGrain(scope, group)), options.MaxWait - waited).GetAwaiter().GetResult();
        waited += time.GetElapsedTime(start);
        return response;
    }

    /// <summary>Sends entries to their grains without waiting.</summary>
    public void Send(ValueScope scope, IEnumerable<ValueEntry> entries)
    {
        foreach (var part in entries.GroupBy(entry => entry.Group % Parts))
        {
            _ = SendAsync(GetGrain(scope, part.Key), [.. part]);
        }
    }

    private ValueScope GetScope(string owner, string campaign) =>
        new(owner, PackedResults.ComputeHash(Encoding.UTF8.GetBytes($"{silo.Engine} {campaign}")));

    private IValueGrain GetGrain(ValueScope scope, ulong group) =>
        grains.GetGrain<IValueGrain>(FormattableString.Invariant($"{group % Parts}/{scope.Owner}"));

    private async Task<T?> TryAsync<T>(Func<Task<T>> call, TimeSpan maxWait)
    {
        if (maxWait <= TimeSpan.Zero || time.GetTimestamp() < Volatile.Read(ref _pausedUntil))
        {
            return default;
        }

        try
        {
            var response = call();
            response.Ignore();
            return await response.WaitAsync(maxWait, time).ConfigureAwait(false);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var pause = (long)(PauseAfterFailure.TotalSeconds * time.TimestampFrequency);
            Volatile.Write(ref _pausedUntil, time.GetTimestamp() + pause);
            return default;
        }
    }

    private async Task SendAsync(IValueGrain grain, ValueEntry[] entries)
    {
        var bytes = entries.Sum(entry => entry.Size);
        try
        {
            if (Interlocked.Add(ref _sendingBytes, bytes) <= MaxSendingBytes)
            {
                await grain.Add(entries).ConfigureAwait(false);
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // A task that needs these values simulates them again.
        }
        finally
        {
            Interlocked.Add(ref _sendingBytes, -bytes);
        }
    }

    /// <summary>An empty store that notes the keys for which it is asked, so that few calls can look up all.</summary>
    private sealed class KeyRecorder : List<SimulationKey>, IRecordStore
    {
        public int MaxRecordBytes => 0;

        public IEnumerable<ListedRecord> List(SimulationKey key)
        {
            Add(key);
            return [];
        }

        public void Add(SimulationKey key, ulong[] words)
        {
        }
    }
}

/// <summary>The values that a campaign may use.</summary>
/// <param name="Owner">Their owner.</param>
/// <param name="Salt">A hash of the engine, and of the campaign if it shares nothing with others.</param>
internal sealed record ValueScope(string Owner, ulong Salt)
{
    /// <summary>Returns the group of a key. It only selects the records whose headers are compared with the key.
    /// </summary>
    public ulong GetGroup(SimulationKey key) => (ulong)(key.Parent ?? key.Case) ^ Salt;
}
