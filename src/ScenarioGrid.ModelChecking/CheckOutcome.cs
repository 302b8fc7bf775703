using System.Text.Json;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.ModelChecking;

/// <summary>The subject of a <see cref="RuleOutcome"/>.</summary>
public enum RuleKind
{
    /// <summary>A condition that must be true in every reachable state.</summary>
    Invariant,

    /// <summary>A condition that must be true in some reachable state.</summary>
    Goal,

    /// <summary>The requirement that every reachable state has an enabled action.</summary>
    Deadlock,

    /// <summary>A liveness property.</summary>
    LeadsTo,

    /// <summary>An action that is never enabled, or is declared to be.</summary>
    Action,

    /// <summary>An undefined evaluation in a reachable state.</summary>
    Error,

    /// <summary>A remark on the whole model.</summary>
    Model,
}

/// <summary>A state of a trace and the action that led to it. The action of the initial state is null.</summary>
public sealed record TraceStep(string? Action, UInt128 State);

/// <summary>The result for one property, or another finding of a check.</summary>
/// <param name="Kind">The subject of the result.</param>
/// <param name="Name">The name of the property or action. For an error: <c>range</c>, <c>index</c>, <c>division</c>
/// or <c>assignment</c>.</param>
/// <param name="Text">The formula, or a description of the finding.</param>
/// <param name="Holds">True if the property is proved or the goal is reached, false for a failure, and null if it is
/// not proven or not tested.</param>
/// <param name="Trace">An execution from the initial state to the deciding state, or empty.</param>
public sealed record RuleOutcome(RuleKind Kind, string Name, string Text, bool? Holds, IReadOnlyList<TraceStep> Trace)
{
    /// <summary>The reason why the search did not test the rule, or null.</summary>
    public string? NotTested { get; init; }

    /// <summary>The kind as JSON documents write it, such as <c>leadsTo</c>.</summary>
    public string KindName => JsonNamingPolicy.CamelCase.ConvertName(Kind.ToString());

    /// <summary>True for an invariant, a goal, a leads-to property and the deadlock check.</summary>
    public bool IsProperty => Kind is RuleKind.Invariant or RuleKind.Goal or RuleKind.Deadlock or RuleKind.LeadsTo;

    /// <summary>One of "holds", "BROKEN", "reached", "cannot be reached", "not tested" and "not proven".</summary>
    public string Label => (Holds, Kind) switch
    {
        (true, RuleKind.Goal) => "reached",
        (false, RuleKind.Goal) => "cannot be reached",
        (true, _) => "holds",
        (false, _) => "BROKEN",
        _ when NotTested is not null => "not tested",
        _ => "not proven",
    };
}

/// <summary>The result of checking a model.</summary>
/// <param name="IsExhaustive">True if every reachable state was visited.</param>
/// <param name="Progress">The final counts.</param>
/// <param name="Bytes">Memory used for the states.</param>
/// <param name="Rules">The properties in the order of <see cref="RuleKind"/>, then the other findings.</param>
public sealed record CheckOutcome(
    bool IsExhaustive, ExplorationProgress Progress, long Bytes, IReadOnlyList<RuleOutcome> Rules)
{
    /// <summary>
    /// The verdict: <c>fail</c>, <c>open</c> or <c>pass</c>. The label of each rule says why it is open.
    /// </summary>
    public RunStatus Verdict => VerdictOf(Rules);

    /// <summary>Returns the verdict for the results of one model or of a whole sweep.</summary>
    public static RunStatus VerdictOf(IReadOnlyCollection<RuleOutcome> rules)
    {
        if (rules.Any(rule => rule.Holds == false))
        {
            return RunStatus.Fail;
        }

        return rules.Any(rule => rule.NotTested is not null || rule.Holds is null) ? RunStatus.Open : RunStatus.Pass;
    }
}
