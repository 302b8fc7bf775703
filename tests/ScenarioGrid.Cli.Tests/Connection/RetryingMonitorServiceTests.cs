using System.Net;
using System.Net.Sockets;
using ScenarioGrid.Cli.Tests.Pages;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Cli.Tests.Connection;

/// <summary>Resuming a running monitor confirms its doubtful data, so the call must not take effect twice.</summary>
public sealed class RetryingMonitorServiceTests
{
    private int _calls;

    [Fact]
    public async Task A_resumption_whose_response_was_lost_is_not_repeated()
    {
        var service = FailOnce(new LostConnectionException("the request timed out"));

        var error = await Assert.ThrowsAsync<ClusterConnectionException>(
            () => service.ResumeAsync("lender", Caller.Local));

        Assert.Equal((ConnectionFailure.Unreachable, 1), (error.Failure, _calls));
        Assert.Contains("scenariogrid monitor show lender", error.Message);
    }

    [Fact]
    public async Task A_resumption_that_a_rate_limit_rejected_is_repeated()
    {
        var service = FailOnce(new LostConnectionException("rate limit", isBusy: true));

        await service.ResumeAsync("lender", Caller.Local);

        Assert.Equal(2, _calls);
    }

    [Fact]
    public async Task The_HTTP_client_does_not_repeat_a_resumption_when_the_connection_closes()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var http = new HttpTransport([new Uri($"http://{listener.LocalEndpoint}")], token: null);
        var resuming = new HttpMonitorService(http).ResumeAsync("lender", Caller.Local);

        using var connection = await listener.AcceptSocketAsync();
        await connection.ReceiveAsync(new byte[4096]);
        connection.Shutdown(SocketShutdown.Send);

        await Assert.ThrowsAsync<LostConnectionException>(() => resuming);
        Assert.False(listener.Pending());
    }

    private RetryingMonitorService FailOnce(LostConnectionException failure)
    {
        void Resume()
        {
            if (++_calls == 1)
            {
                throw failure;
            }
        }

        var monitors = new FakeMonitors(DateTimeOffset.UnixEpoch.AddYears(50)) { BeforeResume = Resume };
        var retries = new RetryPolicy("here", CliProcess.HangLimit, TimeProvider.System, _ => { }, default);
        return new RetryingMonitorService(monitors, retries);
    }
}
