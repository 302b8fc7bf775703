using ScenarioGrid.Grains.Execution;

namespace ScenarioGrid.Grains.Tests.Execution;

public sealed class ComputePoolTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan SliceTimeout = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task The_pool_runs_jobs_and_propagates_their_exceptions()
    {
        using var pool = new ComputePool(threads: 2, Timeout, TimeProvider.System);
        var sum = 0;
        await Task.WhenAll(Enumerable.Range(1, 100).Select(n => pool.RunAsync(() => Interlocked.Add(ref sum, n))));
        Assert.Equal(5050, sum);
        await Assert.ThrowsAsync<InvalidOperationException>(
            () => pool.RunAsync(() => throw new InvalidOperationException()));
        Assert.Equal(0, pool.AbandonedThreads);
    }

    [Fact]
    public async Task A_pool_is_stuck_once_it_has_abandoned_as_many_threads_as_its_size()
    {
        using var release = new ManualResetEventSlim();
        var time = new ManualTime();
        using var pool = new ComputePool(threads: 2, SliceTimeout, time);
        await BlockUntilAbandonedAsync(pool, time, release);
        Assert.Equal(TimeSpan.Zero, pool.StuckFor);
        await BlockUntilAbandonedAsync(pool, time, release);
        Assert.True(pool.StuckFor > TimeSpan.Zero);
        release.Set();
        await Task.Run(() =>
        {
            while (pool.StuckFor > TimeSpan.Zero)
            {
                // The abandoned threads exit once their work returns.
            }
        }).WaitAsync(Timeout);
    }

    /// <summary>Jobs have a timeout of one minute, which disposal must not wait for.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public async Task Disposing_a_pool_does_not_wait_long_for_running_jobs()
    {
        using var release = new ManualResetEventSlim();
        using var started = new CountdownEvent(4);
        var pool = new ComputePool(threads: 4, TimeSpan.FromMinutes(1), TimeProvider.System);
        for (var i = 0; i < 4; i++)
        {
            _ = pool.RunAsync(() =>
            {
                started.Signal();
                release.Wait();
            });
        }

        Assert.True(started.Wait(Timeout));
        try
        {
            await Task.Run(pool.Dispose).WaitAsync(Timeout);
        }
        finally
        {
            release.Set();
        }
    }

    [Fact]
    public async Task A_stuck_thread_is_abandoned_and_replaced_so_that_other_jobs_can_run()
    {
        using var release = new ManualResetEventSlim();
        var time = new ManualTime();
        var pool = new ComputePool(threads: 1, SliceTimeout, time);
        await BlockUntilAbandonedAsync(pool, time, release);
        var isDone = false;
        await pool.RunAsync(() => isDone = true).WaitAsync(Timeout);
        Assert.Equal((true, 1, 1), (isDone, pool.AbandonedThreads, pool.Threads));
        pool.Dispose();
        release.Set();
        Assert.Throws<ObjectDisposedException>(() => { _ = pool.RunAsync(() => { }); });
    }

    private static async Task BlockUntilAbandonedAsync(ComputePool pool, ManualTime time, ManualResetEventSlim release)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var work = pool.RunAsync(() =>
        {
            started.SetResult();
            release.Wait();
        });
        await started.Task;
        time.Advance(2 * SliceTimeout);
        await Assert.ThrowsAsync<TimeoutException>(() => work);
    }
}
