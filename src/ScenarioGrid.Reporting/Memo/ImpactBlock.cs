using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The limits and objectives in the base case, with the worst stress case in a column of its own.</summary>
internal sealed class ImpactBlock(MemoContext context)
{
    /// <summary>The largest number of limits in the table.</summary>
    public const int MaxLimits = 12;

    /// <summary>The label of the note that counts the verdicts of more than <see cref="MaxLimits"/> limits.</summary>
    public const string AllLimits = "All limits";

    /// <summary>The number of intervals outside the appendix.</summary>
    private const int MaxIntervals = 3;

    private const string Arrow = "\u2192";

    private readonly IReadOnlyList<EvaluatedCell> _cells = ProposalSummary.GetComparedCells(context);

    /// <summary>The limits in the table. Of many, these have the worst verdicts and the least headroom.</summary>
    private IReadOnlyList<Criterion> ShownLimits => field ??= context.Limits.Count <= MaxLimits
        ? context.Limits
        : [.. context.Limits.OrderBy(limit => MemoContext.Rank(GetWorstVerdict(_cells[^1], limit)))
            .ThenBy(GetUrgency).Take(MaxLimits)];

    public MemoBlock Create()
    {
        if (_cells.Count == 0)
        {
            return MemoBlock.Empty;
        }

        var hasCriteria = context.Limits.Count + context.Objectives.Count > 0;
        var tables = hasCriteria ? CreateTable() : CreateMeasureTable();
        var depths = new DepthNotes(context, _cells[0].Index).Create();
        var intervals = GetIntervals().Select((note, index) => index < MaxIntervals ? note : ToBackground(note));
        MemoNote[] precision = [.. DescribeOmissions(), .. intervals, .. GetPeaks(), .. GetNotes()];
        var totalLosses = new TotalLossNotes(context, _cells).Create(ShownLimits.Concat(context.Objectives));
        if (ProposedChange.Find(context) is not { } change)
        {
            return new MemoBlock("impact", "Impact", tables, [.. totalLosses, .. precision, .. depths]);
        }

        List<MemoNote> notes = [.. new FillNotes(context, change).DescribeFill()];
        notes.AddRange([ProposalConditions.DescribeSimulation(context, change), .. precision]);
        notes.AddRange(ProposalConditions.GetNotes(context.Campaign));
        notes.AddRange(depths.Select(note => change.Books.Count > 0 ? ToBackground(note) : note));
        var shown = notes.Select((note, index) => change.ChangesOnlyRates && index > 0 ? ToBackground(note) : note);
        return new MemoBlock("impact", "Simulation", tables, [.. totalLosses, .. shown]);
    }

    private static MemoNote ToBackground(MemoNote note) => note with { Rank = CaveatRank.Background };

    private (int Rank, double Margin) GetUrgency(Criterion limit)
    {
        var cases = _cells.SelectMany(cell => cell.StressCases.Select(result => result.Limits).Append(cell.Limits));
        return (GetRows(limit).Min(Rank), cases.Min(limits => limits[limit.Position].Margin));
    }

    private Verdict GetWorstVerdict(EvaluatedCell cell, Criterion limit) =>
        GetRows(limit).Select(row => GetVerdict(cell, row).Verdict!.Value).MinBy(MemoContext.Rank);

    /// <summary>Counts the verdicts of all limits, if the table omits some.</summary>
    private IEnumerable<MemoNote> DescribeOmissions()
    {
        string Count(EvaluatedCell cell) => Prose.List(context.Limits.CountBy(limit => GetWorstVerdict(cell, limit))
            .OrderBy(count => MemoContext.Rank(count.Key))
            .Select(count => $"{count.Value} {context.FormatVerdict(count.Key).Text}"));

        if (context.Limits.Count > MaxLimits)
        {
            var counts = string.Join(' ', _cells.Select(cell => $"{context.GetRole(cell)}: {Count(cell)}."));
            yield return new MemoNote(AllLimits, $"{counts} The table has the tightest.");
        }
    }

    private IReadOnlyList<MemoTable> CreateTable()
    {
        var limits = ShownLimits.Select(GetRows).OrderBy(rows => rows.Min(Rank)).SelectMany(rows => rows);
        var objectives = context.Objectives.Where(objective => !objective.IsLimited)
            .Where(objective => !objective.IsExact || ProposedChange.Find(context) is null);
        var table = new TableBuilder<Row>([.. limits, .. objectives.Select(objective => new Row(objective, false))]);
        table.AddText("Measure (base case)", row => row.Criterion.Label + (row.IsUnderAttack ? ", best attack" : ""));
        foreach (var cell in _cells)
        {
            table.AddFigures(context.GetRole(cell), row => FormatValue(cell, row));
        }

        var comparison = _cells.Count > 1 ? "Change" : "95 % interval";
        table.AddFigures(comparison, FormatChangeOrInterval, isOptional: _cells.Count > 1);
        var stressed = _cells.Where(cell => cell.StressCases.Count > 0).ToList();
        var scope = stressed.Count == 1 && _cells.Count > 1 ? $"{context.GetRole(stressed[0])}, worst" : "Worst";
        table.Add(new MemoColumn($"{scope} stress", IsNumeric: true), row => FormatWorstCase(stressed, row));
        table.AddFigures("Limit", row => row.Criterion.LimitText);
        table.Add(new MemoColumn("Verdict"), FormatVerdicts);
        return table.Build();
    }

