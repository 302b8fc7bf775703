namespace ScenarioGrid.ModelChecking;

/// <summary>The in-memory graph of all reachable states and transitions of a model.</summary>
internal sealed class StateGraph
{
    private readonly long _maxBytes;
    private readonly List<int> _firstStepOfState = [0];
    private readonly List<(int Action, int To)> _steps = [];

    public StateGraph(CheckModel model, long maxBytes, CancellationToken stop)
    {
        _maxBytes = maxBytes;
        var numbers = new Dictionary<(ulong, ulong), int>();
        int NumberOf((ulong Low, ulong High) state)
        {
            if (!numbers.TryGetValue(state, out var number))
            {
                number = States.Count;
                numbers.Add(state, number);
                States.Add(state);
            }

            return number;
        }

        // Symmetry reduction is not used, because it would confuse array elements along an execution.
        var start = model.Layout.InitialState;
        NumberOf(((ulong)start, (ulong)(start >> 64)));
        var next = new Successors();
        for (var s = 0; s < States.Count && IsComplete; s++)
        {
            stop.ThrowIfCancellationRequested();
            next.Clear();
            model.AddSuccessors(States[s].Low, States[s].High, next);
            for (var i = 0; i < next.Count; i++)
            {
                var (low, high, action) = next[i];
                _steps.Add((action, NumberOf((low, high))));
            }

            _firstStepOfState.Add(_steps.Count);
        }
    }

    public List<(ulong Low, ulong High)> States { get; } = [];

    public int Count => States.Count;

    /// <summary>False if the memory limit was exceeded, in which case some states are missing.</summary>
    public bool IsComplete => LivenessChecker.EstimateBytes(States.Count, _steps.Count) <= _maxBytes;

    public IEnumerable<(int Action, int To)> Steps(int state)
    {
        for (var i = _firstStepOfState[state]; i < _firstStepOfState[state + 1]; i++)
        {
            yield return _steps[i];
        }
    }

    /// <summary>Marks the states that are reachable from the given states through allowed states only.</summary>
    public bool[] FindReachable(IEnumerable<int> from, bool[] allowed)
    {
        var reached = new bool[Count];
        var pending = new Stack<int>(from);
        while (pending.TryPop(out var state))
        {
            if (!reached[state])
            {
                reached[state] = true;
                foreach (var (_, to) in Steps(state).Where(e => allowed[e.To] && !reached[e.To]))
                {
                    pending.Push(to);
                }
            }
        }

        return reached;
    }

    /// <summary>Returns a shortest path from any of the given states to the target state.</summary>
    public List<(int Action, int State)> FindShortestPath(IReadOnlyList<int> from, int to, bool[]? allowed)
    {
        var predecessors = new Dictionary<int, (int Action, int From)>();
        var pending = new Queue<int>(from);
        foreach (var begin in from)
        {
            predecessors.TryAdd(begin, (-1, -1));
        }

        while (!predecessors.ContainsKey(to) && pending.TryDequeue(out var state))
        {
            foreach (var (action, next) in Steps(state).Where(e => allowed is null || allowed[e.To]))
            {
                if (predecessors.TryAdd(next, (action, state)))
                {
                    pending.Enqueue(next);
                }
            }
        }

        var path = new List<(int, int)>();
        for (var state = to; state >= 0; state = predecessors[state].From)
        {
            path.Add((predecessors[state].Action, state));
        }

        path.Reverse();
        return path;
    }

    /// <summary>
    /// Enumerates the strongly connected components of the allowed states (an iterative version of Tarjan 1972).
    /// </summary>
    public IEnumerable<List<int>> FindComponents(bool[] allowed)
    {
        var index = new int[Count];
        var lowLink = new int[Count];
        var onStack = new bool[Count];
        var stack = new Stack<int>();
        var calls = new Stack<(int State, int Edge)>();
        var counter = 0;
        for (var root = 0; root < Count; root++)
        {
            if (!allowed[root] || index[root] != 0)
            {
                continue;
            }

            calls.Push((root, _firstStepOfState[root]));
            while (calls.TryPop(out var call))
            {
                var (state, edge) = call;
                if (edge == _firstStepOfState[state] && index[state] == 0)
                {
                    counter++;
                    index[state] = counter;
                    lowLink[state] = counter;
                    stack.Push(state);
                    onStack[state] = true;
                }

                var isDone = true;
                for (; edge < _firstStepOfState[state + 1]; edge++)
                {
                    var to = _steps[edge].To;
                    if (allowed[to] && index[to] == 0)
                    {
                        calls.Push((state, edge));
                        calls.Push((to, _firstStepOfState[to]));
                        isDone = false;
                        break;
                    }

                    if (allowed[to] && onStack[to])
                    {
                        lowLink[state] = Math.Min(lowLink[state], lowLink[to]);
                    }
                }

                if (isDone && lowLink[state] == index[state])
                {
                    var component = new List<int>();
                    int member;
                    do
                    {
                        member = stack.Pop();
                        onStack[member] = false;
                        component.Add(member);
                    }
                    while (member != state);
                    yield return component;
                }
            }
        }
    }
}
