using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>
/// Derives the status of a run from its results. Only the check of the time step
/// (<see cref="RunAssessment.Given"/>) and the assumed inputs can change that status afterwards.
/// </summary>
/// <remarks>
/// Results are added one at a time and in any order, each cell once. Memory use is constant, so this class also serves
/// runs with millions of cells. It is not thread-safe.
/// </remarks>
/// <param name="cellCount">The number of cells of the campaign.</param>
/// <param name="currentCell">The cell of the current configuration; null if the campaign names none.</param>
/// <param name="evaluate">Compares a result with the limits; null if the campaign sets no limits.</param>
public sealed class RunAssessor(long cellCount, long? currentCell, Func<CellResult, EvaluatedCell>? evaluate)
{
    private long _done;
    private long _errors;
    private long _passing;
    private long _passingAndTested;
    private long _undecided;
    private EvaluatedCell? _current;
    private EvaluatedCell? _judged;
    private EvaluatedCell? _firstPassingUntested;

    /// <summary>True if the campaign sets at least one limit.</summary>
    public bool HasLimits => evaluate is not null;

    /// <summary>The cell of the proposal, which the status describes in place of the current one, or null.</summary>
    private long? ProposalCell { get; init; }

    /// <summary>Creates the assessor for a campaign.</summary>
    public static RunAssessor Create(Campaign campaign, CellGrid grid) => new(
        grid.Count,
        campaign.Current,
        campaign.Limits.Count == 0 ? null : result => Frontier.EvaluateCell(campaign, grid, result))
    {
        ProposalCell = campaign.JudgedProposal,
    };

    /// <summary>Assesses a run whose cells are all in memory, and applies every <see cref="IFindingRule"/>.</summary>
    /// <param name="state">The results with the evidence for the decision.</param>
    /// <param name="isFinished">
    /// True if the run has completed, including a cluster's recomputation of some cells as a check.
    /// </param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    /// <param name="omitted">The counts of the cells that the state lacks, or null if it has all of them.</param>
    internal static RunAssessment Assess(
        DecisionState state, bool isFinished, long disputedCells, RunAssessor? omitted = null)
    {
        var context = new AssessmentContext(state);
        var assessor = Create(context.Campaign, context.Grid);
        if (omitted is not null)
        {
            // Omitted cells faced no check after the sweep. They cannot supply a pass that the others have lost.
            var isRefuted = !context.Frontier.Cells.Any(cell => cell is { Passes: true, NeededHorizon: null });
            assessor.CopyCounts(omitted, passesAreUndecided: isRefuted);
        }

        foreach (var cell in context.Frontier.Cells)
        {
            assessor.Add(cell);
        }

        foreach (var failed in context.Frontier.Failed)
        {
            assessor.Add(failed);
        }

        var assessment = assessor.Assess(isFinished, disputedCells).Given(context.Campaign, context.Evidence.TimeStep);
        assessment = ConditionAssessment.Apply(ProposalAssessment.Apply(assessment, context), context);
        if (assessment.Status == RunStatus.Undecided
            && context.DecidingCells.FirstOrDefault(cell => cell.Verdict == Verdict.Undecided) is { } open)
        {
            var paths = PathForecast.Compute(context.Campaign, open, context.Results[open.Index]);
            assessment = assessment with { PathsNeeded = paths };
        }

        var horizons = context.AssessedCells.Where(cell => cell.NeededHorizon is not null).Select(cell =>
            Error(FindingCode.HorizonTooShort).With("horizon", cell.NeededHorizon) with { Cell = cell.Index });
        Finding[] findings = [.. assessment.Findings, .. horizons, .. FindingRules.Apply(context)];
        return assessment with { Findings = [.. findings.Select(f => ProposalAssessment.SetSeverity(f, context))] };
    }

    /// <summary>Adds the result of one cell.</summary>
    public void Add(CellResult result)
    {
        if (result.Error is not null)
        {
            _done++;
            _errors++;
        }
        else if (evaluate is null)
        {
            _done++;
            _passing++;
        }
        else
        {
            Add(evaluate(result));
        }
    }

