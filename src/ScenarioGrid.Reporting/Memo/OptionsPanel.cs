using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>One configuration of an <see cref="OptionsPanel"/>.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Name">Its settings, followed by its role if it has one.</param>
/// <param name="Position">
/// The estimate and its interval, each from 0 to 1 along the scale of the panel. It is null if cases were skipped.
/// </param>
/// <param name="Interval">The interval as text, coloured by its comparison with the limit.</param>
/// <param name="Verdict">The verdict of the configuration under all limits and checks.</param>
public sealed record OptionInterval(long Cell, string Name, Estimate? Position, MemoValue Interval, MemoValue Verdict);

/// <summary>Some configurations as confidence intervals against one limit, each in its worst case.</summary>
public sealed class OptionsPanel
{
    /// <summary>The heading of the panel.</summary>
    public const string Title = "How do the options compare?";

    private const int MaxRows = 6;
    private const int BarWidth = 13;

    /// <summary>The end of the scale as a multiple of the limit, so that one huge loss does not squeeze the others.
    /// </summary>
    private const double MaxScale = 4;

    private readonly MemoContext _context;
    private readonly Criterion _limit;
    private readonly int[] _varied;

    private OptionsPanel(MemoContext context, Criterion limit, List<EvaluatedCell> cells)
    {
        _context = context;
        _limit = limit;
        _varied = [.. cells.SelectMany(cell => MemoContext.GetDifferences(cell, cells[0])).Distinct().Order()];
        var results = cells.ConvertAll(cell => context.FindWorst(cell, limit));

        var bound = limit.Limit!.Limit;
        var plotted = results.Where((_, row) => !SkipsCases(cells[row]));
        var values = plotted.SelectMany(r => new[] { r.Estimate.Low, r.Estimate.Value, r.Estimate.High })
            .Where(double.IsFinite).Append(bound).Append(0).ToList();
        var reach = bound == 0 ? double.PositiveInfinity : MaxScale * Math.Abs(bound);
        var start = Math.Max(values.Min(), -reach);
        var length = Math.Max(Math.Min(values.Max(), reach) - start, double.Epsilon) * 1.1;
        double Place(double value) => Math.Clamp((value - start) / length, 0, 1);

        LimitPosition = Place(bound);
        Rows = [.. cells.Zip(results, (cell, result) => CreateRow(cell, result, Place))];
        var basis = limit.IsExact ? "" : ", 95 % interval";
        var hasCases = results.Exists(result => result.StressCase is not null || result.Attack is not null);
        var total = context.Data.Outcome.Grid.Count;
        var shown = cells.Count < total ? $" ({cells.Count} of {total} options)" : "";
        Caption = limit.Label + basis + (hasCases ? " in the worst required case" : "") + shown;

        const string Unchecked = "Holds so far: not every check was made. ";
        var open = cells.Exists(context.IsPartlyChecked) ? Unchecked : "";

        // The headline explains a reported configuration that is conditional.
        var safestConditional = cells.Where(context.Data.HasCondition).MaxBy(cell => cell.Margin);
        if (safestConditional is not null && !context.Data.HasCondition(context.Data.Reported!))
        {
            open += $"The safest conditional option {ConditionText.Summarise(context.Campaign, safestConditional)}. ";
        }

        Legend = open.TrimEnd();
    }

    /// <summary>The figure and the case in which it is measured.</summary>
    public string Caption { get; }

    /// <summary>The names of the settings in which the rows differ.</summary>
    public string Heading =>
        string.Join(", ", _varied.Select((axis, i) => i == 0 ? _context.GetLabel(axis) : _context.NameParameter(axis)));

    /// <summary>The limit, such as "limit &lt; 3M USD".</summary>
    public string Limit => $"limit {_limit.LimitText}";

    /// <summary>The position of the limit on the scale, from 0 to 1.</summary>
    public double LimitPosition { get; }

    public IReadOnlyList<OptionInterval> Rows { get; }

    /// <summary>The explanation of the rows that have not faced every check. It may be empty.</summary>
    public string Legend { get; }

    /// <summary>Returns the panel as a table.</summary>
    /// <param name="hasBars">True to draw the intervals with characters, for a font of fixed width.</param>
    public MemoTable ToTable(bool hasBars)
    {
        var table = new TableBuilder<OptionInterval>(Rows);
        table.AddText(Heading, row => row.Name);
        table.Add(new MemoColumn("\u2502 limit") { IsOptional = true }, row => hasBars ? Draw(row) : "");
        table.Add(new MemoColumn($"Result ({Limit})", IsNumeric: true), row => row.Interval);
        table.Add(new MemoColumn("Verdict"), row => row.Verdict);
        return table.Build(row => row.Cell)[0];
    }

    /// <summary>Returns the panel, or null if the run has nothing to compare.</summary>
    internal static OptionsPanel? Create(MemoContext context, Criterion limit)
    {
        var cells = Choose(context);
        return cells.Count > 1 ? new OptionsPanel(context, limit, cells) : null;
    }

