namespace ScenarioGrid.Analysis.Checks;

/// <summary>The kind of a finding. The reference page of findings is generated from these comments.</summary>
public enum FindingCode
{
    /// <summary>Silos disagree on this many cells.</summary>
    /// <remarks>Figures: <c>cells</c>.</remarks>
    ResultsDisputed,

    /// <summary>Results are missing, or the cluster has not verified them yet.</summary>
    /// <remarks>Figures: <c>cells</c>, <c>done</c>.</remarks>
    RunUnfinished,

    /// <summary>This many cells could not be computed.</summary>
    /// <remarks>Figures: <c>cells</c>.</remarks>
    CellErrors,

    /// <summary>The current configuration breaches a limit.</summary>
    CurrentFails,

    /// <summary>The paths do not show whether the current configuration meets its limits.</summary>
    CurrentUndecided,

    /// <summary>No configuration passes. The figure is the number that may pass with more paths.</summary>
    /// <remarks>Figures: <c>undecided</c>.</remarks>
    NoConfigurationPasses,

    /// <summary>
    /// Losses after the end of the scenario take the limit's statistic to <c>value</c>. <c>horizon</c> is a sufficient
    /// one in seconds. If loans cannot be liquidated, prices have moved until <c>stuckUntil</c>.
    /// </summary>
    /// <remarks>
    /// Subject: limit. Parent: the stress case, if any. Figures: <c>horizon</c>, <c>value</c>, <c>stuckUntil</c>.
    /// </remarks>
    HorizonTooShort,

    /// <summary>A rule reads a price, and has a duration that outlasts the horizon, after which markets are calm.
    /// </summary>
    /// <remarks>Subject: the rule. Figures: <c>duration</c>, and <c>horizon</c>, which is a sufficient one.</remarks>
    RuleOutlastsHorizon,

    /// <summary>
    /// The scenario does not let the attack take effect. A sufficient horizon is given if it is too late in a stress
    /// case.
    /// </summary>
    /// <remarks>Subject: attack. Parent: the stress case, if any. Figures: <c>horizon</c>.</remarks>
    AttackNotTested,

    /// <summary>
    /// The limit has another verdict at the shorter tick <c>fineTick</c>. It is only a warning if the run fails on both
    /// grids.
    /// </summary>
    /// <remarks>
    /// Subject: limit. Parent: the stress case, if any. Figures: <c>limit</c>, <c>value</c>, <c>fineValue</c>,
    /// <c>fineTick</c>.
    /// </remarks>
    TimeStepChangesVerdict,

    /// <summary>The finer simulation had a fault or was not affordable.</summary>
    /// <remarks>Parent: the stress case, if any. Figures: <c>fineTick</c>.</remarks>
    TimeStepNotChecked,

    /// <summary>
    /// At the shorter tick the paths move far enough to violate the limit, but within sampling error.
    /// </summary>
    /// <remarks>Subject: limit. Parent: the stress case, if any. Figures: <c>fineTick</c>.</remarks>
    TimeStepUnresolved,

    /// <summary>The best tactic meets a limit, but not at the shorter tick.</summary>
    /// <remarks>
    /// Subject: attack. Parent: the stress case, if any. Figures: <c>value</c>, <c>fineValue</c>, <c>fineTick</c>.
    /// </remarks>
    TimeStepChangesTactic,

    /// <summary>The current or the reported configuration breaches the limit in the base case.</summary>
    /// <remarks>Subject: limit. Figures: <c>limit</c>, <c>value</c>, <c>low</c>, <c>high</c>.</remarks>
    LimitExceeded,

    /// <summary>The 95 % confidence interval of the base case contains the limit.</summary>
    /// <remarks>Subject: limit. Figures: <c>limit</c>, <c>value</c>, <c>low</c>, <c>high</c>.</remarks>
    LimitUndecided,

    /// <summary>
    /// The configuration breaches a limit in this stress case. The margin is the headroom divided by the limit.
    /// </summary>
    /// <remarks>Subject: stress case. Figures: <c>margin</c>.</remarks>
    StressCaseFailed,

