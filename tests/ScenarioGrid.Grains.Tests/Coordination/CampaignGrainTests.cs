using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Hosting;
using Orleans.Storage;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Tests.Coordination;

/// <summary>Tests of the campaign grain on Orleans, with grain storage, reminders and its own directory.</summary>
[Trait("Length", "Long")]
public sealed class CampaignGrainTests
{
    private const int Cells = 4;

    private static readonly string Text = ReferenceCampaign.Text(paths: 16, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 3000s", StringComparison.Ordinal)
        + $"\nsweep:\n  vaults.copy: {{from: 1, to: {Cells}, steps: {Cells}}}\n";

    private readonly SiloDirectory _directory = new();
    private readonly SharedStorage _storage = new();
    private readonly TaskCompletionSource _mayTake = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _mayCompute = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _silos;

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task A_coordinator_leaves_an_unsuitable_silo_and_removes_its_state_and_reminder(bool hasOtherEngine)
    {
        await using var cluster = await TestCluster.Start(silos: 2, configure: silo => Configure(silo, hasOtherEngine));
        var hosts = cluster.Cluster.Silos.Select(silo => silo.ServiceProvider)
            .OrderBy(host => host.GetRequiredService<LocalSilo>().Workers).ToList();
        var names = hosts.ConvertAll(host => host.GetRequiredService<LocalSilo>().Name);
        var service = hosts[1].GetRequiredService<ICampaignService>();
        var reminders = hosts[1].GetRequiredService<IReminderTable>();
        await service.SubmitAsync(new CampaignSubmission(Text, 64, Id: "job"), Caller.Local);
        var key = (await hosts[1].GetRequiredService<CampaignRepository>().FindAsync("job"))!.GetCoordinatorKey();
        var id = cluster.Grains.GetGrain<ICampaignGrain>(key).GetGrainId();
        await hosts[0].GetRequiredService<IClusterRuntime>().CallCoordinator(key, grain => grain.Upload("", 0, []));
        Assert.Equal(names[0], (await _directory.Lookup(id))!.SiloAddress!.ToParsableString());
        if (!hasOtherEngine)
        {
            var mark = new StoreEffect.Include(StoreKeys.FaultySilos, names[0]);
            await cluster.Store.ApplyAsync(new StoreChange(StoreKeys.NoRecord, 0, null, mark));
        }

        _mayTake.SetResult();
        await WaitUntil(async () => (await service.GetStatusAsync("job", Caller.Local)).Tasks!.Coordinator == names[1]);
        await WaitUntil(async () => (await reminders.ReadRows(id)).Reminders.Count == 1 && !_storage.States.IsEmpty);
        _mayCompute.SetResult();
        await WaitUntil(async () => await _directory.Lookup(id) is null);

        var status = await service.GetStatusAsync("job", Caller.Local);
        Assert.Equal(CampaignState.Completed, status.State);
        Assert.Empty(_storage.States);
        await WaitUntil(async () => (await reminders.ReadRows(id)).Reminders.Count == 0);
    }

    private static async Task WaitUntil(Func<Task<bool>> condition)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!await condition())
        {
            await timer.WaitForNextTickAsync(timeout.Token);
        }
    }

    /// <summary>Configures a silo. The first has no workers, and is the one that the coordinator must leave.</summary>
    private void Configure(ISiloBuilder silo, bool hasOtherEngine)
    {
        silo.Services.AddSingleton<IGrainStorage>(_storage);
        silo.AddGrainDirectory(GridHosting.CampaignDirectory, (_, _) => _directory);
        silo.UseInMemoryReminderService().AddDurableCampaigns().AddOutgoingGrainCallFilter(HoldAsync);
        if (Interlocked.Increment(ref _silos) == 1)
        {
            var engine = hasOtherEngine ? "other" : RunVersion.Compute(TestCluster.Catalog);
            silo.Services.AddSingleton(services => new LocalSilo(
                services.GetRequiredService<ILocalSiloDetails>().SiloAddress.ToParsableString(), workers: 0, engine,
                services.GetRequiredService<SiloFence>(), TimeProvider.System));
        }
    }

    private async Task HoldAsync(IOutgoingGrainCallContext call)
    {
        await (call.MethodName switch
        {
            nameof(ICampaignGrain.Take) => _mayTake.Task,
            nameof(IScenarioGrain.Advance) => _mayCompute.Task,
            _ => Task.CompletedTask,
        });
        await call.Invoke();
    }

    private sealed class SharedStorage : IGrainStorage
    {
        public ConcurrentDictionary<GrainId, object?> States { get; } = new();

        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            grainState.RecordExists = States.TryGetValue(grainId, out var state);
            grainState.State = (T?)state ?? Activator.CreateInstance<T>();
            return Task.CompletedTask;
        }

        public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            States[grainId] = grainState.State;
            return Task.CompletedTask;
        }

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            Task.FromResult(States.TryRemove(grainId, out _));
    }
}