    /// <summary>Lists the measures of a campaign that has neither objectives nor limits, losses first.</summary>
    private IReadOnlyList<MemoTable> CreateMeasureTable()
    {
        var campaign = context.Campaign;
        var cell = _cells[0].Index;
        var measures = Enumerable.Range(0, campaign.Measures.Count);
        var table = new TableBuilder<int>(measures.OrderByDescending(index => campaign.Measures[index].Port.IsLoss));
        table.AddText("Measure", measure => campaign.Measures[measure].Name);
        foreach (var statistic in campaign.Statistics.Intersect(["mean", "p50", "p95", "p99", "es99"]))
        {
            table.AddFigures(statistic, measure => Figures.Format(
                context.Data.GetEstimate(cell, measure, statistic)!.Value.Value, campaign.GetUnit(measure, statistic)));
        }

        return table.Build();
    }

    /// <summary>Notes the intervals for which a comparison has no column, those of undecided limits first.</summary>
    private IEnumerable<MemoNote> GetIntervals()
    {
        var limits = ShownLimits.DistinctBy(limit => limit.Label).Where(limit => _cells.Count > 1 && !limit.IsExact)
            .OrderByDescending(limit => _cells[^1].Limits[limit.Position].Verdict == Verdict.Undecided)
            .ThenBy(limit => Rank(new Row(limit, false)));
        foreach (var limit in limits)
        {
            var intervals = _cells.Select(cell =>
                $"{context.GetRole(cell)}: {FormatInterval(limit, context.GetEstimate(cell, limit))}.");
            var isOpen = context.GetEstimate(_cells[^1], limit) is { HasData: true } estimate
                && double.IsInfinity(limit.IsHigherBetter ? estimate.Low : estimate.High);
            var reason = isOpen && !limit.Limit!.CoversEveryPath() ? " The paths are too few to bound it." : "";
            yield return new MemoNote("95 % interval", $"{limit.Label}. {string.Join(' ', intervals)}{reason}");
        }
    }

    private bool IsCondition(EvaluatedCell cell, Criterion limit)
    {
        var failsAssumptions = cell.Assumptions is { Holds: false } check && check.Limit == limit.Position;
        var failsAtPeak = cell.FindReason(CaseOutcome.Conditional) is { } peak && peak.Subject == limit.Limit?.Text;
        return context.Data.HasCondition(cell) && (failsAssumptions || failsAtPeak);
    }

    /// <summary>Notes the peak of each limited bad debt, unless it equals the final value as shown.</summary>
    private IEnumerable<MemoNote> GetPeaks()
    {
        foreach (var limit in ShownLimits.DistinctBy(limit => limit.Label))
        {
            var peaks =
                from cell in _cells
                let peak = context.Data.GetValueAtPeak(cell.Index, limit.Limit!)
                where peak is { } value && limit.Format(value) != limit.Format(context.GetEstimate(cell, limit).Value)
                select $"{context.GetRole(cell)}: {limit.Format(peak!.Value)}.";
            if (string.Join(' ', peaks) is { Length: > 0 } text)
            {
                yield return new MemoNote("Peak before prices recover", $"{limit.Label}. {text}")
                { Rank = CaveatRank.Background };
            }
        }
    }

    private static string FormatInterval(Criterion limit, Estimate estimate) =>
        estimate is { HasData: true } && estimate.Low == estimate.High && double.IsFinite(estimate.Low)
            ? $"{limit.Format(estimate.Value)}, with no variation"
            : limit.FormatInterval(estimate);

    /// <summary>Notes the estimates that rest on only some of the paths.</summary>
    private IEnumerable<MemoNote> GetNotes()
    {
        var cell = _cells[^1];
        foreach (var criterion in ShownLimits.Concat(context.Objectives).DistinctBy(criterion => criterion.Label))
        {
            var estimate = context.GetEstimate(cell, criterion);
            if (criterion.IsRough(estimate) || criterion.IsOpenAbove(estimate))
            {
                var bounds = criterion.IsRough(estimate)
                    ? "too few paths determine it for an interval, so it is rough"
                    : $"{criterion.FormatInterval(estimate)}. The paths give no upper bound, because they may have "
                        + "missed a rarer, larger loss";
                yield return new MemoNote("Precision", $"{criterion.Label}: {bounds}.")
                { Rank = CaveatRank.Background };
            }

            if (ReportData.DescribePathCount(estimate, context.Data.Results[cell.Index]) is { } paths)
            {
                yield return new MemoNote("Sample", $"{criterion.Label}: {paths}.") { Rank = CaveatRank.Background };
            }
        }
    }

