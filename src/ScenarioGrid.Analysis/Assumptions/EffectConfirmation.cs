using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>A measured effect with the figures by which effects are ranked.</summary>
/// <param name="Trial">The trial.</param>
/// <param name="Effect">The effect as it is reported.</param>
/// <param name="Size">The size of the effect (see <see cref="EffectScale"/>).</param>
/// <param name="Approach">The share of the distance to a limit that it covers.</param>
internal sealed record MeasuredEffect(Trial Trial, AssumptionEffect Effect, double Size, double Approach);

/// <summary>The measurement of the leading candidates one at a time, on the run's own paths.</summary>
/// <remarks>
/// The candidates first get an equal share of the paths. Those that come close to changing the verdict without settling
/// it are then simulated on all of the run's paths, as far as the budget allows.
/// </remarks>
internal sealed class EffectConfirmation(ScreenedCase screened, EffectScale scale, PathBudget budget)
{
    private const int MaxCandidates = 8;

    /// <summary>The fewest paths on which a breach of a 99 % quantile is usually significant.</summary>
    private const int PreferredPaths = 32;

    /// <summary>The share of the distance to a limit from which a trial may change the verdict.</summary>
    private const double CloseApproach = 0.5;

    /// <summary>Measures the candidates and returns those that have an effect.</summary>
    /// <param name="candidates">The candidates of the search.</param>
    /// <param name="paths">The number of paths that may be simulated.</param>
    /// <param name="maxExcess">
    /// The most paths by which one simulation may exceed the budget in order to settle whether a pass is overturned.
    /// </param>
    public List<MeasuredEffect> Run(IReadOnlyList<Candidate> candidates, long paths, long maxExcess)
    {
        var end = budget.Spent + paths;
        var count = (int)Math.Clamp(paths / PreferredPaths - 1, AssumptionScreening.MaxEffects, MaxCandidates);
        Trial[] leaders =
        [
            .. candidates.OrderByDescending(candidate => EffectScale.GetPriority(candidate.Size, candidate.Approach))
                .Select(candidate => candidate.Trial)
                .DistinctBy(trial => trial.Assumption)
                .Take(count),
        ];
        var effects = Measure(leaders, GetPathsEach(leaders.Length, paths));
        var mayExceed = screened.Cell.Passes && !effects.Exists(measured => measured.Effect.OverturnsVerdict);
        var affordable = Math.Max(
            (end - budget.Spent) / screened.Paths, mayExceed && screened.Paths <= maxExcess ? 1 : 0);
        var unsettled = effects.Where(IsUnsettled).OrderByDescending(measured => measured.Approach);
        var settled = MeasureInFull([.. unsettled.Take((int)affordable).Select(measured => measured.Trial)]);
        return
        [
            .. settled.Concat(effects).DistinctBy(measured => measured.Trial)
                .Where(measured => measured.Size >= EffectScale.Negligible || measured.Effect.OverturnsVerdict),
        ];
    }

    /// <summary>Measures trials on all of the run's paths. A trial whose simulation fails is left out.</summary>
    public List<MeasuredEffect> MeasureInFull(Trial[] trials) => Measure(trials, screened.Paths);

    private static double[] GetValues(Estimate[] criteria) => [.. criteria.Select(estimate => estimate.Value)];

    private int GetPathsEach(int trials, long paths)
    {
        if ((long)trials * screened.Paths <= paths)
        {
            return screened.Paths;
        }

        // One more case measures the defaults on the same paths. Half of a generous budget is kept for settling.
        var share = paths / (trials + 1);
        var each = Math.Max(Math.Min(share, 2 * PreferredPaths), share / 2) / GroupSearch.Paths * GroupSearch.Paths;
        return (int)Math.Min(screened.Paths, Math.Max(GroupSearch.Paths, each));
    }

    private bool IsUnsettled(MeasuredEffect measured) =>
        measured.Effect is { VerdictAfter: null or Verdict.Undecided } && measured.Effect.Paths < screened.Paths
        && (measured.Approach >= CloseApproach || screened.Campaign.RareEvent is not null);

