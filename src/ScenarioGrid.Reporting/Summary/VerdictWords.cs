using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Gating;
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
    public static VerdictWords FromReason(CellReason reason) => LookUp(reason) with { Style = GetStyle(reason) };

    /// <summary>Returns the words for one limit or case. In a provisional run, only a failure is shown.</summary>
    public static VerdictWords FromLimit(RunAssessment run, Verdict verdict) =>
        run.ProvisionalReason is { } reason && verdict != Verdict.Fail
            ? FromReason(reason)
            : new VerdictWords(verdict.ToString().ToLowerInvariant()) { Style = verdict };

    /// <summary>Returns the entry for a table of the report, such as "pass" or "open (holds so far)".</summary>
    public TextValue ToTextValue() => new(Style == Verdict.Undecided ? $"open ({Text})" : Text, Style);

    private static VerdictWords LookUp(CellReason reason) => reason switch
    {
        CellReason.Unfinished => new("not yet checked", "unchecked"),
        CellReason.Error => new("no result"),
        CellReason.Disputed => new("disputed"),
        CellReason.NoLimits => new("no limits"),
        CellReason.Checked => new("pass"),
        CellReason.LowersRisk => new("pass (lowers risk)", "lowers risk"),
        CellReason.InheritedBreach => new("pass (inherited breach)", "inherited"),
        CellReason.Breach => new("fail"),
        CellReason.Attack => new("fail (attack)", "fail"),
        CellReason.StressCase => new("fail (stress)", "fail"),
        CellReason.Inconclusive or CellReason.NotConfirmed or CellReason.TimeStep => new("undecided"),
        CellReason.NotChecked => new("holds so far", "open"),
        CellReason.HiddenLoss or CellReason.AttackBlocked or CellReason.ChangeNotTested => new("not tested"),
        CellReason.Condition => new("conditional"),
        CellReason.Draft => new("draft"),
        _ => throw new ArgumentOutOfRangeException(nameof(reason)),
    };

    private static Verdict GetStyle(CellReason reason) => reason.GetStatus() switch
    {
        RunStatus.Pass => Verdict.Pass,
        RunStatus.Fail => Verdict.Fail,
        _ => Verdict.Undecided,
    };
}