    /// <summary>Returns the row of a limit, and another if a tactic worsens its verdict or is its worst case.</summary>
    /// <remarks>A tactic that breaks one limit gets no more paths, so an undecided limit then means nothing.</remarks>
    private Row[] GetRows(Criterion limit)
    {
        static bool IsInformative(AttackCaseResult attack, LimitVerdict result) =>
            result.Verdict == Verdict.Fail || result.Margin < 0 || attack.Verdict != Verdict.Fail;
        bool IsBroken(EvaluatedCell cell) => FindAttack(cell, limit) is { Verdict: not Verdict.Pass } attack
            && Evaluate(attack, limit) is var result && IsInformative(attack, result)
            && (MemoContext.Rank(result.Verdict) < MemoContext.Rank(cell.Limits[limit.Position].Verdict)
                || IsWorstCase(cell, limit, result));
        return _cells.Any(IsBroken) ? [new(limit, false), new(limit, true)] : [new(limit, false)];
    }

    /// <summary>Returns true if a tactic breaches a limit by more than the base case and every stress case.</summary>
    /// <remarks>A chart of worst cases then shows the tactic's figure, so the table must show it too.</remarks>
    private static bool IsWorstCase(EvaluatedCell cell, Criterion limit, LimitVerdict underTactic) =>
        underTactic.Verdict == Verdict.Fail && cell.StressCases.Count > 0
        && cell.StressCases.Select(result => result.Limits).Append(cell.Limits)
            .All(limits => underTactic.Margin < limits[limit.Position].Margin);

    private int Rank(Row row) => _cells.Min(cell => MemoContext.Rank(GetVerdict(cell, row).Verdict!.Value));

    /// <summary>Returns the attacker's best response in the base case, or null if no attack is carried out.</summary>
    private AttackCaseResult? FindAttack(EvaluatedCell cell, Criterion limit)
    {
        var responses = context.Data.Outcome.Evidence.TacticSearches
            .Where(search => search.Cell == cell.Index).Select(search => search.Best).OfType<AttackCaseResult>();
        return cell.AttackCases.Where(attack => attack.Verdict != Verdict.Pass).Concat(responses)
            .Where(attack => attack is { StressCase: null, Criteria.Length: > 0 })
            .MinBy(attack => (MemoContext.Rank(attack.Verdict), Evaluate(attack, limit).Margin));
    }

    private LimitVerdict Evaluate(AttackCaseResult attack, Criterion limit) =>
        StressCaseVerdict.Evaluate(context.Campaign, attack.Criteria)[limit.Position];

    private Estimate? GetEstimate(EvaluatedCell cell, Row row) => row.IsUnderAttack
        ? FindAttack(cell, row.Criterion)?.Criteria[context.Objectives.Count + row.Criterion.Position]
        : context.GetEstimate(cell, row.Criterion);

    private string FormatValue(EvaluatedCell cell, Row row) => GetEstimate(cell, row) switch
    {
        { } estimate when row.Criterion.IsExact => FormatExact(row.Criterion, estimate.Value),
        { } estimate => row.Criterion.FormatEstimate(estimate),
        null => context.HasTacticSearch(cell) ? "no attack" : "",
    };

    /// <summary>Writes a figure as the table of exact figures does, unless its limit requires more digits.</summary>
    private string FormatExact(Criterion criterion, double value)
    {
        const double MinDistance = 0.1;
        var largest = _cells.Max(cell => context.GetEstimate(cell, criterion).Value);
        var isNearLimit = criterion.Limit is { } limit && Math.Abs(value - limit.Limit) < MinDistance * value;
        return value < largest && !isNearLimit
            ? BookFigures.FormatPair(value, largest, criterion.Unit).Current
            : criterion.Format(value);
    }

    private string FormatChangeOrInterval(Row row) =>
        _cells.Select(cell => GetEstimate(cell, row)).ToList() switch
        {
            [_] when row.Criterion.IsExact => "exact",
            _ when row.Criterion.IsExact => "",
            [{ } only] => row.Criterion.FormatInterval(only),
            [{ } from, { } to] => Figures.FormatChange(from.Value, to.Value, row.Criterion.Unit),
            _ => "",
        };

