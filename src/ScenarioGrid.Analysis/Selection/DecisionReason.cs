namespace ScenarioGrid.Analysis.Selection;

/// <summary>The reason for a <see cref="RecommendedAction"/>.</summary>
public enum DecisionReason
{
    /// <summary>None: no configuration is shown to meet every limit.</summary>
    NonePasses,

    /// <summary>None: the current configuration is shown neither to meet its limits nor to breach them.</summary>
    CurrentUndecided,

    /// <summary>None: the current configuration has no result, for example because its simulation failed.</summary>
    CurrentNotEvaluated,

    /// <summary>None: the configuration passes, but the scenario does not let an attack take effect in it.</summary>
    Untested,

    /// <summary>
    /// Keep: the current configuration meets every limit. If there are no limits, no other one is clearly better.
    /// </summary>
    CurrentPasses,

    /// <summary>Change: the current configuration breaches a limit.</summary>
    CurrentFails,

    /// <summary>Change: there are no limits, and another configuration is clearly better on the goal.</summary>
    BetterGoal,

    /// <summary>Change: the campaign declares no current configuration, so the best one is recommended.</summary>
    NoCurrent,

    /// <summary>Change: only a cap is swept, and this is the largest that holds.</summary>
    LargestSafeCap,

    /// <summary>Change: the proposal meets every limit.</summary>
    ProposalPasses,

    /// <summary>Change: the proposal lowers the risk, although it is not shown to meet every limit.</summary>
    ProposalLowersRisk,

    /// <summary>The proposal meets every limit, except those whose breach it inherits without adding to it.</summary>
    ProposalInheritsBreach,

    /// <summary>None: the proposal breaches a limit, is undecided or is not tested.</summary>
    ProposalNotSupported,
}
