using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>What a run has stored, in a folder or on a cluster. Every later release opens it.</summary>
/// <remarks>
/// It reads only the files that it is asked for, and never decides. One that is damaged is reported through
/// <see cref="Warn"/> and treated as missing, so that the others still open. It is not thread-safe.
/// </remarks>
/// <param name="manifest">The manifest.</param>
/// <param name="catalog">The kinds of this process. Reading needs them only to name the results of 0.1.0.</param>
public abstract class RunRecord(RunManifest manifest, ComponentCatalog catalog)
{
    private readonly HashSet<string> _warnings = [];
    private RunColumns? _columns;
    private Task<Campaign?>? _campaign;
    private Task<Campaign?>? _outline;

    /// <summary>The state, the verdict and the origin of the run.</summary>
    public RunManifest Manifest => manifest;

    /// <summary>The id of the run.</summary>
    public virtual string Id => manifest.Run;

    /// <summary>The kinds of this process.</summary>
    public ComponentCatalog Catalog => catalog;

    /// <summary>The stored verdict. It is <see cref="StatusReason.Unfinished"/> until the run has completed.</summary>
    public StatusReason Reason =>
        (manifest.Reason ?? StatusReason.Unfinished).GivenProgress(manifest.IsFinished, manifest.DisputedCells);

    /// <summary>True if this process has the version that computed the run.</summary>
    public bool IsOfThisVersion => RunCompatibility.CanCompute(manifest, catalog);

    /// <summary>The number of configurations with a result.</summary>
    public abstract long Count { get; }

    /// <summary>Receives one message for each file that is damaged or missing.</summary>
    public Action<string> Warn { get; set; } = _ => { };

    /// <summary>Returns the content of a file, or null if the run has none or it is damaged.</summary>
    /// <param name="file">A name from <see cref="RunLayout"/>. Only the columns exist before the run completes.</param>
    public async Task<byte[]?> ReadAsync(string file) =>
        file == RunLayout.Columns || manifest.IsFinished ? await ReadStoredAsync(file) : null;

    /// <summary>Parses a file, like <see cref="ReadAsync(string)"/>.</summary>
    public async Task<T?> ReadAsync<T>(string file, JsonTypeInfo<T> type)
        where T : class => await ParseAsync(file, bytes => JsonSerializer.Deserialize(bytes, type));

    /// <summary>Returns the stored <c>report.json</c>, or null.</summary>
    public Task<StoredReport?> ReadReportAsync() => ParseAsync(RunLayout.Report, StoredReport.Parse);

    /// <summary>Returns the meaning of the values in the results of the sweep.</summary>
    /// <exception cref="RunFolderException">The run has not stored it, and it cannot be derived.</exception>
    public async Task<RunColumns> GetColumnsAsync() => await FindColumnsAsync()
        ?? throw new RunFolderException($"LAYOUT_CHANGED: {Id} has not stored the names of its results, and this "
            + $"version cannot derive them. Load any plug-ins that it uses, or use version {manifest.Engine}");

    /// <summary>Returns the result of <see cref="GetColumnsAsync"/>, or null instead of throwing.</summary>
    public async Task<RunColumns?> FindColumnsAsync() => _columns ??=
        await ReadAsync(RunLayout.Columns, RecordJson.Default.RunColumns)
        ?? (await TryBindAsync() is { } own && ResultLayout.ComputeHash(own) == manifest.Layout
            ? RunColumns.From(own)
            : null)
        ?? ReleasedColumns.Name(await TryOutlineAsync(), manifest.Layout)
        ?? await NameByHeadingsAsync();

    /// <summary>Returns the text of the campaign file.</summary>
    /// <exception cref="RunFolderException">It is missing or was changed.</exception>
    public abstract Task<string> ReadCampaignTextAsync();

    /// <summary>Returns the campaign file with its tables.</summary>
    /// <exception cref="RunFolderException">One is missing or was changed.</exception>
    public abstract Task<RunInputs> ReadInputsAsync();

    /// <summary>Opens the run in order to compute. The caller must dispose it.</summary>
    /// <exception cref="RunFolderException">The run is damaged, or was computed by another version.</exception>
    public abstract Task<RunFolder> OpenAsync();

    /// <summary>Returns the campaign if this process may compute for the run, and otherwise null.</summary>
    public Task<Campaign?> TryBindAsync() => _campaign ??= IsOfThisVersion
        ? TryReadAsync(inputs => inputs.Bind(catalog))
        : Task.FromResult<Campaign?>(null);

    /// <summary>Analyses a run of this version, for a view that it has not stored. Returns null for other runs.
    /// </summary>
    /// <remarks>The run is unfinished, or a file was lost. The same code then writes what it would have.</remarks>
    public async Task<RunOutcome?> TryAnalyseAsync()
    {
        try
        {
            using var folder = IsOfThisVersion ? await OpenAsync() : null;

            // The analysis waits for tasks of its own, which must not queue behind it on the caller's scheduler.
            return folder is null ? null : await Task.Factory.StartNew(
                () => StoredRun.Analyse(folder), default, TaskCreationOptions.HideScheduler, TaskScheduler.Current);
        }
        catch (RunFolderException e) when (manifest.IsFinished)
        {
            Warn($"warning: {e.Message}");
            return null;
        }
    }

    /// <summary>Reports a damaged or missing file, once.</summary>
    public void ReportDamage(string file, string problem = "is damaged")
    {
        var isDerived = IsOfThisVersion
            && file is RunLayout.Page or RunLayout.Post or RunLayout.Cells or RunLayout.Report;
        if (_warnings.Add(file))
        {
            var remedy = isDerived ? "it is derived from the results instead" : DescribeRepair();
            Warn($"warning: {Locate(file)} {problem}; {remedy}");
        }
    }

    /// <summary>Returns the campaign as far as this version can bind it, or null. Only its structure is reliable.
    /// </summary>
    internal Task<Campaign?> TryOutlineAsync() =>
        _outline ??= TryReadAsync(inputs => ReleasedColumns.Outline(inputs, catalog));

    /// <summary>Returns the results that the sweep has in a shard, in cell order.</summary>
    /// <exception cref="RunFolderException">They are damaged.</exception>
    protected internal abstract Task<IReadOnlyList<CellResult>> ReadShardAsync(int shard);

    /// <summary>Returns the evidence for the decision, or no bytes.</summary>
    protected internal abstract Task<byte[]> ReadEvidenceAsync();

    /// <summary>Returns the advice that follows the name of a damaged file.</summary>
    protected internal abstract string DescribeRepair();

    /// <summary>Returns the name of a file for messages.</summary>
    protected internal abstract string Locate(string file);

    /// <summary>Returns the verified content of a file. If there is none, it reports any damage and returns null.
    /// </summary>
    protected abstract Task<byte[]?> ReadStoredAsync(string file);

    /// <summary>Returns the columns that the headings of the stored tables show, or null.</summary>
    protected virtual Task<RunColumns?> NameByHeadingsAsync() => Task.FromResult<RunColumns?>(null);

    private async Task<T?> ParseAsync<T>(string file, Func<byte[], T?> parse)
        where T : class
    {
        try
        {
            return await ReadAsync(file) is { } bytes ? parse(bytes) : null;
        }
        catch (JsonException)
        {
            ReportDamage(file);
            return null;
        }
    }

    private async Task<Campaign?> TryReadAsync(Func<RunInputs, Campaign?> bind)
    {
        try
        {
            return bind(await ReadInputsAsync());
        }
        catch (RunFolderException)
        {
            return null;
        }
    }
}
