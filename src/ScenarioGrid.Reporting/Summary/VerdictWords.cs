using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The words for a verdict. Tables, badges and charts all take them from here.</summary>
/// <param name="Text">The words in tables and badges.</param>
/// <param name="ShortText">The words in a chart, or null if they are the same.</param>
internal sealed record VerdictWords(string Text, string? ShortText = null)
{
    /// <summary>The verdict whose colour and symbol accompany the words.</summary>
    public Verdict Style { get; private init; }

    /// <summary>Returns the words for the reason of a configuration.</summary>
    public static VerdictWords FromReason(StatusReason reason) => LookUp(reason) with { Style = GetStyle(reason) };

    /// <summary>Returns the words for one limit or case. In a provisional run, only a failure is shown.</summary>
    public static VerdictWords FromLimit(RunAssessment run, Verdict verdict) =>
        run.ProvisionalReason is { } reason && verdict != Verdict.Fail
            ? FromReason(reason)
            : new VerdictWords(verdict.ToString().ToLowerInvariant()) { Style = verdict };

    /// <summary>Returns the entry for a table of the report, such as "pass" or "open (holds so far)".</summary>
    public TextValue ToTextValue() => new(Style == Verdict.Undecided ? $"open ({Text})" : Text, Style);

    private static VerdictWords LookUp(StatusReason reason) => reason switch
    {
        StatusReason.Unfinished => new("not yet checked", "unchecked"),
        StatusReason.Error => new("no result"),
        StatusReason.Disputed => new("disputed"),
        StatusReason.NoLimits => new("no limits"),
        StatusReason.Checked => new("pass"),
        StatusReason.LowersRisk => new("pass (lowers risk)", "lowers risk"),
        StatusReason.InheritedBreach => new("pass (inherited breach)", "inherited"),
        StatusReason.Breach => new("fail"),
        StatusReason.Attack => new("fail (attack)", "fail"),
        StatusReason.StressCase => new("fail (stress)", "fail"),
        StatusReason.Inconclusive => new("too close to call", "open"),
        StatusReason.NotConfirmed => new("not confirmed", "open"),
        StatusReason.TimeStep => new("time step", "open"),
        StatusReason.NotChecked => new("holds so far", "open"),
        StatusReason.HiddenLoss => new("hidden loss", "open"),
        StatusReason.AttackBlocked => new("attack not tested", "open"),
        StatusReason.ChangeNotTested => new("change not tested", "open"),
        StatusReason.LimitMissing => new("limit missing", "open"),
        StatusReason.Condition => new("under a condition", "open"),
        StatusReason.Draft => new("draft"),
        _ => throw new ArgumentOutOfRangeException(nameof(reason)),
    };

    private static Verdict GetStyle(StatusReason reason) => reason.GetStatus() switch
    {
        RunStatus.Pass => Verdict.Pass,
        RunStatus.Fail => Verdict.Fail,
        _ => Verdict.Undecided,
    };
}