    /// <summary>The paths do not show whether the configuration meets its limits in this stress case.</summary>
    /// <remarks>Subject: stress case. Figures: <c>margin</c>.</remarks>
    StressCaseUndecided,

    /// <summary>
    /// This many undecided cases could alter the decision or the status, and the rest of <c>extraPaths</c> cannot
    /// decide them.
    /// </summary>
    /// <remarks>Figures: <c>budget</c>, <c>used</c>, <c>cases</c>.</remarks>
    ExtraPathsInsufficient,

    /// <summary>An untested configuration may improve the goal by this share.</summary>
    /// <remarks>Figures: <c>gain</c>, and the value of each setting.</remarks>
    CoarseSweep,

    /// <summary>The recommended value is at an end of its range. Widen the range.</summary>
    /// <remarks>Subject: the setting.</remarks>
    NarrowSweep,

    /// <summary>No limit on a measure applies.</summary>
    /// <remarks>Subject: the named case, if any.</remarks>
    CaseNotLimited,

    /// <summary>A loss is limited only in named cases in which one of its causes is off.</summary>
    /// <remarks>Subject: the measure and the case that need a limit.</remarks>
    CauseNotLimited,

    /// <summary>A case robs a bridge whose token a limited lender accepts, and no attack uses the tokens.</summary>
    /// <remarks>Subject: the entry to add under <c>stress</c>. Figures: <c>stolen</c>, the median theft.</remarks>
    TheftWithoutThief,

    /// <summary>A case robs a bridge, and a limited lender accepts a wrapper of its token, which no attack can make.
    /// </summary>
    /// <remarks>Subject: "WRAPPER with TOKEN", both markets. Figures: <c>stolen</c>, the median theft.</remarks>
    TheftBehindWrapper,

    /// <summary>
    /// A case shows a theft or bad debt that no limit covers. The value is its VaR 95. A horizon is given if the loss
    /// occurs only after the scenario. If only a listed assumption shows it, <c>assumedValue</c> replaces the value.
    /// For a rare loss, the value is the mean of the worst share of the paths, and a ratio is given if a limit on a
    /// percentile ignores them.
    /// </summary>
    /// <remarks>
    /// Subject: the loss. Parent: the stress case, if any. Figures: <c>value</c>, <c>assumedValue</c>, <c>horizon</c>,
    /// <c>exposure</c>, <c>tailShare</c>, <c>maxTailRatio</c>.
    /// </remarks>
    LossNotLimited,

    /// <summary>A case ends in an error when it is continued, as when a rule's loss exceeds its exposure.</summary>
    /// <remarks>Subject: the error. Parent: the stress case, if any. Figures: <c>horizon</c>.</remarks>
    LaterError,

    /// <summary>
    /// The passing configurations differ on this objective, but too few paths determine it, so the choice does not rest
    /// on it. Raise <c>paths</c>.
    /// </summary>
    /// <remarks>Subject: the objective.</remarks>
    ObjectiveNotSupported,

    /// <summary>
    /// The next step, or the recommendation with one change reverted, violates a constraint, had a fault or exceeded
    /// the number of added configurations.
    /// </summary>
    /// <remarks>Subject: the settings. Parent: the error, if any.</remarks>
    ConfigurationNotEvaluated,

    /// <summary>A limit breaks when the assumed inputs vary. The value is its estimate then.</summary>
    /// <remarks>
    /// Subject: the leading input. Parent: the limit. Figures: <c>assumed</c>, <c>breakEven</c>, <c>value</c>.
    /// </remarks>
    HoldsOnlyWhile,

    /// <summary>The mean of one term of a sum in an objective or limit.</summary>
    /// <remarks>Subject: term. Parent: the sum. Figures: <c>mean</c>, <c>currentMean</c>.</remarks>
    LossContribution,

    /// <summary>Arbitrage reverses the manipulation within a tick.</summary>
    /// <remarks>
    /// Subject: attack. Figures: <c>attemptRate</c>, <c>cost</c>, <c>potentialGain</c>, <c>currentCost</c>,
    /// <c>currentSuccessRate</c>.
    /// </remarks>
    AttackHiddenByArbitrage,

