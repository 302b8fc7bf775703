using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The derivation of a <see cref="GridSummary"/> from the results of a sweep. It simulates nothing.</summary>
internal sealed class GridExplanation
{
    /// <summary>The share of the variation in the verdict from which a setting matters, with its interactions.
    /// </summary>
    private const double MinTotalShare = 0.05;

    /// <summary>The same without interactions, where they cannot be estimated.</summary>
    private const double MinShare = 0.01;

    /// <summary>The number of values of a setting whose shares are listed.</summary>
    private const int MaxLevels = 128;

    private readonly DecisionState _state;
    private readonly GridTable _table;
    private readonly SettingLevels _levels;
    private readonly Verdict _sought;
    private readonly bool[] _hasSought;

    private GridExplanation(DecisionState state, GridTable table)
    {
        _state = state;
        _table = table;
        _levels = table.ListLevels();
        _sought = state.Campaign.VariesOnlyDecisions ? Verdict.Pass : Verdict.Fail;
        _hasSought = Array.ConvertAll(table.Cells, cell => table.Outcomes[table.GetOutcome(cell)].Verdict == _sought);
    }

    /// <summary>Returns the summary, or null unless a whole design of several settings has limits and results.
    /// </summary>
    /// <param name="state">The shortlist, with the evidence.</param>
    /// <param name="swept">The results of all cells, or null if the shortlist has them.</param>
    /// <param name="assessment">The verdict of the run.</param>
    public static GridSummary? Summarise(DecisionState state, GridTable? swept, RunAssessment assessment)
    {
        var grid = state.Grid;
        var varied = grid.SweptAxes.Count(axis => !axis.HasOneValue);
        if (state.Campaign.Limits.Count == 0 || varied < 2 || grid.SweptCount < grid.DesignCount)
        {
            return null;
        }

        // Until the checks have ended, the evaluated cells withhold the passes of their limits.
        var cells = state.Evidence.IsPending
            ? state.Results.Where(r => r.Error is null).Select(r => Frontier.EvaluateCell(state.Campaign, grid, r))
            : state.Frontier.Cells;
        var table = (swept ?? new GridTable(state.Campaign, grid)).With(cells);
        return table.Cells.Length == 0 ? null : new GridExplanation(state, table).Summarise(assessment);
    }

    private GridSummary Summarise(RunAssessment assessment)
    {
        var counts = _table.Cells.CountBy(_table.GetOutcome).ToList();
        long Count(Func<GridOutcome, bool> matches) =>
            counts.Where(pair => matches(_table.Outcomes[pair.Key])).Sum(pair => (long)pair.Value);
        LimitEffect Describe(int limit) => new(
            Count(cell => cell.Limits[limit] == Verdict.Fail),
            Count(cell => cell.Limits[limit] == Verdict.Fail && cell.Limits.Count(v => v == Verdict.Fail) == 1),
            Count(cell => cell.Limits[limit] == Verdict.Undecided && cell.Verdict != Verdict.Fail));

        var effects = ListEffects();
        var region = FindRegion(assessment);
        bool Restricts(int axis) => region?.Ranges.Any(range => range.Parameter == axis) == true;
        var summary = new GridSummary(
            _state.Grid.SweptCount, Count(cell => cell.Verdict == Verdict.Pass),
            Count(cell => cell.Verdict == Verdict.Undecided), Count(cell => cell.Verdict == Verdict.Fail));
        return summary with
        {
            Region = region,
            Settings = [.. effects.Select((own, axis) => own with { Matters = own.Matters || Restricts(axis) })],
            Limits = [.. Enumerable.Range(0, _state.Campaign.Limits.Count).Select(Describe)],
        };
    }

    private List<SettingEffect> ListEffects()
    {
        var names = _state.Grid.SweptAxes.Select(axis => axis.Name);
        var verdict = SensitivityAnalysis.Compute(_levels, Array.ConvertAll(_hasSought, has => has ? 1.0 : 0), names);
        var primary = DecisionRule.Create(_state.Campaign, _state.Grid).Goal.PrimaryObjective;
        var goal = primary is { } objective ? _table.Analyse(_levels, objective) : null;
        SettingEffect Describe(AxisEffect effect, int axis)
        {
            var step = (effect.Levels.Count + MaxLevels - 1) / MaxLevels;
            var shares = effect.Levels.Where((_, level) => level % step == 0)
                .Select(level => new LevelShare(level.Setting, Math.Round(level.Mean, 9)));
            var matters = verdict.IsExact ? effect.TotalShare >= MinTotalShare : effect.Share >= MinShare;
            return new(
                effect.Share, verdict.IsExact ? effect.TotalShare : null, goal?.Axes[axis].Share, matters, [.. shares]);
        }

        return [.. verdict.Axes.Select(Describe)];
    }

    private GridRegion? FindRegion(RunAssessment assessment)
    {
        // Choices have no order, so those that most often have the verdict become neighbours.
        var indicator = Array.ConvertAll(_hasSought, has => has ? 1.0 : 0);
        foreach (var axis in Enumerable.Range(0, _levels.Values.Length).Where(IsChoice))
        {
            var (counts, sums) = _levels.Total(indicator, axis);
            _levels.Sort(axis, [.. sums.Zip(counts, (sum, count) => sum / count)]);
        }

        var search = new LargestBox(_levels, _hasSought, FindAnchor());
        if (search.Find() is not { } box)
        {
            return null;
        }

        bool IsInside(long cell) => Array.BinarySearch(_table.Cells, (int)cell) is >= 0 and var row
            && search.Contains(box, row);
        var examined = _state.Frontier.Cells
            .Where(cell => cell is { MeetsLimits: true, IsSkipped: false, Checks.Count: > 0 } && IsInside(cell.Index))
            .ToList();
        var size = Enumerable.Range(0, _levels.Count).Count(row => search.Contains(box, row));
        return new GridRegion(
            _sought == Verdict.Fail, size, examined.Count,
            examined.Count(cell => assessment.GetVerdict(cell).Status == RunStatus.Pass),
            [.. box.Select(Describe).OfType<SettingRange>()]);
    }

    /// <summary>Returns the row of the chosen configuration, or null unless it can be part of the region.</summary>
    private int? FindAnchor()
    {
        var chosen = _state.Evidence.IsPending ? null : _state.Frontier.Recommendation?.Cell;
        var row = chosen is null ? -1 : Array.BinarySearch(_table.Cells, (int)chosen.Index);
        return row >= 0 && _hasSought[row] ? row : null;
    }

    private bool IsChoice(int axis) => _state.Grid.Axes[axis].Unit is null;

    private SettingRange? Describe(LevelRange range, int axis)
    {
        var values = _levels.Values[axis];
        double? from = range.First > 0 ? values[range.First] : null;
        double? to = range.Last < values.Length - 1 ? values[range.Last] : null;
        return (from ?? to) switch
        {
            null => null,
            _ when IsChoice(axis) => new(axis, null, null, [.. values[range.First..(range.Last + 1)].Order()]),
            _ when range.First == range.Last => new(axis, values[range.First], values[range.First], null),
            _ => new(axis, from, to, null),
        };
    }
}
