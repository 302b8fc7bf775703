using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The figure and the configurations that a <see cref="DecisionChart"/> shows.</summary>
internal sealed class ChartContext
{
    private readonly MemoContext _memo;

    public ChartContext(ReportData data, bool prefersLimit = false)
    {
        Data = data;
        _memo = new MemoContext(data, runFolder: null);
        Marked = [.. ListMarked(_memo).DistinctBy(marked => marked.Cell.Index)];
        Figure = DecidingFigure.Choose(data, prefersLimit);
        ShowsWorstCase = Figure.LimitIndex is not null && data.Cells.Where(IsInSlice).Any(IsDecidedOutsideBaseCase);
    }

    public ReportData Data { get; }

    public DecidingFigure Figure { get; }

    /// <summary>The current, next, recommended and proposed configurations, as far as they exist.</summary>
    public IReadOnlyList<(string Role, EvaluatedCell Cell)> Marked { get; }

    /// <summary>The configurations that are set side by side. There is at least one.</summary>
    public IReadOnlyList<(string Role, EvaluatedCell Cell)> Compared =>
        Marked.Count > 0 ? Marked : [("", Data.Reported!)];

    /// <summary>The cells that differ from those of the sweep only in swept settings, including extra cells.</summary>
    public IReadOnlyList<EvaluatedCell> Slice => field ??= [.. Data.Cells.Where(IsInSlice)];

    /// <summary>False if a marked cell also differs in a setting that only presets change.</summary>
    public bool AreMarkedCellsInSlice => Slice.Count > 0 && Marked.All(marked => IsInSlice(marked.Cell));

    /// <summary>True if the base case would not explain the verdicts, because stress cases or tactics decide.</summary>
    public bool ShowsWorstCase { get; }

    /// <summary>True if the figure looks the same in every configuration and in the compared stress cases.</summary>
    public bool IsFlat => Compared
        .SelectMany(entry => entry.Cell.StressCases.Select(result => GetEstimate(entry.Cell, result)))
        .Concat(Data.Cells.Select(GetEstimate)).DistinctBy(estimate => Figure.Format(estimate.Value)).Count() == 1;

    /// <summary>The chart's title. It names the median if that is the figure shown for any configuration.</summary>
    public string Title
    {
        get
        {
            var medians = ShowsWorstCase ? Slice.Count(cell => FindWorstCase(cell).Limits[0].UsesMedian) : 0;
            if (medians == 0 || StressCase.ToMedian(Figure.Limit!.Statistic) == Figure.Limit.Statistic)
            {
                return Figure.Label;
            }

            return medians == Slice.Count
                ? Criterion.GetLabel(Data.Campaign, Figure.Limit.Measure, "p50")
                : $"{Figure.Label} or median, by stress case";
        }
    }

    /// <summary>The case to which <see cref="GetEstimate(EvaluatedCell)"/> refers, as a sentence.</summary>
    public string Basis => ShowsWorstCase switch
    {
        false => "Figures are for the base case.",
        true when Slice.All(cell => cell.StressCases.Count > 0) => Slice.Any(HasTacticCase)
            ? "Figures are for the worst case, including stress and attacks that may breach a limit."
            : "Figures are for the worst case, including stress.",
        true => "Figures are for the worst case tested. Base case failures had no stress cases.",
    };

    /// <summary>Returns the one figure of a cell, which is that of the base case or of the worst case.</summary>
    public Estimate GetEstimate(EvaluatedCell cell) =>
        ShowsWorstCase ? FindWorstCase(cell).Estimate : Figure.GetEstimate(cell);

    /// <summary>Returns the figure of a cell in a stress case, under the tactic that decides that case.</summary>
    public Estimate GetEstimate(EvaluatedCell cell, StressCaseResult result)
    {
        var index = Data.Campaign.StressCases.All.TakeWhile(stressCase => stressCase.Name != result.Name).Count();
        return Figure.GetEstimate(result.Attack is { Criteria.Length: > 0 } tactic
            ? tactic.Criteria
            : Data.Results[cell.Index].StressCases.ElementAtOrDefault(index) ?? []);
    }

    /// <summary>Returns the role of a cell, such as "current", or an empty string.</summary>
    public string GetRole(EvaluatedCell cell) =>
        Marked.Where(marked => marked.Cell.Index == cell.Index).Select(marked => marked.Role).FirstOrDefault("");

    /// <summary>Returns the cell with given values of the swept settings, preferring a marked one.</summary>
    public EvaluatedCell? FindCell(params double[] swept) => Marked.Select(marked => marked.Cell).Concat(Slice)
        .FirstOrDefault(cell => cell.Settings.AsSpan().StartsWith(swept));

    /// <summary>Returns the values of a setting to draw: those of the marked cells and evenly spaced others.</summary>
    /// <param name="axis">The index of a swept setting.</param>
    /// <param name="maxCount">The maximum number of values.</param>
    /// <param name="notes">Receives a note if values are left out.</param>
    public double[] SelectValues(int axis, int maxCount, ICollection<string> notes)
    {
        double[] marked = [.. Marked.Select(entry => entry.Cell.Settings[axis]).Distinct()];
        var swept = Slice.Where(cell => cell.IsSwept).Select(cell => cell.Settings[axis]);
        double[] others = [.. swept.Except(marked).Order()];
        var count = maxCount - marked.Length;
        if (others.Length <= count)
        {
            return [.. others.Concat(marked).Order()];
        }

        var total = others.Length + marked.Length;
        notes.Add(FormattableString.Invariant($"{GetAxisName(axis)}: {maxCount} of {total} values are shown."));
        var spaced = Enumerable.Range(0, count).Select(i => others[(long)i * (others.Length - 1) / (count - 1)]);
        return [.. spaced.Concat(marked).Order()];
    }

