using System.Collections.Frozen;
using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>
/// A validated campaign: the scenario, its stress schedule, the sweep, and the objectives and limits.
/// </summary>
public sealed record Campaign
{
    private readonly Lazy<Dictionary<string, int>>? _measureIndices;

    /// <summary>The name: at most 64 letters, digits, dots, underscores and hyphens.</summary>
    public required string Name { get; init; }

    /// <summary>The description shown at the top of the report. May be empty.</summary>
    public string Description { get; init; } = "";

    /// <summary>The catalog in which the kinds of this campaign were looked up.</summary>
    public required ComponentCatalog Catalog { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>Number of Monte Carlo paths per configuration, from 1 to 10,000,000.</summary>
    public required int Paths { get; init; }

    /// <summary>
    /// The budget of paths for results that the sweep leaves undecided, summed over all configurations and cases. It is
    /// null if the budget follows from the size of the sweep.
    /// </summary>
    public long? ExtraPaths { get; init; }

    /// <summary>True if configurations that clearly fail are still evaluated in full, without racing.</summary>
    public bool IsExhaustive { get; init; }

    /// <summary>True if the file still has placeholder values. Its reports then start with a warning.</summary>
    public bool IsDraft { get; init; }

    /// <summary>The facts that the campaign's sources lack. With any of them, it is a draft.</summary>
    public IReadOnlyList<string> MissingInputs { get; init; } = [];

    /// <summary>The changes that fit the campaign to its snapshots.</summary>
    public IReadOnlyList<Adjustment> Adjustments { get; init; } = [];

    /// <summary>The version and the source of each snapshot of a registered instance, in words.</summary>
    public IReadOnlyList<string> Snapshots { get; init; } = [];

    /// <summary>True if an adjustment has made the campaign a draft.</summary>
    public bool HasMaterialAdjustment => Adjustments.Any(adjustment => adjustment.IsMaterial);

    /// <summary>The inputs for which the campaign lists other plausible values, with those values as levels.</summary>
    public IReadOnlyList<Axis> Assumptions { get; init; } = [];

    /// <summary>The labels that the campaign gives to its uncertainties, assumptions and total cost, by key.</summary>
    public IReadOnlyDictionary<string, string> InputLabels { get; init; } = FrozenDictionary<string, string>.Empty;

    /// <summary>The goals that the campaign gives to measures, by name.</summary>
    public IReadOnlyDictionary<string, MeasureGoal> Goals { get; init; } = FrozenDictionary<string, MeasureGoal>.Empty;

    /// <summary>The number of paths for display, such as "4,096".</summary>
    public string PathsText => Paths.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>The ticks of a path.</summary>
    public required TimeGrid Grid { get; init; }

    /// <summary>Number of ticks of a path.</summary>
    public int Ticks => Grid.Count;

    /// <summary>The shortest time between the blocks of any chain in seconds, or 12 if there is no chain.</summary>
    public double BlockSeconds { get; init; } = 12;

    /// <summary>The <c>stressTick</c> that the campaign sets, in seconds, or null.</summary>
    public double? StressTick { get; init; }

    /// <summary>The <c>tick</c> that the campaign sets, in seconds, or null.</summary>
    internal double? DeclaredTick { get; init; }

    /// <summary>The uniform grid from which <see cref="Grid"/> was scheduled, or null if it was given.</summary>
    internal TimeGrid? ProvisionalGrid { get; init; }

    /// <summary>The wiring of the instances as they were loaded, or null. Plans reuse it while it applies.</summary>
    internal Wiring? LoadedWiring { get; init; }

    /// <summary>
    /// The time in seconds from which prices hardly move at random, or null. It is the original horizon of a case that
    /// is continued beyond it.
    /// </summary>
    internal double? CalmFrom { get; init; }

    /// <summary>True if every shock and attack has a severity of 0, whatever the settings.</summary>
    internal bool OmitsStress { get; init; }

    /// <summary>Instances in tick order: by stage, then by name.</summary>
    public required IReadOnlyList<InstanceSpec> Instances { get; init; }

    /// <summary>The shocks of the stress schedule, each of which changes a stress input.</summary>
    public required IReadOnlyList<ShockSpec> Shocks { get; init; }

    /// <summary>The library crises in the stress schedule. Each expands into shocks and attacks.</summary>
    public IReadOnlyList<CrisisSpec> Crises { get; init; } = [];

    /// <summary>The cases that every evaluation simulates side by side. There is at least one.</summary>
    public IReadOnlyList<NamedCase> NamedCases { get; init; } = NamedCase.Default;

    /// <summary>
    /// Correlations between the random draws that drive markets' prices. Unlisted pairs are uncorrelated.
    /// </summary>
    public IReadOnlyList<CorrelationSpec> Correlations { get; init; } = [];

    public required Sweep Sweep { get; init; }

    /// <summary>Cell number of the current configuration, or null if the campaign declares none.</summary>
    public long? Current { get; init; }

    /// <summary>The cell of the preset named "proposal", which is the change under discussion, or null.</summary>
    public long? Proposal => Sweep.Presets.FirstOrDefault(preset => preset.IsProposal)?.Cell;

    /// <summary>The cells that are computed first: the current configuration and the proposal.</summary>
    public long[] FirstCells => [.. new[] { Current, Proposal }.OfType<long>().Distinct()];

    /// <summary>The proposal if there are limits to judge it by, or else null. The status describes it.</summary>
    public long? JudgedProposal => Limits.Count > 0 ? Proposal : null;

    /// <summary>The index of the only swept axis if it is a cap that is filled and limits judge, or null.</summary>
    public int? SweptCap =>
        Limits.Count > 0 && Sweep.Axes.Count(axis => axis.IsSwept) == 1 && IsFilledCap(Sweep.Axes[0]) ? 0 : null;

    /// <summary>Returns true if an axis is a lender's cap, up to which every configuration adds loans.</summary>
    public bool IsFilledCap(Axis axis) =>
        axis.Members.All(member => SlotNames.Find(Instances, member.Owner)?.Fills(member.Field) == true);

    /// <summary>Returns the display name of a cell that is a preset or the current configuration, or null.</summary>
    public string? GetCellName(long cell) => Sweep.GetCellName(cell, Current);

    /// <summary>The stress cases, which exclude the base case.</summary>
    public StressCaseSet StressCases { get; init; } = StressCaseSet.None;

    /// <summary>The objectives. The primary objective comes first, and the others follow in file order.</summary>
    public required IReadOnlyList<ObjectiveSpec> Objectives { get; init; }

    /// <summary>
    /// True if the protocol's operator controls every setting that varies between configurations. Otherwise the
    /// campaign compares circumstances, such as the sizes of a shock, and has no recommendation.
    /// </summary>
    public bool VariesOnlyDecisions => Sweep.Axes.All(axis => axis.IsDecision(Instances));

    public required IReadOnlyList<LimitSpec> Limits { get; init; }

    /// <summary>
    /// Measure indices of the entries of the cost breakdown. The measure after the last entry is the total cost. Empty
    /// if the campaign has no cost breakdown.
    /// </summary>
    public IReadOnlyList<int> Costs { get; init; } = [];

    /// <summary>The measures that results contain: those of the instances in tick order, and then the sums.</summary>
    public required IReadOnlyList<MeasureSpec> Measures
    {
        get;
        init
        {
            field = value;
            _measureIndices = new(() => value.Index().DistinctBy(measure => measure.Item.Name)
                .ToDictionary(measure => measure.Item.Name, measure => measure.Index, StringComparer.Ordinal));
        }
    }

    /// <summary>The measures that the section <c>store</c> leaves out.</summary>
    public IReadOnlyList<MeasureSpec> UnstoredMeasures { get; init; } = [];

    /// <summary>
    /// Statistics computed for every measure: the standard ones and those that objectives and limits use.
    /// </summary>
    public required IReadOnlyList<string> Statistics { get; init; }

    /// <summary>The text of the campaign file, with command-line overrides applied.</summary>
    public required string Text { get; init; }

    /// <summary>
    /// The input data, such as price series, that <see cref="Text"/> refers to. It must be stored and sent together
    /// with the text.
    /// </summary>
    public TableSet Tables { get; init; } = TableSet.Empty;

    /// <summary>Every use of one of the <see cref="Tables"/>, ordered by name.</summary>
    public IReadOnlyList<InputTable> Inputs =>
        [.. Instances.SelectMany(instance => instance.Inputs).OrderBy(input => input.Name, StringComparer.Ordinal)];

    /// <summary>Likely mistakes that do not prevent a run, ordered by their location in the file.</summary>
    public IReadOnlyList<Diagnostic> Warnings { get; init; } = [];

    /// <summary>Returns the goal of a measure, or null. A sum has that of its first term, unless it is a cost.
    /// </summary>
    public MeasureGoal? GetGoal(int measure) => Measures[measure] switch
    {
        var spec when Goals.TryGetValue(spec.BaseName, out var stated) => stated,
        _ when IsCost(measure) => MeasureGoal.CapitalEfficiency,
        { Figure: { } figure } => figure.Goal,
        var spec => spec.Port.Goal,
    };

    /// <summary>Returns true for an entry of the cost breakdown, and for its total.</summary>
    internal bool IsCost(int measure) => Costs is [.., var last] && (Costs.Contains(measure) || measure == last + 1);

    /// <summary>Returns the unit of a statistic of a measure. A probability is always a fraction.</summary>
    public UnitInfo GetUnit(int measure, string statistic) =>
        StatisticCatalog.Get(statistic).GetUnit(Measures[measure].Port.Unit);

    /// <summary>Returns the upper bound of a statistic of a measure, which is 1 for a probability.</summary>
    public double GetUpperBound(int measure, string statistic)
    {
        var (lowest, highest) = GetBounds(measure);
        return StatisticCatalog.Get(statistic).GetBounds(lowest, highest).Highest;
    }

    /// <summary>Returns the bounds of a measure on any path. For a total, they cover all ticks.</summary>
    public (double Lowest, double Highest) GetBounds(int measure)
    {
        var port = Measures[measure].Port;
        var summedTicks = Measures[measure].Port.Aggregation == Aggregation.Total ? Ticks : 1;
        return (port.Low * summedTicks, port.High * summedTicks);
    }

    /// <summary>
    /// Returns the measure index and statistic index of every objective, followed by those of every limit. Only these
    /// statistics are stored for stress cases.
    /// </summary>
    public IReadOnlyList<(int Measure, int Statistic)> CriterionStatistics()
    {
        var criteria = Objectives.Select(o => (o.Measure, o.Statistic))
            .Concat(Limits.Select(t => (t.Measure, t.Statistic)));
        return [.. criteria.Select(c => (c.Measure, Statistics.ToList().IndexOf(c.Statistic)))];
    }

    /// <summary>Returns true if a case is judged by medians (see <see cref="StressCase.UsesMedians"/>).</summary>
    /// <param name="settings">The settings of a cell, followed by the values of the uncertainties, if any.</param>
    public bool UsesMedians(double[] settings) => StressCases.BaseUsesMedians || StressCases.All.Any(stressCase =>
        stressCase.UsesMedians && stressCase.Settings!.SequenceEqual(settings.Skip(Sweep.Axes.Count)));

    /// <summary>Returns the campaign with today's loans in every configuration. Its text is not changed.</summary>
    public Campaign WithoutFilledCaps()
    {
        static InstanceSpec Unfill(InstanceSpec instance)
        {
            double[] values = [.. instance.Values];
            foreach (var name in instance.FilledCaps)
            {
                values[instance.Kind.IndexOf(name)] = 0;
            }

            return instance with { Values = values };
        }

        return this with { Instances = [.. Instances.Select(Unfill)] };
    }

    /// <summary>Returns the campaign with the unstored measures after the others. Its text is not changed.</summary>
    public Campaign WithAllMeasures() =>
        this with { Measures = [.. Measures, .. UnstoredMeasures], UnstoredMeasures = [] };

    /// <summary>Returns the indices of the simulated measures that a limit bounds.</summary>
    public IReadOnlyList<int> GetTerms(LimitSpec limit) => Measures[limit.Measure].GetMeasuredTerms(limit.Measure);

    /// <summary>Returns the named cases in which a measure or its terms are read. An exact figure has none.</summary>
    public IEnumerable<int> GetCases(int measure) =>
        Measures[measure].GetMeasuredTerms(measure).Select(term => Measures[term].Case).Distinct();

    /// <summary>Returns the index of a measure in each named case in which its instance takes part.</summary>
    public IEnumerable<int> FindInCases(string name) =>
        from index in Enumerable.Range(0, Measures.Count)
        where Measures[index].BaseName == name
        let measure = Measures[index]
        where NamedCases[measure.Case].Includes(Instances[measure.Instance].Name)
        select index;

    /// <summary>Returns the index of a measure in one named case, or -1.</summary>
    public int IndexInCase(string name, int namedCase) =>
        FindInCases(name).FirstOrDefault(index => Measures[index].Case == namedCase, -1);

    /// <summary>Returns the index of the measure that has a loss at its peak in the same named case, or -1.</summary>
    public int IndexOfPeak(int measure) => Measures[measure] is { Port.Peak: { } peak } loss
        ? IndexInCase($"{Instances[loss.Instance].Name}.{peak.Port}", loss.Case)
        : -1;

    /// <summary>Returns the index of a measure in <see cref="Measures"/>, or -1.</summary>
    public int IndexOfMeasure(string name) => _measureIndices!.Value.GetValueOrDefault(name, -1);
}

/// <summary>One component instance of the scenario.</summary>
/// <param name="Name">Name in the campaign file.</param>
/// <param name="Kind">The component kind.</param>
/// <param name="Values">Parameter values in the order of the kind.</param>
/// <param name="Slots">The names of the instances in each slot, by slot name.</param>
/// <param name="Time">The schedule of an attack. Null for other components.</param>
public sealed record InstanceSpec(
    string Name, ComponentKind Kind, double[] Values, IReadOnlyDictionary<string, IReadOnlyList<string>> Slots,
    StressTime? Time)
{
    /// <summary>The slots as declared, before slot references such as "vaults.oracle" are resolved.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> DeclaredSlots
    {
        get => field ?? Slots;
        init;
    }

    /// <summary>The names of the parameters that the campaign file or <see cref="Crisis"/> sets.</summary>
    public IReadOnlyList<string> WrittenParameters { get; init; } = [];

    /// <summary>The names of the switches that fill a cap and are on, such as "assets.WETH.fillSupplyCap".</summary>
    public IEnumerable<string> FilledCaps => FillSwitches.List(Kind).Where(name => Values[Kind.IndexOf(name)] > 0);

    /// <summary>Returns true if a parameter is a cap whose switch is on.</summary>
    public bool Fills(string parameter) =>
        FillSwitches.Find(Kind, parameter) is { } name && Values[Kind.IndexOf(name)] > 0;

    /// <summary>The library crisis that contains this attack, or null.</summary>
    public CrisisOrigin? Crisis { get; init; }

    /// <summary>True for an attack whose budget the campaign file leaves at the default.</summary>
    public bool HasDefaultBudget { get; init; }

    /// <summary>
    /// The tactics of an attack that a run does not search, in the order of <see cref="ComponentKind.Tactics"/>: those
    /// under <c>fixed</c>, those that the campaign varies itself, and all tactics of an attack in a library crisis.
    /// </summary>
    public IReadOnlyList<string> PinnedTactics { get; init; } = [];

    /// <summary>
    /// The name by which <c>--set</c> finds the instance. For a nested or numbered attack, it is the path in the file.
    /// </summary>
    public string OverrideName
    {
        get => field ?? Name;
        init;
    }

    /// <summary>Historical prices. Null if the instance uses the default series or reads no series.</summary>
    public PriceSeries? Series { get; init; }

    /// <summary>The Unix time of the series' first bar, or null if the series is not joined on its dates.</summary>
    public double? SeriesStart { get; init; }

    /// <summary>The tables that the instance reads.</summary>
    public IReadOnlyList<InputTable> Inputs { get; init; } = [];
}

/// <summary>An entry of the stress schedule that changes a stress input.</summary>
/// <param name="Name">The name used in sweeps. It defaults to the kind, numbered if necessary.</param>
/// <param name="Kind">The kind of shock.</param>
/// <param name="Values">Parameter values in the order of the kind.</param>
/// <param name="Target">The declared target: an instance, a group, or a slot such as "vaults.oracle".</param>
/// <param name="Time">The onset and severity.</param>
public sealed record ShockSpec(string Name, ComponentKind Kind, double[] Values, string Target, StressTime Time)
{
    /// <summary>The names of the parameters that the campaign file or <see cref="Crisis"/> sets.</summary>
    public IReadOnlyList<string> WrittenParameters { get; init; } = [];

