using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A limit or an objective, and the way to read it from a configuration.</summary>
internal sealed record PlottedMetric(Metric Metric, Func<ConfigurationSummary, Reading> Read)
{
    /// <summary>True for an objective that is not only reported.</summary>
    public bool IsOptimised => Metric is { Limit: null, IsHigherBetter: not null };

    /// <summary>The label. Beside limits under stress, that of an objective says that it is from the scenario.
    /// </summary>
    public string Title { get; init; } = Metric.Label;

    /// <summary>Reads the figure under conditions that all configurations faced. Only these show a trend.</summary>
    public Func<ConfigurationSummary, Reading> ReadSwept { get; init; } = Read;

    /// <summary>Returns false if a figure is from a check, so that a line through them would be no trend.</summary>
    public bool ShowsTrend(IEnumerable<ConfigurationSummary> line) => line.All(c => Read(c).IsFromSweep);

    public ChartAxis CreateAxis(IEnumerable<ConfigurationSummary> configurations)
    {
        var values = configurations.Select(configuration => Read(configuration).Value).Append(Metric.Limit ?? 0);
        return ChartAxis.Create(Title, Metric.UnitInfo, values) with
        {
            Limit = Metric.Limit is { } limit ? new AxisLimit(limit, IsUpper: Metric.IsHigherBetter != true) : null,
            Scale = Metric is { Limit: not null, IsHigherBetter: false } ? ChartScale.FromZero : ChartScale.Fitted,
        };
    }
}

/// <summary>The configurations of a summary, arranged around the reported one.</summary>
internal sealed class PlottedSweep
{
    public const string HollowLegend = " Hollow: only a bound.";

    private const int MaxDrawn = 500;
    private const int MaxTooltipMetrics = 6;

    public PlottedSweep(RunSummary summary, ConfigurationSummary reported)
    {
        Summary = summary;
        Reported = reported;
        All = [.. summary.Configurations.Where(configuration => configuration.Error is null)];
        PlottedMetric PlotLimit(int limit) =>
            new(summary.Limits[limit], c => c.GetPlotted(limit)) { ReadSwept = c => c.SweptLimits[limit] };
        Limits = [.. summary.TightestFirst.Select(PlotLimit)];
        var isStressed = Compared.Any(c => c.Limits.Any(reading => reading.StressCase is not null));
        var objectives = summary.Objectives.Select((metric, i) => new PlottedMetric(metric, c => c.Objectives[i])
        {
            Title = isStressed ? $"{metric.Label} (scenario)" : metric.Label,
        });
        Metrics = [.. Limits, .. objectives.ExceptBy(summary.Limits.Select(m => m.Label), m => m.Metric.Label)];

        var today = summary.Today?.Configuration ?? reported;
        var varied = Enumerable.Range(0, summary.Parameters.Count).Where(axis => GetLine(reported, axis).Count > 1);
        Axes = [.. varied.OrderBy(axis => today.Settings[axis] == reported.Settings[axis])];
    }

    public RunSummary Summary { get; }

    public ConfigurationSummary Reported { get; }

    /// <summary>The configurations that have a result.</summary>
    public IReadOnlyList<ConfigurationSummary> All { get; }

    /// <summary>The limits, tightest first.</summary>
    public IReadOnlyList<PlottedMetric> Limits { get; }

    /// <summary>The limits, followed by the objectives that have no limit.</summary>
    public IReadOnlyList<PlottedMetric> Metrics { get; }

    /// <summary>The parameters along which the reported configuration has neighbours, changed ones first.</summary>
    public IReadOnlyList<int> Axes { get; }

    /// <summary>The configurations in the table of limits.</summary>
    public IEnumerable<ConfigurationSummary> Compared => Summary.Columns.Select(column => column.Configuration);

    /// <summary>Returns the colour of the gate's status. A configuration that it did not judge has none.</summary>
    public static Verdict? GetVerdict(ConfigurationSummary configuration) => configuration switch
    {
        { Reason: StatusReason.NotChecked or StatusReason.NoLimits } => null,
        { Status: RunStatus.Pass } => Verdict.Pass,
        { Status: RunStatus.Fail } => Verdict.Fail,
        _ => Verdict.Undecided,
    };

    public static ChartColour GetColour(ConfigurationSummary configuration) => GetVerdict(configuration) switch
    {
        Verdict.Pass => ChartColour.Good,
        Verdict.Fail => ChartColour.Bad,
        Verdict.Undecided => ChartColour.Unsure,
        _ => ChartColour.Accent,
    };

