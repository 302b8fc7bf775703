using System.Globalization;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The outcomes of all cells of a large sweep, in four bytes a cell. It saves a second pass over the results.
/// </summary>
/// <param name="campaign">The campaign.</param>
/// <param name="cellCount">The number of cells in its sweep.</param>
public sealed class OutcomeIndex(Campaign campaign, long cellCount)
{
    private readonly Dictionary<(CellVerdict Verdict, string Facts), int> _numbers = [];
    private readonly List<(CellVerdict Verdict, Facts Facts)> _distinct = [];
    private int[] _cells = [];

    /// <summary>Returns the outcome of every cell of a run.</summary>
    public static CellOutcomes List(RunOutcome run)
    {
        var assessment = run.Assessment;
        var distinct = run.Omitted?._distinct ?? [];
        var outcomes = distinct.ConvertAll(
            entry => entry.Facts.ToOutcome(Gate.Restrict(entry.Verdict, assessment.Scope), assessment));
        var cells = new int[run.Grid.Count];
        run.Omitted?._cells.CopyTo(cells, 0);
        var results = run.Results.ToDictionary(result => result.Cell);
        var hasFrontier = assessment.Counts.Omitted == 0;
        foreach (var (row, cell) in run.Frontier.Cells.Index())
        {
            var facts = Facts.From(run.Campaign, cell, results[cell.Index]);
            outcomes.Add(facts.ToOutcome(assessment.GetVerdict(cell), assessment) with
            {
                OnFrontier = hasFrontier ? run.Frontier.IsOnFrontier[row] : null,
                FrontierProbability = hasFrontier ? run.Frontier.MembershipProbability[row] : null,
            });
            cells[cell.Index] = outcomes.Count;
        }

        return new CellOutcomes(outcomes, cells) { AddedCells = run.Evidence.ExtraCells };
    }

    /// <summary>Adds a cell with the verdict that it has before any check after the sweep.</summary>
    internal void Add(EvaluatedCell cell, CellResult result, CellVerdict verdict)
    {
        var facts = Facts.From(campaign, cell, result);
        var key = (verdict, facts.GetKey());
        if (!_numbers.TryGetValue(key, out var number))
        {
            _distinct.Add((verdict, facts));
            number = _distinct.Count;
            _numbers[key] = number;
        }

        _cells = _cells.Length == 0 ? new int[cellCount] : _cells;
        _cells[cell.Index] = number;
    }

    private sealed record Facts(Verdict[] Limits, string[] Unaccepted, string[] Failed, double[]? CombinedCase)
    {
        public static Facts From(Campaign campaign, EvaluatedCell cell, CellResult result)
        {
            string[] ListCases(Func<StressCaseResult, bool> matches) =>
                [.. cell.StressCases.Where(matches).Select(stress => stress.Name)];

            var combined =
                StressCaseSettings.FindCombined(campaign, () => result.GetBaseCriteria(campaign), result.StressCases);
            var limits = Array.ConvertAll(cell.Limits, limit => limit.Verdict);
            return new(limits, ListCases(stress => !stress.IsAccepted), ListCases(stress => stress.Fails), combined);
        }

        public string GetKey()
        {
            var combined = CombinedCase?.Select(value => value.ToString("R", CultureInfo.InvariantCulture));
            return string.Join('\n', [string.Concat(Limits), .. Unaccepted, "", .. Failed, "", .. combined ?? []]);
        }

        public CellOutcome ToOutcome(CellVerdict verdict, RunAssessment assessment) =>
            new(verdict.Status.ToCode(), verdict.Reason.ToCode())
            {
                Limits = Array.ConvertAll(Limits, limit => limit.ToString().ToLowerInvariant()),
                FailsIn = assessment.ProvisionalReason is null ? Unaccepted : Failed,
                CombinedCase = CombinedCase,
            };
    }
}
