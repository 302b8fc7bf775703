using System.Globalization;
using Parquet.Schema;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Runs;

/// <summary>
/// The per-path results of a run, with one file per cell. The <c>paths</c> table has every measure in the base case.
/// The <c>stress_cases</c> table has the measures of the objectives and limits in the stress cases.
/// </summary>
/// <param name="folder">The run.</param>
public sealed class PathTable(RunFolder folder) : IPathSink
{
    /// <summary>The name of the base case table and of its folder.</summary>
    public const string BaseCaseTable = "paths";

    /// <summary>The name of the stress case table and of its folder.</summary>
    public const string StressCaseTable = "stress_cases";

    /// <summary>The size in bytes above which per-path results are not stored.</summary>
    private const long MaxBytes = 128 << 20;

    /// <summary>The largest sweep whose per-path results are stored, because each cell has its own files.</summary>
    private const int MaxCells = 1024;

    /// <summary>Returns the table of a run, or null if the run has too many values to store them.</summary>
    public static PathTable? CreateIfSmall(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var fits = folder.Grid.Count <= MaxCells
            && folder.Grid.Count * folder.Campaign.Paths * folder.Campaign.Measures.Count * sizeof(double) <= MaxBytes;
        return fits ? new PathTable(folder) : null;
    }

    /// <summary>
    /// Returns the values of each measure on every path of a cell's base case. Returns null if the run did not store
    /// them all, as in a cell that stopped early.
    /// </summary>
    public static double[][]? ReadBaseCase(RunFolder folder, long cell)
    {
        ArgumentNullException.ThrowIfNull(folder);
        if (folder.IsInMemory)
        {
            return null;
        }

        var cases = new PathTable(folder).Read(GetPath(folder, BaseCaseTable, cell));
        return cases is [var baseCase, ..] && !baseCase.Values.Contains(null)
            && baseCase.Count >= folder.Campaign.Paths
            ? [.. baseCase.Values.OfType<double[]>()]
            : null;
    }

    /// <summary>Adds the intact values of the table to a store.</summary>
    public void CopyTo(SimulationStore store, CancellationToken stop)
    {
        var plan = new ScenarioPlan(folder.Campaign);
        for (var cell = 0L; cell < folder.Grid.Count; cell++)
        {
            stop.ThrowIfCancellationRequested();
            var own = folder.Grid.Settings(cell);
            var baseCase = Read(GetPath(folder, BaseCaseTable, cell)).Where(paths => paths.Settings.SequenceEqual(own));
            var stressCases = Read(GetPath(folder, StressCaseTable, cell))
                .Where(paths => paths.Settings.Length == plan.Axes.Count && paths.Settings.StartsWith(own));
            foreach (var paths in baseCase.Concat(stressCases))
            {
                SweepReuse.Import(plan, paths, store);
            }
        }
    }