    /// <summary>The members of the group that <see cref="Target"/> names, or else that target alone.</summary>
    public IReadOnlyList<string> Targets { get => field ?? [Target]; init; }

    /// <summary>The key of the part of the target that the shock changes, or null for the whole target.</summary>
    public string? Part { get; init; }

    /// <summary>The name of the port that the shock changes.</summary>
    public string StressInput => Part is null ? Kind.Shock!.StressInput : $"{Kind.Shock!.StressInput}.{Part}";

    /// <summary>True if the shock moves the price of a market.</summary>
    public bool MovesPrice => Kind.Shock?.StressInput == WellKnownNames.Ports.LogShift;

    /// <summary>The library crisis that contains this shock, or null.</summary>
    public CrisisOrigin? Crisis { get; init; }

    /// <summary>The path of the entry in the campaign file, unless it belongs to a library crisis.</summary>
    internal string Path { get; init; } = "";
}

/// <summary>A library crisis in the stress schedule. Its shocks and attacks are timed relative to it.</summary>
/// <param name="Name">The name used in sweeps.</param>
/// <param name="Crisis">The name in the library.</param>
/// <param name="Time">The onset, severity and time scale.</param>
public sealed record CrisisSpec(string Name, string Crisis, StressTime Time)
{
    /// <summary>The path of the entry in the campaign file.</summary>
    internal string Path { get; init; } = "";
}

/// <summary>
/// The correlation between the random draws that drive two markets, which are given by instance name.
/// </summary>
public sealed record CorrelationSpec(string First, string Second, double Value);

/// <summary>A parameter that contributes to a sum, multiplied by a price.</summary>
/// <param name="Instance">The index of the instance in tick order.</param>
/// <param name="Parameter">The index of the parameter in the instance's kind.</param>
/// <param name="Price">The factor by which the parameter's value is multiplied.</param>
public readonly record struct PricedParameter(int Instance, int Parameter, double Price);

/// <summary>An objective: one statistic of one measure, to be minimised or maximised.</summary>
/// <param name="Axis">The objective's key in the campaign file, such as "robustness". It is not a sweep axis.</param>
/// <param name="Measure">The index of the measure in <see cref="Campaign.Measures"/>.</param>
/// <param name="Statistic">The name of the statistic, such as "es99".</param>
/// <param name="Maximise">True if higher values are better.</param>
public sealed record ObjectiveSpec(string Axis, int Measure, string Statistic, bool Maximise)
{
    /// <summary>The statistic that <see cref="Statistic"/> names.</summary>
    public Statistic Estimator => StatisticCatalog.Get(Statistic);