    /// <summary>Returns true if a value is a level of the sweep, unlike that of a preset or a next step.</summary>
    public bool IsSweptValue(int axis, double value) =>
        Axis.IsSame(Data.Axes[axis].Value(Data.Axes[axis].Nearest(value)), value);

    public string GetAxisName(int axis) => Data.Axes[axis].Label;

    public string FormatSetting(int axis, double value) => ConfigurationText.FormatValue(Data.Axes[axis], value);

    /// <summary>Returns the overall verdict of a cell, with a footnote if the figure does not explain it.</summary>
    public VerdictLabel? GetVerdict(EvaluatedCell cell)
    {
        var label = GetVerdictOfFigures(cell);
        return label is null ? null : label with { IsStopped = cell.IsStopped };
    }

    private CaseFigure FindWorstCase(EvaluatedCell cell) =>
        ListCases(cell).MinBy(result => result.Limits[Figure.LimitIndex!.Value].Margin)!;

    private VerdictLabel? GetVerdictOfFigures(EvaluatedCell cell)
    {
        if (Figure.LimitIndex is not { } limit)
        {
            return Data.Campaign.Limits.Count == 0 ? null : AddFootnote(cell, Verdict.Pass);
        }

        if (!ShowsWorstCase)
        {
            return AddFootnote(cell, cell.Limits[limit].Verdict);
        }

        var verdicts = ListCases(cell).Select(result => result.Limits[limit].Verdict);
        var label = AddFootnote(cell, verdicts.MinBy(MemoContext.Rank));
        var isUnstressed = cell.StressCases.Count == 0 && Data.Campaign.StressCases.All.Count > 0;
        return label.Verdict switch
        {
            Verdict.Fail when isUnstressed => label with { Word = "fail (base)" },
            _ when isUnstressed => label with { Footnote = label.Footnote ?? "# Base case only." },
            _ => label,
        };
    }

    private static bool HasTacticCase(EvaluatedCell cell) =>
        AttackConstraints.FindWorst(cell.AttackCases, null) is not null;

    /// <summary>Lists the base case, a tactic that breaches a limit in it, and the stress cases.</summary>
    private IEnumerable<CaseFigure> ListCases(EvaluatedCell cell)
    {
        yield return new CaseFigure(Figure.GetEstimate(cell), cell.Limits);
        if (AttackConstraints.FindWorst(cell.AttackCases, null) is { Criteria: { Length: > 0 } criteria })
        {
            var limits = StressCaseVerdict.Evaluate(Data.Campaign, criteria);
            yield return new CaseFigure(Figure.GetEstimate(criteria), limits);
        }

        foreach (var result in cell.StressCases)
        {
            yield return new CaseFigure(GetEstimate(cell, result), result.Limits);
        }
    }

    private VerdictLabel AddFootnote(EvaluatedCell cell, Verdict ofFigure)
    {
        var reason = Data.GetVerdict(cell).Reason;
        var label = VerdictLabel.FromReason(reason);
        if (reason == CellReason.NotChecked)
        {
            const string Unsearched = "\u00b6 Attackers' tactics were not searched against this configuration.";
            const string Unchecked = "# It holds so far. Not every check was made.";
            return label with { Footnote = _memo.IsLeftOutOfSearch(cell) ? Unsearched : Unchecked };
        }

        var isDecidedByLimits = label.Verdict == Verdict.Fail || reason == CellReason.Inconclusive;
        if (!isDecidedByLimits || label.Verdict == ofFigure)
        {
            return label;
        }

        var limits = ShowsWorstCase ? ListCases(cell).SelectMany(result => result.Limits) : cell.Limits;
        if (limits.Any(limit => limit.Verdict == label.Verdict))
        {
            return label with { Footnote = VerdictLabel.OtherLimit };
        }

        var isAttack = AttackConstraints.FindWorst(cell.AttackCases, null)?.Verdict == label.Verdict;
        return isAttack || (cell.LacksTacticSearch && label.Verdict == Verdict.Undecided)
            ? label with { Footnote = "\u00a7 Because of the search of attackers' tactics." }
            : label with { Footnote = "\u2021 Because of the stress cases." };
    }

    private static IEnumerable<(string Role, EvaluatedCell Cell)> ListMarked(MemoContext memo)
    {
        if (memo.Current is { } current)
        {
            yield return ("current", current);
        }

        var choice = memo.Data.Recommendation;
        if (memo.RecommendsChange && choice!.NextStep is { } step && step.Index != choice.Cell.Index)
        {
            yield return ("next step", step);
        }

        if (choice is not null && memo.Proposed is { } proposed && memo.Data.Outcome.Grid.Count > 1)
        {
            yield return (memo.GetRole(proposed).ToLowerInvariant(), proposed);
        }

        if (ProposalSummary.Find(memo) is { } proposal)
        {
            yield return ("proposed", proposal);
        }
    }

    private bool IsDecidedOutsideBaseCase(EvaluatedCell cell)
    {
        var verdict = Data.HasBreach(cell) || cell.InheritedLimits.Count > 0 ? Verdict.Fail : Verdict.Undecided;
        bool Explains(LimitVerdict[] limits) => Array.Exists(limits, limit => limit.Verdict == verdict);
        return !Explains(cell.Limits) && ListCases(cell).Any(result => Explains(result.Limits));
    }

    private bool IsInSlice(EvaluatedCell cell) => Enumerable.Range(0, Data.Axes.Count)
        .All(axis => Data.Axes[axis].IsSwept || cell.Settings[axis].Equals(Data.Axes[axis].Value(0)));

    private sealed record CaseFigure(Estimate Estimate, LimitVerdict[] Limits);
}
