using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>A <see cref="RunOutcome"/> with the units, labels and lookups that every report format needs.</summary>
public sealed class ReportData : ResultLookup
{
    private readonly Dictionary<long, int> _rowByCell = [];

    public ReportData(RunOutcome outcome)
        : base(outcome.Campaign, outcome.Results)
    {
        Outcome = outcome;
        Stress = StressTimes.Of(outcome.Campaign);
        for (var row = 0; row < Cells.Count; row++)
        {
            _rowByCell[Cells[row].Index] = row;
        }

        Reported = Frontier.FindReported(Campaign.Current);
        ObjectiveLabels = [.. Frontier.Objectives.Select(o => o.Label)];
        NamedCells = [.. new[] { Campaign.Current ?? -1 }.Concat(Campaign.Sweep.Presets.Select(p => p.Cell)).Distinct()
            .Select(FindCell).OfType<EvaluatedCell>()];
    }

    public RunOutcome Outcome { get; }

    /// <summary>The path of the run folder for use in commands, or null for commands that run in it.</summary>
    public string? RunFolder { get; init; }

    internal ExposureCache Exposures => ExposureCache.Of(Campaign);

    /// <summary>The proposed change, or null unless both configurations have reliable results.</summary>
    internal ProposedChange? Change => field ??= Assessment.FindChange(Campaign, Frontier);

    /// <summary>The pegged collateral of the proposal, or else of the reported or the first configuration.</summary>
    internal IReadOnlyList<PeggedCollateral> Pegs => Exposures.GetPegs((Change?.Proposal ?? Reported)?.Index ?? 0);

    internal IReadOnlyList<Metric> Objectives => field ??= Metric.FromObjectives(Campaign);

    internal IReadOnlyList<Metric> Limits => field ??= Metric.FromLimits(Campaign);

    /// <summary>The current configuration, or null if the campaign names none or it has no result.</summary>
    internal EvaluatedCell? Current => Campaign.Current is { } current ? FindCell(current) : null;

    /// <summary>The current and then the reported configuration, each once. It is empty without any result.</summary>
    internal IReadOnlyList<EvaluatedCell> MainCells =>
        [.. new[] { Current, Reported }.OfType<EvaluatedCell>().DistinctBy(cell => cell.Index)];

    /// <summary>True if the run recommends adopting <see cref="Reported"/>.</summary>
    internal bool RecommendsChange => Assessment.Action == RecommendedAction.Change;

    /// <summary>The description of the campaign, followed by one sentence for each of its adjustments.</summary>
    public string Description => Campaign.Adjustments.Aggregate(
        Campaign.Description, (text, adjustment) => $"{text.Trim()} Adjustment: {adjustment.Text}.".TrimStart());

    /// <summary>The plan from which reports read the parameters of a configuration.</summary>
    internal ScenarioPlan Plan => Exposures.Plan;

    public Frontier Frontier => Outcome.Frontier;

    public Recommendation? Recommendation => Frontier.Recommendation;

    /// <summary>The parameters that can differ between cells, in the order of a cell's settings.</summary>
    public IReadOnlyList<Axis> Axes => Outcome.Grid.Axes;

    public IReadOnlyList<EvaluatedCell> Cells => Frontier.Cells;

    /// <summary>The configuration that reports describe; null if no cell has a result.</summary>
    public EvaluatedCell? Reported { get; }

    /// <summary>Returns the same data for commands that name the run folder.</summary>
    public ReportData InFolder(string folder) => new(Outcome) { RunFolder = folder };

    /// <summary>Returns every possible loss of a configuration, with the largest mean first.</summary>
    public IReadOnlyList<InstanceLoss> RankLosses(EvaluatedCell cell) => InstanceLoss.Rank(Plan, Results[cell.Index]);

    /// <summary>The verdict of the run and its findings.</summary>
    public RunAssessment Assessment => Outcome.Assessment;

    /// <summary>Returns the status of a configuration and its reason.</summary>
    public CellVerdict GetVerdict(EvaluatedCell cell) => Assessment.GetVerdict(cell);

