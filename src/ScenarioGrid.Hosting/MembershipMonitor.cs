using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting;

/// <summary>Watches the silo's own row in the membership table.</summary>
/// <remarks>
/// Orleans keeps a silo running indefinitely, without any error, if its row is deleted. This monitor fences such a silo
/// after 20 s and stops it after 60 s, so that its supervisor starts a new one.
/// </remarks>
internal sealed class MembershipMonitor(
    IMembershipTable table, ILocalSiloDetails silo, SiloFence fence, SiloShutdown shutdown, TimeProvider time,
    ILogger<MembershipMonitor> log, Func<Exception, Task<bool>> isAuthenticationFailure) : BackgroundService
{
    /// <summary>The time for which the row may be missing or unreadable before the silo stops taking work.</summary>
    public static readonly TimeSpan FenceAfter = TimeSpan.FromSeconds(20);

    /// <summary>The time for which the row may be missing or unreadable before the silo stops.</summary>
    public static readonly TimeSpan StopAfter = TimeSpan.FromSeconds(60);

    private const string Reason = "its membership row is missing or cannot be read";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private long _lastSeen;
    private bool _isMissing;

    /// <summary>Reads the row once, and fences, releases or stops the silo accordingly.</summary>
    public async Task CheckAsync()
    {
        var (problem, shouldRestart) = await FindProblemAsync();
        if (problem is null)
        {
            OnRowFound();
            return;
        }

        var missing = time.GetElapsedTime(_lastSeen);
        if (!_isMissing)
        {
            _isMissing = true;
            log.LogWarning(
                "membership: {Problem}; the silo will be fenced after {FenceSeconds:0} s unless the row returns",
                problem, FenceAfter.TotalSeconds);
        }

        if (missing >= StopAfter && shouldRestart)
        {
            shutdown.Stop(SiloExitCode.LostMembership, $"{Reason} for {missing.TotalSeconds:0} s: {problem}");
        }
        else if (missing >= FenceAfter && !fence.Has(Reason))
        {
            log.LogWarning(
                "membership: {Problem} for {Seconds:0} s; the silo is fenced", problem, missing.TotalSeconds);
            fence.Fence(Reason);
        }
    }

    /// <summary>Starts the monitor. The timeouts count from this call.</summary>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        _lastSeen = time.GetTimestamp();
        return base.StartAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await CheckAsync();
        }
    }

    private void OnRowFound()
    {
        if (_isMissing)
        {
            log.LogInformation("membership: the row is readable again");
        }

        _isMissing = false;
        _lastSeen = time.GetTimestamp();
        fence.Release(Reason);
    }

    /// <summary>Returns the problem with the row, or null, and whether a restart could fix it.</summary>
    private async Task<(string? Text, bool ShouldRestart)> FindProblemAsync()
    {
        try
        {
            var rows = await table.ReadRowAsync(silo.SiloAddress).WaitAsync(Interval, time);
            var row = rows.Members.Select(m => m.Item1).FirstOrDefault(m => m.SiloAddress.Equals(silo.SiloAddress));
            return row switch
            {
                null => ("this silo has no row", true),
                { Status: SiloStatus.Dead } => ("the cluster has declared this silo dead", true),
                _ => (null, true),
            };
        }
        catch (Exception e)
        {
            // A restart would not fix a rejected password. The silo resumes once the password file is corrected.
            return await isAuthenticationFailure(e)
                ? ($"the row cannot be read: Redis {RedisErrors.AuthenticationFailed}", false)
                : ($"the row cannot be read ({e.GetType().Name}: {e.Message})", true);
        }
    }
}
