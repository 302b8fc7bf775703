using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>An outcome with what every section and chart asks for: units, labels, the cell judged.</summary>
public sealed class ReportData
{
    private readonly Dictionary<long, int> _rowOf = [];
    private readonly AssessmentContext _context;

    public ReportData(RunOutcome outcome)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        Outcome = outcome;
        Stress = StressTimes.Of(outcome.Campaign);
        for (var row = 0; row < Cells.Count; row++)
        {
            _rowOf[Cells[row].Index] = row;
        }

        _context = new AssessmentContext(outcome.Campaign, outcome.Grid, outcome.Frontier, outcome.Results);
        ObjectiveUnits = [.. Campaign.Objectives.Select((o, i) => DisplayUnit.Of(
            Campaign.GetUnit(o.Measure, o.Statistic), Cells.Select(c => c.Objectives[i].Value)))];
        ObjectiveWords = [.. Frontier.Objectives.Select(o => o.Label)];
        Named = [.. new[] { Campaign.Current ?? -1 }.Concat(Campaign.Sweep.Presets.Select(p => p.Cell)).Distinct()
            .Select(Cell).OfType<EvaluatedCell>()];
    }

    public RunOutcome Outcome { get; }

    public Campaign Campaign => Outcome.Campaign;

    public Frontier Frontier => Outcome.Frontier;

    public Recommendation? Recommendation => Frontier.Recommendation;

    public IReadOnlyList<Axis> Axes => Outcome.Grid.Axes;

    public IReadOnlyList<EvaluatedCell> Cells => Frontier.Cells;

    /// <summary>Results by cell number.</summary>
    public IReadOnlyDictionary<long, CellResult> Results => _context.Results;

    /// <inheritdoc cref="AssessmentContext.Reported"/>
    public EvaluatedCell? Judged => _context.Reported;

    /// <summary>The cells whose limits are tabulated: the current configuration if it does not pass, because it then
    /// decides the status, and the reported configuration.</summary>
    public IEnumerable<EvaluatedCell> CellsWithLimitTables =>
        _context.CurrentAndReported.Where(cell => !cell.Passes || cell.Index == Judged!.Index);

    /// <summary>The verdict of the run and its findings.</summary>
    public RunAssessment Assessment =>
        field ??= RunAssessor.Assess(_context, isFinished: !Outcome.IsGrowing, Outcome.Doubtful);

    /// <summary>Cells that have a name: the settings of today, then packages.</summary>
    public IReadOnlyList<EvaluatedCell> Named { get; }

    /// <summary>"today", "packages", or both.</summary>
    public string NamedWords => string.Join(" and ", new[]
    {
        Campaign.Current is null ? null : "today", Campaign.Sweep.Presets.Count == 0 ? null : "packages",
    }.OfType<string>());

    /// <summary>Unit in which each objective is drawn.</summary>
    public IReadOnlyList<DisplayUnit> ObjectiveUnits { get; }

    /// <summary>What people call each objective.</summary>
    public IReadOnlyList<string> ObjectiveWords { get; }

    /// <summary>True for a setting whose levels are names, or on and off.</summary>
    public bool IsNamed(int axis) => Axes[axis].Unit is null;

    /// <summary>True for cells on the frontier.</summary>
    public bool IsOnFrontier(long cell) => _rowOf.TryGetValue(cell, out var row) && Frontier.IsOnFrontier[row];

    /// <summary>Probability that a cell is on the frontier, given its standard errors.</summary>
    public double Membership(long cell) =>
        _rowOf.TryGetValue(cell, out var row) ? Frontier.MembershipProbability[row] : 0;

    public EvaluatedCell? Cell(long number) => _rowOf.TryGetValue(number, out var row) ? Cells[row] : null;

    /// <summary>The settings of today and packages against the choice, but for the one that is chosen.</summary>
    public IEnumerable<RunnerUp> Others => Recommendation is { } choice
        ? Named.Where(c => c.Index != choice.Cell.Index).Select(c => Against(choice.Cell, c)) : [];

    /// <summary>The reasons for the recommendation, most important first. It is empty without one.</summary>
    public IReadOnlyList<string> Reasons => Recommendation is { } choice ? Text.GetReasons(choice) : [];

    private RecommendationText Text =>
        field ??= new RecommendationText([.. Axes.Select(a => a.Name)], Frontier.Objectives, Label, ObjectiveText);

    /// <summary>Compares another cell with a chosen one.</summary>
    public RunnerUp Against(EvaluatedCell choice, EvaluatedCell other) =>
        RunnerUp.Compare(other, choice, Frontier.Objectives);

    /// <inheritdoc cref="RecommendationText.Describe"/>
    public string Describe(RunnerUp alternative) => Text.Describe(alternative);

    /// <summary>What the cell of the recommendation is called.</summary>
    public string ChoiceName => NameOf(Recommendation);

    /// <summary>The same of any recommendation.</summary>
    public static string NameOf(Recommendation? choice) =>
        choice is { Passes: false } ? "nearest to passing" : "recommended";

    /// <summary>"recommended", "frontier", "dominated"; cells without objectives are only "measured".</summary>
    public string StandingOf(long cell) =>
        (Recommendation is null ? "measured"
        : Recommendation.Cell.Index == cell ? ChoiceName
        : IsOnFrontier(cell) ? "frontier" : "dominated")
        + (Campaign.GetCellName(cell) is { } name ? $", {name}" : "");

    /// <summary>A statistic of a measure in a cell; null when the cell failed.</summary>
    public Estimate? EstimateOf(long cell, int measure, string statistic) =>
        _context.GetEstimate(cell, measure, statistic);

    /// <summary>The same by the name of the measure; null too where there is none of that name, or no data.</summary>
    public double? ValueOf(long cell, string measure, string statistic) => _context.GetValue(cell, measure, statistic);

    /// <summary>Returns "; effective sample size 2.1M" for a probability estimated by importance splitting, and
    /// otherwise an empty string. Crude Monte Carlo would need that many paths for the same standard error.</summary>
    public string DescribeEffectiveSampleSize(string statistic, Estimate estimate)
    {
        var size = estimate.Value * (1 - estimate.Value) / (estimate.StandardError * estimate.StandardError);
        return Campaign.RareEvent is not null && statistic == "prob" && size > estimate.Paths
            ? $"; effective sample size {QuantityFormat.Text(QuantityFormat.Rounded(size, 2), Count.Info)}"
            : "";
    }

    /// <summary>"twap.window 30m, vaults.liquidationThreshold 83 %".</summary>
    public string Settings(double[] settings) => Axes.Count == 0
        ? "as written, nothing is swept"
        : string.Join(", ", Axes.Select((a, i) => $"{a.Name} {Label(i, settings[i])}"));

    /// <summary>The stress calendar as declared.</summary>
    public StressTimes Stress { get; }

    /// <summary>A setting as people write it.</summary>
    public string Label(int axis, double value) => Label(Axes[axis], value);

    /// <inheritdoc cref="Label(int, double)"/>
    public static string Label(Axis axis, double value) =>
        axis is { Setting: { } parameter, Unit: null } ? ParameterText(parameter, value) : axis.Label(value);

    /// <summary>A parameter value: a quantity with unit, a choice by name, a switch as on or off.</summary>
    public static string ParameterText(ParameterInfo parameter, double value) => parameter switch
    {
        { Choices: { } choices } => choices[Math.Clamp((int)value, 0, choices.Count - 1)],
        { IsSwitch: true } => value != 0 ? "on" : "off",
        _ when value is Quantity.None => Quantity.NoneText,
        _ => DisplayUnit.Text(value, parameter.Unit),
    };

    /// <summary>"1.2M USD" of an objective.</summary>
    public string ObjectiveText(int objective, double value) => DisplayUnit.Text(
        value, Campaign.GetUnit(Campaign.Objectives[objective].Measure, Campaign.Objectives[objective].Statistic));

    /// <summary>"0.9 to 1.2M USD", how far two cells are apart on an objective; percentages differ by points.</summary>
    public string DifferenceText(int objective, Estimate difference)
    {
        var unit = Campaign.GetUnit(Campaign.Objectives[objective].Measure, Campaign.Objectives[objective].Statistic);
        var low = Math.Abs(difference.Low);
        var high = Math.Abs(difference.High);
        return Range(
            DisplayUnit.Difference(Math.Min(low, high), unit), DisplayUnit.Difference(Math.Max(low, high), unit));
    }

    /// <summary>"1.1M USD to 1.3M USD"; a side that the paths do not bound is said to be open.</summary>
    public static string Interval(Estimate estimate, UnitInfo unit) => (estimate.Low, estimate.High) switch
    {
        _ when !estimate.HasData => "it happened on no path",
        (double.NegativeInfinity, double.PositiveInfinity) => "not bounded by so few paths",
        (double.NegativeInfinity, var high) => $"at most {DisplayUnit.Text(high, unit)}",
        (var low, double.PositiveInfinity) => $"at least {DisplayUnit.Text(low, unit)}",
        var (low, high) when low == high => "no spread seen",
        var (low, high) => Range(DisplayUnit.Text(low, unit), DisplayUnit.Text(high, unit)),
    };

    /// <summary>"74.99 to 76.78 %": a unit that both ends share is written once.</summary>
    private static string Range(string low, string high)
    {
        var lowUnit = low.LastIndexOf(' ');
        var highUnit = high.LastIndexOf(' ');
        return low == high ? high
            : lowUnit > 0 && highUnit > 0 && low[lowUnit..] == high[highUnit..]
            ? $"{low[..lowUnit]} to {high}"
            : $"{low} to {high}";
    }

    /// <summary>", on 12 of 64 paths" where what is measured did not happen on the others.</summary>
    public static string Behind(Estimate estimate, CellResult of) => estimate.HasData && estimate.Paths < of.Paths
        ? FormattableString.Invariant($", on {estimate.Paths} of {of.Paths} paths")
        : "";

    /// <summary>Words of a verdict with a sign that does not need colour.</summary>
    public static string Words(Verdict verdict) => verdict switch
    {
        Verdict.Pass => "\u2713 pass",
        Verdict.Fail => "\u2717 fail",
        _ => "? undecided",
    };
}