    /// <summary>Returns the verdict for a result, which may be an error.</summary>
    internal CellVerdict GetVerdict(CellResult result) =>
        Evaluate(result) is { } cell ? GetVerdict(cell) : CellVerdict.Error;

    /// <summary>Returns the words for the verdict of a configuration.</summary>
    internal VerdictWords GetWords(EvaluatedCell cell) => VerdictWords.FromReason(GetVerdict(cell).Reason);

    /// <summary>Returns true if a configuration breaches a limit, even if it is adopted as a proposal.</summary>
    internal bool HasBreach(EvaluatedCell cell) => GetVerdict(cell).Basis.GetStatus() == RunStatus.Fail;

    /// <summary>Returns true if the limits of a configuration and all their checks hold, even in a draft.</summary>
    internal bool HoldsEveryCheck(EvaluatedCell cell) =>
        GetVerdict(cell).Basis is StatusReason.Checked or StatusReason.Draft;

    /// <summary>Returns true if the paths of a configuration do not decide its limits.</summary>
    internal bool IsInconclusive(EvaluatedCell cell) =>
        GetVerdict(cell).Basis is StatusReason.Inconclusive or StatusReason.NotConfirmed;

    /// <summary>Returns true unless a limit is breached or in doubt. It selects rows and caveats, and is no pass.
    /// </summary>
    internal bool IsCandidate(EvaluatedCell cell) => cell.InheritedLimits.Count == 0
        && GetVerdict(cell).Basis is var basis && !basis.IsUndecided()
        && basis.GetStatus() is RunStatus.Pass or RunStatus.Open or RunStatus.NoLimits;

    /// <summary>The cells that have a name: the current configuration, then the presets.</summary>
    public IReadOnlyList<EvaluatedCell> NamedCells { get; }

    /// <summary>The display label of each objective.</summary>
    public IReadOnlyList<string> ObjectiveLabels { get; }

    /// <summary>Returns true if a parameter is a choice or a switch rather than a quantity.</summary>
    public bool IsCategorical(int axis) => Axes[axis].Unit is null;

    /// <summary>The number of cells that racing has stopped.</summary>
    public int StoppedCount => Cells.Count(cell => cell.IsStopped);

    /// <summary>True if the report shows only the most promising cells of a large sweep.</summary>
    public bool IsShortlist => Assessment.Counts.Omitted > 0;

    /// <summary>Returns whether a cell is on the frontier, or null for a shortlist, which has none.</summary>
    public bool? IsOnFrontier(long cell) =>
        IsShortlist ? null : _rowByCell.TryGetValue(cell, out var row) && Frontier.IsOnFrontier[row];

    /// <summary>Returns the probability that a cell is on the frontier, given the sampling error.</summary>
    public double? GetFrontierProbability(long cell)
    {
        var probability = _rowByCell.TryGetValue(cell, out var row) ? Frontier.MembershipProbability[row] : 0;
        return IsShortlist ? null : probability;
    }

    /// <summary>Compares any result of the run with the limits. Returns null for an error.</summary>
    public EvaluatedCell? Evaluate(CellResult result) => result.Error is null
        ? FindCell(result.Cell) ?? Frontier.EvaluateCell(Campaign, Outcome.Grid, result)
        : null;

    /// <summary>Returns the cell with a given number, or null if it has no valid result.</summary>
    public EvaluatedCell? FindCell(long number) => _rowByCell.TryGetValue(number, out var row) ? Cells[row] : null;

    /// <summary>Names an assessed cell for use in a sentence, as in "the current configuration".</summary>
    internal string NameCell(long cell) => cell switch
    {
        _ when Campaign.Current == cell => "the current configuration",
        _ when Campaign.Proposal == cell => "the proposed configuration",
        _ when Outcome.Grid.Count == 1 => "the scenario",
        _ when Recommendation is { } choice && IsCandidate(choice.Cell) => "the recommended configuration",
        _ => "the reported configuration",
    };

    /// <summary>The label of the chosen cell, such as "recommended" or "nearest to passing".</summary>
    public string ChoiceName => GetChoiceName(Recommendation, Assessment.ProvisionalReason);

