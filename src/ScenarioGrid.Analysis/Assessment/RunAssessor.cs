using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Counts the results of a run, obtains its status from the <see cref="Gate"/> and explains it.</summary>
/// <remarks>
/// Results are added one at a time and in any order, each cell once. Memory use is constant, so this class also serves
/// runs with millions of cells. It is not thread-safe.
/// </remarks>
/// <param name="cellCount">The number of cells of the campaign.</param>
/// <param name="currentCell">The cell of the current configuration; null if the campaign names none.</param>
/// <param name="evaluate">Compares a result with the limits; null if the campaign sets no limits.</param>
public sealed class RunAssessor(long cellCount, long? currentCell, Func<CellResult, EvaluatedCell>? evaluate)
{
    private Dictionary<CellVerdict, long> _cellsByVerdict = [];
    private long _done;
    private long _errors;
    private long _meetingLimits;
    private long _undecided;
    private long _omitted;
    private EvaluatedCell? _current;
    private EvaluatedCell? _judged;
    private EvaluatedCell? _best;

    /// <summary>True if the campaign sets at least one limit.</summary>
    public bool HasLimits => evaluate is not null;

    /// <summary>The number of results that were added.</summary>
    internal long Done => _done;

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
    /// <param name="swept">The verdicts of all cells, likewise.</param>
    internal static RunAssessment Assess(
        DecisionState state, bool isFinished, long disputedCells, RunAssessor? omitted = null, GridTable? swept = null)
    {
        var context = new AssessmentContext(state);
        var assessor = Create(context.Campaign, context.Grid);
        if (omitted is not null)
        {
            // Omitted cells faced no check after the sweep. They cannot supply a pass that the others have lost.
            var isRefuted = !context.Frontier.Cells.Any(cell => cell is { MeetsLimits: true, HiddenLoss: null });
            assessor.CopyCounts(omitted, passesAreUndecided: isRefuted);
        }

        var assessment = assessor.Assess(context, isFinished, disputedCells);
        return assessment with
        {
            Findings = [.. assessment.Findings, .. Caveats.List(context, assessment)],
            Grid = GridExplanation.Summarise(state, swept, assessment),
        };
    }

