using ScenarioGrid.Grains.Execution;

namespace ScenarioGrid.Grains.Tests.Execution;

public sealed class ComputePoolTests
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_window = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task Work_is_done_and_its_exception_is_told()
    {
        using var pool = new ComputePool(2, s_patience, TimeProvider.System);
        var sum = 0;
        await Task.WhenAll(Enumerable.Range(1, 100).Select(n => pool.Run(() => Interlocked.Add(ref sum, n))));
        Assert.Equal(5050, sum);
        await Assert.ThrowsAsync<InvalidOperationException>(() => pool.Run(
            () => throw new InvalidOperationException()));
        Assert.Equal(0, pool.Lost);
    }

    [Fact]
    public async Task A_pool_is_stuck_once_as_many_threads_as_it_has_cores_do_not_come_back()
    {
        using var release = new ManualResetEventSlim();
        var time = new ManualTime();
        using var pool = new ComputePool(2, s_window, time);
        await BlockUntilGivenUpAsync(pool, time, release);
        Assert.Equal(TimeSpan.Zero, pool.StuckFor);
        await BlockUntilGivenUpAsync(pool, time, release);
        Assert.True(pool.StuckFor > TimeSpan.Zero);
        release.Set();
        await Task.Run(() =>
        {
            while (pool.StuckFor > TimeSpan.Zero)
            {
                // The threads come back by themselves.
            }
        }).WaitAsync(s_patience);
    }

    /// <summary>A minute each is what they have while the silo works.</summary>
    [Fact]
    public async Task The_end_of_a_pool_does_not_wait_long_for_work_that_goes_on()
    {
        using var release = new ManualResetEventSlim();
        using var begun = new CountdownEvent(4);
        var pool = new ComputePool(4, TimeSpan.FromMinutes(1), TimeProvider.System);
        for (var i = 0; i < 4; i++)
        {
            _ = pool.Run(() =>
            {
                begun.Signal();
                release.Wait();
            });
        }

        Assert.True(begun.Wait(s_patience));
        try
        {
            await Task.Run(pool.Dispose).WaitAsync(s_patience);
        }
        finally
        {
            release.Set();
        }
    }

    [Fact]
    public async Task Stuck_work_is_given_up_and_its_thread_replaced_while_the_others_go_on()
    {
        using var release = new ManualResetEventSlim();
        var time = new ManualTime();
        var pool = new ComputePool(1, s_window, time);
        await BlockUntilGivenUpAsync(pool, time, release);
        var isDone = false;
        await pool.Run(() => isDone = true).WaitAsync(s_patience);
        Assert.Equal((true, 1, 1), (isDone, pool.Lost, pool.Threads));
        pool.Dispose();
        release.Set();
        Assert.Throws<ObjectDisposedException>(() => { _ = pool.Run(() => { }); });
    }

    private static async Task BlockUntilGivenUpAsync(ComputePool pool, ManualTime time, ManualResetEventSlim release)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var work = pool.Run(() =>
        {
            started.SetResult();
            release.Wait();
        });
        await started.Task;
        time.Advance(2 * s_window);
        await Assert.ThrowsAsync<TimeoutException>(() => work);
    }
}
