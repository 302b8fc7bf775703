using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis;

/// <summary>The results of a campaign that has run in this process or on a cluster, and their analysis.</summary>
public sealed class CampaignResult
{
    private readonly Dictionary<long, CellResult> _resultByCell;
    private readonly Campaign? _campaign;
    private readonly DecisionEvidence? _evidence;

    /// <summary>Analyses a completed campaign.</summary>
    /// <param name="decision">The decision, to which every result has been added.</param>
    /// <param name="evidence">The evidence for it.</param>
    /// <param name="resultHash">The hash of the sweep's results.</param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    /// <param name="swept">The results of all cells, or null to keep only the shortlist.</param>
    public CampaignResult(
        SweepDecision decision, DecisionEvidence evidence, string resultHash, long disputedCells = 0,
        IEnumerable<CellResult>? swept = null)
    {
        var state = decision.GetState(evidence);
        _campaign = state.Campaign;
        Grid = state.Grid;
        Results = [.. state.Results.UnionBy(swept ?? [], result => result.Cell).OrderBy(result => result.Cell)];
        _resultByCell = Results.ToDictionary(result => result.Cell);
        _evidence = evidence;
        Frontier = decision.ComputeFrontier(state);
        Assessment = decision.Assess(evidence, isFinished: true, disputedCells);
        ResultHash = resultHash;
    }

    /// <summary>Restores the result of a campaign of another version from its record. Nothing is judged again.
    /// </summary>
    /// <param name="columns">The meaning of the values in the results.</param>
    /// <param name="results">The results, in cell order.</param>
    /// <param name="assessment">The stored verdict of the run.</param>
    /// <param name="reasons">The stored verdicts of its cells. Any other cell counts as not checked.</param>
    /// <param name="choice">The stored recommendation, or null.</param>
    /// <param name="resultHash">The hash of the sweep's results.</param>
    public CampaignResult(
        RunColumns columns, IReadOnlyList<CellResult> results, RunAssessment assessment,
        IReadOnlyDictionary<long, StatusReason> reasons, (long Cell, DecisionReason Reason)? choice, string resultHash)
    {
        EvaluatedCell Restore(CellResult result) => new(
            result.Cell, Grid.Settings(result.Cell), columns.GetBaseCriteria(result)[..columns.Objectives.Count], [])
        {
            Name = columns.GetCellName(result.Cell),
        };

        Columns = columns;
        Grid = columns.Grid;
        Results = results;
        ResultHash = resultHash;
        _resultByCell = results.ToDictionary(result => result.Cell);
        var cells = results.Where(result => result.Error is null).Select(Restore).ToList();
        var chosen = cells.Find(cell => cell.Index == choice?.Cell);
        var recommendation = chosen is null ? null : new Recommendation(chosen, choice!.Value.Reason);
        Frontier = new([], cells, [], [], recommendation, [], [.. results.Where(result => result.Error is not null)]);
        var stored = cells.Select(
            cell => (cell.Index, Reason: reasons.GetValueOrDefault(cell.Index, StatusReason.NotChecked)));
        Assessment = assessment with
        {
            Verdicts = stored.ToDictionary(cell => cell.Index, cell => new CellVerdict(cell.Reason, cell.Reason)),
        };
    }

    /// <summary>The simulations after the sweep, such as attackers' best tactics and the effects of defaults.</summary>
    /// <exception cref="InvalidOperationException">Another version has computed the campaign.</exception>
    public DecisionEvidence Evidence => _evidence ?? throw CreateVersionError();

    /// <summary>The campaign that was run, including any cells that the decision added.</summary>
    /// <exception cref="InvalidOperationException">Another version has computed the campaign.</exception>
    public Campaign Campaign => _campaign ?? throw CreateVersionError();

    /// <summary>The names and units of the values in the results.</summary>
    public RunColumns Columns
    {
        get => field ??= RunColumns.From(Campaign);
        private init;
    }

    /// <summary>The configurations of the campaign, by cell number.</summary>
    public CellGrid Grid { get; }

    /// <summary>The results in cell order. Of a large sweep on a cluster, they are those of its shortlist.</summary>
    public IReadOnlyList<CellResult> Results { get; }

    /// <summary>The Pareto frontier, the recommended configuration and the sensitivities.</summary>
    /// <remarks>For a large sweep, it has only the cells on the shortlist, and no Pareto frontier.</remarks>
    public Frontier Frontier { get; }

    /// <summary>The verdict of the run and the reasons for it.</summary>
    public RunAssessment Assessment { get; }

    /// <summary>The SHA-256 hash of the sweep's results. <c>scenariogrid run</c> reports the same hash.</summary>
    public string ResultHash { get; }

    /// <summary>Returns a statistic of a measure in the base case, in base units such as USD and seconds.</summary>
    /// <param name="cell">The cell number.</param>
    /// <param name="name">The measure and the statistic, as in a campaign file: <c>vaults.badDebt.es99</c>.</param>
    /// <exception cref="ArgumentException">The campaign has no such cell, measure or statistic.</exception>
    /// <exception cref="InvalidOperationException">The cell has an error, or is not among the results.</exception>
    public Estimate GetEstimate(long cell, string name)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(cell);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(cell, Grid.Count);
        var index = Find(name);
        var result = _resultByCell.GetValueOrDefault(cell) ?? throw new InvalidOperationException(
            $"Cell {cell} is not on the shortlist. Read all results of the campaign from its cluster.");
        return result.Error is null
            ? result.Estimates[index]
            : throw new InvalidOperationException($"Cell {cell} could not be computed: {result.Error}");
    }

    /// <summary>Returns the value of every varied parameter in a cell, by name and in base units.</summary>
    /// <param name="cell">The cell number.</param>
    public IReadOnlyDictionary<string, double> GetSettings(long cell) =>
        Grid.Axes.Zip(Grid.Settings(cell)).ToDictionary(pair => pair.First.Name, pair => pair.Second);

    private static InvalidOperationException CreateVersionError() =>
        new("Another version has computed this campaign, so only its stored verdict and figures are available.");

    private int Find(string name)
    {
        // Both parts can contain dots, as in "router.cost.deep.p99.9", so the name cannot simply be split.
        foreach (var statistic in Columns.Statistics.Where(
            known => name.EndsWith($".{known}", StringComparison.Ordinal)))
        {
            if (Columns.IndexOfEstimate(name[..^(statistic.Length + 1)], statistic) is >= 0 and var index)
            {
                return index;
            }
        }

        var all = Columns.Measures.SelectMany(m => Columns.Statistics.Select(s => $"{m.Name}.{s}"));
        throw new ArgumentException(
            $"The campaign computes {string.Join(", ", Columns.Statistics)} of each measure, and has no "
            + $"'{name}'{Suggestion.Text(name, all)}", nameof(name));
    }
}
