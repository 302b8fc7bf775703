using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>Finds the options beside a recommendation, and the undecided results that could alter it.</summary>
internal sealed class AlternativeFinder(DecisionRule rule, CellRanking ranking, IReadOnlyList<EvaluatedCell> cells)
{
    /// <summary>The maximum number of undecided cells that are followed up (assumed).</summary>
    private const int MaxContenders = 3;

    private readonly List<EvaluatedCell> _passing =
        [.. cells.Where(cell => cell is { MeetsLimits: true, IsTested: true })];

    /// <summary>Returns the recommendation with its options and undecided results.</summary>
    public Recommendation AddTo(Recommendation recommendation)
    {
        var choice = recommendation.Cell;
        var contenders = FindContenders(recommendation);
        var current = recommendation.Current?.Index;
        var options = ListOptions(recommendation, contenders)
            .Where(option => option.Cell is { } cell && cell.Index != choice.Index)
            .Where(option => option.Cell!.Index != current)
            .DistinctBy(option => option.Cell!.Index)
            .Select(option => CreateOption(option.Cell!, option.Kind, choice));
        return recommendation with
        {
            Options = [.. options],
            Undecided = [.. ListUndecided(recommendation, contenders).Distinct()],
        };
    }

    /// <summary>Returns the cases that keep a cell from passing or failing.</summary>
    private static IEnumerable<UndecidedCase> GetUndecidedRequirements(EvaluatedCell cell)
    {
        if (cell.Verdict != Verdict.Undecided)
        {
            return [];
        }

        var cases = cell.StressCases
            .Where(result => result.IsInconclusive)
            .Select(result => new UndecidedCase(cell.Index, result.Name));
        return cell.Limits.Any(limit => limit.Verdict == Verdict.Undecided)
            ? cases.Prepend(new UndecidedCase(cell.Index, null))
            : cases;
    }

    private ConfigurationOption CreateOption(EvaluatedCell cell, OptionKind kind, EvaluatedCell choice) => new(
        cell, kind, rule.Goal.PrimaryObjective is null ? null : rule.Goal.GetGain(cell, choice),
        ObjectiveChange.Compare(choice, cell, rule.Objectives));

    private IEnumerable<(EvaluatedCell? Cell, OptionKind Kind)> ListOptions(
        Recommendation recommendation, List<EvaluatedCell> contenders)
    {
        var choice = recommendation.Cell;
        if (choice.IsConditional)
        {
            var holding = _passing.Where(cell => cell.HoldsAcrossRanges);
            yield return (holding.MinBy(ranking.GetChangeSize), OptionKind.Unconditional);
        }

        if (recommendation.Action != RecommendedAction.Change || !choice.MeetsLimits)
        {
            yield return (ranking.Choose(_passing), OptionKind.BestPassing);
        }

        List<EvaluatedCell> better = [.. _passing.Where(cell => rule.Goal.IsClearlyBetter(cell, choice))];
        yield return (better.Count > 0 ? ranking.ChooseByGoal(better) : null, OptionKind.BetterGoal);
        if (rule.CurrentSettings is not null)
        {
            var worthwhile = recommendation.Current is { MeetsLimits: true } current
                ? _passing.Where(cell => rule.Goal.IsClearlyBetter(cell, current))
                : _passing;
            var closest = worthwhile.OrderBy(ranking.GetChangeSize);
            yield return (closest.ThenBy(rule.Goal.GetCost).FirstOrDefault(), OptionKind.SmallestChange);
        }

        for (var objective = 1; objective < rule.Objectives.Count; objective++)
        {
            yield return (FindBetterOn(objective, choice), OptionKind.BetterOnOtherObjective);
        }

        yield return (contenders.FirstOrDefault(), OptionKind.Undecided);
        foreach (var preset in cells.Where(cell => cell.Name is not null))
        {
            yield return (preset, OptionKind.Preset);
        }
    }

    /// <summary>Returns the rule's choice among the passing cells that are clearly better on one objective.</summary>
    private EvaluatedCell? FindBetterOn(int objective, EvaluatedCell choice)
    {
        var sign = rule.Objectives[objective].Direction == Direction.Minimise ? -1 : 1;
        bool IsBetter(EvaluatedCell cell) =>
            Difference.Compute(cell, choice, rule.Objectives, objective) is { IsMaterial: true } difference
            && sign * difference.Estimate.Value > 0;
        return rule.Objectives[objective].IsReportOnly ? null : ranking.Choose([.. _passing.Where(IsBetter)]);
    }

    /// <summary>Returns the undecided cells that would be recommended if they passed, best first.</summary>
    private List<EvaluatedCell> FindContenders(Recommendation recommendation)
    {
        if (recommendation is { IsProposal: true } or { Current.Verdict: not Verdict.Fail })
        {
            return [];
        }

        var candidates = cells.Where(cell => cell.Verdict != Verdict.Fail).ToList();
        var contenders = new List<EvaluatedCell>();
        while (contenders.Count < MaxContenders && ranking.Choose(candidates) is { MeetsLimits: false } contender)
        {
            contenders.Add(contender);
            candidates.Remove(contender);
        }

        return contenders;
    }

    private static IEnumerable<UndecidedCase> ListUndecided(Recommendation choice, List<EvaluatedCell> contenders)
    {
        var reverted = choice.Changes.Where(change => change.Reason == ChangeReason.Undecided).Select(c => c.Reverted);
        EvaluatedCell?[] deciding =
            choice.IsProposal ? [choice.Cell] : [choice.Current, choice.Cell, .. reverted, .. contenders];
        return deciding.OfType<EvaluatedCell>().SelectMany(GetUndecidedRequirements);
    }
}