    /// <summary>The scenario ends before the attack can.</summary>
    /// <remarks>
    /// Subject: attack. Figures: <c>attemptRate</c>, <c>cost</c>, <c>potentialGain</c>, <c>currentCost</c>,
    /// <c>currentSuccessRate</c>.
    /// </remarks>
    AttackExceedsHorizon,

    /// <summary>The attack needs more than its budget.</summary>
    /// <remarks>
    /// Subject: attack. Figures: <c>attemptRate</c>, <c>cost</c>, <c>potentialGain</c>, <c>currentCost</c>,
    /// <c>currentSuccessRate</c>.
    /// </remarks>
    AttackOverBudget,

    /// <summary>The attack costs more than it gains. Cost and gain are medians.</summary>
    /// <remarks>
    /// Subject: attack. Figures: <c>attemptRate</c>, <c>cost</c>, <c>potentialGain</c>, <c>currentCost</c>,
    /// <c>currentSuccessRate</c>.
    /// </remarks>
    AttackUnprofitable,

    /// <summary>The attack cannot reach its goal.</summary>
    /// <remarks>
    /// Subject: attack. Figures: <c>attemptRate</c>, <c>cost</c>, <c>potentialGain</c>, <c>currentCost</c>,
    /// <c>currentSuccessRate</c>.
    /// </remarks>
    AttackOutOfReach,

    /// <summary>The scenario gives the attack no opportunity.</summary>
    /// <remarks>
    /// Subject: attack. Figures: <c>attemptRate</c>, <c>cost</c>, <c>potentialGain</c>, <c>currentCost</c>,
    /// <c>currentSuccessRate</c>.
    /// </remarks>
    AttackWithoutOpportunity,

    /// <summary>A searched tactic that the attacker would accept breaches a limit.</summary>
    /// <remarks>
    /// Subject: attack. Parent: the stress case, if any. Figures: <c>capital</c>, <c>profit</c>, <c>victimLoss</c>.
    /// </remarks>
    TacticBreaksLimit,

    /// <summary>A searched tactic that the attacker would accept leaves a limit undecided.</summary>
    /// <remarks>
    /// Subject: attack. Parent: the stress case, if any. Figures: <c>capital</c>, <c>profit</c>, <c>victimLoss</c>.
    /// </remarks>
    TacticUndecided,

    /// <summary>A tactic could not be simulated, so the case is undecided.</summary>
    /// <remarks>Subject: attack. Parent: the stress case, if any.</remarks>
    TacticError,

    /// <summary>The searches ended after this many configurations. The others are undecided.</summary>
    /// <remarks>Figures: <c>cells</c>.</remarks>
    TacticRoundsExhausted,

    /// <summary>
    /// The tactic in the file loses more than the attacker accepts, so the limits of the case were tested without it.
    /// </summary>
    /// <remarks>Subject: attack. Parent: the stress case, if any. Figures: <c>profit</c>, <c>maxLoss</c>.</remarks>
    LosingTacticExcluded,

    /// <summary>
    /// The cheapest tactic found that breaches a limit, but at a greater loss than the attacker accepts.
    /// </summary>
    /// <remarks>
    /// Subject: attack. Figures: <c>capital</c>, <c>profit</c>, <c>victimLoss</c>, <c>griefingFactor</c>.
    /// </remarks>
    GriefingBreaksLimit,

    /// <summary>
    /// A limit is on the attack's success, but none is on its victim's loss or on an instance exposed to it.
    /// </summary>
    /// <remarks>Subject: attack.</remarks>
    OnlySuccessLimited,

    /// <summary>
    /// The run is no evidence about this change. Without a subject, no current configuration differs from the proposal.
    /// </summary>
    /// <remarks>Subject: setting. Parent: the reason.</remarks>
    ChangeNotTested,

    /// <summary>The horizon is below one day, so the later hours of recorded transfers are never replayed.</summary>
    /// <remarks>Subject: the limit. Parent: the stress case, if any.</remarks>
    ReplayTooShort,

