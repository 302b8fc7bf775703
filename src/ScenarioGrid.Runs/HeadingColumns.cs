using System.Text.Json;
using nietras.SeparatedValues;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Runs;

/// <summary>Names the results of a run without <c>columns.json</c> after the headings of its tables.</summary>
/// <remarks>
/// It serves runs whose campaign this version cannot bind, for example for lack of a plug-in. <c>cells.csv</c> has the
/// names with their units. A large sweep has only the names of its Parquet columns. Neither names the stress cases.
/// </remarks>
internal static class HeadingColumns
{
    private const string Mean = "mean";

    /// <summary>Returns the columns, or null if the tables do not name them.</summary>
    /// <param name="record">The run.</param>
    /// <param name="parts">The paths of its Parquet files, in the order of their shards.</param>
    public static async Task<RunColumns?> NameAsync(FolderRecord record, IReadOnlyList<string> parts)
    {
        if (await ReadPartsAsync(parts, record.Manifest.Cells) is not var (names, settings))
        {
            return null;
        }

        var table = await record.ReadAsync(RunLayout.Cells);
        var separator = table is null ? '_' : '.';
        var headings = table is null ? names : ReadHeadings(table);
        var pathsAt = Array.LastIndexOf(headings, "paths");
        var values = headings.Skip(pathsAt + 2).Select(SplitUnit).ToList();
        var means = values.FindAll(value => value.Name.EndsWith(separator + Mean, StringComparison.Ordinal));
        if (pathsAt < settings[0].Length || means.Count == 0)
        {
            return null;
        }

        var known = values.Select(value => value.Name).ToHashSet();
        var measures = means.ConvertAll(mean => new MeasureColumn(mean.Name[..^(Mean.Length + 1)], mean.Unit)
        {
            CanBeUndefined = known.Contains($"{mean.Name[..^Mean.Length]}paths"),
        });

        var statistics = ListStatistics(values, means, separator);
        var report = await record.ReadReportAsync();
        var axes = headings[(pathsAt - settings[0].Length)..pathsAt].Select(SplitUnit)
            .Select(
                (axis, index) => CreateSetting(axis, report, cell => settings.ElementAtOrDefault((int)cell)?[index]));
        var sweep = new SweepColumns([.. axes], Design.Sobol, Points: 0)
        {
            ExtraCells = settings, Presets = ListPresets(report), Current = FindCurrent(report),
        };
        var columns = new RunColumns(record.Manifest.Seed, record.Manifest.Paths, measures, statistics, sweep);
        return report is null ? columns : AddCriteria(columns, report.Json);
    }

    private static string[] ReadHeadings(byte[] table)
    {
        using var reader = new SepReaderOptions(Sep.New(',')) { HasHeader = false, Unescape = true }.From(table);
        return reader.MoveNext() ? reader.Current[..].ToStringsArray() : [];
    }

    /// <summary>Returns the names of the columns, and the settings of each cell. Those without a part are NaN.
    /// </summary>
    private static async Task<(string[] Names, double[][] Settings)?> ReadPartsAsync(
        IReadOnlyList<string> parts, long cells)
    {
        string[] names = [];
        var settings = new double[cells][];
        foreach (var path in parts)
        {
            try
            {
                using var file = ChecksummedParquet.Open(path);
                names = [.. file.Fields.Select(field => field.Name)];
                var columns = new List<double[]>();
                while (columns.Count + 1 < Array.IndexOf(names, "paths"))
                {
                    columns.Add(await file.ReadAsync<double>(columns.Count + 1));
                }

                foreach (var (row, cell) in (await file.ReadAsync<long>(0)).Index()
                    .Where(r => r.Item >= 0 && r.Item < cells))
                {
                    settings[cell] = [.. columns.Select(column => column[row])];
                }
            }
            catch (InvalidDataException)
            {
                // The part is named when its results are read.
            }
        }

        var unknown = settings.FirstOrDefault(cell => cell is not null)?.Select(_ => double.NaN).ToArray();
        return unknown is null ? null : (names, Array.ConvertAll(settings, cell => cell ?? unknown));
    }

