using System.Collections.ObjectModel;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Analysis.Checks;

/// <summary>The severity of a finding.</summary>
public enum FindingSeverity
{
    /// <summary>Background that helps to interpret the result.</summary>
    Info,

    /// <summary>A caveat that should be read before acting on the result. It does not change the status.</summary>
    Warning,

    /// <summary>A reason why the run does not pass.</summary>
    Error,
}

/// <summary>
/// The kind of a finding. <c>docs/reference/verdicts.md</c> lists the subject and the figures of each.
/// </summary>
public enum FindingCode
{
    ResultsDisputed,
    RunUnfinished,
    CellErrors,
    CurrentFails,
    CurrentUndecided,
    NoConfigurationPasses,
    AttackNotTested,
    HorizonTooShort,
    TimeStepChangesVerdict,
    TimeStepNotChecked,
    TimeStepUnresolved,
    TimeStepChangesTactic,
    LimitExceeded,
    LimitUndecided,
    StressCaseFailed,
    StressCaseUndecided,
    ExtraPathsInsufficient,
    ConfigurationNotEvaluated,
    HoldsOnlyWhile,
    LossContribution,
    AttackHiddenByArbitrage,
    AttackExceedsHorizon,
    AttackOverBudget,
    AttackUnprofitable,
    AttackOutOfReach,
    AttackWithoutOpportunity,
    TacticBreaksLimit,
    TacticUndecided,
    TacticError,
    TacticRoundsExhausted,
    GriefingBreaksLimit,
    LosingTacticExcluded,
    OnlySuccessLimited,
    PeakExceedsLimit,
    Draft,
    ChangeNotTested,
    BufferExhausted,
    DataMissing,

    /// <summary>The scenario ends before it has replayed a whole day of recorded transfers.</summary>
    ReplayTooShort,
    NotChecked,

    /// <summary>The run covers a part of the sweep that does not include the proposal.</summary>
    ProposalOmitted,

    /// <summary>The attack routes that no shock stages, and that take more than is allowed, are too frequent.</summary>
    RouteNotStaged,

    /// <summary>An attack route takes more than is allowed, and is not shown to cost more than it takes.</summary>
    RouteProfitable,

    /// <summary>A limited annual loss leaves out a route that has no rate.</summary>
    RouteNotRated,

    /// <summary>An objective had no part in the choice, because too few paths determine it.</summary>
    ObjectiveNotSupported,

    /// <summary>No limit on a measure applies in a named case, or in the whole campaign.</summary>
    CaseNotLimited,

    /// <summary>A loss is limited only in named cases in which one of its causes is off.</summary>
    LossNotLimited,

    /// <summary>A configuration between the swept values may be clearly better. It was not simulated.</summary>
    CoarseSweep,

    /// <summary>A recommended value is at an end of its swept range, so a better one may lie beyond it.</summary>
    NarrowSweep,
}

/// <summary>One fact about a run, as a code with figures. Reports turn findings into sentences.</summary>
/// <param name="Code">The kind of finding.</param>
/// <param name="Severity">The severity of the finding.</param>
public sealed record Finding(FindingCode Code, FindingSeverity Severity)
{
    /// <summary>The instance, parameter, measure, limit or stress case that the finding is about, if any.</summary>
    public string? Subject { get; init; }

    /// <summary>A second name that the subject belongs to, such as the sum that contains a term.</summary>
    public string? Parent { get; init; }

    /// <summary>The cell in which the finding was made; null if it concerns the whole run.</summary>
    public long? Cell { get; init; }

    /// <summary>Named figures in base units (USD, seconds, fractions), in alphabetical order. All are finite.</summary>
    [JsonInclude]
    public IReadOnlyDictionary<string, double> Figures { get; private init; } =
        ReadOnlyDictionary<string, double>.Empty;

    /// <summary>Creates the finding that a check has no result.</summary>
    internal static Finding ForMissing(PassCheck check) => new(FindingCode.NotChecked, FindingSeverity.Error)
    {
        Subject = JsonNamingPolicy.KebabCaseLower.ConvertName(check.ToString()),
    };

    /// <summary>Returns a copy with one more figure. A value that is missing or not finite is left out.</summary>
    public Finding With(string name, double? value)
    {
        if (value is not { } figure || !double.IsFinite(figure))
        {
            return this;
        }

        var figures = new SortedDictionary<string, double>(Figures.ToDictionary(), StringComparer.Ordinal)
        {
            [name] = figure,
        };
        return this with { Figures = figures };
    }

    /// <summary>Returns a figure, or null if the finding has none of that name.</summary>
    public double? GetFigure(string name) => Figures.TryGetValue(name, out var value) ? value : null;
}