    /// <summary>A limited measure is no evidence without recorded data, such as a bridge's transfers.</summary>
    /// <remarks>Subject: the key that names no file. Parent: the stress case, if any.</remarks>
    DataMissing,

    /// <summary>A limited fund is empty on this share of the paths, and others bear this mean loss.</summary>
    /// <remarks>
    /// Subject: the loss without a limit. Parent: the stress case, if any. Figures: <c>exhaustedShare</c>, <c>mean</c>.
    /// </remarks>
    BufferExhausted,

    /// <summary>The check was not made, as in a round of a search, or its simulation had a fault.</summary>
    /// <remarks>Subject: check. Parent: the stress case, if any.</remarks>
    NotChecked,

    /// <summary><c>sweep.only</c> leaves out the proposal, so the status says nothing about it.</summary>
    ProposalOmitted,

    /// <summary>
    /// The campaign has <c>draft: true</c>, as templates do until their placeholder values are replaced, or it needed a
    /// material adjustment.
    /// </summary>
    Draft,

    /// <summary>
    /// Keys or a bug can take funds, and no limit on <c>annualLoss</c> accepts that. Further figures are the assumed
    /// inputs at which that is so.
    /// </summary>
    /// <remarks>
    /// Subject: instance and route, as in <c>bridge.upgrade</c>. Parent: the stress case, if any. Figures:
    /// <c>takes</c>, <c>rate</c>.
    /// </remarks>
    RouteNotLimited,

    /// <summary>
    /// A route pays or has no price, and it is neither staged nor accepted by a limit on <c>pricedLoss</c>. Further
    /// figures are the assumed inputs at which that is so.
    /// </summary>
    /// <remarks>
    /// Subject: instance and route, as in <c>bridge.upgrade</c>. Parent: the stress case, if any. Figures:
    /// <c>takes</c>, <c>maxTakes</c>, <c>cost</c>, <c>capital</c>, <c>budget</c>, <c>lacksBudget</c> if its attack
    /// states none, and <c>isStressed</c> if it is priced after the shocks.
    /// </remarks>
    RouteProfitable,

    /// <summary>
    /// A limit on a loss that can shrink holds only because prices recover. To make such a peak a failure, limit
    /// <c>peakBadDebt</c>.
    /// </summary>
    /// <remarks>
    /// Subject: limit. Parent: the stress case, if any. Figures: <c>limit</c>, <c>value</c>, <c>peak</c>.
    /// </remarks>
    PeakExceedsLimit,

    // The codes below have no part in the status.

    /// <summary>The proposal lowers the risk, so it need not meet the limits.</summary>
    LowersRisk,

    /// <summary>The current configuration breaches the limit too, and the proposal adds little or nothing.</summary>
    InheritedBreach,

    /// <summary>The campaign has no limits, so nothing can fail.</summary>
    NoLimits,

    /// <summary>Fresh paths do not confirm the result.</summary>
    NotConfirmed,

    /// <summary>The primary objective is infinite or unknown, so it did not guide the choice.</summary>
    GoalNotFinite,

    /// <summary>This many paths should decide an undecided configuration.</summary>
    /// <remarks>Figures: <c>paths</c>.</remarks>
    MorePaths,

    /// <summary>No path shows the limited measure.</summary>
    /// <remarks>Figures: <c>value</c>.</remarks>
    LimitWithoutData,

    /// <summary>No number of paths can confirm a limit on a maximum or a minimum.</summary>
    /// <remarks>Figures: <c>value</c>.</remarks>
    LimitOnExtreme,

    /// <summary>No path has the loss, but the paths cannot rule out a rare one.</summary>
    /// <remarks>Figures: <c>value</c>.</remarks>
    RareLossPossible,

    /// <summary>Nothing bounds a limited exact figure.</summary>
    FigureUnbounded,

    /// <summary>
    /// The last value of the parameter in <c>parent</c> at which an exact limit holds, found by bisection between two
    /// tested values. Other limits and checks can bind sooner.
    /// </summary>
    /// <remarks>Figures: <c>value</c>.</remarks>
    LimitReached,

