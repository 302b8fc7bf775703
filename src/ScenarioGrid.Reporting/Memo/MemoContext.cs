using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The configurations that a memo compares, and the names that all its blocks use.</summary>
internal sealed class MemoContext
{
    /// <summary>The length to which a name from the campaign file is shortened within a sentence.</summary>
    private const int MaxNameWords = 7;

    public MemoContext(ReportData data, string? runFolder)
    {
        Data = data;
        RunFolder = runFolder;
        Objectives = Criterion.FromObjectives(Campaign);
        Limits = Criterion.FromLimits(Campaign);
        Current = Campaign.Current is { } current ? data.FindCell(current) : null;
        Cells = [.. new[] { Current, data.Reported }.OfType<EvaluatedCell>().DistinctBy(cell => cell.Index)];
    }

    public ReportData Data { get; }

    public Campaign Campaign => Data.Campaign;

    public RunStatus Status => Data.Assessment.Status;

    /// <summary>The path of the run folder for use in commands, or null for commands that run in it.</summary>
    public string? RunFolder { get; }

    public IReadOnlyList<Criterion> Objectives { get; }

    public IReadOnlyList<Criterion> Limits { get; }

    /// <summary>The current configuration, or null if the campaign names none or it has no result.</summary>
    public EvaluatedCell? Current { get; }

    /// <summary>The current and then the reported configuration, each once. It is empty without any result.</summary>
    public IReadOnlyList<EvaluatedCell> Cells { get; }

    /// <summary>The reported configuration if it is not the current one, and otherwise null.</summary>
    public EvaluatedCell? Proposed => Cells.FirstOrDefault(cell => cell.Index != Current?.Index);

    /// <summary>True if results are missing or disputed, so that nothing may be recommended.</summary>
    public bool IsUnreliable => Status is RunStatus.Incomplete or RunStatus.Disputed;

    /// <summary>True if the run recommends adopting <see cref="Proposed"/>.</summary>
    public bool RecommendsChange =>
        !IsUnreliable && Proposed is not null && Data.Recommendation?.Action == RecommendedAction.Change;

    /// <summary>Returns the findings with any of the given codes.</summary>
    public IReadOnlyList<Finding> GetFindings(params FindingCode[] codes) =>
        [.. Data.Assessment.Findings.Where(finding => codes.Contains(finding.Code))];

    /// <summary>Returns the role of a configuration as a column heading, such as "Recommended".</summary>
    public string GetRole(EvaluatedCell cell) => FindRole(cell).ToString();

    public CellRole FindRole(EvaluatedCell cell) => cell switch
    {
        _ when cell.Index == Current?.Index => CellRole.Current,
        _ when Data.Outcome.Grid.Count == 1 => CellRole.Scenario,
        _ when cell.Index == Campaign.Proposal => CellRole.Proposed,
        _ when IsUnreliable => CellRole.Leading,
        _ when RecommendsChange => CellRole.Recommended,
        _ when Data.Recommendation is null => CellRole.Example,
        _ => CellRole.Closest,
    };

    /// <summary>Names a configuration within a sentence, as in "the recommended configuration".</summary>
    public string Name(EvaluatedCell cell) => FindRole(cell) != CellRole.Scenario
        ? $"the {GetRole(cell).ToLowerInvariant()} configuration"
        : "the scenario";

    /// <summary>Names a case within a sentence. Null is the base case.</summary>
    public string NameCase(string? stressCase) => stressCase is null
        ? "the tested scenario"
        : $"stress case \"{StressCaseText.GetPhrase(Campaign, stressCase)}\"";

    /// <summary>Shortens a text from the campaign file, so that the sentence that contains it stays short.</summary>
    public static string Shorten(string text, int maxWords = MaxNameWords) => Prose.Shorten(text, maxWords);

    /// <summary>Formats the value of a parameter.</summary>
    public string FormatSetting(int axis, double value) => ConfigurationText.FormatValue(Data.Axes[axis], value);

