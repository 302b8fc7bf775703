using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The progress of a running model check, or the result of a completed one.</summary>
/// <param name="Distinct">Number of distinct states found.</param>
/// <param name="Generated">Number of states generated: one for each transition, plus the initial state.</param>
/// <param name="Depth">Number of levels of the breadth-first search so far.</param>
/// <param name="Frontier">Number of states in the latest level.</param>
/// <param name="IsExhaustive">True if every reachable state was visited. Null while the check is running.</param>
/// <param name="Bytes">Memory used to store the states, in bytes.</param>
/// <param name="Rules">The result for each property of the model, and the other findings of the check.</param>
/// <param name="Seconds">Duration of the check, in seconds.</param>
/// <param name="Verdict">pass, fail, not-tested or undecided. Null while the check is running.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckStatus")]
[Immutable]
public sealed record CheckStatus(
    [property: Id(0)] long Distinct, [property: Id(1)] long Generated, [property: Id(2)] int Depth,
    [property: Id(3)] long Frontier, [property: Id(4)] bool? IsExhaustive, [property: Id(5)] long Bytes,
    [property: Id(6)] CheckedRule[] Rules, [property: Id(7)] double Seconds = 0,
    [property: Id(8)] RunStatus? Verdict = null)
{
    /// <summary>Returns the progress counters.</summary>
    public ExplorationProgress ToProgress() => new(Distinct, Generated, Depth, Frontier);

    public static CheckStatus From(ExplorationProgress progress) =>
        new(progress.Distinct, progress.Generated, progress.Depth, progress.Frontier, IsExhaustive: null, Bytes: 0, []);

    public static CheckStatus From(CheckOutcome outcome, TimeSpan time) => From(outcome.Progress) with
    {
        Seconds = time.TotalSeconds,
        IsExhaustive = outcome.IsExhaustive,
        Bytes = outcome.Bytes,
        Verdict = outcome.Verdict,
        Rules = [.. outcome.Rules.Select(CheckedRule.From)],
    };

    /// <summary>Returns the result, or null while the check is running.</summary>
    public CheckOutcome? ToOutcome() => IsExhaustive is { } isExhaustive
        ? new CheckOutcome(isExhaustive, ToProgress(), Bytes, [.. Rules.Select(rule => rule.ToOutcome())])
        : null;
}
