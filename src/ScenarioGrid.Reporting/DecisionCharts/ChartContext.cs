using ScenarioGrid.Analysis.Pareto;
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
    }

    public ReportData Data { get; }

    public DecidingFigure Figure { get; }

    /// <summary>The current configuration, the next step and the recommended one, as far as they exist.</summary>
    public IReadOnlyList<(string Role, EvaluatedCell Cell)> Marked { get; }

    /// <summary>The configurations that are set side by side. There is at least one.</summary>
    public IReadOnlyList<(string Role, EvaluatedCell Cell)> Compared =>
        Marked.Count > 0 ? Marked : [("", Data.Reported!)];

    /// <summary>The cells that differ from those of the sweep only in swept settings, including extra cells.</summary>
    public IReadOnlyList<EvaluatedCell> Slice => field ??= [.. Data.Cells.Where(IsInSlice)];

    /// <summary>False if a marked cell also differs in a setting that only presets change.</summary>
    public bool AreMarkedCellsInSlice => Slice.Count > 0 && Marked.All(marked => IsInSlice(marked.Cell));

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

    public string GetAxisName(int axis) => Data.Axes[axis].Label;

    public string FormatSetting(int axis, double value) => ConfigurationText.FormatValue(Data.Axes[axis], value);

    /// <summary>Returns the overall verdict of a cell, with a footnote if the figure does not explain it.</summary>
    public VerdictLabel? GetVerdict(EvaluatedCell cell)
    {
        if (Figure.LimitIndex is not { } limit)
        {
            return Data.Campaign.Limits.Count == 0 ? null : AddFootnote(cell, Verdict.Pass);
        }

        return AddFootnote(cell, cell.Limits[limit].Verdict);
    }

    private VerdictLabel AddFootnote(EvaluatedCell cell, Verdict ofFigure)
    {
        var label = new VerdictLabel(cell.Verdict);
        if (cell is { Passes: true, IsTested: false })
        {
            return VerdictLabel.NotTested;
        }

        if (cell.Passes)
        {
            const string Note = "* Passes the base case, but breaches a limit in a stress case.";
            const string Unsearched = "\u00b6 Attackers' tactics were not searched against this configuration.";
            var footnote = _memo.IsLeftOutOfSearch(cell) ? Unsearched : null;
            return cell.StressCases.Any(result => result.Fails)
                ? new VerdictLabel(Verdict.Undecided) { Word = "fails stress", Footnote = Note }
                : label with { Footnote = footnote };
        }

        if (cell.Verdict == ofFigure)
        {
            return label;
        }

        if (Array.Exists(cell.Limits, limit => limit.Verdict == cell.Verdict))
        {
            return label with { Footnote = VerdictLabel.OtherLimit };
        }

        var isAttack = AttackConstraints.FindWorst(cell.AttackCases, null)?.Verdict == cell.Verdict;
        return isAttack || (cell.LacksTacticSearch && cell.Verdict == Verdict.Undecided)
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
    }

    private bool IsInSlice(EvaluatedCell cell) => Enumerable.Range(0, Data.Axes.Count)
        .All(axis => Data.Axes[axis].IsSwept || cell.Settings[axis].Equals(Data.Axes[axis].Value(0)));
}