    /// <summary>The report shows only the shortlist of a large sweep.</summary>
    Shortlist,

    /// <summary>Losses go on after the horizon, so the figures that no check completed are bounds.</summary>
    FiguresCutOff,

    /// <summary>A limit is undecided, because its estimate is infinite.</summary>
    LimitNotFinite,

    /// <summary>The reported configuration has the smallest breaches, which need not be the fewest.</summary>
    Closest,

    /// <summary>The combined stress case leaves out the entries under <c>uncertainties.cases</c>.</summary>
    /// <remarks>Subject: the first of them. Figures: <c>cases</c>.</remarks>
    CasesNotCombined,

    /// <summary>A figure worsens by over 5 % after the horizon, but stays within its limit.</summary>
    /// <remarks>Figures: <c>value</c>, <c>loss</c>.</remarks>
    LaterLoss,

    /// <summary>Another configuration has a better objective. The subject is its reason.</summary>
    /// <remarks>Figures: <c>value</c>.</remarks>
    PassedOver,

    /// <summary>This is the worst configuration of a sweep of circumstances. The subject is its reason.</summary>
    /// <remarks>Figures: <c>value</c>.</remarks>
    WorstCircumstance,

    /// <summary>
    /// Another configuration holds when the assumed inputs vary. The subject is its reason, which shows whether it had
    /// the other checks.
    /// </summary>
    UnconditionalAlternative,

    /// <summary>The change makes positions liquidatable at once.</summary>
    /// <remarks>Figures: <c>liquidatable</c>.</remarks>
    ChangeCost,

    /// <summary>The change takes several steps, and this is the first.</summary>
    /// <remarks>Figures: <c>steps</c>.</remarks>
    NextStep,

    /// <summary>A result differs at a shorter tick, or could not be compared.</summary>
    TimeStepDiffers,

    /// <summary>The change at least doubles a downtime that no limit covers.</summary>
    /// <remarks>Figures: <c>currentMean</c>, <c>mean</c>.</remarks>
    AddedDowntime,

    /// <summary>This attack route takes most.</summary>
    /// <remarks>Figures: <c>takes</c>, <c>rate</c>.</remarks>
    LargestRoute,

    /// <summary>A lender loses this much if a pegged collateral fails.</summary>
    /// <remarks>Subject: the price factor. Parent: the lender. Figures: <c>loss</c>.</remarks>
    PegFailure,

    /// <summary>New deposits could take riskier loans than the simulated ones.</summary>
    RiskierLoans,

    /// <summary>An attacker who accepts a loss can breach a limit in the stress case in <c>parent</c>.</summary>
    /// <remarks>Figures: <c>profit</c>.</remarks>
    GriefingUnderStress,

    /// <summary>No limit covers this measure. <c>parent</c> bears the loss.</summary>
    /// <remarks>Figures: <c>mean</c>, <c>es99</c>.</remarks>
    UncoveredLoss,

    /// <summary>A loss equals the whole stake of those who bear it.</summary>
    /// <remarks>Subject: the measure. Parent: those who bear it. Figures: <c>stake</c>.</remarks>
    TotalLoss,

    /// <summary>The paths give a figure no upper bound.</summary>
    /// <remarks>Subject: the measure. Parent: the statistic.</remarks>
    RoughEstimate,

    /// <summary>A figure rests on only some of the paths.</summary>
    /// <remarks>Subject: the measure. Parent: the statistic. Figures: <c>paths</c>.</remarks>
    PartialSample,

    /// <summary>A loss is higher before prices recover.</summary>
    /// <remarks>Subject: the measure. Parent: the statistic. Figures: <c>peak</c>.</remarks>
    PeakLoss,

    /// <summary>Every path replays the same price history.</summary>
    OneHistory,

    /// <summary>Some figures come from formulas in the campaign file, which no reference case has validated.</summary>
    /// <remarks>
    /// Subject: the rule. Figures: <c>wait</c>, the seconds for which it was followed after the horizon.
    /// </remarks>
    OwnFormulas,

