using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Records;

/// <summary>The source of every report and screen of a run, for commands and pages.</summary>
/// <remarks>
/// A view is what the run stored. If the run is unfinished or has lost that file, the version that computed it renders
/// the view. Any other version shows a <see cref="PlainSummary"/>, because its own verdict could differ.
/// </remarks>
/// <param name="record">The run.</param>
public sealed class RunViews(RunRecord record)
{
    private Task<RunOutcome?>? _outcome;

    /// <summary>The run.</summary>
    public RunRecord Record => record;

    /// <summary>Returns a report.</summary>
    /// <param name="format">Its format.</param>
    /// <param name="stop">Cancels the writing of a table.</param>
    /// <exception cref="RunFolderException">The results that it needs are damaged.</exception>
    public async Task<RunView> GetAsync(ReportFormat format, CancellationToken stop)
    {
        var name = format.FileName;
        if (await record.ReadAsync(name) is { } stored)
        {
            return new RunView(RecordFile.From(name, stored), ViewOrigin.Stored);
        }

        if (format is CsvReport)
        {
            var (table, results) = await OpenTableAsync();
            var file = new RecordFile(
                name, to => table.WriteCsv(to, results.ReadAsync(stop).ToBlockingEnumerable(stop)));
            return new RunView(file, ViewOrigin.Derived);
        }

        return await RenderAsync(name) is { } rendered
            ? new RunView(rendered, ViewOrigin.Derived)
            : new RunView((await PlainSummary.ReadAsync(record)).ToFile(name), ViewOrigin.Plain);
    }

    /// <summary>Returns the first screen or the details.</summary>
    public async Task<StoredScreen> GetScreenAsync(bool hasDetails) =>
        await FindAsync(hasDetails ? RunLayout.Details : RunLayout.Screen, StoredScreen.Json)
        ?? (await record.ReadAsync(RunLayout.Post) is { } post ? PostScreen.Create(post, hasDetails) : null)
        ?? (await PlainSummary.ReadAsync(record)).ToScreen();

    /// <summary>Returns <c>report.json</c>, or null if the run has only a plain summary.</summary>
    public async Task<StoredReport?> FindReportAsync() => await record.ReadReportAsync()
        ?? (await RenderAsync(RunLayout.Report) is { } file ? StoredReport.Parse(file.ToBytes()) : null);

    /// <summary>Returns the configuration that the reports chose, or else the only one, or null.</summary>
    public async Task<long?> FindChosenCellAsync() =>
        (await FindReportAsync())?.ChosenCell ?? ((await record.GetColumnsAsync()).Grid.Count == 1 ? 0 : null);

    /// <summary>Returns the configuration that stands for the run in a comparison: today's, or else the chosen one.
    /// </summary>
    public async Task<long?> FindDefaultCellAsync() =>
        (await record.GetColumnsAsync()).Sweep.Current ?? await FindChosenCellAsync();

    /// <summary>Returns the settings of the run.</summary>
    /// <exception cref="RunFolderException">It has stored none, and its campaign file is missing or was changed.
    /// </exception>
    public async Task<KnownSettings> GetSettingsAsync()
    {
        var stored = await record.ReadAsync(RunLayout.Settings, RunSettings.Json)
            ?? (await record.TryBindAsync() is { } campaign ? RunSettings.From(campaign) : null);
        try
        {
            return new KnownSettings(stored, await record.ReadCampaignTextAsync());
        }
        catch (RunFolderException e) when (stored is not null)
        {
            record.Warn($"warning: {e.Message}");
            return new KnownSettings(stored, CampaignText: null);
        }
    }

    /// <summary>Returns the table of all configurations, and the results that belong in it.</summary>
    public async Task<(CellTable Table, RecordedResults Results)> OpenTableAsync()
    {
        var results = await RecordedResults.OpenAsync(record);
        var outcomes = !results.HasOutcomes && await AnalyseAsync() is { } outcome
            ? OutcomeIndex.List(outcome)
            : await results.GetOutcomesAsync();
        return (new CellTable(results.Columns, outcomes, record.Reason), results);
    }

    private Task<RunOutcome?> AnalyseAsync() => _outcome ??= record.TryAnalyseAsync();

    private async Task<T?> FindAsync<T>(string name, JsonTypeInfo<T> type)
        where T : class => await record.ReadAsync(name, type)
        ?? (await RenderAsync(name) is { } file ? JsonSerializer.Deserialize(file.ToBytes(), type) : null);

    private async Task<RecordFile?> RenderAsync(string name) =>
        await AnalyseAsync() is { } outcome ? RunWriter.ListFiles(outcome).First(file => file.Name == name) : null;
}

/// <summary>A report of a run.</summary>
/// <param name="File">Its content.</param>
/// <param name="Origin">Where that comes from.</param>
public sealed record RunView(RecordFile File, ViewOrigin Origin);

/// <summary>The origin of a <see cref="RunView"/>.</summary>
public enum ViewOrigin
{
    /// <summary>The run has stored it, and it is intact.</summary>
    Stored,

    /// <summary>It was derived from the run's other files, and has what the stored one would have.</summary>
    Derived,

    /// <summary>It is a <see cref="PlainSummary"/>.</summary>
    Plain,
}
