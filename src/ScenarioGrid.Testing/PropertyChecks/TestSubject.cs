namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>A kind under test. It caches its scenarios, so that each is run once for all properties.</summary>
internal sealed class TestSubject(ComponentKind kind, ComponentCatalog catalog, int firstScenario)
{
    private readonly Dictionary<int, Trial> _trials = [];

    public ComponentKind Kind { get; } = kind;

    /// <summary>The number of the first random scenario. Each number always gives the same scenario.</summary>
    public int FirstScenario { get; } = firstScenario;

    public PortRanges Ranges { get; } = new(catalog);

    /// <summary>Returns the standard-size scenario with the given number.</summary>
    public Trial GetTrial(int seed)
    {
        if (!_trials.TryGetValue(seed, out var trial))
        {
            trial = new Trial(() => PropertyCase.DrawStandard(this, seed));
            _trials.Add(seed, trial);
        }

        return trial;
    }
}
