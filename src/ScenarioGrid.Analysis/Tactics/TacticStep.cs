using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>
/// Constraint generation: searches tactics against the recommendation until it survives its own search.
/// </summary>
/// <remarks>
/// Each call adds one piece of evidence, after which the rule chooses again. The current configuration comes first,
/// then the recommended one and the next step towards it, and then the other configurations that reports name.
/// </remarks>
/// <param name="maxRounds">The number of configurations that searches may refute before the rest is undecided.</param>
internal sealed class TacticStep(int maxRounds = TacticStep.DefaultMaxRounds) : IDecisionStep
{
    public const string StepName = "tactics";
    public const int DefaultMaxRounds = 8;

    /// <summary>The number of passing cells of a sweep of circumstances that must survive a challenge.</summary>
    private const int MaxCircumstances = 32;

    /// <inheritdoc/>
    public string Name => StepName;

    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        if (campaign.Limits.Count == 0 || !campaign.Instances.Any(instance => instance.Kind.IsAttack))
        {
            return null;
        }

        var frontier = state.Frontier;
        var challenge = new TacticChallenge(state, runner);
        var current = frontier.Cells.FirstOrDefault(cell => cell.Index == campaign.Current);
        if (frontier.Recommendation is { IsProposal: true, Cell: var proposal })
        {
            // The other configurations are only shown beside the proposal, so they face its tactics without a search.
            var shown = frontier.Recommendation.Options.Select(option => option.Cell).Where(cell => cell.MeetsLimits);
            return challenge.Search(proposal)
                ?? challenge.TryAllTactics([.. shown.Append(current).OfType<EvaluatedCell>()])
                ?? ChallengeExclusions(frontier, challenge, [proposal]);
        }

        if (current is not null && challenge.Search(current) is { } againstCurrent)
        {
            return againstCurrent;
        }

        var recommendation = frontier.Recommendation;
        EvaluatedCell?[] advised = [frontier.FindReported(campaign.Current), recommendation?.NextStep];
        foreach (var cell in advised.OfType<EvaluatedCell>())
        {
            // If nothing passes, one search still shows what attackers can do.
            var deservesSearch = cell.MeetsLimits || state.Evidence.TacticSearches.Count == 0;
            var added = challenge.TryBreakingTactics(cell) ?? (deservesSearch ? Search(state, challenge, cell) : null);
            if (added is not null)
            {
                return added;
            }
        }

        // Without a recommendation there are no options, but the result is the set of cells that pass.
        var others = recommendation?.Options.Select(option => option.Cell)
            ?? frontier.Cells.Where(c => c.MeetsLimits).Reverse().OrderBy(c => c.Margin).Take(MaxCircumstances);
        var options = others.Where(cell => cell.MeetsLimits).ToArray();
        var mayAffordSearch = new TacticBudget(state).AllowsOptionalSearch;
        var againstOptions = options.Select(challenge.TryBreakingTactics).FirstOrDefault(e => e is not null)
            ?? challenge.TryAllTactics([.. options.Append(current).OfType<EvaluatedCell>()])
            ?? challenge.TryLongestTactics(options);
        return againstOptions
            ?? options.Where(_ => mayAffordSearch).Select(challenge.SearchBaseCase).FirstOrDefault(e => e is not null)
            ?? ChallengeExclusions(frontier, challenge, [current, .. advised, .. options]);
    }

    /// <summary>Ensures that no case passes merely because its attack was excluded, whatever the budget.</summary>
    /// <param name="frontier">The evaluated cells.</param>
    /// <param name="challenge">The challenge.</param>
    /// <param name="reported">The cells that get searches, like the presets. Others face the tactics found.</param>
    private static DecisionEvidence? ChallengeExclusions(
        Frontier frontier, TacticChallenge challenge, EvaluatedCell?[] reported)
    {
        var presets = frontier.Cells.Where(cell => cell.Name is not null);
        var searched = reported.OfType<EvaluatedCell>().Concat(presets).Where(cell => cell.MeetsLimits);
        return searched.Select(challenge.SearchExcludedCase).FirstOrDefault(evidence => evidence is not null)
            ?? challenge.TryTacticsInExcludedCases(frontier.Cells.Where(cell => cell.MeetsLimits));
    }

    private DecisionEvidence? Search(DecisionState state, TacticChallenge challenge, EvaluatedCell cell)
    {
        var evidence = state.Evidence;
        var rounds = evidence.TacticSearches
            .Where(search => search.Cell != state.Campaign.Current && search.Best is { Verdict: not Verdict.Pass })
            .DistinctBy(search => search.Cell)
            .Count();
        if (rounds < maxRounds || evidence.TacticSearches.Any(search => search.Cell == cell.Index))
        {
            return challenge.Search(cell);
        }

        var unfinished = new AttackCaseResult(cell.Index, "", null, [], [], Estimate.Exact(0, 0), Verdict.Undecided)
        {
            Origin = AttackCaseOrigin.RoundLimit,
        };
        return evidence with { AttackCases = [.. evidence.AttackCases, unfinished] };
    }
}
