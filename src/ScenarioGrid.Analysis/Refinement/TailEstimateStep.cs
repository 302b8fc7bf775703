using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>Stratified sampling of the expected shortfalls that are objectives and rest on too few paths.</summary>
/// <remarks>
/// The markets alone are simulated on many paths, and the most extreme of those are then simulated in full (see
/// <see cref="TailStratum"/>). All configurations share one stratum, so they remain paired. A figure with a limit is
/// never revised, because a score cannot show that the paths outside its stratum are safe.
/// </remarks>
internal sealed class TailEstimateStep : IDecisionStep
{
    /// <summary>The number of screened paths for each ordinary one.</summary>
    private const int ScreeningMultiple = 10;

    /// <summary>The number of screened paths for each selected one.</summary>
    private const int ScreenedPerSelected = 30;

    private const int MaxScreenedPaths = 15_360;

    /// <summary>The number of configurations that are revised at first, apart from reported ones (assumed).</summary>
    private const int FirstCells = 12;

    /// <summary>The number of a configuration's largest losses by which the scores are compared.</summary>
    private const int ComparedLosses = 4;

    /// <summary>The mean percentile that those losses must have by a score for it to be used (assumed).</summary>
    private const double MinMeanPercentile = 0.85;

    /// <summary>The values of the objectives on the selected paths of each cell.</summary>
    private readonly Dictionary<long, CellResult> _selected = [];

    /// <summary>The results that are done, by their number of paths. More paths replace the revision.</summary>
    private readonly HashSet<(long Cell, int Paths)> _done = [];

    private int[]? _objectives;
    private TailStratum? _stratum;

    /// <inheritdoc/>
    public string Name => "tail estimates";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var screenedPaths = Math.Min(ScreeningMultiple * campaign.Paths, MaxScreenedPaths);
        _objectives ??= FindObjectives(state);

        // The limits of a case without an excluded attack come from a second simulation, which returns no values.
        if (_objectives.Length == 0 || state.Evidence.ExcludedAttacks.Count > 0)
        {
            return null;
        }

        bool IsDue(CellResult result) =>
            2 * result.Paths <= screenedPaths && !_done.Contains((result.Cell, result.Paths));

        var results = SelectCells(state, IsDue).Select(state.GetResult).Where(IsDue).ToList();
        _done.UnionWith(results.Select(result => (result.Cell, result.Paths)));
        var ordinary = ReadOrdinaryPaths(state, results, runner);
        if (ordinary.Count > 0 && _stratum is null)
        {
            _stratum = ChooseStratum(state, screenedPaths, ordinary, runner);
            _objectives = _stratum is null ? [] : _objectives;
        }

        if (ordinary.Count == 0 || _stratum is null)
        {
            return null;
        }

