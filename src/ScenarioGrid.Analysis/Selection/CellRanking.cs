using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The order of preference among the evaluated cells of a campaign.</summary>
/// <param name="rule">The rule, which supplies the goal, the axes and the current settings.</param>
/// <param name="cells">All evaluated cells.</param>
internal sealed class CellRanking(DecisionRule rule, IReadOnlyList<EvaluatedCell> cells)
{
    private readonly double[] _ranges = [.. rule.Axes.Select(GetRange)];

    /// <summary>The index of adjacent cells.</summary>
    public Neighbourhood Neighbourhood => field ??= new Neighbourhood(cells, rule.Axes.Count);

    /// <summary>Returns the number of stress cases that clearly break a cell or end in an error.</summary>
    public static int GetFragility(EvaluatedCell cell) =>
        cell.StressCases.Count(result => result.Fails || result.Attack?.Error is not null);

    /// <summary>Returns the candidates that the fewest stress cases break.</summary>
    public static List<EvaluatedCell> GetMostRobust(IReadOnlyList<EvaluatedCell> candidates)
    {
        // A cell that passes only because an attack cannot work in it must not displace one that withstood the attack.
        var tested = candidates.Any(cell => cell.IsTested) ? [.. candidates.Where(cell => cell.IsTested)] : candidates;
        var lowest = tested.Select(GetFragility).DefaultIfEmpty().Min();
        return [.. tested.Where(cell => GetFragility(cell) == lowest)];
    }

    /// <summary>Returns true if two cells or settings differ by no more than rounding error.</summary>
    public static bool AreSame(double[] first, double[] second) =>
        first.Zip(second).All(pair => Axis.IsSame(pair.First, pair.Second));

    /// <summary>Chooses among candidates by robustness, then by the goal, and reverts needless changes.</summary>
    /// <returns>The choice, or null if there is no candidate.</returns>
    public EvaluatedCell? Choose(IReadOnlyList<EvaluatedCell> candidates)
    {
        var robust = GetMostRobust(candidates);
        return robust.Count == 0 ? null : RevertNeedlessChanges(ChooseByGoal(robust), robust);
    }

    /// <summary>Chooses the least disruptive of the candidates that are as good as the best one within noise.</summary>
    public EvaluatedCell ChooseByGoal(IReadOnlyList<EvaluatedCell> candidates)
    {
        var getCost = rule.Goal.GetSupportedCost(candidates);
        var best = candidates.OrderBy(getCost).ThenBy(rule.Goal.GetCost).First();
        int[] orderedAxes = [.. Enumerable.Range(0, rule.Axes.Count).Where(axis => rule.Axes[axis].Unit is not null)];
        var equallyGood = candidates.Where(cell => !rule.Goal.IsClearlyBetter(best, cell)).ToList();
        var leastDisruptive = equallyGood
            .OrderBy(GetChangeSize)
            .ThenByDescending(cell => Neighbourhood.CountPassingNeighbours(cell, orderedAxes))
            .ThenBy(cell => cell.StressCases.Count(result => result.IsInconclusive));
        return leastDisruptive
            .ThenBy(rule.Goal.GetSupportedCost(equallyGood))
            .ThenByDescending(cell => cell.Margin)
            .ThenBy(rule.Goal.GetCost)
            .ThenBy(cell => cell.Index)
            .First();
    }

    /// <summary>
    /// Returns the cell that is closest to passing. Undecided cells precede failing ones, and those that fail only a
    /// stress case precede those that fail the base case. The violations in the base case are compared next, then the
    /// stress cases, then the point estimates and finally the goal.
    /// </summary>
    public EvaluatedCell FindClosestToPassing() =>
        ChooseByGoal([.. cells.GroupBy(Shortfall.From).MinBy(group => group.Key)!]);

    /// <summary>Returns the indices of the axes on which a cell differs from the current configuration.</summary>
    public IEnumerable<int> GetChangedAxes(EvaluatedCell cell) => rule.CurrentSettings is { } current
        ? Enumerable.Range(0, current.Length).Where(axis => !Axis.IsSame(cell.Settings[axis], current[axis]))
        : [];

    /// <summary>Returns the number of changed settings, and the sum of the changes as shares of their ranges.</summary>
    public (int Count, double Distance) GetChangeSize(EvaluatedCell cell)
    {
        double GetDistance(int axis) => rule.Axes[axis].Unit is null
            ? 1
            : double.MinNumber(1, Math.Abs(cell.Settings[axis] - rule.CurrentSettings![axis]) / _ranges[axis]);
        int[] changed = [.. GetChangedAxes(cell)];

        // Rounding makes equal distances in opposite directions compare as equal.
        return (changed.Length, Math.Round(changed.Aggregate(0.0, (sum, axis) => sum + GetDistance(axis)), 9));
    }

    /// <summary>Returns the settings of a cell with one of them put back to its current value.</summary>
    public double[] Revert(EvaluatedCell cell, int axis) =>
        [.. cell.Settings.Select((value, index) => index == axis ? rule.CurrentSettings![axis] : value)];

    /// <summary>Returns the cell with the given settings, or null if it has not been evaluated.</summary>
    public EvaluatedCell? Find(double[] settings) => cells.FirstOrDefault(cell => AreSame(cell.Settings, settings));

    private EvaluatedCell RevertNeedlessChanges(EvaluatedCell choice, List<EvaluatedCell> robust)
    {
        var reverted = GetChangedAxes(choice)
            .Select(axis => Revert(choice, axis))
            .Select(settings => robust.Find(cell => AreSame(cell.Settings, settings)))
            .OfType<EvaluatedCell>()
            .Where(cell => !rule.Goal.IsClearlyBetter(choice, cell))
            .MinBy(rule.Goal.GetCost);
        return reverted is null ? choice : RevertNeedlessChanges(reverted, robust);
    }

    /// <summary>Returns the distance between the lowest and the highest finite value of an axis.</summary>
    private static double GetRange(Axis axis)
    {
        double[] values = [.. axis.ListedLevels ?? [axis.From, axis.To], .. axis.ExtraLabels.Keys];
        var finite = values.Where(double.IsFinite).DefaultIfEmpty().ToList();
        return finite.Max() - finite.Min();
    }
}
