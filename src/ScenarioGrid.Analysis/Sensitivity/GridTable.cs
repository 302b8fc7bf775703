using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Sensitivity;

/// <summary>The verdicts and objectives of every swept cell, in a few bytes a cell.</summary>
/// <remarks>Extra cells such as presets are left out, because they would overweight some levels.</remarks>
internal sealed class GridTable(Campaign campaign, CellGrid grid)
{
    private Dictionary<string, int> _numbers = [];
    private List<GridOutcome> _distinct = [];

    /// <summary>One more than each cell's position in <see cref="_distinct"/>, or 0 without a result.</summary>
    private int[] _outcomes = [];
    private double[][] _objectives = [];

    public CellGrid Grid => grid;

    /// <summary>The distinct outcomes of the cells.</summary>
    public IReadOnlyList<GridOutcome> Outcomes => _distinct;

    /// <summary>The cells that have a result, in order.</summary>
    public int[] Cells => field ??= [.. Enumerable.Range(0, _outcomes.Length).Where(cell => _outcomes[cell] > 0)];

    /// <summary>Returns the size of the table of a campaign.</summary>
    public static long GetBytes(Campaign campaign, CellGrid grid) =>
        grid.SweptCount * (sizeof(int) + sizeof(double) * campaign.Objectives.Count);

    /// <summary>Adds a cell, or replaces its earlier result.</summary>
    public void Add(EvaluatedCell cell)
    {
        if (!cell.IsSwept)
        {
            return;
        }

        if (_outcomes.Length == 0)
        {
            _outcomes = new int[grid.SweptCount];
            _objectives = [.. campaign.Objectives.Select(_ => new double[grid.SweptCount])];
        }

        var outcome = GridOutcome.From(cell);
        if (_numbers.TryAdd(outcome.Key, _distinct.Count + 1))
        {
            _distinct.Add(outcome);
        }

        _outcomes[cell.Index] = _numbers[outcome.Key];
        foreach (var (objective, values) in _objectives.Index())
        {
            values[cell.Index] = cell.Objectives[objective].Value;
        }
    }

    /// <summary>Returns a complete copy with some cells added or replaced. Only that may be read.</summary>
    public GridTable With(IEnumerable<EvaluatedCell> cells)
    {
        var copy = new GridTable(campaign, grid)
        {
            _numbers = new(_numbers),
            _distinct = [.. _distinct],
            _outcomes = [.. _outcomes],
            _objectives = Array.ConvertAll(_objectives, values => values.ToArray()),
        };
        foreach (var cell in cells)
        {
            copy.Add(cell);
        }

        return copy;
    }

    /// <summary>Returns the position of a cell's outcome in <see cref="Outcomes"/>.</summary>
    public int GetOutcome(int cell) => _outcomes[cell] - 1;

    /// <summary>Returns the swept settings of <see cref="Cells"/>.</summary>
    public SettingLevels ListLevels() =>
        new(Cells.Length, grid.SweptAxes.Count, Cells.Select(cell => grid.Settings(cell)));

    /// <summary>Returns the sensitivity of every objective. See <see cref="Analyse"/>.</summary>
    public SensitivityAnalysis?[] AnalyseAll()
    {
        var levels = campaign.Objectives.Count == 0 ? null : ListLevels();
        return [.. campaign.Objectives.Select((_, objective) => Analyse(levels!, objective))];
    }

    /// <summary>Returns the sensitivity of an objective, or null for a chosen subset or an infinite value.</summary>
    public SensitivityAnalysis? Analyse(SettingLevels levels, int objective)
    {
        var values = Array.ConvertAll(Cells, cell => _objectives[objective][cell]);
        if (values.Length == 0 || !values.All(double.IsFinite) || grid.SweptCount < grid.DesignCount)
        {
            return null;
        }

        var effect = SensitivityAnalysis.Compute(levels, values, grid.SweptAxes.Select(axis => axis.Name));
        if (grid.Design != Design.Saltelli)
        {
            return effect;
        }

        var byCell = _objectives[objective].Select((value, cell) => _outcomes[cell] > 0 ? value : double.NaN);
        var indices = SobolIndices.Compute([.. byCell], grid.SweptAxes.Count);
        var axes = effect.Axes.Zip(indices, (axis, sobol) =>
            axis with { Share = sobol.First.Value, TotalShare = sobol.Total.Value, Indices = sobol });
        return indices.Count == 0 ? effect : effect with { Axes = [.. axes] };
    }
}

/// <summary>The verdict of a cell's limits, before the checks behind a pass.</summary>
/// <param name="Verdict">The verdict of all limits together.</param>
/// <param name="Limits">The verdict of each limit in its worst case.</param>
internal sealed record GridOutcome(Verdict Verdict, Verdict[] Limits)
{
    public string Key { get; } = string.Concat(Limits.Append(Verdict).Select(verdict => (char)('0' + (int)verdict)));

    public static GridOutcome From(EvaluatedCell cell)
    {
        Verdict FindWorst(LimitVerdict own, int limit) => cell.StressCases
            .Select(stress => stress.Limits.Length > limit ? stress.Limits[limit].Verdict : Verdict.Undecided)
            .Aggregate(own.Verdict, (worst, other) => worst == Verdict.Pass || other == Verdict.Fail ? other : worst);

        return new GridOutcome(cell.Verdict, [.. cell.Limits.Select(FindWorst)]);
    }
}
