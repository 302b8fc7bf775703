using System.Globalization;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The result for one property, or another finding of a check.</summary>
/// <param name="Name">The name of the property or action, or the kind of error.</param>
/// <param name="Text">The formula, or a description of the finding.</param>
/// <param name="Holds">
/// True if the property is proved, false for a failure, and null if it is not proven or not tested. A goal is a
/// property that is proved by reaching one state in which its condition is true.
/// </param>
/// <param name="Actions">
/// The actions of the trace, which is the sequence of steps from the initial state to the state that violates the
/// property or reaches the goal. The first action is empty.
/// </param>
/// <param name="States">The states of the trace, each packed into one decimal number.</param>
/// <param name="Kind">invariant, goal, deadlock, leadsTo, action, error or model.</param>
/// <param name="NotTested">The reason why the rule was not tested, or null.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckedRule")]
[Immutable]
public sealed record CheckedRule(
    [property: Id(0)] string Name, [property: Id(1)] string Text, [property: Id(2)] bool? Holds,
    [property: Id(3)] string[] Actions, [property: Id(4)] string[] States,
    [property: Id(5)] string? Kind = null, [property: Id(6)] string? NotTested = null)
{
    /// <summary>Converts a result to its message form.</summary>
    public static CheckedRule From(RuleOutcome rule) => new(
        rule.Name,
        rule.Text,
        rule.Holds,
        [.. rule.Trace.Select(step => step.Action ?? "")],
        [.. rule.Trace.Select(step => step.State.ToString(CultureInfo.InvariantCulture))],
        rule.KindName,
        rule.NotTested);

    /// <summary>Converts the message back to a result.</summary>
    /// <exception cref="GridException">CONFLICT: the sender is a version that does not report the kind.</exception>
    public RuleOutcome ToOutcome()
    {
        if (!Enum.TryParse<RuleKind>(Kind, ignoreCase: true, out var kind))
        {
            throw new GridException(
                GridErrorCode.Conflict, "the cluster has another version of the model checker; upgrade it");
        }

        var trace = Actions.Zip(States, (action, state) =>
            new TraceStep(action.Length == 0 ? null : action, UInt128.Parse(state, CultureInfo.InvariantCulture)));
        return new RuleOutcome(kind, Name, Text, Holds, [.. trace]) { NotTested = NotTested };
    }
}
