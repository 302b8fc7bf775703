using System.Numerics;
using Values = System.Collections.Immutable.ImmutableSortedDictionary<string, System.Numerics.BigInteger>;

namespace ScenarioGrid.Tests.ModelChecking;

/// <summary>A reachable state of the reference interpreter.</summary>
/// <param name="values">The value of each variable and array element.</param>
/// <param name="distance">The length of a shortest execution that ends here, in states.</param>
internal sealed class ReferenceState(Values values, int distance)
{
    public Values Values => values;

    public int Distance => distance;

    public List<(string Action, string Instance, ReferenceState To)> Steps { get; } = [];

    /// <summary>True if an action is undefined in this state.</summary>
    public bool HasActionError { get; set; }
}

/// <summary>
/// A slow and direct interpreter of the model language, without bit packing, constant folding or symmetry reduction.
/// </summary>
internal sealed class ReferenceChecker
{
    private readonly RandomModel _model;
    private readonly Dictionary<string, ReferenceState> _byKey = [];

    /// <summary>Visits the states breadth first, and stops when it has found more than a given number.</summary>
    public ReferenceChecker(RandomModel model, int maxStates)
    {
        _model = model;
        var initial = model.Variables
            .SelectMany(v => v.Keys.Select(key => KeyValuePair.Create(key, (BigInteger)v.Initial)));
        Visit(Values.Empty.WithComparers(StringComparer.Ordinal).AddRange(initial), 1);
        for (var i = 0; i < States.Count && States.Count <= maxStates; i++)
        {
            Expand(States[i]);
        }
    }

    /// <summary>The states in the order of their distance.</summary>
    public List<ReferenceState> States { get; } = [];

    /// <summary>Returns whether any of some formulas is undefined in a state.</summary>
    public static bool IsUndefined(ReferenceState state, params ReferenceFormula[] formulas)
    {
        try
        {
            Array.ForEach(formulas, formula => formula.Evaluate(state.Values));
            return false;
        }
        catch (ArithmeticException)
        {
            return true;
        }
    }

    /// <summary>Counts the states that remain distinct when the pairs (a[i], b[i]) may be reordered.</summary>
    public int CountSymmetryClasses() => States.Select(state =>
    {
        var scalars = _model.Variables.Where(v => v.Length == 0).Select(v => $"{state.Values[v.Name]}");
        var pairs = Enumerable.Range(1, _model.Length)
            .Select(i => $"{state.Values[$"a[{i}]"]}/{state.Values[$"b[{i}]"]}");
        return string.Join(' ', scalars.Concat(pairs.Order(StringComparer.Ordinal)));
    }).Distinct().Count();

    /// <summary>Returns the states from which a weakly fair execution can avoid a condition for ever.</summary>
    /// <remarks>This is the fixed point of Emerson and Lei (1986). The checker uses a different algorithm.</remarks>
    public HashSet<ReferenceState> StatesThatCanAvoid(ReferenceFormula condition)
    {
        var candidates = States.Where(state => !condition.IsTrue(state.Values)).ToHashSet();
        for (var before = -1; before != candidates.Count;)
        {
            before = candidates.Count;
            foreach (var group in _model.FairGroups)
            {
                // Keep the states that can reach a state in which the group is disabled or can take a step.
                var kept = candidates.Where(state =>
                {
                    var steps = state.Steps.Where(step => group.Contains(step.Action) && step.To != state).ToList();
                    return steps.Count == 0 || steps.Exists(step => candidates.Contains(step.To));
                }).ToHashSet();
                for (var size = -1; size != kept.Count;)
                {
                    size = kept.Count;
                    kept.UnionWith([.. candidates.Where(state => state.Steps.Exists(step => kept.Contains(step.To)))]);
                }

                candidates = kept;
            }
        }

        return candidates;
    }

    private ReferenceState Visit(Values values, int distance)
    {
        var key = string.Join(' ', values.Values);
        if (!_byKey.TryGetValue(key, out var state))
        {
            state = new ReferenceState(values, distance);
            _byKey.Add(key, state);
            States.Add(state);
        }

        return state;
    }

    private void Expand(ReferenceState state)
    {
        foreach (var action in _model.Actions)
        {
            IEnumerable<Values> scopes = [state.Values];
            foreach (var parameter in action.Parameters)
            {
                scopes = scopes.SelectMany(
                    s => Enumerable.Range(1, _model.Length).Select(i => s.SetItem(parameter, i)));
            }

            foreach (var scope in scopes)
            {
                try
                {
                    TryStep(state, action, scope);
                }
                catch (ArithmeticException)
                {
                    state.HasActionError = true;
                }
            }
        }
    }

    private void TryStep(ReferenceState state, RandomAction action, Values scope)
    {
        if (!action.Guard.IsTrue(scope))
        {
            return;
        }

        var changes = new Dictionary<string, BigInteger>();
        foreach (var assignment in action.Assignments)
        {
            var key = ReferenceFormula.KeyOf(assignment.Variable, assignment.Index, scope);
            var value = assignment.Value.Evaluate(scope);
            var variable = _model.Variables.Single(v => v.Name == assignment.Variable);
            if (value < variable.Low || value > variable.High || changes.GetValueOrDefault(key, value) != value)
            {
                throw new ArithmeticException($"{key} cannot be {value}");
            }

            changes[key] = value;
        }

        var arguments = string.Join(", ", action.Parameters.Select(parameter => scope[parameter]));
        var instance = arguments.Length == 0 ? action.Name : $"{action.Name}({arguments})";
        state.Steps.Add((action.Name, instance, Visit(state.Values.SetItems(changes), state.Distance + 1)));
    }
}