    /// <summary>Draws an interval and the limit, on a scale from 0 to 1.</summary>
    internal static string DrawBar(Estimate interval, double limit)
    {
        static int Round(double position) => (int)Math.Round(position * (BarWidth - 1));
        var limitIndex = Math.Clamp(Round(limit), 1, BarWidth - 2);

        // Rounding must not move a value onto the limit, or the interval would seem to contain it.
        int GetIndex(double position) => position.CompareTo(limit) switch
        {
            < 0 => Math.Min(Round(position), limitIndex - 1),
            > 0 => Math.Max(Round(position), limitIndex + 1),
            _ => limitIndex,
        };

        var bar = new char[BarWidth];
        Array.Fill(bar, '\u00b7');
        var low = GetIndex(interval.Low);
        Array.Fill(bar, '\u2501', low, Math.Max(0, GetIndex(interval.High) - low + 1));
        bar[GetIndex(interval.Value)] = interval.Value < 1 ? '\u25cf' : '\u25b6';
        bar[limitIndex] = bar[limitIndex] == '\u00b7' ? '\u2502' : '\u253f';
        return new string(bar);
    }

    /// <summary>Returns the configurations of the memo, and then the nearest alternatives, by their settings.</summary>
    private static List<EvaluatedCell> Choose(MemoContext context)
    {
        var marked = ProposalSummary.AppendToCells(context).ToList();
        if (context.Data.Reported!.WithoutInherited is not null)
        {
            // Only the proposal is tested for an inherited breach, so any other option would seem to cause it.
            return marked;
        }

        var recommendation = context.Data.Recommendation;
        var options = recommendation?.Options.Select(option => option.Cell) ?? [];
        var neighbours = recommendation?.Steps.Select(step => step.Neighbour) ?? [];
        var nearest = context.Data.Cells.OrderBy(cell => MemoContext.GetDifferences(cell, marked[^1]).Count());
        var ladder = context.Data.Outcome.Grid.SweptAxes.Count < 2 ? CapSweep.Find(context)?.Rank(context.Data) : null;

        // The safest conditional option shows why the recommendation goes as far as it does.
        var rejected = context.Data.Cells.Where(context.Data.HasCondition).OrderBy(cell => -cell.Margin).Take(1);
        var others = ladder ?? options.Take(2).Concat(rejected).Concat(neighbours).Concat(nearest);
        var chosen = marked.Concat(others).DistinctBy(cell => cell.Index).Take(MaxRows).ToList();
        chosen.Sort((first, second) => first.Settings.AsSpan().SequenceCompareTo(second.Settings));
        return chosen;
    }

    private OptionInterval CreateRow(EvaluatedCell cell, LimitResult result, Func<double, double> place)
    {
        var estimate = result.Estimate;
        var position = estimate with
        {
            Value = estimate.HasData ? place(estimate.Value) : 0,
            Low = place(estimate.Low),
            High = place(estimate.High),
        };
        var settings = _context.Campaign.Sweep.GetPresetLabel(cell.Index) is { } preset && _varied.Length > 3
            ? MemoContext.Shorten(preset)
            : string.Join(", ", _varied.Select(axis => _context.FormatSetting(axis, cell.Settings[axis])));
        var role = CapSweep.GetRole(_context, cell) is { Length: > 0 } marked ? $" ({marked})" : "";
        var verdict = Judge(cell, result);
        if (SkipsCases(cell))
        {
            // Its worst case is unknown, so its figure could not be compared with the others.
            return new OptionInterval(cell.Index, settings + role, Position: null, "stopped early", verdict);
        }

        var isOpen = result.Verdict == Verdict.Pass && verdict.Verdict == Verdict.Undecided;
        var interval = new MemoValue(_limit.FormatRange(estimate), isOpen ? Verdict.Undecided : result.Verdict);
        return new OptionInterval(cell.Index, settings + role, position, interval, verdict);
    }

    private bool SkipsCases(EvaluatedCell cell) =>
        cell.IsStopped || cell.StressCases.Count < _context.Campaign.StressCases.All.Count;

    /// <summary>Returns the verdict, which names the limit that fails if that is not the one in the panel.</summary>
    private MemoValue Judge(EvaluatedCell cell, LimitResult shown)
    {
        var verdict = _context.FormatVerdict(cell);
        if (verdict.Verdict != Verdict.Fail || shown.Verdict == Verdict.Fail
            || _context.FindWorst(cell) is not { Verdict: Verdict.Fail } other)
        {
            return verdict;
        }

        var measure = MeasureLabels.Get(_context.Campaign, _context.Limits[other.Limit].Measure);
        return verdict with { Text = $"fail ({measure})" };
    }

    private MemoValue Draw(OptionInterval row) =>
        row.Position is { } position ? row.Interval with { Text = DrawBar(position, LimitPosition) } : "";
}