    /// <summary>True for a result that is reported without a preferred direction.</summary>
    public bool IsReportOnly { get; init; }

    /// <summary>
    /// The worth of an improvement by one base unit, in base units of the primary objective. It is null for the primary
    /// objective and for those that do not enter the choice.
    /// </summary>
    public double? Worth { get; init; }

    /// <summary>The text of the price in the campaign file, such as "40k USD per point", or null.</summary>
    public string? WorthText { get; init; }

    /// <summary>The verb of the objective: "minimise", "maximise" or "report".</summary>
    public string Verb => (IsReportOnly, Maximise) switch
    {
        (true, _) => "report",
        (_, true) => "maximise",
        _ => "minimise",
    };

    /// <summary>Formats the objective as in a campaign file, such as "minimise vaults.badDebt.es99".</summary>
    public string Text(Campaign campaign) => $"{Verb} {campaign.Measures[Measure].Name}.{Statistic}";
}

/// <summary>A risk limit that a configuration must meet.</summary>
/// <param name="Measure">Position of the measure.</param>
/// <param name="Statistic">The name of the statistic, such as "p99".</param>
/// <param name="Comparison">The comparison that must hold.</param>
/// <param name="Limit">Limit in base units.</param>
/// <param name="Text">The limit as written in the campaign file.</param>
public sealed record LimitSpec(int Measure, string Statistic, Comparison Comparison, double Limit, string Text)
{
    /// <summary>The statistic that <see cref="Statistic"/> names.</summary>
    public Statistic Estimator => StatisticCatalog.Get(Statistic);

