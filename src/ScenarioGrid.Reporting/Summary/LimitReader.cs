using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The figures of a run's limits in every case, including those that only a check has found.</summary>
internal sealed class LimitReader(ReportData data)
{
    /// <summary>The number of exact figures up to which those of skipped stress cases are computed.</summary>
    private const int MaxAddedFigures = 200;

    /// <summary>The significant digits of the value at which a limit is reached.</summary>
    private const int BoundaryDigits = 5;

    private readonly Dictionary<string, string> _caseLabels = data.Campaign.StressCases.All.DistinctBy(c => c.Name)
        .ToDictionary(c => c.Name, c => StressCaseText.GetLabel(data.Campaign, c.Name));

    public Metric[] Limits { get; } = Metric.FromLimits(data.Campaign);

    public HorizonCut Horizon { get; } = new(data);

    private IReadOnlyList<StressCase> StressCases => data.Campaign.StressCases.All;

    /// <summary>Returns the figures of each limit, starting with that of the scenario.</summary>
    public List<Reading>[] ReadCases(EvaluatedCell cell)
    {
        var listed = LimitResult.List(data.Campaign, cell, data.Results[cell.Index], hasAllMedians: true);
        var results = listed.Where(result => IsTelling(cell, result, listed)).ToLookup(result => result.Limit);
        List<Reading> ReadLimit(int limit)
        {
            Reading[] all = [.. results[limit].Select(Read), .. ComputeSkipped(cell, limit)];
            var checks = ReadChecks(cell, limit).ToList();
            var later = checks.FindAll(check => check.Source == ReadingSource.AfterHorizon);
            var isCut = !Limits[limit].IsExact && Horizon.CutsLimit(cell.Index, limit);
            bool Grows(Reading reading) =>
                later.Exists(end => end.StressCase == reading.StressCase && end.Headroom < reading.Headroom);
            var stated = all.Select(reading => isCut || Grows(reading) ? reading.ToBound() : reading);
            return [.. stated.Concat(checks).Select(WithholdPass)];
        }

        return [.. Enumerable.Range(0, Limits.Length).Select(ReadLimit)];
    }

    /// <summary>Returns the worst figure of a limit. If the evaluation was cut short, it can only fail.</summary>
    public Reading FindWorst(EvaluatedCell cell, List<Reading> cases)
    {
        var comparable = cases.Where(reading => reading is { IsComparable: true, IsForComparison: false });
        var tightest = comparable.OrderBy(reading => reading.Slack).First();

        // A figure that differs only by rounding ties, and a tie goes to the scenario.
        var worst = comparable.First(reading => reading == tightest
            || (reading.Mark == tightest.Mark && Axis.IsSame(reading.Value, tightest.Value)));
        var isExact = worst.Source == ReadingSource.Exact;
        var isConstant = cases.TrueForAll(reading => Axis.IsSame(reading.Value, worst.Value));
        var knownCases = StressCases.Count(stressCase => !isConstant || stressCase.Settings is not null);
        var isPartial = cell.StressCases.Count < StressCases.Count && !(isExact && cases.Count > knownCases);
        var isOpen = isPartial || (cell.IsStopped && !isExact);
        isPartial |= worst.IsPartial;
        return worst with { IsPartial = isPartial, Mark = isOpen && worst.Mark != Verdict.Fail ? null : worst.Mark };
    }

    /// <summary>Returns the conditions beyond the sweep under which a configuration was simulated.</summary>
    public HashSet<ReadingSource> ListConditions(EvaluatedCell cell, IEnumerable<Reading> readings)
    {
        var rows = GetEvidence(cell).Checks.Where(check => check.Cell == cell.Index).SelectMany(check => check.Results);
        var made = rows.Where(row => row.Outcome != CaseOutcome.NotChecked).Select(row => row.Check switch
        {
            PassCheck.Horizon => ReadingSource.AfterHorizon,
            PassCheck.Peak => ReadingSource.Peak,
            PassCheck.TimeStep => ReadingSource.TimeStep,
            _ => ReadingSource.Simulation,
        });
        ReadingSource[] tactics = cell.AttackCases.Count > 0 ? [ReadingSource.Tactic] : [];
        return [.. made, .. tactics, .. readings.Where(reading => !reading.IsForComparison).Select(r => r.Source)];
    }