    /// <summary>Returns the label of the cell that a recommendation chose, or else why it is provisional.</summary>
    public static string GetChoiceName(Recommendation? choice, StatusReason? provisionalReason) => choice switch
    {
        not null when provisionalReason is { } reason => VerdictWords.FromReason(reason).Text,
        { Reason: DecisionReason.ProposalNotSupported } => "not recommended",
        { Reason: DecisionReason.NonePasses or DecisionReason.CurrentUndecided or DecisionReason.Untested } =>
            "nearest to passing",
        _ => "recommended",
    };

    /// <summary>
    /// Returns "recommended", "frontier", "dominated" or "stopped early". Without objectives, every cell is
    /// "measured". The name of a cell replaces its place relative to the frontier, and precedes any other standing.
    /// </summary>
    public string GetStanding(long cell)
    {
        var standing = Recommendation switch
        {
            null => "measured",
            var choice when choice.Cell.Index == cell => ChoiceName,
            _ when FindCell(cell) is { IsStopped: true } => "stopped early",
            _ when IsOnFrontier(cell) is { } isOnFrontier => isOnFrontier ? "frontier" : "dominated",
            _ => "measured",
        };
        var name = Campaign.GetCellName(cell);
        return (standing, name) switch
        {
            (_, null) => standing,
            ("frontier" or "dominated" or "measured", _) => name,
            _ => $"{name}, {standing}",
        };
    }

    /// <summary>Formats the settings of a cell, as in "twap.window 30m, vaults.liquidationThreshold 83 %".</summary>
    public string FormatSettings(double[] settings) => Axes.Count == 0
        ? "the scenario's settings"
        : string.Join(", ", Axes.Select((a, i) => $"{a.Name} {Label(i, settings[i])}"));

    /// <summary>The stress schedule that the campaign declares.</summary>
    public StressTimes Stress { get; }

    /// <summary>Formats a setting as it is written in a campaign file.</summary>
    public string Label(int axis, double value) => Label(Axes[axis], value);

    /// <inheritdoc cref="Label(int, double)"/>
    public static string Label(Axis axis, double value) =>
        axis is { Setting: { } parameter, Unit: null } ? ParameterText(parameter, value) : axis.FormatValue(value);

    /// <summary>Formats a parameter value: a quantity with its unit, a choice by name, a switch as on or off.</summary>
    public static string ParameterText(ParameterInfo parameter, double value) => parameter switch
    {
        { Choices: { } choices } => choices[Math.Clamp((int)value, 0, choices.Count - 1)],
        { IsSwitch: true } => value != 0 ? "on" : "off",
        _ when value is Quantity.None => Quantity.NoneText,
        _ => QuantityFormat.Input(value, parameter.Unit),
    };

    /// <summary>Formats a value like <see cref="ParameterText"/>, but gives a flow per day, as files do.</summary>
    internal static string FormatInput(ParameterInfo parameter, double value) =>
        parameter.Unit == UsdPerSecond.Info && double.IsFinite(value)
            ? QuantityFormat.Text(value, parameter.Unit, new UnitSuffix("USD/d", 1.0 / TimeSpan.SecondsPerDay))
            : ParameterText(parameter, value);

    /// <summary>
    /// Formats the confidence interval of the size of a difference in an objective, as in "0.9M to 1.2M USD".
    /// The difference of two percentages is in percentage points.
    /// </summary>
    public string DifferenceText(int objective, Estimate difference)
    {
        var unit = Campaign.GetUnit(Campaign.Objectives[objective].Measure, Campaign.Objectives[objective].Statistic);
        var low = Math.Abs(difference.Low);
        var high = Math.Abs(difference.High);
        var smallest = Figures.FormatDistance(Math.Min(low, high), unit);
        var largest = Figures.FormatDistance(Math.Max(low, high), unit);
        return smallest == largest ? largest : Figures.Join(smallest, "to", largest);
    }

    /// <summary>Returns the findings with any of the given codes.</summary>
    internal IReadOnlyList<Finding> GetFindings(params FindingCode[] codes) =>
        [.. Assessment.Findings.Where(finding => codes.Contains(finding.Code))];