    /// <summary>True if the measure is the same on every path.</summary>
    public bool IsExact { get; init; }

    /// <summary>True if the limit is set aside, so that a proposal can be judged by the other limits.</summary>
    public bool IsWaived { get; init; }

    /// <summary>True if higher values are worse.</summary>
    public bool IsUpper => Comparison is Comparison.Less or Comparison.LessOrEqual;

    /// <summary>1 if higher values are worse, and -1 if lower values are.</summary>
    public int AdverseSign => IsUpper ? 1 : -1;

    /// <summary>The operator as a campaign file writes it.</summary>
    public string Symbol => Comparison switch
    {
        Comparison.Less => "<",
        Comparison.LessOrEqual => "<=",
        Comparison.Greater => ">",
        _ => ">=",
    };

    /// <summary>Compares an estimate with the limit.</summary>
    public LimitVerdict Evaluate(Estimate estimate) => IsWaived
        ? new LimitVerdict(Text, Verdict.Pass, BoundViolation: 0, Margin: 1)
        : LimitVerdict.Evaluate(Text, estimate, Comparison, Limit) with { IsExact = IsExact };

    /// <summary>Returns the share of paths that a percentile lets breach the limit, or 0 for other limits.</summary>
    public double GetToleratedShare() => (double?)(Estimator.Percentile / 100) switch
    {
        { } level => IsUpper ? 1 - level : level,
        _ => 0,
    };
}