    /// <summary>Returns the statistics of the first measure. Each has four columns, which end where the second measure
    /// or the path counts begin.</summary>
    private static string[] ListStatistics(List<Heading> values, List<Heading> means, char separator)
    {
        bool IsEstimate(Heading[] group) => group is [var value, var low, _, _] && value != means.ElementAtOrDefault(1)
            && low.Name.StartsWith(value.Name + separator, StringComparison.Ordinal);

        var start = means[0].Name.Length - Mean.Length;
        return [.. values.Chunk(4).TakeWhile(IsEstimate).Select(group => group[0].Name[start..].Replace('_', '.'))];
    }

    private static Heading SplitUnit(string heading) => heading.Split(" [") is [var name, var unit]
        ? new Heading(name, ColumnUnit.FromSymbol(unit.TrimEnd(']')))
        : new Heading(heading, ColumnUnit.FromSymbol(""));

    /// <summary>Creates a setting. If the report gives its values as text, it is a choice with those names.</summary>
    private static SettingColumn CreateSetting(Heading axis, StoredReport? report, Func<long, double?> findValue)
    {
        var labels =
            from cell in report?.ListCells() ?? []
            let text = cell.Value.Find("parameters").FindText(axis.Name)
            let value = findValue(cell.Key)
            where text is not null && value is { } known && double.IsFinite(known)
            select new SettingLevel(value.Value, text);
        SettingLevel[] levels = [.. labels.DistinctBy(level => level.Value)];
        return new SettingColumn(axis.Name, axis.Name, Levels: 1)
        {
            Unit = levels.Length == 0 ? axis.Unit : null, Suffix = new(axis.Unit.Symbol, 1), Extra = levels,
        };
    }

    private static IEnumerable<(long Cell, string Name)> ListNames(StoredReport? report) =>
        from cell in report?.ListCells() ?? []
        from name in cell.Value.FindText("name")?.Split(", ") ?? []
        select (cell.Key, name);

    private static Preset[] ListPresets(StoredReport? report) =>
    [
        .. ListNames(report).Where(named => named.Name != "current")
            .Select(named => new Preset(named.Name.Replace("preset ", ""), named.Cell)),
    ];

    private static long? FindCurrent(StoredReport? report) =>
        ListNames(report).Where(named => named.Name == "current").Select(named => (long?)named.Cell).FirstOrDefault();

    /// <summary>Adds the objectives and limits of the report, if the columns have them all.</summary>
    private static RunColumns AddCriteria(RunColumns columns, JsonElement report)
    {
        var estimates = columns.Measures
            .SelectMany(measure => columns.Statistics.Select(statistic => (measure.Name, Statistic: statistic)))
            .ToLookup(estimate => ResultTable.GetColumnName(estimate.Name, estimate.Statistic));
        CriterionColumn? Read(JsonElement metric)
        {
            var expression = metric.FindText("expression") ?? "";
            var words = expression.Split(' ').Select(SafeName.ToColumnName);
            var (measure, statistic) = words.SelectMany(word => estimates[word].Concat(estimates[$"{word}_{Mean}"]))
                .FirstOrDefault();
            var symbol = expression.Split(' ').FirstOrDefault(word => word is ['<' or '>', ..]);
            return measure is null ? null : new(measure, statistic, metric.FindText("label") ?? measure, expression)
            {
                IsLowerBetter = !metric.FindFlag("isHigherBetter"), Limit = metric.FindNumber("limit"), Symbol = symbol,
            };
        }

        var objectives = report.FindItems("objectives").Select(Read).ToList();
        var limits = report.FindItems("limits").Select(Read).ToList();
        return objectives.Concat(limits).Contains(null)
            ? columns
            : columns with { Objectives = objectives!, Limits = limits! };
    }

    private sealed record Heading(string Name, ColumnUnit Unit);
}