        SimulateStratum(state, [.. ordinary.Select(paths => paths.Result.Cell).Except(_selected.Keys)], runner);
        var evidence = state.Evidence.WithResults([.. ordinary.Select(paths => Revise(campaign, paths))]);
        return evidence with { TailSampling = new(screenedPaths, _stratum.Paths.Length, [.. _selected.Keys.Order()]) };
    }

    /// <summary>Returns the indices of the objectives that need the method, if it applies.</summary>
    private static int[] FindObjectives(DecisionState state)
    {
        var campaign = state.Campaign;
        if (campaign.Paths < SequentialTest.BlockPaths || !MarketScreening.AppliesTo(campaign))
        {
            return [];
        }

        var cells = state.Frontier.Cells.Where(cell => !cell.IsStopped).ToList();
        bool IsNeeded(ObjectiveSpec objective, int index) =>
            objective.Estimator is { LimitTest: LimitTest.UnobservedLoss, TailShare: < 1 }
            && !campaign.Limits.Any(l => l.Measure == objective.Measure && l.Statistic == objective.Statistic)
            && cells.Exists(cell => cell.Objectives[index] is { HasInterval: false, StandardError: > 0 });
        return [.. campaign.Objectives.Index().Where(o => IsNeeded(o.Item, o.Index)).Select(o => o.Index)];
    }

    /// <summary>Returns the reported configurations, and the most promising others while there is room.</summary>
    /// <remarks>
    /// A revision often raises the leader's estimate, so an unrevised configuration takes the lead. The batch then
    /// doubles each time, because revising one configuration at a time would keep a cluster idle.
    /// </remarks>
    private IEnumerable<long> SelectCells(DecisionState state, Func<CellResult, bool> isDue)
    {
        var reported = state.Frontier.FindAssessed(state.Campaign).Where(cell => !cell.IsStopped).ToList();
        var hasNewLeader = reported.Exists(
            cell => !_selected.ContainsKey(cell.Index) && isDue(state.GetResult(cell.Index)));
        var firstRoom = FirstCells - _selected.Count;
        var laterRoom = hasNewLeader ? _selected.Count - FirstCells : 0;

        var goal = new Goal(state.Frontier.Objectives);
        var complete = state.Frontier.Cells.Where(cell => !cell.IsStopped);
        var promising = complete.Where(cell => !_selected.ContainsKey(cell.Index))
            .OrderBy(Frontier.Rank).ThenBy(CellRanking.GetFragility).ThenBy(goal.GetCost)
            .Take(Math.Max(firstRoom, laterRoom));
        var earlier = complete.Where(cell => _selected.ContainsKey(cell.Index));
        return reported.Concat(earlier).Concat(promising).Select(cell => cell.Index).Distinct();
    }

    private List<OrdinaryPaths> ReadOrdinaryPaths(DecisionState state, List<CellResult> results, ICaseRunner runner)
    {
        var requests = results.ConvertAll(result => new CaseRequest(state.Grid.Settings(result.Cell), result.Paths)
        {
            ValuesFrom = 0,
            MeasuresOnlyCriteria = true,
        });
        var paths = new List<OrdinaryPaths>();
        foreach (var (index, read) in runner.Run(requests).Index().Where(entry => entry.Item.Error is null))
        {
            var columns = requests[index].GetValueColumns(state.Campaign);
            var values = GetMeasures(state.Campaign).Select(m => read.PathValues[Array.IndexOf(columns, m)]);
            paths.Add(new OrdinaryPaths(results[index], [.. values]));
        }

        return paths;
    }

    private int[] GetMeasures(Campaign campaign) => [.. _objectives!.Select(o => campaign.Objectives[o].Measure)];

    /// <summary>Selects paths by the score that best finds the largest ordinary losses, or returns null.</summary>
    private static TailStratum? ChooseStratum(
        DecisionState state, int screenedPaths, List<OrdinaryPaths> ordinary, ICaseRunner runner)
    {
        int[] losses = [.. ordinary.SelectMany(paths => paths.Values).SelectMany(FindLargestLosses)];
        if (losses.Length == 0)
        {
            return null;
        }

        var screening = new CaseRequest(state.Grid.Settings(ordinary[0].Result.Cell), screenedPaths)
        {
            Block = new BlockRequest([]) { ScreensMarkets = true },
        };
        double GetMeanPercentile(double[] scores) =>
            losses.Sum(path => scores.Count(score => score < scores[path])) / (double)losses.Length / scores.Length;
        var best = runner.Run([screening])[0].PathValues.MaxBy(GetMeanPercentile);
        var size = screenedPaths / ScreenedPerSelected / Vec.MaxWidth * Vec.MaxWidth;
        return best is not null && GetMeanPercentile(best) >= MinMeanPercentile ? new TailStratum(best, size) : null;
    }

    private static IEnumerable<int> FindLargestLosses(double[] values)
    {
        var median = values.Order().ElementAt(values.Length / 2);
        var above = Enumerable.Range(0, values.Length).Where(path => values[path] > median);
        return above.OrderByDescending(path => values[path]).Take(ComparedLosses);
    }

    private void SimulateStratum(DecisionState state, long[] cells, ICaseRunner runner)
    {
        var block = new BlockRequest(GetMeasures(state.Campaign)) { PathNumbers = _stratum!.Paths };
        var requests = cells.Select(cell =>
            new CaseRequest(state.Grid.Settings(cell), _stratum.Paths.Length) { Block = block });
        foreach (var (cell, result) in cells.Zip(runner.Run([.. requests])))
        {
            _selected[cell] = result;
        }
    }

    /// <summary>Replaces the estimates of the objectives. As in the sweep, a fault becomes the result.</summary>
    private CellResult Revise(Campaign campaign, OrdinaryPaths ordinary)
    {
        var result = ordinary.Result;
        var selected = _selected[result.Cell];
        if (selected.Error is not null)
        {
            return selected with { Cell = result.Cell };
        }

        Estimate[] estimates = [.. result.Estimates];
        float[][] residuals = [.. result.Residuals];
        foreach (var (column, objective) in _objectives!.Index())
        {
            if (!ordinary.Values[column].Concat(selected.PathValues[column]).All(double.IsFinite))
            {
                continue;
            }

            var (measure, statistic) = campaign.CriterionStatistics()[objective];
            var tailShare = StatisticCatalog.Get(campaign.Statistics[statistic]).TailShare;
            var stratified =
                _stratum!.EstimateShortfall(tailShare, ordinary.Values[column], selected.PathValues[column]);
            var position = measure * campaign.Statistics.Count + statistic;
            estimates[position] = KeepExposureBound(campaign, measure, stratified.Estimate, estimates[position]);
            residuals[objective] = stratified.Residuals;
        }

        return result with { Estimates = estimates, Residuals = residuals };
    }

    /// <summary>Keeps the allowance for an unobserved total loss, which only the ordinary paths can narrow.</summary>
    private static Estimate KeepExposureBound(Campaign campaign, int measure, Estimate stratified, Estimate ordinary)
    {
        if (!stratified.HasInterval)
        {
            return stratified;
        }

        var isExposed = CaseExposure.IsExposed(campaign, measure, sign: 1);
        var high = isExposed ? Math.Max(stratified.High, ordinary.High) : stratified.High;
        return stratified with { High = Math.Min(high, campaign.GetBounds(measure).Highest) };
    }

    /// <param name="Result">The result of a cell.</param>
    /// <param name="Values">The values of each revised objective on the paths of its base case.</param>
    private sealed record OrdinaryPaths(CellResult Result, double[][] Values);
}
