using System.Net;
using System.Net.Sockets;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Tests.Connection;

[Collection(SmallRun.Collection)]
public class RetryingCampaignServiceTests
{
    private static readonly TimeSpan s_short = TimeSpan.FromMilliseconds(300);

    [Fact]
    public async Task A_cluster_that_stays_silent_is_unreachable_in_one_line_with_its_address()
    {
        var fault = await Assert.ThrowsAsync<CommandException>(() => Front(_ =>
            throw new LostConnectionException("connection refused")).ListAsync(Caller.Local));
        Assert.Equal(ExitCode.Unreachable, fault.Code);
        Assert.Equal("no answer from here for 0 s: connection refused", fault.Message);
    }

    [Fact]
    public async Task A_cluster_that_is_too_busy_all_the_time_says_so() =>
        Assert.Equal(ExitCode.Busy, (await Assert.ThrowsAsync<CommandException>(() => Front(_ =>
            throw new LostConnectionException("slower", isBusy: true)).ListAsync(Caller.Local))).Code);

    [Fact]
    public async Task A_rate_limit_of_a_whole_minute_is_waited_for_and_leaves_the_patience_with_silence_intact()
    {
        var time = new JumpingTime();
        var fake = new FakeFront
        {
            Before = _ => time.GetElapsedTime(0).TotalSeconds switch
            {
                < 60 => throw new LostConnectionException("rate limit", isBusy: true, TimeSpan.FromSeconds(1)),
                < 70 => throw new LostConnectionException("connection refused"),
                _ => Task.CompletedTask,
            },
        };
        var front = new RetryingCampaignService(fake, "here", ClusterLink.Patience, time, _ => { }, default);

        Assert.Empty(await front.ListAsync(Caller.Local));
    }

    [Fact]
    public async Task A_refusal_is_not_asked_again()
    {
        var asked = 0;
        var fault = await Assert.ThrowsAsync<GridException>(() => Front(_ =>
        {
            asked++;
            throw new GridException(GridErrorCode.Forbidden, "no");
        }).ListAsync(Caller.Local));
        Assert.Equal((GridErrorCode.Forbidden, 1), (fault.Code, asked));
    }

    /// <summary>Without its answer a call is repeated, and then there is nothing left to do.</summary>
    [Theory]
    [InlineData(GridErrorCode.UnknownCampaign)]
    [InlineData(GridErrorCode.NotEnded)]
    public async Task What_was_done_though_its_answer_was_lost_has_succeeded(GridErrorCode refusal)
    {
        var asked = 0;
        var fake = new FakeFront
        {
            Before = _ => asked++ switch
            {
                0 => throw new LostConnectionException("no answer in time"),
                1 => throw new GridException(refusal, "done before"),
                _ => Task.CompletedTask,
            },
        };
        fake.Campaigns["a"] = FakeCampaign.Running(new(await File.ReadAllTextAsync(SmallRun.File), 64));
        var front = new RetryingCampaignService(fake, "here", Child.HangLimit, TimeProvider.System, _ => { }, default);
        await (refusal == GridErrorCode.NotEnded
            ? front.RetryAsync("a", Caller.Local)
            : front.RemoveAsync("a", Caller.Local));

        asked = 1;
        Assert.Equal(refusal, (await Assert.ThrowsAsync<GridException>(() => refusal == GridErrorCode.NotEnded
            ? front.RetryAsync("a", Caller.Local)
            : front.RemoveAsync("a", Caller.Local))).Code);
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
    public async Task A_port_that_nobody_listens_on_is_a_lost_connection()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        listener.Stop();
        using var front = new HttpCampaignService([new Uri($"http://127.0.0.1:{port}")], null);
        await Assert.ThrowsAsync<LostConnectionException>(() => front.ListAsync(Caller.Local));
    }

    [Fact]
    public async Task A_front_that_comes_back_is_asked_again()
    {
        await using var cluster = await FakeCluster.Start();
        await cluster.Die();
        using var http = new HttpCampaignService([new Uri(cluster.Address)], null);
        var front = new RetryingCampaignService(
            http, cluster.Address, TimeSpan.FromSeconds(30), TimeProvider.System, _ => { }, default);
        var listing = front.ListAsync(Caller.Local);
        await cluster.Rise();
        Assert.Empty(await listing);
    }

    [Fact]
    public async Task Something_else_than_a_cluster_is_told_apart()
    {
        await using var cluster = await FakeCluster.Start();
        using var front = new HttpCampaignService([new Uri(cluster.Address)], null);
        cluster.Front.Before = _ => throw new InvalidOperationException("a bug");
        Assert.Equal(GridErrorCode.Internal,
            (await Assert.ThrowsAsync<GridException>(() => front.ListAsync(Caller.Local))).Code);
    }

    private static RetryingCampaignService Front(Func<string, Task> before, CancellationToken stop = default) => new(
        new FakeFront { Before = before }, "here", s_short, TimeProvider.System, _ => { }, stop)
    {
        MaxRateLimitWait = s_short,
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
