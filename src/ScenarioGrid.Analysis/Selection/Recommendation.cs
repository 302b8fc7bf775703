using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The outcome of the <see cref="DecisionRule"/>: an action, its reason and its alternatives.</summary>
/// <param name="Cell">
/// The configuration to keep or adopt. If the action is <see cref="RecommendedAction.None"/>, it is the current
/// configuration if that is undecided or untested, and otherwise the best one or the one closest to passing.
/// If the campaign judges a proposal, it is always the proposal.
/// </param>
/// <param name="Reason">The reason for the action.</param>
public sealed record Recommendation(EvaluatedCell Cell, DecisionReason Reason)
{
    /// <summary>The recommended action.</summary>
    public RecommendedAction Action => Reason switch
    {
        DecisionReason.CurrentPasses => RecommendedAction.Keep,
        DecisionReason.CurrentFails or DecisionReason.BetterGoal or DecisionReason.NoCurrent =>
            RecommendedAction.Change,
        DecisionReason.LargestSafeCap or DecisionReason.ProposalPasses or DecisionReason.ProposalLowersRisk =>
            RecommendedAction.Change,
        DecisionReason.ProposalInheritsBreach => RecommendedAction.Change,
        _ => RecommendedAction.None,
    };

    /// <summary>True if <see cref="Cell"/> is the proposal, which is judged instead of being chosen.</summary>
    public bool IsProposal => Reason is DecisionReason.ProposalPasses or DecisionReason.ProposalLowersRisk
        or DecisionReason.ProposalInheritsBreach or DecisionReason.ProposalNotSupported;

    /// <summary>
    /// The current configuration, or null if there is none or it has no result. In a campaign that varies nothing, the
    /// only configuration is the current one.
    /// </summary>
    public EvaluatedCell? Current { get; init; }

    /// <summary>The index of the objective that decides, or null if only limits decide.</summary>
    public int? PrimaryObjective { get; init; }

    /// <summary>The changes from the current configuration. It is empty unless the action is to change it.</summary>
    public IReadOnlyList<ParameterChange> Changes { get; init; } = [];

    /// <summary>The settings of the next proposal, or null if one proposal can make all the changes.</summary>
    public double[]? NextStepSettings { get; init; }

    /// <summary>The cell of <see cref="NextStepSettings"/>, or null if it has no result. It need not pass.</summary>
    public EvaluatedCell? NextStep { get; init; }

    /// <summary>The number of proposals that the changes need under their step limits.</summary>
    public int StepCount { get; init; }

    /// <summary>The alternatives to <see cref="Cell"/>, most relevant first.</summary>
    public IReadOnlyList<ConfigurationOption> Options { get; init; } = [];

    /// <summary>The indices of the axes whose new value is at an end of the range that was tried.</summary>
    public IReadOnlyList<int> ProvisionalAxes { get; init; } = [];

    /// <summary>True if a wider range could contain a better configuration.</summary>
    public bool IsProvisional => ProvisionalAxes.Count > 0;

    /// <summary>The settings of the reversions and of the next step that have not been simulated.</summary>
    public IReadOnlyList<double[]> MissingSettings { get; init; } = [];

    /// <summary>The undecided results that could alter the recommendation, most important first.</summary>
    public IReadOnlyList<UndecidedCase> Undecided { get; init; } = [];

    /// <summary>The effect of moving each parameter of <see cref="Cell"/> to an adjacent level.</summary>
    public IReadOnlyList<ParameterStep> Steps { get; init; } = [];
}
