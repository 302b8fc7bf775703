using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using ScenarioGrid.Bench;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.Instances;

namespace ScenarioGrid.Grains.Tests.Gateway;

/// <summary>Tests of Orleans clients whose input takes too long to load.</summary>
[Trait("Length", "Long")]
public sealed class SlowRequestTests : IAsyncLifetime
{
    private static readonly Caller Ann = new("ann", Role.Submitter);
    private static readonly Caller Bob = new("bob", Role.Submitter);
    private static readonly Caller Eve = new("eve", Role.Submitter);

    private readonly ManualTime _time = new();
    private MonitoringCluster _cluster = null!;

    public static TheoryData<string> Calls => ["submit", "add monitor", "push snapshot"];

    private IGrainFactory Client => _cluster.Cluster.Client;

    private ICampaignService Campaigns => Client.GetGrain<ICampaignServiceGrain>(0);

    public async Task InitializeAsync() => _cluster = await MonitoringCluster.StartAsync(configure: silo =>
        silo.Services.AddSingleton(TestCluster.Catalog).AddSingleton(new RequestQueue { Time = _time }));

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task Two_clients_that_cancel_their_calls_leave_the_silo_to_a_third(string call)
    {
        using var first = new SlowLoad();
        using var second = new SlowLoad();
        using var clients = new CancellationTokenSource();
        Task[] calls = [CallAsync(call, first, Bob, clients.Token), CallAsync(call, second, Eve, clients.Token)];
        await Task.WhenAll(first.Started, second.Started);

        await clients.CancelAsync();

        await Task.WhenAll(first.Stopped, second.Stopped);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(calls));
        var small = new CampaignSubmission(ReferenceCampaign.Text(paths: 8, skipIdle: true), BlockPaths: 8);
        Assert.True((await Campaigns.SubmitAsync(small, Ann)).IsNew);
        Assert.Empty(await Campaigns.ListAsync(Bob));
    }

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task A_call_ends_at_the_timeout_of_the_silo(string call)
    {
        using var load = new SlowLoad();
        var answer = CallAsync(call, load, Ann, CancellationToken.None);
        await load.Started;

        _time.Advance(BindingTimeout.Value);

        await load.Stopped;
        await TestSnapshots.AssertFailsAsync(GridErrorCode.Timeout, () => answer);
    }

    [Fact]
    public async Task An_accepted_campaign_loads_without_a_timeout()
    {
        using var load = new SlowLoad();
        var submission = new CampaignSubmission(load.Text, BlockPaths: 8);
        var repository = _cluster.Services.GetRequiredService<CampaignRepository>();
        var id = (await repository.AcceptAsync(submission, "slow", cells: 1, Ann.Name, engine: "other")).Campaign;
        var record = (await repository.ListAsync(isActive: true)).Single();
        var plan = _cluster.Services.GetRequiredService<PlanCache>().GetAsync(id, record.ContentHash);
        await load.Started;

        _time.Advance(10 * BindingTimeout.Value);
        load.Release();

        Assert.Equal("slow", (await plan).Campaign.Name);
    }

    [Fact]
    public async Task A_request_that_outlasts_its_timeout_is_a_stuck_thread()
    {
        using var load = new SlowLoad { IgnoresBudget = true };
        var answer = CallAsync("submit", load, Ann, CancellationToken.None);
        await load.Started;

        _time.Advance(2 * BindingTimeout.Value);

        // The silos of other tests have gauges of the same name.
        Assert.Contains(1, ReadGauges("scenariogrid.stuck_threads"));
        load.Release();
        await TestSnapshots.AssertFailsAsync(GridErrorCode.Timeout, () => answer);
    }

    private static List<int> ReadGauges(string name)
    {
        var values = new List<int>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == name)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((_, value, _, _) => values.Add(value));
        listener.Start();
        listener.RecordObservableInstruments();
        return values;
    }

    private Task CallAsync(string call, SlowLoad load, Caller caller, CancellationToken stop) => call switch
    {
        "submit" => Campaigns.SubmitAsync(new CampaignSubmission(load.Text, BlockPaths: 8), caller, stop),
        "add monitor" =>
            Client.GetGrain<IMonitorServiceGrain>(0).AddAsync(new MonitorDefinition("risk", load.Text), caller, stop),
        _ => Client.GetGrain<IRegistryServiceGrain>(0)
            .PushSnapshotAsync("bridge", TestSnapshots.Create(load.Instance), caller, stop),
    };
}
