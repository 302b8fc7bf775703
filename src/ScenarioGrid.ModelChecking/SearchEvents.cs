namespace ScenarioGrid.ModelChecking;

/// <summary>Numbering of the events for which a search records the first state.</summary>
/// <remarks>
/// The first events belong to the rules: an invariant is violated, or a goal is reached. They are followed by one event
/// per <see cref="ModelChecking.Premise"/>, one per action, the deadlock and the evaluation error.
/// </remarks>
internal sealed class SearchEvents
{
    private readonly int[] _firstPremise;
    private readonly int _firstAction;

    public SearchEvents(IReadOnlyList<StateRule> rules, int actionCount)
    {
        _firstPremise = new int[rules.Count];
        var next = rules.Count;
        for (var rule = 0; rule < rules.Count; rule++)
        {
            _firstPremise[rule] = next;
            next += rules[rule].Premises.Count;
        }

        _firstAction = next;
        Deadlock = next + actionCount;
    }

    /// <summary>The event that no action is enabled.</summary>
    public int Deadlock { get; }

    /// <summary>The event that a rule or an action is undefined.</summary>
    public int Error => Deadlock + 1;

    /// <summary>Number of events.</summary>
    public int Count => Error + 1;

    /// <summary>Returns the event that a premise of an invariant is true.</summary>
    public int Premise(int rule, int premise) => _firstPremise[rule] + premise;

    /// <summary>Returns the event that some instance of a declared action is enabled.</summary>
    public int Enabled(int declaredAction) => _firstAction + declaredAction;
}