    /// <summary>Adds one cell that has already been compared with the limits.</summary>
    public void Add(EvaluatedCell cell)
    {
        _done++;
        if (cell.Index == currentCell && HasLimits)
        {
            _current = cell;
        }

        if (cell.Index == (ProposalCell ?? currentCell))
        {
            _judged = cell;
        }

        if (cell.Verdict == Verdict.Undecided)
        {
            _undecided++;
        }

        if (!cell.Passes)
        {
            return;
        }

        _passing++;
        if (cell.IsTested)
        {
            _passingAndTested++;
        }
        else if (_firstPassingUntested is null || cell.Index < _firstPassingUntested.Index)
        {
            _firstPassingUntested = cell;
        }
    }

    /// <summary>Returns the assessment of the results added so far.</summary>
    /// <param name="isFinished">
    /// True if the run has completed, including a cluster's recomputation of some cells as a check.
    /// </param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public RunAssessment Assess(bool isFinished, long disputedCells)
    {
        var hasEnded = isFinished && _done == cellCount;
        var status = GetStatusOfResults().GivenProgress(hasEnded, disputedCells);
        var counts = new CellCounts(cellCount, _done, _errors, _passing, _undecided, disputedCells);
        Finding[] findings = [.. GetProgressFindings(hasEnded, disputedCells), .. GetLimitFindings(status)];
        return new RunAssessment(status, _current?.Verdict, counts, findings)
        {
            JudgesProposal = ProposalCell is not null,
        };
    }

    private void CopyCounts(RunAssessor other, bool passesAreUndecided)
    {
        _done = other._done;
        _errors = other._errors;
        if (passesAreUndecided)
        {
            _undecided = other._undecided + other._passing;
            return;
        }

        _passing = other._passing;
        _passingAndTested = other._passingAndTested;
        _undecided = other._undecided;
        _firstPassingUntested = other._firstPassingUntested;
    }

    private RunStatus GetStatusOfResults()
    {
        if (_errors > 0)
        {
            return RunStatus.Incomplete;
        }

        if (!HasLimits)
        {
            return RunStatus.NoLimits;
        }

        if ((ProposalCell ?? currentCell) is not null)
        {
            return _judged?.GetStatus() ?? RunStatus.Incomplete;
        }

        if (_passing > 0)
        {
            return _passingAndTested > 0 ? RunStatus.Pass : RunStatus.NotTested;
        }

        return _undecided > 0 ? RunStatus.Undecided : RunStatus.Fail;
    }

    private IEnumerable<Finding> GetProgressFindings(bool hasEnded, long disputedCells)
    {
        if (disputedCells > 0)
        {
            yield return Error(FindingCode.ResultsDisputed).With("cells", disputedCells);
        }

        if (!hasEnded)
        {
            yield return Error(FindingCode.RunUnfinished).With("cells", cellCount).With("done", _done);
        }

        if (_errors > 0)
        {
            yield return Error(FindingCode.CellErrors).With("cells", _errors);
        }
    }

    private IEnumerable<Finding> GetLimitFindings(RunStatus status)
    {
        if (_current is { Passes: false })
        {
            var code = _current.Verdict == Verdict.Fail ? FindingCode.CurrentFails : FindingCode.CurrentUndecided;
            yield return Error(code) with { Cell = _current.Index };
        }

        if (_passing == 0 && status is RunStatus.Fail or RunStatus.Undecided)
        {
            yield return Error(FindingCode.NoConfigurationPasses).With("undecided", _undecided);
        }

        if (status == RunStatus.NotTested)
        {
            var cell = _judged ?? _firstPassingUntested!;
            foreach (var attack in cell.InfeasibleAttacks)
            {
                yield return Error(FindingCode.AttackNotTested) with { Subject = attack, Cell = cell.Index };
            }
        }
    }

    private static Finding Error(FindingCode code) => new(code, FindingSeverity.Error);
}
