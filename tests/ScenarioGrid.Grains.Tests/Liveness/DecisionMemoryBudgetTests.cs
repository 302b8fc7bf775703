using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Liveness;

public sealed class DecisionMemoryBudgetTests : IDisposable
{
    private readonly DecisionMemoryBudget _budget = new(maxBytes: 6400);
    private readonly TaskCompletionSource<int> _end = new();

    public void Dispose() => _budget.Dispose();

    [Theory]
    [InlineData(3000, 3000, true), InlineData(4000, 3000, false), InlineData(99_000, 100, false)]
    [InlineData(99_000, 99, true)]
    public async Task A_decision_waits_only_if_it_is_large_and_does_not_fit(long first, long second, bool startsAtOnce)
    {
        var running = _budget.RunAsync("ann", first, () => _end.Task, CancellationToken.None);

        var next = RunAsync(second);

        Assert.Equal(startsAtOnce, next.IsCompleted);
        _end.SetResult(0);
        await Task.WhenAll(running, next);
    }

    [Fact]
    public async Task A_cancelled_wait_and_a_failed_decision_free_their_memory()
    {
        using var stop = new CancellationTokenSource();
        var failing = _budget.RunAsync("ann", 4000, () => _end.Task, CancellationToken.None);
        var waiting = RunAsync(4000, stop.Token);

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        _end.SetException(new InvalidOperationException());
        await Assert.ThrowsAsync<InvalidOperationException>(() => failing);

        Assert.True(RunAsync(6400).IsCompleted);
    }

    [Fact]
    public async Task Owners_take_turns()
    {
        var order = new List<string>();
        Task<int> Queue(string owner) => _budget.RunAsync(owner, 6400, () =>
        {
            order.Add(owner);
            return _end.Task;
        }, CancellationToken.None);
        Task<int>[] decisions = [Queue("ann"), Queue("ann"), Queue("ann"), Queue("ann"), Queue("bob")];

        _end.SetResult(0);
        await Task.WhenAll(decisions);

        Assert.Equal(["ann", "ann", "bob", "ann", "ann"], order);
    }

    private Task<int> RunAsync(long bytes, CancellationToken stop = default) =>
        _budget.RunAsync("ann", bytes, () => Task.FromResult(0), stop);
}
