using System.Text.Json;
using Parquet.Schema;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>Writes the record of a run: everything that its readers show, in this release or a later one.</summary>
public static class RunWriter
{
    private const int MaxFailuresListed = 1000;

    /// <summary>The files that show the stress map.</summary>
    private static readonly string[] FilesWithMap = [RunLayout.Page, RunLayout.Post, RunLayout.Details];

    /// <summary>Writes the record into the folder of a run that has just completed.</summary>
    public static void Write(RunFolder folder, RunOutcome outcome) =>
        folder.SaveRecord(ListFiles(outcome), outcome.Assessment.Reason);

    /// <summary>Adds <c>cells.csv</c> to a record that was fetched from a cluster, unless the sweep is large.</summary>
    public static async Task AddCellTableAsync(RunFolder folder, CancellationToken stop)
    {
        var results = await RecordedResults.OpenAsync(folder);
        if (results is { HasOutcomes: true, IsLargeSweep: false })
        {
            var table = new CellTable(results.Columns, await results.GetOutcomesAsync(), folder.ToRecord().Reason);
            var rows = results.ReadAsync(stop).ToBlockingEnumerable(stop);
            folder.AmendRecord(new RecordFile(RunLayout.Cells, to => table.WriteCsv(to, rows)));
        }
    }

    /// <summary>Writes the files that show the stress map again.</summary>
    /// <returns>A message for each file that was in use, and was therefore saved under another name.</returns>
    public static IReadOnlyList<string> WriteMap(RunFolder folder, RunOutcome outcome)
    {
        var messages = new List<string>();
        foreach (var file in ListFiles(outcome).Where(file => FilesWithMap.Contains(file.Name)))
        {
            try
            {
                folder.AmendRecord(file);
            }
            catch (FileInUseException e)
            {
                messages.Add(e.Message);
            }
        }

        return messages;
    }

    /// <summary>Returns the files of the record, apart from the columns. Each is rendered when it is written.</summary>
    public static IEnumerable<RecordFile> ListFiles(RunOutcome outcome)
    {
        static RecordFile Create(string name, Func<Stream, Task> write) =>
            new(name, to => write(to).GetAwaiter().GetResult());

        var data = new ReportData(outcome);
        var terminal = new Lazy<TerminalSummary>(() => new(data.InFolder(RunPlaces.Folder)));
        yield return new(RunLayout.Screen, to => terminal.Value.CreateSummary().Write(to));
        yield return new(RunLayout.Details, to => terminal.Value.CreateDetails().Write(to));
        yield return new(RunLayout.Verdicts, to => RecordFile.From(OutcomeIndex.List(outcome)).Write(to));
        yield return new(RunLayout.Settings, to => RunSettings.From(outcome.Campaign).Write(to));
        yield return new(RunLayout.Checks, to => WriteChecks(to, outcome));

        // The table of all cells of a large sweep takes gigabytes, so it is written only on request.
        foreach (var format in ReportFormats.All.Values.Where(format => format is not CsvReport || !data.IsShortlist))
        {
            yield return new(format.FileName, to => format.Write(data, to));
        }

        if (outcome.Evidence.Results is [_, ..] revised)
        {
            yield return Create(
                RunLayout.Revised,
                to => new ResultTable(RunColumns.From(outcome.Campaign)).WritePartAsync(to, revised));
        }

        if (outcome.Series.Count > 0)
        {
            yield return Create(RunLayout.Series, to => WriteSeriesAsync(to, outcome.Series));
        }

        if (outcome.Feedback.Count > 0)
        {
            yield return Create(RunLayout.Feedback, to => FeedbackTable.WriteAsync(to, outcome.Feedback));
        }
    }

    private static Task WriteSeriesAsync(Stream to, IReadOnlyList<CellSeries> series)
    {
        var rows = series.SelectMany(s => s.Seconds.Select((seconds, i) =>
            (s.Cell, s.Measure, Seconds: seconds, Values: s.Quantiles.Select(q => q[i]).ToArray()))).ToList();
        DataField[] fields =
        [
            new DataField<long>("cell"), new DataField<string>("measure"), new DataField<double>("seconds"),
            .. CellSeries.Levels.Select(q => NumberColumn.Create(FormattableString.Invariant($"p{q * 100:0}"))),
        ];
        return ChecksummedParquet.WriteAsync(to, fields, async group =>
        {
            await group.WriteAsync<long>(fields[0], rows.Select(r => r.Cell).ToArray());
            await group.WriteAsync(fields[1], [.. rows.Select(r => r.Measure)]);
            await group.WriteAsync<double>(fields[2], rows.Select(r => r.Seconds).ToArray());
            for (var q = 0; q < CellSeries.Levels.Count; q++)
            {
                await NumberColumn.WriteAsync(group, fields[3 + q], rows.Select(r => r.Values[q]));
            }
        });
    }

    /// <summary>Writes a short summary for scripts: the cell counts, the result hash and the errors.</summary>
    private static void WriteChecks(Stream to, RunOutcome outcome)
    {
        var counts = outcome.Assessment.Counts;
        using var json = new Utf8JsonWriter(to, new JsonWriterOptions { Indented = true, NewLine = "\n" });
        json.WriteStartObject();
        json.WriteNumber("schemaVersion", 1);
        json.WriteNumber("cells", counts.Total);
        json.WriteNumber("done", counts.Done - counts.Errors);
        json.WriteNumber("failed", counts.Errors);
        json.WriteBoolean("complete", counts.Done == counts.Total);
        json.WriteString("resultHash", outcome.Provenance.ResultHash);
        json.WriteStartArray("failures");
        foreach (var failed in outcome.Frontier.Failed.Take(MaxFailuresListed))
        {
            json.WriteStartObject();
            json.WriteNumber("cell", failed.Cell);
            json.WriteString("error", failed.Error);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
