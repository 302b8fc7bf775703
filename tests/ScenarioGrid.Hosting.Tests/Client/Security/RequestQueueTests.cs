using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Grains.Tests;

namespace ScenarioGrid.Hosting.Tests.Client.Security;

public sealed class RequestQueueTests
{
    private readonly RequestQueue _queue = new();

    [Fact]
    public async Task Work_stays_off_the_thread_pool_after_an_await()
    {
        var usedPool = await _queue.RunRequestAsync("ann", async () =>
        {
            var before = Thread.CurrentThread.IsThreadPoolThread;
            await Task.Run(() => 0);
            await Task.Yield();
            return before || Thread.CurrentThread.IsThreadPoolThread;
        });

        Assert.False(usedPool);
    }

    [Fact]
    public async Task An_owner_with_a_full_queue_is_refused_and_delays_no_other_owner()
    {
        using var binding = new BlockedWork();
        var flood = Enumerable.Range(0, RequestQueue.MaxRequestsPerOwner)
            .Select(_ => _queue.RunRequestAsync("mallory", binding.RunAsync)).ToList();
        await binding.Started;

        var refusal = await Assert.ThrowsAsync<GridException>(() => _queue.RunRequestAsync("mallory", AnswerAsync));
        var answer = await _queue.RunRequestAsync("ann", AnswerAsync);

        Assert.Equal((GridErrorCode.RateLimited, 42, 1), (refusal.Code, answer, binding.Starts));
        binding.Release();
        await Task.WhenAll(flood);
        Assert.Equal(42, await _queue.RunRequestAsync("mallory", AnswerAsync));
    }

    [Fact]
    public async Task A_third_owner_is_served_before_the_second_request_of_another()
    {
        using var first = new BlockedWork();
        using var second = new BlockedWork();
        var served = new ConcurrentQueue<string>();
        Task<int> SendAsync(string owner) => _queue.RunRequestAsync(owner, () =>
        {
            served.Enqueue(owner);
            return AnswerAsync();
        });
        Task[] blocked = [_queue.RunRequestAsync("bob", first.RunAsync), _queue.RunAsync("eve", second.RunAsync)];
        await Task.WhenAll(first.Started, second.Started);
        Task[] waiting = [SendAsync("bob"), SendAsync("bob"), SendAsync("ann")];

        first.Release();
        await Task.WhenAll(waiting);

        Assert.Equal(["ann", "bob", "bob"], served);
        second.Release();
        await Task.WhenAll(blocked);
    }

    [Fact]
    public async Task A_request_whose_client_has_left_is_dropped()
    {
        using var earlier = new BlockedWork();
        using var dropped = new BlockedWork();
        using var client = new CancellationTokenSource();
        var running = _queue.RunRequestAsync("ann", earlier.RunAsync);
        await earlier.Started;
        var request = _queue.RunRequestAsync("ann", dropped.RunAsync, client.Token);

        await client.CancelAsync();
        earlier.Release();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request);
        await running;
        Assert.Equal(0, dropped.Starts);
    }

    [Fact]
    public async Task A_request_that_calls_a_service_counts_once()
    {
        var ready = new TaskCompletionSource();
        var requests = Enumerable.Range(0, RequestQueue.MaxRequestsPerOwner).Select(_ => _queue.RunRequestAsync(
            "ann",
            async () =>
            {
                await ready.Task;
                return await _queue.RunRequestAsync("ann", AnswerAsync);
            })).ToList();

        ready.SetResult();

        Assert.All(await Task.WhenAll(requests), answer => Assert.Equal(42, answer));
    }

    [Fact]
    public async Task A_computation_may_block_on_its_own_tasks()
    {
        static async Task<int> ReadAsync()
        {
            await Task.Yield();
            return 42;
        }

        Assert.Equal(42, await _queue.ComputeAsync("ann", () => ReadAsync().GetAwaiter().GetResult()));
    }

    [Fact]
    public async Task Work_that_a_request_leaves_behind_ends_with_its_client()
    {
        using var client = new CancellationTokenSource();
        var stored = new TaskCompletionSource();
        var submission = await _queue.RunRequestAsync(
            "ann",
            () => Task.FromResult(_queue.RunRequestAsync("ann", async () =>
            {
                await stored.Task;
                return await CheckBudgetAsync();
            })),
            client.Token);

        await client.CancelAsync();
        stored.SetResult();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => submission);
    }

    [Fact]
    public async Task A_request_that_has_ended_stops_neither_accepted_work_nor_the_tasks_that_it_started()
    {
        using var client = new CancellationTokenSource();

        var started = await _queue.RunRequestAsync(
            "ann",
            () =>
            {
                client.Cancel();
                Task<int> SubmitAgainAsync() => _queue.RunRequestAsync("ann", CheckBudgetAsync);
                return Task.FromResult(new[] { _queue.RunAsync("ann", SubmitAgainAsync), Task.Run(CheckBudgetAsync) });
            },
            client.Token);

        Assert.All(await Task.WhenAll(started), answer => Assert.Equal(42, answer));
    }

    [Fact]
    public async Task The_time_for_which_a_request_awaits_something_does_not_count()
    {
        var time = new ManualTime();
        var queue = new RequestQueue { Time = time };
        var simulated = new TaskCompletionSource();
        var stream = queue.RunRequestAsync("ann", async () =>
        {
            await simulated.Task;
            return await CheckBudgetAsync();
        });
        await queue.RunRequestAsync("ann", AnswerAsync);

        time.Advance(10 * queue.Timeout);
        simulated.SetResult();

        Assert.Equal(42, await stream);
    }

    [Fact]
    public async Task A_thread_that_ignores_its_timeout_is_overdue_until_it_ends()
    {
        var time = new ManualTime();
        var queue = new RequestQueue { Time = time };
        using var work = new BlockedWork();
        var request = queue.RunRequestAsync("ann", work.RunAsync);
        await work.Started;

        time.Advance(queue.Timeout);
        var atTimeout = queue.OverdueThreads;
        time.Advance(TimeSpan.FromMinutes(1));
        var later = queue.OverdueThreads;

        // A turn ends just after its request. One that the owner has already sent begins only then.
        var next = queue.RunRequestAsync("ann", () => Task.FromResult(queue.OverdueThreads));
        work.Release();
        await request;

        Assert.Equal((0, 1, 0), (atTimeout, later, await next));
    }

    private static Task<int> CheckBudgetAsync()
    {
        WorkBudget.Check();
        return AnswerAsync();
    }

    private static Task<int> AnswerAsync() => Task.FromResult(42);
}
