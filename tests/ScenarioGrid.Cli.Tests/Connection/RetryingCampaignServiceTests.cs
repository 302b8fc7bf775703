using System.Net;
using System.Net.Sockets;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Cli.Tests.Connection;

[Collection(SmallRun.Collection)]
public class RetryingCampaignServiceTests
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(300);

    [Fact]
    public async Task An_unresponsive_cluster_is_reported_as_unreachable_with_its_address()
    {
        var error = await Assert.ThrowsAsync<ClusterConnectionException>(() => Front(_ =>
            throw new LostConnectionException("connection refused")).ListAsync(Caller.Local));
        Assert.Equal(ExitCode.Unreachable, ExitCode.FromFailure(error.Failure));
        Assert.Equal("no response from here for 0 s: connection refused", error.Message);
    }

    [Fact]
    public async Task A_permanent_rate_limit_is_reported_as_busy() =>
        Assert.Equal(ConnectionFailure.Busy, (await Assert.ThrowsAsync<ClusterConnectionException>(() => Front(_ =>
            throw new LostConnectionException("slower", isBusy: true)).ListAsync(Caller.Local))).Failure);

    [Fact]
    public async Task Waiting_for_a_rate_limit_does_not_count_towards_the_retry_timeout()
    {
        var time = new JumpingTime();
        var fake = new FakeCampaignService
        {
            BeforeCall = _ => time.GetElapsedTime(0).TotalSeconds switch
            {
                < 60 => throw new LostConnectionException("rate limit", isBusy: true, TimeSpan.FromSeconds(1)),
                < 70 => throw new LostConnectionException("connection refused"),
                _ => Task.CompletedTask,
            },
        };
        var service = new RetryingCampaignService(
            fake, "here", GridClientOptions.DefaultRetryTimeout, time, _ => { }, default);

        Assert.Empty(await service.ListAsync(Caller.Local));
    }

    [Fact]
    public async Task A_rejected_call_is_not_retried()
    {
        var calls = 0;
        var error = await Assert.ThrowsAsync<GridException>(() => Front(_ =>
        {
            calls++;
            throw new GridException(GridErrorCode.Forbidden, "no");
        }).ListAsync(Caller.Local));
        Assert.Equal((GridErrorCode.Forbidden, 1), (error.Code, calls));
    }

    /// <summary>
    /// A call whose response is lost is repeated, and the repeat is rejected because the work is done.
    /// </summary>
    [Theory]
    [InlineData(GridErrorCode.UnknownCampaign)]
    [InlineData(GridErrorCode.NotEnded)]
    public async Task A_call_whose_response_was_lost_still_succeeds(GridErrorCode rejection)
    {
        var calls = 0;
        var fake = new FakeCampaignService
        {
            BeforeCall = _ => calls++ switch
            {
                0 => throw new LostConnectionException("no answer in time"),
                1 => throw new GridException(rejection, "done before"),
                _ => Task.CompletedTask,
            },
        };
        fake.Campaigns["a"] = FakeCampaign.Running(new(await File.ReadAllTextAsync(SmallRun.File), 64));
        var service = new RetryingCampaignService(
            fake, "here", CliProcess.HangLimit, TimeProvider.System, _ => { }, default);
        await (rejection == GridErrorCode.NotEnded
            ? service.RetryAsync("a", Caller.Local)
            : service.RemoveAsync("a", Caller.Local));

        calls = 1;
        Assert.Equal(rejection, (await Assert.ThrowsAsync<GridException>(() => rejection == GridErrorCode.NotEnded
            ? service.RetryAsync("a", Caller.Local)
            : service.RemoveAsync("a", Caller.Local))).Code);
    }

    [Fact]
    public async Task Ctrl_C_ends_a_call_that_hangs()
    {
        using var stop = new CancellationTokenSource();
        var hanging = Front(async _ =>
        {
            await stop.CancelAsync();
            await new TaskCompletionSource().Task;
        }, stop.Token);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => hanging.ListAsync(Caller.Local));
    }

    [Fact]
    public async Task Cancelling_all_calls_cancels_a_submission_on_the_cluster()
    {
        using var stop = new CancellationTokenSource();
        var cluster = new FakeCampaignService { BeforeCall = _ => new TaskCompletionSource().Task };
        var service = new RetryingCampaignService(cluster, "here", Short, TimeProvider.System, _ => { }, stop.Token);
        var submission = service.SubmitAsync(new CampaignSubmission("", BlockPaths: 64), Caller.Local);

        await stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => submission);
        Assert.True(cluster.SubmissionStop.IsCancellationRequested);
    }

    [Fact]
    public async Task A_closed_port_is_a_lost_connection()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        listener.Stop();
        using var service = new HttpCampaignService([new Uri($"http://127.0.0.1:{port}")], null);
        await Assert.ThrowsAsync<LostConnectionException>(() => service.ListAsync(Caller.Local));
    }

    [Fact]
    public async Task A_call_succeeds_once_the_API_restarts()
    {
        await using var cluster = await FakeCluster.StartAsync();
        await cluster.StopAsync();
        using var http = new HttpCampaignService([new Uri(cluster.Address)], null);
        var service = new RetryingCampaignService(
            http, cluster.Address, TimeSpan.FromSeconds(30), TimeProvider.System, _ => { }, default);
        var listing = service.ListAsync(Caller.Local);
        await cluster.RestartAsync();
        Assert.Empty(await listing);
    }

    [Fact]
    public async Task An_unexpected_server_exception_is_an_internal_error()
    {
        await using var cluster = await FakeCluster.StartAsync();
        using var service = new HttpCampaignService([new Uri(cluster.Address)], null);
        cluster.Service.BeforeCall = _ => throw new InvalidOperationException("a bug");
        Assert.Equal(GridErrorCode.Internal,
            (await Assert.ThrowsAsync<GridException>(() => service.ListAsync(Caller.Local))).Code);
    }

    private static RetryingCampaignService Front(Func<string, Task> before, CancellationToken stop = default) => new(
        new FakeCampaignService { BeforeCall = before }, "here", Short, TimeProvider.System, _ => { }, stop)
    {
        MaxRateLimitWait = Short,
    };

    /// <summary>A clock that jumps to the due time of each timer as soon as the timer is created.</summary>
    private sealed class JumpingTime : TimeProvider
    {
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Add(ref _ticks, dueTime.Ticks);
            return System.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
