namespace ScenarioGrid.ModelChecking;

/// <summary>
/// The check of leads-to properties, which searches for a fair execution that never reaches the consequence.
/// </summary>
/// <remarks>
/// <para>
/// An execution may stay in one state for ever, but a fair group of actions that stays enabled must eventually be taken
/// (weak fairness). An execution violates "P leads to Q" if it reaches the premise P and then avoids the consequence Q
/// for ever. It must therefore end in a strongly connected component without Q, in which each fair group is either
/// taken or disabled in some state.
/// </para>
/// <para>
/// The check needs the whole state graph in memory. If the graph is too large, the properties remain unproven.
/// </para>
/// </remarks>
internal static class LivenessChecker
{
    /// <summary>Default memory limit for the state graph: about four million states with seven steps each.</summary>
    public const long DefaultMaxBytes = 1L << 30;

    private const long BytesPerState = 150;
    private const long BytesPerStep = 16;

    /// <summary>Returns an estimate of the memory that a state graph takes, in bytes.</summary>
    public static long EstimateBytes(long states, long steps) => (BytesPerState * states) + (BytesPerStep * steps);

    /// <summary>Returns whether an exhaustive search has leads-to properties that are not yet decided.</summary>
    private static bool IsPending(CheckOutcome outcome)
    {
        return outcome.IsExhaustive
            && outcome.Rules.Any(rule => rule is { Kind: RuleKind.LeadsTo, Holds: null, NotTested: null })
            && outcome.Rules.All(rule => rule.Kind != RuleKind.Error);
    }

    /// <summary>Decides the pending leads-to properties. They stay unproven if the graph is too large.</summary>
    /// <param name="model">The model.</param>
    /// <param name="outcome">The result of its search.</param>
    /// <param name="maxBytes">Memory limit for the state graph, as <see cref="EstimateBytes"/> counts it.</param>
    /// <param name="stop">Cancels the work.</param>
    public static CheckOutcome Decide(
        CheckModel model, CheckOutcome outcome, long maxBytes = DefaultMaxBytes, CancellationToken stop = default)
    {
        if (!IsPending(outcome) || EstimateBytes(outcome.Progress.Distinct, outcome.Progress.Generated - 1) > maxBytes)
        {
            return outcome;
        }

        var graph = new StateGraph(model, maxBytes, stop);
        if (!graph.IsComplete)
        {
            return outcome;
        }

        var results = outcome.Rules.ToList();
        var first = results.FindIndex(result => result.Kind == RuleKind.LeadsTo);
        foreach (var (index, rule) in model.LeadsToProperties.Index())
        {
            stop.ThrowIfCancellationRequested();
            var result = DecideRule(model, graph, rule);
            if (result.Kind == RuleKind.Error)
            {
                results.Add(result);
            }
            else
            {
                results[first + index] = result;
            }
        }

        return outcome with { Rules = results };
    }

    /// <summary>Returns the result of a property, or an error if one of its sides is undefined in a state.</summary>
    private static RuleOutcome DecideRule(CheckModel model, StateGraph graph, LeadsTo rule)
    {
        var isWaiting = new bool[graph.Count];
        var starts = new List<int>();
        var isPremiseEverTrue = false;
        for (var state = 0; state < graph.Count; state++)
        {
            var (low, high) = graph.States[state];
            try
            {
                var isPremiseTrue = rule.Premise(low, high);
                isPremiseEverTrue |= isPremiseTrue;
                isWaiting[state] = !rule.Consequence(low, high);
                if (isPremiseTrue && isWaiting[state])
                {
                    starts.Add(state);
                }
            }
            catch (EvaluationException e)
            {
                return e.ToOutcome(rule.Name, ToTrace(model, graph, graph.FindShortestPath([0], state, null)));
            }
        }

        var holds = new RuleOutcome(RuleKind.LeadsTo, rule.Name, rule.Text, true, []);
        if (!isPremiseEverTrue)
        {
            var premise = rule.Text.Split("~>")[0].Trim();
            return holds with { Holds = null, NotTested = $"the premise '{premise}' is never true" };
        }

        var reached = graph.FindReachable(starts, isWaiting);
        if (graph.FindComponents(reached).FirstOrDefault(states => IsFair(model, graph, states)) is not { } component)
        {
            return holds;
        }

        var suffix = graph.FindShortestPath(starts, component.Min(), reached);
        var prefix = graph.FindShortestPath([0], suffix[0].State, null);
        return holds with { Holds = false, Trace = ToTrace(model, graph, prefix.Concat(suffix.Skip(1))) };
    }

    /// <summary>Returns whether an execution can stay in a strongly connected component and be weakly fair.</summary>
    private static bool IsFair(CheckModel model, StateGraph graph, List<int> component)
    {
        var inside = component.ToHashSet();
        return model.FairGroups.All(group => component.Exists(state => IsDisabledOrStaysInside(state, group)));

        bool IsDisabledOrStaysInside(int state, IReadOnlySet<int> group) => graph.Steps(state)
            .Where(step => step.To != state && group.Contains(model.DeclarationOfAction[step.Action]))
            .Select(step => inside.Contains(step.To))
            .DefaultIfEmpty(true)
            .Contains(true);
    }

    private static TraceStep[] ToTrace(CheckModel model, StateGraph graph, IEnumerable<(int Action, int State)> path) =>
    [
        .. path.Select(step => new TraceStep(
            step.Action < 0 ? null : model.Actions[step.Action],
            new UInt128(graph.States[step.State].High, graph.States[step.State].Low))),
    ];
}