    private MemoValue FormatWorstCase(List<EvaluatedCell> cells, Row row)
    {
        if (row.IsUnderAttack || cells.Count == 0 || !row.Criterion.HasDirection)
        {
            return new MemoValue("");
        }

        var criterion = row.Criterion;
        var cases = cells.ConvertAll(criterion.FindWorstCase);
        bool IsStressed(EvaluatedCell cell) => cell.StressCases.Where(criterion.IsComparable).Any(result =>
            !criterion.IsExact || criterion.GetValue(result) != context.GetEstimate(cell, criterion).Value);
        if (!cells.Exists(IsStressed))
        {
            return new MemoValue("");
        }

        // Beside a better estimate of the base case, a rough one could suggest that stress lowers the loss.
        bool IsRougher(EvaluatedCell cell, StressCaseResult? worst) => criterion.Limit is null && worst is not null
            && criterion.IsRough(worst.Objectives[criterion.Position])
            && context.GetEstimate(cell, criterion).HasInterval;
        if (cells.Zip(cases, IsRougher).Any(isRougher => isRougher))
        {
            return new MemoValue("too few paths");
        }

        var isReplaced = StressCase.ToMedian(criterion.Statistic) != criterion.Statistic;
        var texts = cases.Select(result => criterion.Format(result is null ? double.NaN : criterion.GetValue(result))
            + (isReplaced && result is { UsesMedians: true } ? " (median)" : ""));

        // Only limits are judged under a searched tactic, so their figures can exceed those of related objectives.
        var cause = criterion.Limit is not null && cases.Exists(result => result?.Attack is { Criteria.Length: > 0 })
            ? " (attack)"
            : "";
        var fails = criterion.Limit is not null && cases[^1]?.Limits[criterion.Position].Verdict == Verdict.Fail;
        var text = texts.Distinct().Aggregate((from, to) => Figures.Join(from, Arrow, to));
        return new MemoValue(text + cause, fails ? Verdict.Fail : null);
    }

    private MemoValue FormatVerdicts(Row row)
    {
        if (row.Criterion.Limit is null)
        {
            return new MemoValue("");
        }

        var verdicts = _cells.Select(cell => GetVerdict(cell, row)).Distinct().ToList();
        return new MemoValue(string.Join($" {Arrow} ", verdicts.Select(value => value.Text)), verdicts[^1].Verdict);
    }

    /// <summary>Returns the verdict of one limit in the base case and in the stress cases.</summary>
    private MemoValue GetVerdict(EvaluatedCell cell, Row row)
    {
        var limit = row.Criterion;
        if (cell.WithoutInherited is { } byOtherLimits)
        {
            var isInherited = cell.InheritedLimits.Contains(limit.Position);
            return isInherited ? MemoContext.Open("inherited breach") : GetVerdict(byOtherLimits, row);
        }

        if (IsCondition(cell, limit))
        {
            return Format(CellReason.Condition);
        }

        if (row.IsUnderAttack)
        {
            return FindAttack(cell, limit) switch
            {
                { Verdict: not Verdict.Pass } attack => context.FormatVerdict(Evaluate(attack, limit).Verdict),
                _ when context.HasTacticSearch(cell) => context.FormatVerdict(cell.Limits[limit.Position].Verdict),
                _ => MemoContext.Open("not tested"),
            };
        }

        return GetStatedVerdict(cell, limit);
    }

    /// <summary>Returns the verdict of one limit, apart from the searched tactics in the base case.</summary>
    private MemoValue GetStatedVerdict(EvaluatedCell cell, Criterion limit)
    {
        var baseCase = cell.Limits[limit.Position];
        var stressVerdicts = cell.StressCases.Select(result => result.Limits[limit.Position].Verdict).ToList();
        if (baseCase.Verdict != Verdict.Fail && stressVerdicts.Contains(Verdict.Fail))
        {
            return Format(baseCase.Margin < 0 ? CellReason.Breach : CellReason.StressCase);
        }

        var asStated = context.FormatVerdict(baseCase.Verdict);
        var skipsStress = stressVerdicts.Count == 0 && context.Campaign.StressCases.All.Count > 0;
        var basis = context.Data.GetVerdict(cell).Basis;
        return basis switch
        {
            _ when asStated.Verdict != Verdict.Pass => asStated,
            _ when stressVerdicts.Contains(Verdict.Undecided) => MemoContext.Open("stress"),
            _ when skipsStress && !context.Data.IsCandidate(cell) => MemoContext.Open("stress"),
            CellReason.HiddenLoss or CellReason.AttackBlocked or CellReason.ChangeNotTested => Format(basis),
            CellReason.Condition => Format(CellReason.NotChecked),
            _ => asStated,
        };
    }

    private static MemoValue Format(CellReason reason) => VerdictWords.FromReason(reason).ToMemoValue();

    /// <param name="Criterion">The objective or limit.</param>
    /// <param name="IsUnderAttack">True for the result of the best tactic instead of the one in the file.</param>
    private sealed record Row(Criterion Criterion, bool IsUnderAttack);
}