    /// <summary>Returns the values of the uncertainties in each stress case that is known for a configuration.
    /// </summary>
    public Dictionary<string, double[]> GetUncertainties(long cell)
    {
        var result = data.Results[cell];
        var baseCase = result.GetBaseCriteria(data.Campaign);
        var known = StressCases.Index().Where(c => c.Item.Settings is not null || c.Index < result.StressCases.Count);
        return known.DistinctBy(c => c.Item.Name).ToDictionary(
            c => c.Item.Name, c => StressCaseSettings.Get(data.Campaign, c.Index, baseCase, result.StressCases));
    }

    /// <summary>Solves an exact limit between the reported configuration and the nearest on its other side.</summary>
    public LimitBoundary? FindBoundary(
        int limit, int axis, ConfigurationSummary reported, IEnumerable<ConfigurationSummary> nearestFirst)
    {
        bool Breaches(ConfigurationSummary configuration) => configuration.Limits[limit].Mark == Verdict.Fail;
        if (data.Campaign.Measures[data.Campaign.Limits[limit].Measure].Figure is not { IsSetting: false }
            || nearestFirst.FirstOrDefault(c => Breaches(c) != Breaches(reported)) is not { } other)
        {
            return null;
        }

        var holding = Breaches(reported) ? other : reported;
        var breaching = (Breaches(reported) ? reported : other).Settings[axis];
        double[][] cases = [[], .. GetUncertainties(holding.Cell).Values];
        var exact = new ExactLimit(data.Plan, data.Campaign.Limits[limit]);
        if (exact.FindBoundary(holding.Settings, axis, breaching, cases) is not { } value)
        {
            return null;
        }

        var rounding = breaching > value ? Figures.Rounding.Down : Figures.Rounding.Up;
        return new LimitBoundary(axis, Figures.RoundNumber(value, BoundaryDigits, rounding))
        {
            IsUpper = breaching > value,
        };
    }

    /// <summary>Returns false for the result of a tactic that says nothing about a limit.</summary>
    /// <remarks>
    /// The limit can apply in a case without the attack, where the tactic's figure differs only by its paths. And a
    /// tactic that breaks one limit gets no more paths, so it leaves the others undecided.
    /// </remarks>
    private bool IsTelling(EvaluatedCell cell, LimitResult result, List<LimitResult> all)
    {
        if (result.Attack is not { } attack)
        {
            return true;
        }

        var campaign = data.Campaign;
        var cases = campaign.GetCases(campaign.Limits[result.Limit].Measure);
        bool IsRepeated(LimitResult stated) => stated.Attack is null && stated.Limit == result.Limit
            && stated.StressCase == result.StressCase && stated.Verdict == result.Verdict;
        if (!cases.Any(index => campaign.NamedCases[index].Includes(attack))
            && (result.Verdict == Verdict.Pass || all.Exists(IsRepeated)))
        {
            return false;
        }

        return result is not { Verdict: Verdict.Undecided, Outcome.Margin: >= 0 }
            || AttackConstraints.FindWorst(cell.AttackCases, result.StressCase)?.Verdict != Verdict.Fail;
    }

    private Reading WithholdPass(Reading reading) =>
        data.Assessment.ProvisionalReason is null || reading.Mark == Verdict.Fail
            ? reading
            : reading with { Mark = null };

    private Reading Read(LimitResult result)
    {
        var isMedian = result.Outcome is { UsesMedian: true, IsExact: false };
        var reading = Read(result.Limit, result.Estimate, result.StressCase) with { IsMedian = isMedian };
        return result.Attack is null || result.Outcome.IsExact
            ? reading
            : reading with { Source = ReadingSource.Tactic };
    }

