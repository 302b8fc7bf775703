using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>The display of a run that is read later, from its folder. It prints only warnings.</summary>
internal sealed class SilentScreen : IRunScreen
{
    public bool NeedsMap { get; init; }

    public Task ShowVerdictAsync(RunFolder run, CancellationToken stop) => Task.CompletedTask;

    public Task WaitForMapAsync(Task mapping) => mapping;

    public void Warn(string message) => Console.Error.WriteLine(message);
}