    /// <summary>Explains the colours of the configurations that neither pass nor fail.</summary>
    public static string ExplainColours(IReadOnlyList<ConfigurationSummary> shown)
    {
        var open = shown.Where(c => GetVerdict(c) == Verdict.Undecided).Select(c => ReadingText.Describe(c.Reason));
        var amber = open.Any() ? $" Amber: {string.Join(" or ", open.Distinct())}." : "";
        return shown.Any(c => c.Reason == StatusReason.NotChecked) ? $"{amber} Blue: not fully checked." : amber;
    }

    /// <summary>Names the checks from which shown figures come, so that nobody takes them for a trend.</summary>
    public static string ExplainChecks(IReadOnlyList<ConfigurationSummary> shown, IEnumerable<PlottedMetric> metrics)
    {
        var readings = metrics.SelectMany(plotted => shown.Select(plotted.Read));
        var sources = readings.Where(reading => !reading.IsFromSweep).Select(reading => reading.Source).ToHashSet();
        var names = sources.Order().Select(ReadingText.NameCondition);
        var scope = shown.All(c => c.Conditions.IsSupersetOf(sources)) ? "" : " that not all faced";
        return sources.Count == 0 ? "" : $" Includes breaches in a check{scope} ({string.Join("; ", names)}).";
    }

    /// <summary>Returns the parameters in which two configurations differ.</summary>
    public static IEnumerable<int> GetDifferences(ConfigurationSummary first, ConfigurationSummary second) =>
        Enumerable.Range(0, first.Settings.Length).Where(axis => first.Settings[axis] != second.Settings[axis]);

    /// <summary>Returns the configurations that differ from one only in a parameter, ordered by its value.</summary>
    public List<ConfigurationSummary> GetLine(ConfigurationSummary through, int axis) =>
        [.. All.Where(c => GetDifferences(c, through).All(other => other == axis)).OrderBy(c => c.Settings[axis])];

    /// <summary>Returns at most a number of adjacent configurations on the line through the reported one.</summary>
    public List<ConfigurationSummary> GetNeighbours(int axis, int count)
    {
        var line = GetLine(Reported, axis);
        var first = Math.Min(line.IndexOf(Reported) - count / 2, line.Count - count);
        return [.. line.Skip(first).Take(count)];
    }

    /// <summary>Returns as many configurations as a chart can show. The compared ones come last.</summary>
    /// <remarks>Multiples of the golden ratio spread evenly, and do not fall into step with a grid.</remarks>
    public List<ConfigurationSummary> GetSample() =>
        [.. All.OrderBy(c => c.Cell * 0.6180339887498949 % 1).Take(MaxDrawn).Except(Compared), .. Compared];

    public string DescribeSample(int count)
    {
        var all = Summary.Counts.Done - Summary.Counts.Errors;
        var source = Summary.Counts.Omitted > 0 ? ", from the most promising" : "";
        return count < all ? $"{count:N0} of {all:N0} configurations{source}" : $"All {count:N0} configurations";
    }

    /// <summary>Returns true if the reported configuration changes other parameters, but not this one.</summary>
    public bool IsUnchanged(int? axis) => axis is { } index && Summary.Today is { } today
        && today.Cell != Reported.Cell && today.Configuration.Settings[index] == Reported.Settings[index];

    /// <summary>Returns the role of today's or the reported configuration, and null for any other.</summary>
    public string? FindRole(long cell) =>
        new[] { Summary.Reported, Summary.Today }.FirstOrDefault(column => column?.Cell == cell) is { } found
            ? ReadingText.GetLabel(found.Role)
            : null;

    /// <summary>Returns the name of a limit without its statistic, unless another limit has the same.</summary>
    public string GetShortName(Metric limit) =>
        Summary.Limits.Count(other => other.ShortLabel == limit.ShortLabel) > 1 ? limit.Label : limit.ShortLabel;

    public string FormatValue(ConfigurationSummary configuration, int axis) =>
        Summary.Parameters[axis].Format(configuration.Settings[axis]);

    public string FormatSetting(ConfigurationSummary configuration, int axis) =>
        $"{Summary.Parameters[axis].Label} {Summary.Parameters[axis].Quote(configuration.Settings[axis])}";

    /// <summary>Returns the lines of a tooltip: the status, the values and the figures.</summary>
    public string[] Describe(ConfigurationSummary configuration)
    {
        var settings = Summary.Parameters.Select((_, axis) => FormatSetting(configuration, axis));
        var figures = Metrics.OrderBy(m => m.Read(configuration).Mark != Verdict.Fail).Take(MaxTooltipMetrics)
            .Select(m => $"{m.Metric.Label}: {ReadingText.Format(m.Metric, m.Read(configuration)).Text}");
        var status = ReadingText.Describe(configuration.Reason);
        return [$"Configuration {configuration.Cell}: {status}", .. settings, .. figures];
    }
}