    private Reading Read(int limit, Estimate estimate, string? stressCase) => Limits[limit].Read(estimate) with
    {
        StressCase = stressCase,
        StressCaseLabel = stressCase is null ? null : _caseLabels.GetValueOrDefault(stressCase, stressCase),
    };

    private IEnumerable<Reading> ComputeSkipped(EvaluatedCell cell, int limit)
    {
        if (!Limits[limit].IsExact || (long)data.Cells.Count * StressCases.Count * Limits.Length > MaxAddedFigures)
        {
            yield break;
        }

        var exact = new ExactLimit(data.Plan, data.Campaign.Limits[limit]);
        foreach (var skipped in StressCases.Skip(cell.StressCases.Count))
        {
            if (skipped.Settings is { } levels && exact.Compute([.. cell.Settings, .. levels]) is { } value)
            {
                yield return Read(limit, Estimate.Exact(value, paths: 1), skipped.Name);
            }
        }
    }

    private DecisionEvidence GetEvidence(EvaluatedCell cell) =>
        (cell.WithoutInherited is null ? null : data.Outcome.Evidence.Inheritance?.Evidence) ?? data.Outcome.Evidence;

    /// <summary>Returns the figures with which checks withhold a pass, and larger losses after the horizon.</summary>
    private IEnumerable<Reading> ReadChecks(EvaluatedCell cell, int limit)
    {
        Reading Create(double value, ReadingSource source, string? stressCase, Verdict mark = Verdict.Undecided) =>
            Read(limit, Estimate.Unbounded(value, paths: 1), stressCase)
                with { Source = source, Mark = mark, Paths = 0 };

        var rows = GetEvidence(cell).Checks.Where(check => check.Cell == cell.Index).SelectMany(check => check.Results);
        var findings = rows.Select(row => row.Reason).OfType<Finding>().Concat(data.Assessment.Findings.Where(
            finding => finding.Code == FindingCode.TimeStepChangesVerdict && finding.Cell == cell.Index));
        foreach (var row in rows)
        {
            foreach (var later in row.LaterValues.Where(later => later.Limit == limit))
            {
                yield return Create(later.Value, ReadingSource.AfterHorizon, row.Case.StressCase, Verdict.Pass);
            }
        }

        var text = Limits[limit].Expression;
        foreach (var finding in findings)
        {
            double Get(string figure) => finding.GetFigure(figure) ?? double.PositiveInfinity;
            var reading = finding.Code switch
            {
                _ when finding.Subject != text => null,
                FindingCode.HorizonTooShort => Create(Get("value"), ReadingSource.AfterHorizon, finding.Parent),
                FindingCode.PeakExceedsLimit or FindingCode.FreeCredit =>
                    Create(Get("peak"), ReadingSource.Peak, finding.Parent),
                FindingCode.TimeStepChangesVerdict => Create(Get("fineValue"), ReadingSource.TimeStep, finding.Parent),
                _ => null,
            };
            if (reading is not null)
            {
                yield return reading;
            }
        }

        if ((cell.WithoutInherited ?? cell).Assumptions is { Holds: false, Error: null } varied
            && varied.Limit == limit)
        {
            yield return Create(varied.Value, ReadingSource.Assumptions, varied.StressCase);
        }

        var run = data.Outcome.Evidence;
        foreach (var other in run.AssumptionChecks.Concat(run.Inheritance?.Evidence.AssumptionChecks ?? []))
        {
            if (other.Compared is { } same && same.Cell == cell.Index && other.Limit == limit)
            {
                var breach = cell.Limits[limit].Verdict == Verdict.Fail ? Verdict.Fail : Verdict.Undecided;
                var mark = same.Holds ? Verdict.Pass : breach;
                var figure = Create(same.Value, ReadingSource.Assumptions, other.StressCase, mark);
                yield return figure with { IsForComparison = true };
            }
        }
    }
}
