namespace ScenarioGrid.ModelChecking;

/// <summary>A reusable list of the successors of a state, with one entry per enabled action instance.</summary>
public sealed class Successors
{
    private ulong[] _states = new ulong[256];
    private int[] _actions = new int[128];

    /// <summary>Number of successors.</summary>
    public int Count { get; private set; }

    /// <summary>The action instance that was being evaluated when an evaluation error occurred.</summary>
    public int CurrentAction { get; set; }

    /// <summary>The successor at the given index.</summary>
    public Successor this[int i] => new(_states[2 * i], _states[2 * i + 1], _actions[i]);

    /// <summary>Removes all successors.</summary>
    public void Clear() => Count = 0;

    /// <summary>Adds a successor.</summary>
    public void Add(ulong low, ulong high, int action)
    {
        if (Count == _actions.Length)
        {
            Array.Resize(ref _actions, 2 * Count);
            Array.Resize(ref _states, 4 * Count);
        }

        _states[2 * Count] = low;
        _states[2 * Count + 1] = high;
        _actions[Count] = action;
        Count++;
    }
}
