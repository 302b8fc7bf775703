using System.Net;
using System.Reflection;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Hosting.Tests;

public sealed class MembershipMonitorTests
{
    private static readonly SiloAddress OwnAddress = SiloAddress.New(IPAddress.Loopback, 11111, 7);

    private readonly ManualTime _time = new();
    private readonly SiloFence _fence = new();
    private readonly FakeLifetime _lifetime = new();
    private Func<Task<MembershipTableData>> _read = () => Task.FromResult(
        CreateTable(Orleans.Runtime.SiloStatus.Active));

    public static TheoryData<string> Losses => ["no row", "dead", "broken", "unresponsive"];

    [Theory]
    [MemberData(nameof(Losses))]
    public async Task A_silo_without_its_row_is_fenced_after_20_seconds_and_exits_with_70_after_60(string loss)
    {
        var (monitor, shutdown) = await StartMonitorAsync();
        _read = loss switch
        {
            "no row" => () => Task.FromResult(new MembershipTableData(new TableVersion(1, "1"))),
            "dead" => () => Task.FromResult(CreateTable(Orleans.Runtime.SiloStatus.Dead)),
            "broken" => () => throw new InvalidOperationException("Redis is down"),
            _ => NeverCompletesAsync,
        };
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(15));
        Assert.False(_fence.IsFenced);
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(5));
        Assert.True(_fence.IsFenced);
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(35));
        Assert.False(_lifetime.IsStopping);
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(5));
        Assert.True(_lifetime.IsStopping);
        Assert.Equal(70, shutdown.ExitCode);
    }

    [Fact]
    public async Task A_silo_whose_password_is_rejected_is_fenced_but_not_stopped()
    {
        var (monitor, shutdown) = await StartMonitorAsync();
        var healthyRead = _read;
        _read = () => throw new InvalidOperationException("rejected");
        await CheckAfterAsync(monitor, TimeSpan.FromHours(1));
        Assert.True(_fence.IsFenced);
        Assert.Equal((false, 0), (_lifetime.IsStopping, shutdown.ExitCode));
        _read = healthyRead;
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(5));
        Assert.False(_fence.IsFenced);
    }

    [Fact]
    public async Task A_restored_row_releases_only_the_membership_fence()
    {
        var (monitor, shutdown) = await StartMonitorAsync();
        var healthyRead = _read;
        _read = NeverCompletesAsync;
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(30));
        Assert.True(_fence.IsFenced);
        _read = healthyRead;
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(5));
        Assert.False(_fence.IsFenced);

        _read = NeverCompletesAsync;
        _fence.Fence(SiloFence.StoreLost);
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(30));
        _read = healthyRead;
        await CheckAfterAsync(monitor, TimeSpan.FromSeconds(5));
        Assert.Equal(SiloFence.StoreLost, _fence.Reason);
        Assert.Equal(0, shutdown.ExitCode);
    }

    [Fact]
    public async Task A_silo_whose_row_is_always_present_keeps_running()
    {
        var (monitor, shutdown) = await StartMonitorAsync();
        for (var i = 0; i < 1000; i++)
        {
            await CheckAfterAsync(monitor, TimeSpan.FromSeconds(5));
        }

        Assert.False(_fence.IsFenced || _lifetime.IsStopping || shutdown.ExitCode != 0);
    }

    private static Task<MembershipTableData> NeverCompletesAsync() =>
        new TaskCompletionSource<MembershipTableData>().Task;

    private static MembershipTableData CreateTable(Orleans.Runtime.SiloStatus status) =>
        new(Tuple.Create(new MembershipEntry { SiloAddress = OwnAddress, Status = status }, "1"),
            new TableVersion(1, "1"));

    private async Task CheckAfterAsync(MembershipMonitor monitor, TimeSpan after)
    {
        // A read that never completes times out after 5 s, which count towards the elapsed time.
        var readTimeout = TimeSpan.FromSeconds(5);
        _time.Advance(after - readTimeout);
        var check = monitor.CheckAsync();
        if (!check.IsCompleted)
        {
            _time.Advance(readTimeout);
            await check;
            return;
        }

        // If the read completed immediately, check again at the end of the same period.
        await check;
        _time.Advance(readTimeout);
        await monitor.CheckAsync();
    }

    private async Task<(MembershipMonitor Monitor, SiloShutdown Shutdown)> StartMonitorAsync()
    {
        var table = DispatchProxy.Create<IMembershipTable, Proxy>();
        ((Proxy)(object)table).Handler = _ => _read();
        var silo = DispatchProxy.Create<ILocalSiloDetails, Proxy>();
        ((Proxy)(object)silo).Handler = _ => OwnAddress;
        var shutdown = new SiloShutdown(_lifetime, new ManualTime(), NullLogger<SiloShutdown>.Instance, []);
        var monitor = new MembershipMonitor(
            table, silo, _fence, shutdown, _time, NullLogger<MembershipMonitor>.Instance,
            e => Task.FromResult(e.Message == "rejected"));
        using var stopped = new CancellationTokenSource();
        await stopped.CancelAsync();
        await monitor.StartAsync(stopped.Token);
        return (monitor, shutdown);
    }

    /// <summary>A proxy that passes every call to one function.</summary>
    public class Proxy : DispatchProxy
    {
        public Func<MethodInfo, object?> Handler { get; set; } = _ => null;

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => Handler(targetMethod!);
    }
}