    /// <summary>The steps of the rules are so short that they were followed for less than a year.</summary>
    /// <remarks>Figures: <c>wait</c>.</remarks>
    ShortRuleWait,

    /// <summary>A limited figure of a rule also worsens without stress. That part is judged at the horizon.</summary>
    /// <remarks>Subject: the measure.</remarks>
    RuleAccrues,

    /// <summary>A rule that reads no price has a duration that outlasts the horizon, after which markets are calm.
    /// </summary>
    /// <remarks>Subject: the rule.</remarks>
    RuleInCalmMarkets,

    /// <summary>The simulation merges similar accounts.</summary>
    AccountsMerged,

    /// <summary>The campaign was loaded with a warning.</summary>
    /// <remarks>Subject: its code. Parent: its message.</remarks>
    InputWarning,

    /// <summary>The positions are assumed to grow until their caps are full.</summary>
    CapsFilled,

    /// <summary>The positions are assumed to use looser terms.</summary>
    PositionsAdapted,

    /// <summary>The borrowers are assumed not to defend their positions.</summary>
    PassiveBorrowers,

    /// <summary>A lender's loss rests on an assumed discount, because its oracle ignores the market.</summary>
    OracleIgnoresMarket,

    /// <summary>A lender's loss rests on an assumed depth.</summary>
    DepthAssumed,

    /// <summary>The tactics of an attack were not searched.</summary>
    TacticsNotSearched,

    /// <summary>The campaign pins some tactics of an attack.</summary>
    TacticsPinned,

    /// <summary>Some tactics of an attack could not be simulated.</summary>
    /// <remarks>Figures: <c>tactics</c>.</remarks>
    TacticsFailed,

    /// <summary>A chain on which a limit depends is halted in no case.</summary>
    /// <remarks>Subject: those chains, if the campaign halts another.</remarks>
    HaltNotTested,

    /// <summary>The campaign has no harsher stress case.</summary>
    StressNotTested,

    /// <summary>The campaign has no depeg of a pegged token.</summary>
    DepegNotTested,

    /// <summary>The campaign has no manipulation of an oracle that can be moved.</summary>
    ManipulationNotTested,

    /// <summary>The run does not forecast how demand responds to a change of interest rates.</summary>
    RatesNotTested,

    /// <summary>A limited exact figure leaves out a risk.</summary>
    /// <remarks>Subject: the risk.</remarks>
    OutsideFigure,

    /// <summary>The extent to which a lender's rules were compared with its contracts.</summary>
    /// <remarks>Subject: the lenders. Parent: their rules. Figures: <c>isCompared</c>.</remarks>
    LendingRules,

    /// <summary>The probabilities of losses and attacks are model results, and are not validated.</summary>
    NotValidated,

    /// <summary>The limit that the reported configuration breaches most, with the values to try next.</summary>
    /// <remarks>Subject: the limit. Parent: the stress case. Figures: <c>value</c>, <c>excess</c>.</remarks>
    LimitBlocks,

    // The codes below withhold a pass. They follow the others, so that those keep their numbers.

    /// <summary>
    /// From <c>time</c> on, an oracle reads <c>ratio</c> times its market's price, and anyone can take an amount at a
    /// profit. That breaches a limit, or no limit covers it.
    /// </summary>
    /// <remarks>
    /// Subject: the limit, or else the loss. Parent: the stress case, if any. Figures: <c>takes</c>, <c>time</c>,
    /// <c>ratio</c>, <c>isStaged</c>, <c>limit</c>, <c>value</c>, <c>peak</c>.
    /// </remarks>
    FreeCredit,

    /// <summary>A plug-in lacks a port that a check needs.</summary>
    /// <remarks>Subject: instance and port. Parent: the stress case, if any.</remarks>
    PortMissing,

    /// <summary>The rule by which the recommended configuration was chosen among those that meet the limits.</summary>
    Chosen,

    /// <summary>Some configurations meet the limits, but did not face every check. The command checks one.</summary>
    HoldsSoFar,
}