    /// <inheritdoc/>
    public void Write(long cell, IReadOnlyList<StressCasePaths> cases)
    {
        ArgumentNullException.ThrowIfNull(cases);
        try
        {
            Write(GetPath(folder, BaseCaseTable, cell), cell, [.. cases.Take(1)]);
            if (cases.Count > 1)
            {
                Write(GetPath(folder, StressCaseTable, cell), cell, [.. cases.Skip(1)]);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Per-path values are optional. A full disk is reported when the cell results cannot be written.
        }
    }

    private static string GetPath(RunFolder run, string table, long cell) =>
        Path.Combine(run.FullPath, table, FormattableString.Invariant($"part-{cell}.parquet"));

    private void Write(string path, long cell, StressCasePaths[] cases)
    {
        int[] measures = [.. Enumerable.Range(0, folder.Campaign.Measures.Count)
            .Where(m => cases[0].Values[m] is not null)];
        var names = measures.Select(m => ResultTable.GetColumnName(folder.Campaign.Measures[m].Name, null));
        DataField[] fields =
        [
            new DataField<long>("cell"), new DataField<int>("path"), new DataField<string>("settings"),
            .. names.Select(NumberColumn.Create),
        ];
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        AtomicFile.Write(path, to => ChecksummedParquet.WriteAsync(to, fields, async group =>
        {
            await group.WriteAsync<long>(fields[0], cases.SelectMany(c => Enumerable.Repeat(cell, c.Count)).ToArray());
            await group.WriteAsync<int>(fields[1], cases.SelectMany(c => Enumerable.Range(0, c.Count)).ToArray());
            await group.WriteAsync(
                fields[2], [.. cases.SelectMany(c => Enumerable.Repeat(FormatSettings(c.Settings), c.Count))]);
            foreach (var (field, measure) in fields.Skip(3).Zip(measures))
            {
                await NumberColumn.WriteAsync(group, field, cases.SelectMany(c => c.Values[measure]!));
            }
        }, ChecksummedParquet.Compressed).GetAwaiter().GetResult());
    }

    /// <summary>
    /// Formats settings as "twap.window=1800 pool.liquidity=4E+07", which is readable in queries and can be parsed back
    /// exactly.
    /// </summary>
    private string FormatSettings(double[] settings) =>
        string.Join(' ', folder.Grid.Axes.Concat(folder.Campaign.StressCases.Axes)
        .Zip(settings, (axis, value) => FormattableString.Invariant($"{axis.Name}={value:R}")));

    /// <remarks>The name of a setting may contain an asset's name, and therefore spaces.</remarks>
    private static double[] ParseSettings(string text) => [.. text.Split(' ').Where(word => word.Contains('='))
        .Select(s => double.Parse(s.AsSpan(s.LastIndexOf('=') + 1), CultureInfo.InvariantCulture))];

    /// <summary>Reads the cases in a file. A missing or damaged file gives none, so they are simulated again.</summary>
    private IReadOnlyList<StressCasePaths> Read(string path)
    {
        try
        {
            return ReadFileAsync(path).GetAwaiter().GetResult();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return [];
        }
    }

    /// <summary>Returns the size of the plain values of one cell, over the base case and all stress cases.</summary>
    private double GetCellBytes()
    {
        const int CharactersPerNumber = 26;
        var campaign = folder.Campaign;
        var axes = folder.Grid.Axes.Concat(campaign.StressCases.Axes);
        var keyBytes = 2 * sizeof(long) + axes.Sum(axis => axis.Name.Length + CharactersPerNumber);
        var baseBytes = keyBytes + campaign.Measures.Count * sizeof(double);
        double stressBytes = keyBytes + (campaign.Objectives.Count + campaign.Limits.Count) * sizeof(double);
        return campaign.Paths * (baseBytes + campaign.StressCases.All.Count * stressBytes);
    }

    private async Task<IReadOnlyList<StressCasePaths>> ReadFileAsync(string path)
    {
        using var file = ChecksummedParquet.Open(path, GetCellBytes());
        var paths = await file.ReadAsync<int>(1);
        var settings = await file.ReadSequencesAsync<char>(2);
        var rows = paths.Length;
        var columns = new Dictionary<string, double[]>();
        foreach (var (column, field) in file.Fields.Index().Skip(3))
        {
            columns[field.Name] = await file.ReadNumbersAsync(column);
        }

        double[]?[] values = [.. folder.Campaign.Measures.Select(
            m => columns.GetValueOrDefault(ResultTable.GetColumnName(m.Name, null)))];

        // The rows of each case start with path 0.
        int[] starts = [.. Enumerable.Range(0, rows).Where(row => paths[row] == 0), rows];
        if ((long)starts.Length * values.Length * sizeof(double) > MaxBytes)
        {
            throw new InvalidDataException("it has too many cases");
        }

        return [.. starts.Zip(starts.Skip(1), (first, end) =>
            new StressCasePaths(ParseSettings(settings[first].ToString()), [.. values.Select(v => v?[first..end])]))];
    }
}
