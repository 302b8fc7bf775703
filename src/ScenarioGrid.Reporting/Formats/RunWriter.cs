using System.Text.Json;
using Parquet.Schema;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>Writes the derived files of a finished run.</summary>
public static class RunWriter
{
    private const int MaxFailuresListed = 1000;

    /// <summary>Writes the results of the diagnostic reruns, checks.json and the report in every format.</summary>
    public static void Write(RunFolder folder, RunOutcome outcome)
    {
        if (outcome.Series.Count > 0)
        {
            Directory.CreateDirectory(Path.Combine(folder.FullPath, "series"));
            AtomicFile.Write(Path.Combine(folder.FullPath, "series", "part-0.parquet"),
                s => WriteSeriesAsync(s, outcome.Series).GetAwaiter().GetResult());
        }

        if (outcome.Feedback.Count > 0)
        {
            FeedbackTable.Write(folder, outcome.Feedback);
        }

        var data = new ReportData(outcome);
        AtomicFile.Write(Path.Combine(folder.FullPath, "checks.json"), s => WriteChecks(s, outcome));

        // The table of all cells of a large sweep takes gigabytes, so it is written only on request.
        foreach (var format in ReportFormats.All.Values.Where(format => format is not CsvReport || !data.IsShortlist))
        {
            AtomicFile.Write(Path.Combine(folder.FullPath, format.FileName), s => format.Write(data, s));
        }
    }

    /// <summary>Writes the report and the post again. Only they show the stress map.</summary>
    /// <returns>A message for each file that was in use, and was therefore saved under another name.</returns>
    public static IReadOnlyList<string> WriteForReaders(RunFolder folder, RunOutcome outcome)
    {
        var data = new ReportData(outcome);
        var messages = new List<string>();
        foreach (var format in new[] { ReportFormats.Find("html"), ReportFormats.Find("md") })
        {
            try
            {
                AtomicFile.WriteResult(Path.Combine(folder.FullPath, format.FileName), s => format.Write(data, s));
            }
            catch (FileInUseException e)
            {
                messages.Add(e.Message);
            }
        }

        return messages;
    }

    private static Task WriteSeriesAsync(Stream to, IReadOnlyList<CellSeries> series)
    {
        var rows = series.SelectMany(s => s.Seconds.Select((seconds, i) =>
            (s.Cell, s.Measure, Seconds: seconds, Values: s.Quantiles.Select(q => q[i]).ToArray()))).ToList();
        DataField[] fields =
        [
            new DataField<long>("cell"), new DataField<string>("measure"), new DataField<double>("seconds"),
            .. CellSeries.Levels.Select(q => new DataField<double>(FormattableString.Invariant($"p{q * 100:0}"))),
        ];
        return ChecksummedParquet.WriteAsync(to, fields, async group =>
        {
            await group.WriteAsync<long>(fields[0], rows.Select(r => r.Cell).ToArray());
            await group.WriteAsync(fields[1], [.. rows.Select(r => r.Measure)]);
            await group.WriteAsync<double>(fields[2], rows.Select(r => r.Seconds).ToArray());
            for (var q = 0; q < CellSeries.Levels.Count; q++)
            {
                await group.WriteAsync<double>(fields[3 + q], rows.Select(r => r.Values[q]).ToArray());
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