    private List<MeasuredEffect> Measure(Trial[] trials, int paths)
    {
        var campaign = screened.Campaign;
        var needsBaseline = trials.Length > 0 && paths < screened.Paths;
        var requests = trials.Select(trial => screened.CreateRequest([trial], paths));
        requests = needsBaseline ? requests.Append(screened.CreateRequest([], paths)) : requests;
        var results = budget.Run(requests.Select(request => request with { MeasuresOnlyCriteria = true }));
        if (needsBaseline && results[^1].Error is not null)
        {
            return [];
        }

        var before = needsBaseline ? ScreenedCase.ReadCriteria(campaign, results[^1]) : screened.Criteria;
        return
        [
            .. trials.Zip(results)
                .Where(pair => pair.Second.Error is null)
                .Select(pair => Describe(pair.First, before, ScreenedCase.ReadCriteria(campaign, pair.Second), paths)),
        ];
    }

    private MeasuredEffect Describe(Trial trial, Estimate[] before, Estimate[] after, int paths)
    {
        var verdictBefore = screened.GetVerdict(screened.Criteria);
        var verdict = Judge(before, after, paths);
        double[] sizes = [.. before.Select((estimate, i) => scale.GetSize(i, estimate.Value, after[i].Value))];
        var notPassing = verdict == Verdict.Pass ? before : after;
        var criterion = verdict is null || verdict == verdictBefore
            ? FindMovedCriterion(sizes)
            : FindDecidingLimit(notPassing);
        var inputs = trial.Assumption.Inputs;
        var first = inputs[0];
        var effect = new AssumptionEffect(
            first.Owner, first.Parameter.Name, first.Value, trial.Value, screened.Cell.Index, criterion,
            before[criterion], after[criterion], verdict, Overturns(verdictBefore, verdict))
        {
            OtherOwners = [.. inputs.Skip(1).Select(input => input.Owner)],
            VerdictBefore = verdictBefore,
            StressCase = screened.StressCase,
            Paths = paths,
        };
        return new MeasuredEffect(trial, effect, sizes.Max(), scale.GetApproach(GetValues(before), GetValues(after)));
    }

    /// <summary>Returns the verdict with the trial, or null if it is undecided merely for lack of paths.</summary>
    private Verdict? Judge(Estimate[] before, Estimate[] after, int paths)
    {
        var verdict = screened.GetVerdict(after);
        var crossesLimit = screened.GetMargin(before) >= 0 && screened.GetMargin(after) < 0;
        var isInformative = verdict != Verdict.Undecided || paths == screened.Paths || crossesLimit
            || screened.GetVerdict(before) == Verdict.Pass;
        return screened.Campaign.Limits.Count > 0 && isInformative ? verdict : null;
    }

    /// <summary>
    /// Returns true if the verdict of the cell is reversed. One failed case suffices to overturn a pass. One passed
    /// case overturns a failure only if there is no other case or tactic that the cell would have to pass.
    /// </summary>
    private bool Overturns(Verdict before, Verdict? after)
    {
        var campaign = screened.Campaign;
        var isOnlyCase = campaign.StressCases.All.Count == 0
            && !campaign.Instances.Any(instance => instance.Kind.IsAttack);
        return screened.Cell.Passes
            ? after == Verdict.Fail
            : isOnlyCase && before == Verdict.Fail && after == Verdict.Pass;
    }

    /// <summary>Returns the first criterion if it moved, so that effects are comparable, or else the one that moved
    /// most.</summary>
    private static int FindMovedCriterion(double[] sizes) =>
        sizes[0] >= EffectScale.Negligible ? 0 : Array.IndexOf(sizes, sizes.Max());

    private int FindDecidingLimit(Estimate[] criteria) => screened.Campaign.Objectives.Count
        + StressCaseVerdict.Evaluate(screened.Campaign, criteria).Index()
            .OrderByDescending(limit => limit.Item.Verdict == Verdict.Fail)
            .ThenBy(limit => limit.Item.Verdict == Verdict.Pass)
            .ThenBy(limit => limit.Item.Margin)
            .First().Index;
}
