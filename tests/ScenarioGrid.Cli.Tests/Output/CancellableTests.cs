using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Output;

public class CancellableTests
{
    [Fact]
    public async Task Cancellation_stops_the_wait_for_a_computation_that_ignores_it()
    {
        using var stop = new CancellationTokenSource();
        using var never = new ManualResetEventSlim();
        var started = new TaskCompletionSource();
        var computing = Cancellable.RunAsync(() =>
        {
            started.SetResult();
            return never.Wait(TimeSpan.FromSeconds(60));
        }, stop.Token);
        await started.Task;
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => computing);
        Assert.False(never.IsSet);
        never.Set();
    }

    [Fact]
    public async Task An_exception_of_the_computation_reaches_the_caller() =>
        await Assert.ThrowsAsync<CommandException>(() =>
        Cancellable.RunAsync(int () => throw new CommandException(ExitCode.Usage, "no"), default));
}