    /// <summary>Returns the role of a configuration as a column heading, such as "Recommended".</summary>
    internal string GetRole(EvaluatedCell cell) => FindRole(cell).ToString();

    internal CellRole FindRole(EvaluatedCell cell) => cell switch
    {
        _ when cell.Index == Current?.Index => CellRole.Current,
        _ when Outcome.Grid.Count == 1 => CellRole.Scenario,
        _ when cell.Index == Campaign.Proposal => CellRole.Proposed,
        _ when Assessment.IsUnreliable => CellRole.Leading,
        _ when RecommendsChange => CellRole.Recommended,
        _ when Recommendation is null => CellRole.Example,
        _ => CellRole.Closest,
    };

    /// <summary>Names a configuration within a sentence, as in "the recommended configuration".</summary>
    internal string Name(EvaluatedCell cell) => FindRole(cell) != CellRole.Scenario
        ? $"the {GetRole(cell).ToLowerInvariant()} configuration"
        : "the scenario";

    /// <summary>Names a case within a sentence. Null is the base case.</summary>
    internal string NameCase(string? stressCase) => stressCase is null
        ? "the tested scenario"
        : $"stress case \"{StressCaseText.GetPhrase(Campaign, stressCase)}\"";

    /// <summary>Formats the value of a parameter.</summary>
    internal string FormatSetting(int axis, double value) => ConfigurationText.FormatValue(Axes[axis], value);

    /// <summary>Returns the indices of the parameters in which two configurations differ.</summary>
    internal static IEnumerable<int> GetDifferences(EvaluatedCell cell, EvaluatedCell other) =>
        Enumerable.Range(0, cell.Settings.Length).Where(axis => cell.Settings[axis] != other.Settings[axis]);

    /// <summary>Returns a sentence for the price of each objective that has one, each after a space.</summary>
    internal string DescribePrices() => string.Concat(Campaign.Objectives.Zip(Objectives, (spec, objective) =>
        spec.WorthText is null ? "" : $" Price of \"{objective.Label}\": {spec.WorthText}."));

    /// <summary>Returns the debt that a move to a configuration makes liquidatable, or null if none is known.</summary>
    /// <remarks>The share refers to the protocols that the move affects.</remarks>
    internal string? FormatChangeCost(EvaluatedCell cell)
    {
        var costs = Outcome.Evidence.ChangeCosts.Where(cost => cost.Cell == cell.Index).ToList();
        var liquidatable = costs.Sum(cost => cost.Liquidatable);
        var affected = costs.Where(cost => cost.Liquidatable > 0).Sum(cost => cost.Total);
        var share = liquidatable > 0 ? $" ({Figures.Format(liquidatable / affected, Fraction.Info)})" : "";
        return costs.Count == 0 ? null : Figures.FormatDollars(liquidatable) + share;
    }

    /// <summary>Returns the command that runs the stored campaign again with further arguments.</summary>
    internal string GetRunCommand(params IEnumerable<string> arguments)
    {
        var file = RunFolder is null ? "campaign.yaml" : Path.Combine(RunFolder, "campaign.yaml");
        return ShellCommand.Format(["run", file.Replace(Path.DirectorySeparatorChar, '/'), .. arguments]);
    }

    /// <summary>Returns true if a configuration meets its limits, but the checks after the sweep left it out.</summary>
    internal bool IsPartlyChecked(EvaluatedCell cell) => GetVerdict(cell).Reason == StatusReason.NotChecked;

    /// <summary>Returns the verdict of one limit or case, such as "pass", "fail" or "open (undecided)".</summary>
    internal TextValue FormatVerdict(Verdict verdict) => VerdictWords.FromLimit(Assessment, verdict).ToTextValue();

    /// <summary>Returns a number that is smaller for a worse verdict.</summary>
    internal static int Rank(Verdict verdict) => verdict switch
    {
        Verdict.Fail => 0,
        Verdict.Undecided => 1,
        _ => 2,
    };
}