    /// <summary>Assesses the only cell of a state by itself, whatever its role in the campaign.</summary>
    internal static RunAssessment AssessOnlyCell(DecisionState state)
    {
        var assessor = new RunAssessor(
            cellCount: 1, currentCell: null, result => Frontier.EvaluateCell(state.Campaign, state.Grid, result));
        return assessor.Assess(new AssessmentContext(state), isFinished: true, disputedCells: 0);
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
            _meetingLimits++;
        }
        else
        {
            Add(evaluate(result));
        }
    }

    /// <summary>Returns the assessment of the results added so far. Without checks, it is never a pass.</summary>
    /// <param name="isFinished">
    /// True if the run has completed, including a cluster's recomputation of some cells as a check.
    /// </param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public RunAssessment Assess(bool isFinished, long disputedCells) =>
        Assess(GetFacts(_best), isFinished, disputedCells);

    /// <summary>Adds one cell that has already been compared with the limits, and returns its verdict.</summary>
    internal CellVerdict Add(EvaluatedCell cell)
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

        if (cell.MeetsLimits)
        {
            _meetingLimits++;
        }

        if (_best is null || (Frontier.Rank(cell), cell.Index).CompareTo((Frontier.Rank(_best), _best.Index)) < 0)
        {
            _best = cell;
        }

        var verdict = Judge(cell);
        _cellsByVerdict[verdict] = _cellsByVerdict.GetValueOrDefault(verdict) + 1;
        return verdict;
    }

    /// <summary>Returns the counts of the cells that were added, apart from some of them.</summary>
    internal RunAssessor Without(IEnumerable<CellResult> results)
    {
        var removed = new RunAssessor(cellCount, currentCell, evaluate) { ProposalCell = ProposalCell };
        foreach (var result in results)
        {
            removed.Add(result);
        }

        return new RunAssessor(cellCount, currentCell, evaluate)
        {
            _done = _done - removed._done,
            _errors = _errors - removed._errors,
            _meetingLimits = _meetingLimits - removed._meetingLimits,
            _undecided = _undecided - removed._undecided,
            _cellsByVerdict = HasLimits
                ? _cellsByVerdict.ToDictionary(
                    pair => pair.Key, pair => pair.Value - removed._cellsByVerdict.GetValueOrDefault(pair.Key))
                : [],
        };
    }

    private CellVerdict Judge(EvaluatedCell cell) => Gate.Judge(cell, isProposal: cell.Index == ProposalCell);

    private RunAssessment Assess(AssessmentContext context, bool isFinished, long disputedCells)
    {
        var verdicts = new Dictionary<long, CellVerdict>();
        foreach (var cell in context.Frontier.Cells)
        {
            verdicts[cell.Index] = Add(cell);
        }

        foreach (var failed in context.Frontier.Failed)
        {
            Add(failed);
        }

        var facts = GetFacts(context.Reported) with
        {
            Recommended = context.Reported,
            IsDraft = context.Campaign.IsDraft,
            HasOpenCircumstance = context.Frontier.HasOpenCircumstance(context.Campaign),
        };
        var assessment = Assess(facts, isFinished, disputedCells);
        var restricted = verdicts.ToDictionary(pair => pair.Key, pair => Gate.Restrict(pair.Value, assessment.Scope));
        var action = FindAction(assessment, context.Frontier.Recommendation);
        return Explain(assessment with { Verdicts = restricted, Action = action }, context);
    }

    /// <summary>An unreliable run and a proposal that does not pass recommend nothing.</summary>
    private static RecommendedAction FindAction(RunAssessment assessment, Recommendation? recommendation)
    {
        var isWithheld = assessment is { IsUnreliable: true } or { JudgesProposal: true, Status: not RunStatus.Pass };
        return isWithheld || recommendation is null ? RecommendedAction.None : recommendation.Action;
    }

    private RunFacts GetFacts(EvaluatedCell? best)
    {
        var judgesBest = (ProposalCell ?? currentCell) is null;
        return new RunFacts(judgesBest ? best : _judged, HasLimits, HasErrors: _errors > 0)
        {
            JudgesProposal = ProposalCell is not null,
            HasOpenAlternative = judgesBest && _undecided > 0,
        };
    }

    private RunAssessment Assess(RunFacts facts, bool isFinished, long disputedCells)
    {
        var hasEnded = isFinished && _done == cellCount;
        var reason = Gate.GetReason(facts).GivenProgress(hasEnded, disputedCells);
        var scope = new RunScope(HasLimits, facts.IsDraft, hasEnded, IsDisputed: disputedCells > 0);
        var judged = facts.Judged?.WithoutInherited ?? facts.Judged;
        var gaps = reason.IsUntested() && judged is not null ? GateFindings.FindGaps(judged) : [];
        Finding[] findings = [.. GetProgressFindings(hasEnded, disputedCells), .. GetLimitFindings(reason), .. gaps];
        var current = _current is null ? null : Gate.Restrict(Judge(_current), scope);
        return new RunAssessment(reason, current?.Status, CountCells(scope, disputedCells), findings)
        {
            JudgesProposal = facts.JudgesProposal,
            Scope = scope,
        };
    }

    private CellCounts CountCells(RunScope scope, long disputedCells)
    {
        long Count(Func<CellVerdict, bool> matches) =>
            _cellsByVerdict.Where(pair => matches(Gate.Restrict(pair.Key, scope))).Sum(pair => pair.Value);

        var passing = Count(verdict => verdict.Status == RunStatus.Pass);
        var notChecked = Count(verdict => verdict.Reason == StatusReason.NotChecked);
        var open = Count(verdict => verdict.Status == RunStatus.Open) - notChecked;
        return new CellCounts(cellCount, _done, _errors, passing, notChecked, open, disputedCells)
        {
            Failing = Count(verdict => verdict.Status == RunStatus.Fail),
            Omitted = _omitted,
        };
    }

    /// <summary>Adds the findings and figures that need the evidence. The status stays as it is.</summary>
    private static RunAssessment Explain(RunAssessment assessment, AssessmentContext context)
    {
        // The reasons for the status of a proposal with inherited breaches lie in the test of the other limits.
        var deciding = context.Evidence.Inheritance is { } inheritance
            ? new AssessmentContext(inheritance.CreateState(context.Campaign))
            : context;
        Finding[] findings =
        [
            .. GateFindings.FindUntestedChanges(deciding),
            .. TimeStepFindings.Find(context.Campaign, context.Evidence.TimeStep, assessment.Reason),
            .. assessment.Findings,
            .. GateFindings.FindMissingLimits(deciding, assessment.Reason),
            .. GateFindings.FindConditions(deciding, assessment.Reason),
            .. GateFindings.FindHiddenLosses(deciding),
            .. FindingRules.Apply(context),
        ];
        var open = deciding.DecidingCells.FirstOrDefault(cell => cell.Verdict == Verdict.Undecided);
        var pathsNeeded = assessment.Reason.IsUndecided() && open is not null
            ? PathForecast.Compute(deciding.Campaign, open, deciding.Results[open.Index])
            : null;
        return assessment with
        {
            Findings = [.. findings.Select(finding => GateFindings.SetSeverity(finding, context))],
            TimeStep = context.Evidence.TimeStep,
            PathsNeeded = pathsNeeded,
        };
    }

    private void CopyCounts(RunAssessor other, bool passesAreUndecided)
    {
        _done = other._done;
        _omitted = other._done;
        _errors = other._errors;
        _cellsByVerdict = new(other._cellsByVerdict);
        if (passesAreUndecided)
        {
            _undecided = other._undecided + other._meetingLimits;
            return;
        }

        _meetingLimits = other._meetingLimits;
        _undecided = other._undecided;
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

    private IEnumerable<Finding> GetLimitFindings(StatusReason reason)
    {
        if (_current is { MeetsLimits: false })
        {
            var code = _current.Verdict == Verdict.Fail ? FindingCode.CurrentFails : FindingCode.CurrentUndecided;
            yield return Error(code) with { Cell = _current.Index };
        }

        if (_meetingLimits == 0 && (reason.GetStatus() == RunStatus.Fail || reason.IsUndecided()))
        {
            yield return Error(FindingCode.NoConfigurationPasses).With("undecided", _undecided);
        }
    }

    private static Finding Error(FindingCode code) => new(code, FindingSeverity.Error);
}