    /// <summary>Returns the indices of the parameters in which two configurations differ.</summary>
    public static IEnumerable<int> GetDifferences(EvaluatedCell cell, EvaluatedCell other) =>
        Enumerable.Range(0, cell.Settings.Length).Where(axis => cell.Settings[axis] != other.Settings[axis]);

    /// <summary>Returns the base case estimate of an objective or limit.</summary>
    public Estimate GetEstimate(EvaluatedCell cell, Criterion criterion) =>
        Data.GetEstimate(cell.Index, criterion.Measure, criterion.Statistic) ?? Estimate.NoData;

    /// <summary>Returns the limit with the worst verdict and, among those, the least headroom.</summary>
    /// <remarks>A breach in dollars comes first, because it shows what is at stake.</remarks>
    public Criterion FindTightestLimit(IReadOnlyList<LimitVerdict> verdicts) => Limits
        .OrderBy(limit => Rank(verdicts[limit.Position].Verdict))
        .ThenByDescending(limit => limit.Unit == Usd.Info && verdicts[limit.Position].Verdict == Verdict.Fail)
        .ThenBy(limit => verdicts[limit.Position].Margin)
        .First();

    /// <summary>Describes the tightest limit, as in "Bad debt, VaR 99: 12.3M USD (limit &lt; 12M USD)".</summary>
    public string DescribeTightestLimit(IReadOnlyList<LimitVerdict> verdicts)
    {
        var limit = FindTightestLimit(verdicts);
        var verdict = verdicts[limit.Position];
        var label = limit.GetLabel(Campaign, verdict);
        return $"{label}: {limit.FormatSampled(limit.GetValue(verdict))} (limit {limit.LimitText})";
    }

    /// <summary>Returns a sentence for the price of each objective that has one, each after a space.</summary>
    public string DescribePrices() => string.Concat(Campaign.Objectives.Zip(Objectives, (spec, objective) =>
        spec.WorthText is null ? "" : $" Price of \"{objective.Label}\": {spec.WorthText}."));

    /// <summary>Returns the debt that a move to a configuration makes liquidatable, or null if none is known.</summary>
    /// <remarks>The share refers to the protocols that the move affects.</remarks>
    public string? FormatChangeCost(EvaluatedCell cell)
    {
        var costs = Data.Outcome.Evidence.ChangeCosts.Where(cost => cost.Cell == cell.Index).ToList();
        var liquidatable = costs.Sum(cost => cost.Liquidatable);
        var affected = costs.Where(cost => cost.Liquidatable > 0).Sum(cost => cost.Total);
        var share = liquidatable > 0 ? $" ({Figures.Format(liquidatable / affected, Fraction.Info)})" : "";
        return costs.Count == 0 ? null : Figures.FormatDollars(liquidatable) + share;
    }

    /// <summary>Returns the command that runs the stored campaign again with further arguments.</summary>
    public string GetRunCommand(params IEnumerable<string> arguments)
    {
        var file = RunFolder is null ? "campaign.yaml" : Path.Combine(RunFolder, "campaign.yaml");
        return ShellCommand.Format(["run", file.Replace(Path.DirectorySeparatorChar, '/'), .. arguments]);
    }

    /// <summary>Returns true if a configuration meets its limits, but the checks after the sweep left it out.</summary>
    public bool IsPartlyChecked(EvaluatedCell cell) => Data.GetVerdict(cell).Reason == CellReason.NotChecked;

    /// <summary>Returns the verdict of one limit or case, such as "pass", "fail" or "open (undecided)".</summary>
    public MemoValue FormatVerdict(Verdict verdict) => VerdictWords.FromLimit(Data.Assessment, verdict).ToMemoValue();

    /// <summary>Returns a number that is smaller for a worse verdict.</summary>
    public static int Rank(Verdict verdict) => verdict switch
    {
        Verdict.Fail => 0,
        Verdict.Undecided => 1,
        _ => 2,
    };
}
