using System.Text;
using System.Text.Json;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The table of a run's configurations with their verdicts, as CSV or as lines of JSON.</summary>
/// <param name="columns">The columns of the run.</param>
/// <param name="outcomes">The verdicts of its cells. A cell without one gets empty fields.</param>
/// <param name="runReason">The verdict of the run.</param>
public sealed class CellTable(RunColumns columns, CellOutcomes outcomes, StatusReason runReason)
{
    private readonly CellOutcome _error = new(StatusReason.Error.GetStatus().ToCode(), StatusReason.Error.ToCode())
    {
        OnFrontier = outcomes.Outcomes.Any(outcome => outcome.OnFrontier is not null) ? false : null,
    };

    /// <summary>Writes <c>cells.csv</c>: the columns of <see cref="CellRows"/>, with the verdicts after the first.
    /// </summary>
    public void WriteCsv(Stream to, IEnumerable<CellResult> results)
    {
        using var writer = new StreamWriter(to, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        var rows = new CellRows(columns);
        var headings = rows.GetHeadings();
        string[] assessment =
        [
            "status", "onFrontier", "frontierProbability", "name", .. columns.Limits.Select(limit => limit.Text),
            "verdict", "reason", "runStatus", "runReason",
        ];
        writer.WriteLine(CsvReport.FormatRow([headings[0], .. assessment, .. headings.Skip(1)]));
        foreach (var result in results)
        {
            var values = rows.GetValues(result);
            writer.WriteLine(CsvReport.FormatRow([values[0], .. GetAssessment(result), .. values.Skip(1)]));
        }
    }

    /// <summary>Returns one line of JSON with the settings, the objectives and the verdict of a result.</summary>
    /// <param name="result">A result without an error.</param>
    public string FormatJson(CellResult result)
    {
        using var stream = new MemoryStream();
        using (var json = new Utf8JsonWriter(stream))
        {
            json.WriteStartObject();
            json.WriteNumber("cell", result.Cell);
            if (columns.GetCellName(result.Cell) is { } name)
            {
                json.WriteString("name", name);
            }

            WriteFigures(json, result);
            var outcome = outcomes.Find(result.Cell);
            json.WriteString("verdict", outcome?.Verdict);
            json.WriteString("reason", outcome?.Reason);
            json.WriteNumber("stressCases", result.StressCases.Count);
            json.WritePropertyName("failsIn");
            JsonSerializer.Serialize(json, outcome?.FailsIn);
            json.WriteBoolean("stoppedEarly", result.IsStopped);
            json.WritePropertyName("onFrontier");
            JsonSerializer.Serialize(json, outcome?.OnFrontier);
            json.WriteString("runStatus", runReason.GetStatus().ToCode());
            json.WriteString("runReason", runReason.ToCode());
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(stream.ToArray());
    }

    private static string GetStatus(CellResult result) => result switch
    {
        { Error: not null } => "failed",
        { IsStopped: true } => "stopped",
        _ => "measured",
    };

    private static void WriteNumber(Utf8JsonWriter json, string name, double value)
    {
        if (double.IsFinite(value))
        {
            json.WriteNumber(name, value);
        }
        else
        {
            json.WriteNull(name);
        }
    }

    private void WriteFigures(Utf8JsonWriter json, CellResult result)
    {
        foreach (var (axis, value) in columns.Grid.Axes.Zip(columns.Grid.Settings(result.Cell)))
        {
            if (value is Quantity.None)
            {
                json.WriteString(axis.Name, Quantity.NoneText);
            }
            else
            {
                WriteNumber(json, axis.Name, value);
            }
        }

        foreach (var (objective, estimate) in columns.Objectives.Zip(columns.GetBaseCriteria(result)))
        {
            var name = $"{objective.Measure}.{objective.Statistic}";
            WriteNumber(json, name, estimate.Value);
            WriteNumber(json, name + "_ciLo", estimate.Low);
            WriteNumber(json, name + "_ciHi", estimate.High);
        }
    }

    private object?[] GetAssessment(CellResult result)
    {
        var outcome = result.Error is null ? outcomes.Find(result.Cell) : _error;
        return
        [
            GetStatus(result),
            outcome?.OnFrontier is { } isOnFrontier ? Convert.ToInt32(isOnFrontier) : null,
            outcome?.FrontierProbability,
            columns.GetCellName(result.Cell),
            .. columns.Limits.Select((_, index) => outcome?.Limits.ElementAtOrDefault(index)),
            outcome?.Verdict,
            outcome?.Reason,
            runReason.GetStatus().ToCode(),
            runReason.ToCode(),
        ];
    }
}
