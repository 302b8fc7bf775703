using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The runner of a local decision, whose steps become the phases of the run.</summary>
/// <param name="folder">The run.</param>
/// <param name="inner">The executor of the cases.</param>
public sealed class FolderCaseRunner(RunFolder folder, ICaseRunner inner) : ICaseRunner
{
    /// <inheritdoc/>
    public int Workers => inner.Workers;

    /// <inheritdoc/>
    public double SecondsPerPathTick => inner.SecondsPerPathTick;

    /// <inheritdoc/>
    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) => inner.Run(requests);

    /// <inheritdoc/>
    public Guess? CreateGuess() => inner.CreateGuess();

    /// <inheritdoc/>
    public void BeginStep(string name)
    {
        folder.Work.Begin(name);
        inner.BeginStep(name);
    }

    /// <inheritdoc/>
    public void Follow(Func<Outlook?> getOutlook)
    {
        folder.Work.GetOutlook = getOutlook;
        inner.Follow(getOutlook);
    }
}
