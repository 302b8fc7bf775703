using System.Diagnostics;

namespace ScenarioGrid.ModelChecking;

/// <summary>Turns the first states that a search found for each event into results with traces.</summary>
/// <param name="model">The model.</param>
/// <param name="states">The visited states.</param>
/// <param name="firsts">The first state for each event, indexed by <see cref="CheckModel.Events"/>.</param>
/// <param name="isExhaustive">True if every reachable state was visited.</param>
internal sealed class OutcomeBuilder(CheckModel model, StateSpace states, FoundState?[] firsts, bool isExhaustive)
{
    private readonly Successors _successors = new();

    /// <summary>Returns all results. Leads-to properties are left to <see cref="LivenessChecker"/>.</summary>
    public List<RuleOutcome> Build()
    {
        var results = new List<RuleOutcome>();
        for (var rule = 0; rule < model.Rules.Count; rule++)
        {
            results.Add(DecideRule(rule));
        }

        if (model.ChecksDeadlock)
        {
            results.Add(DecideAbsence(
                model.Events.Deadlock, RuleKind.Deadlock, "deadlock", "some action can always be taken"));
        }

        results.AddRange(
            model.LeadsToProperties.Select(rule => new RuleOutcome(RuleKind.LeadsTo, rule.Name, rule.Text, null, [])));
        foreach (var (index, action) in model.DeclaredActions.Index())
        {
            var enabled = model.Events.Enabled(index);
            if (action.IsDeclaredNeverEnabled)
            {
                results.Add(DecideAbsence(enabled, RuleKind.Action, action.Name, "declared never enabled"));
            }
            else if (isExhaustive && firsts[enabled] is null)
            {
                results.Add(new RuleOutcome(RuleKind.Action, action.Name, "action", null, [])
                {
                    NotTested = "the action is never enabled; fix its guard, or list it under never-enabled",
                });
            }
        }

        if (results.TrueForAll(result => result.Kind == RuleKind.Action && result.NotTested is not null))
        {
            results.Add(new RuleOutcome(RuleKind.Model, "properties", "none", null, [])
            {
                NotTested = "the model has no property; add invariants, goals or leads-to",
            });
        }

        if (firsts[model.Events.Error] is { } error)
        {
            results.Add(DescribeError(BuildTrace(error)));
        }

        return results;
    }

    private RuleOutcome DecideRule(int index)
    {
        var rule = model.Rules[index];
        var kind = rule.IsGoal ? RuleKind.Goal : RuleKind.Invariant;
        var absence = DecideAbsence(index, kind, rule.Name, rule.Text);
        if (rule.IsGoal)
        {
            return absence with { Holds = !absence.Holds };
        }

        var neverTrue = rule.Premises.Where((_, premise) => firsts[model.Events.Premise(index, premise)] is null);
        return absence.Holds == true && neverTrue.FirstOrDefault() is { } vacuous
            ? absence with { Holds = null, NotTested = $"the premise '{vacuous.Text}' is never true" }
            : absence;
    }

    /// <summary>Decides the claim that an event occurs in no reachable state.</summary>
    private RuleOutcome DecideAbsence(int searchEvent, RuleKind kind, string name, string text)
    {
        if (firsts[searchEvent] is { } found)
        {
            return new RuleOutcome(kind, name, text, false, BuildTrace(found));
        }

        return new RuleOutcome(kind, name, text, isExhaustive ? true : null, []);
    }

    /// <summary>Returns a shortest execution that ends in a state, or in a permutation of it.</summary>
    private List<TraceStep> BuildTrace(FoundState last)
    {
        var representatives = new Stack<(ulong Low, ulong High)>();
        var found = last;
        while (found.Level > 0)
        {
            representatives.Push((found.Low, found.High));
            found = states.FindPredecessor(found.Level - 1, found.Low, found.High);
        }

        // With symmetry, consecutive representatives need not be connected by an action. Replay the path instead.
        List<TraceStep> trace = [new TraceStep(null, model.Layout.InitialState)];
        foreach (var representative in representatives)
        {
            var state = trace[^1].State;
            model.FindSuccessors((ulong)state, (ulong)(state >> 64), _successors);
            var (low, high, action) = Enumerable.Range(0, _successors.Count).Select(i => _successors[i])
                .First(successor => model.Canonicalise(successor.Low, successor.High) == representative);
            trace.Add(new TraceStep(model.Actions[action], new UInt128(high, low)));
        }

        return trace;
    }

    /// <summary>Evaluates the last state of a trace again to find out which formula is undefined there.</summary>
    private RuleOutcome DescribeError(List<TraceStep> trace)
    {
        var low = (ulong)trace[^1].State;
        var high = (ulong)(trace[^1].State >> 64);
        foreach (var rule in model.Rules)
        {
            try
            {
                rule.IsTrue(low, high);
            }
            catch (EvaluationException e)
            {
                return e.ToOutcome(rule.Name, trace);
            }
        }

        var error = model.FindSuccessors(low, high, _successors)
            ?? throw new UnreachableException("An evaluation error did not recur.");
        return error.ToOutcome($"action {model.Actions[_successors.CurrentAction]}", trace);
    }
}
