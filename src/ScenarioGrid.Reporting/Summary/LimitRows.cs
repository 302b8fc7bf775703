using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>One row of a limit.</summary>
/// <param name="Metric">The limit, with the label of the row.</param>
/// <param name="Read">The function that returns the figure of a configuration.</param>
/// <param name="Cases">The reported configuration's figures under the conditions of the row.</param>
internal sealed record LimitRow(Metric Metric, Func<ConfigurationSummary, Reading> Read, IReadOnlyList<Reading> Cases);

/// <summary>The rows of one limit. Each compares the configurations under the same conditions.</summary>
/// <remarks>
/// A check can find a worse figure for one configuration, under conditions that another did not face. The other figure
/// is then a bound if it is worse anyway. Otherwise the check's figure gets a row of its own, unless it holds and is
/// hardly worse. It then replaces the reported configuration's figure in the common row.
/// </remarks>
internal sealed class LimitRows(RunSummary summary, int limit)
{
    /// <summary>The share of a limit by which a figure must be worse to deserve a row of its own.</summary>
    private const double MaterialShare = 0.05;

    private readonly Metric _metric = summary.Limits[limit];
    private readonly ConfigurationSummary[] _shown = [.. summary.Columns.Select(column => column.Configuration)];

    private ConfigurationSummary Reported => summary.Reported!.Configuration;

    public IEnumerable<LimitRow> List()
    {
        // Setting one condition aside can reveal another that not all configurations faced.
        List<ReadingSource> separate = [];
        while (_shown.Select(own => ReadWorst(own, separate)).FirstOrDefault(r => Misleads(r, separate)) is { } uneven)
        {
            separate.Add(uneven.Source);
        }

        var shown = ReadCommon(Reported, separate);
        var checks = separate.Select(CreateRow).ToLookup(row => IsMinor(row, shown));
        var worst = checks[true].Select(row => row.Read(Reported)).Prepend(shown).MinBy(reading => reading.Margin)!;
        Reading Read(ConfigurationSummary own) => own.Cell == Reported.Cell ? worst : ReadCommon(own, separate);

        Reading[] cases = [.. ListCases(Reported).Where(reading => !separate.Contains(reading.Source))];
        return checks[false].Prepend(new LimitRow(_metric, Read, cases));
    }

    private static bool Lacks(ConfigurationSummary configuration, Reading other) =>
        other.Source > ReadingSource.Exact && !configuration.Conditions.Contains(other.Source);

    private IReadOnlyList<Reading> ListCases(ConfigurationSummary configuration) =>
        configuration.LimitsByCase.ElementAtOrDefault(limit) ?? [configuration.Limits[limit]];

    /// <summary>Returns true if only the reported configuration has a figure, which holds with similar room.</summary>
    private bool IsMinor(LimitRow check, Reading common) =>
        check.Read(Reported) is { Mark: Verdict.Pass } own && common.Mark == Verdict.Pass
        && common.Margin - own.Margin < MaterialShare
        && _shown.Count(configuration => !check.Read(configuration).IsMissing) == 1;

    /// <summary>Returns true if a figure is worse than that of a configuration which escaped its conditions.</summary>
    private bool Misleads(Reading figure, List<ReadingSource> separate) => !figure.IsMissing
        && _shown.Any(other => Lacks(other, figure) && ReadWorst(other, separate).Headroom > figure.Headroom);

    private Reading ReadWorst(ConfigurationSummary configuration, List<ReadingSource> separate)
    {
        var worst = configuration.Limits[limit];
        var others = ListCases(configuration)
            .Where(r => !separate.Contains(r.Source) && r.IsComparable && !r.IsForComparison);
        return separate.Contains(worst.Source) ? others.MinBy(r => r.Slack) ?? Reading.Missing : worst;
    }

    private Reading ReadCommon(ConfigurationSummary configuration, List<ReadingSource> separate)
    {
        var own = ReadWorst(configuration, separate);
        var isBound = _shown.Any(other => Lacks(configuration, ReadWorst(other, separate)));
        return isBound ? own.ToBound() : own;
    }

    private LimitRow CreateRow(ReadingSource source)
    {
        Reading Read(ConfigurationSummary configuration) =>
            ListCases(configuration).Where(r => r.Source == source).MinBy(r => r.Slack) ?? Reading.Missing;
        var metric = _metric with { Label = $"{_metric.Label} ({ReadingText.NameCondition(source)})" };
        return new LimitRow(metric, Read, []);
    }
}
