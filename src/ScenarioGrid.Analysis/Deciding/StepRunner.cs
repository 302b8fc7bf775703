using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Deciding;

/// <summary>Announces a step only when it simulates, because most calls of a step have nothing to add.</summary>
/// <param name="name">The name of the step.</param>
/// <param name="inner">The executor of the cases.</param>
/// <param name="starting">Is called before the first batch. May be null.</param>
internal sealed class StepRunner(string name, ICaseRunner inner, Action? starting = null) : ICaseRunner
{
    private Action? _starting = starting;

    public int Workers => inner.Workers;

    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        if (requests.Count == 0)
        {
            return [];
        }

        inner.BeginStep(name);
        _starting?.Invoke();
        _starting = null;
        return inner.Run(requests);
    }

    public Guess? CreateGuess() => inner.CreateGuess()?.Through(own => new StepRunner(name, own));
}
