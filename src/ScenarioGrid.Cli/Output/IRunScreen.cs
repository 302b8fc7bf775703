using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>The display of a run that has just ended.</summary>
internal interface IRunScreen
{
    /// <summary>True if the run is for a reader, and so gets a stress map. Programs do not wait for one.</summary>
    bool NeedsMap { get; }

    /// <summary>Shows everything that does not wait for a stress map.</summary>
    /// <param name="run">The run.</param>
    /// <param name="stop">Cancels the operation.</param>
    Task ShowVerdictAsync(RunFolder run, CancellationToken stop);

    /// <summary>Waits for the stress map.</summary>
    Task WaitForMapAsync(Task mapping);

    /// <summary>Reports a problem that does not affect the verdict.</summary>
    void Warn(string message);
}
