using ScenarioGrid.Analysis.Checks;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>A check that looks for one kind of detail or caveat in a run. Rules never change the status.</summary>
internal interface IFindingRule
{
    /// <summary>Returns the findings of this rule, in a deterministic order.</summary>
    IEnumerable<Finding> Apply(AssessmentContext context);
}

/// <summary>The built-in rules, in the order in which reports list their findings.</summary>
internal static class FindingRules
{
    private static readonly IFindingRule[] All =
    [
        new LimitRule(),
        new StressCaseRule(),
        new TacticRule(),
        new RefinementRule(),
        new LossAttributionRule(),
        new BlockedAttackRule(),
        new SweepGapRule(),
    ];

    public static IEnumerable<Finding> Apply(AssessmentContext context) => All.SelectMany(rule => rule.Apply(context));
}
