namespace ScenarioGrid.Cli.Output;

/// <summary>The handling of Ctrl-C during a long computation that cannot be cancelled.</summary>
internal static class Cancellable
{
    /// <summary>Runs the computation, and stops waiting for it on cancellation.</summary>
    /// <remarks>An abandoned computation ends with the process. It must not write to a run that is unlocked.</remarks>
    public static Task<T> RunAsync<T>(Func<T> compute, CancellationToken stop) =>
        Task.Run(compute, stop).WaitAsync(stop);

    /// <inheritdoc cref="RunAsync{T}(Func{T}, CancellationToken)"/>
    public static Task<T> RunAsync<T>(Func<Task<T>> work, CancellationToken stop) =>
        Task.Run(work, stop).WaitAsync(stop);
}
