using System.Globalization;
using Parquet;
using Parquet.Schema;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Storage;

/// <summary>What each path of a run came to, a file for each cell: in <c>paths</c> every measure of the scenario as
/// written, in <c>worlds</c> what is judged of the others.</summary>
/// <param name="folder">The run that is computed.</param>
/// <param name="earlier">A run of the same campaign with fewer paths, or null.</param>
public sealed class PathTable(RunFolder folder, RunFolder? earlier = null) : IPathValueCache
{
    /// <summary>Names of the two folders.</summary>
    public const string Expected = "paths";
    public const string Others = "worlds";

    /// <summary>Bytes above which the paths of a run are not kept.</summary>
    private const long BytesMost = 128 << 20;

    /// <inheritdoc/>
    public bool HasRoom { get; } =
        folder.Grid.Count * folder.Campaign.Paths * folder.Campaign.Measures.Count * sizeof(double) <= BytesMost;

    /// <inheritdoc/>
    public IReadOnlyList<StressCasePaths> Read(long cell) => earlier is null ? []
        : [.. new[] { Expected, Others }.SelectMany(table => Read(PathOf(earlier, table, cell)))];

    /// <summary>The measure of the first objective on every path of a cell, by which the worst one is found; null where
    /// the run has not kept it, or has led its paths.</summary>
    public static double[]? Ranking(RunFolder folder, long cell)
    {
        ArgumentNullException.ThrowIfNull(folder);
        return !folder.IsInMemory && folder.Campaign is { RareEvent: null, Objectives: [var first, ..] }
            && new PathTable(folder).Read(PathOf(folder, Expected, cell)) is [var world, ..]
            ? world.Values[first.Measure] : null;
    }

    /// <inheritdoc/>
    public void Write(long cell, IReadOnlyList<StressCasePaths> worlds)
    {
        ArgumentNullException.ThrowIfNull(worlds);
        try
        {
            Write(PathOf(folder, Expected, cell), cell, [.. worlds.Take(1)]);
            if (worlds.Count > 1)
            {
                Write(PathOf(folder, Others, cell), cell, [.. worlds.Skip(1)]);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A full disk is told of where results are lost, not here.
        }
    }

    private static string PathOf(RunFolder run, string table, long cell) =>
        Path.Combine(run.FullPath, table, FormattableString.Invariant($"part-{cell}.parquet"));

    private void Write(string path, long cell, StressCasePaths[] worlds)
    {
        int[] measures = [.. Enumerable.Range(0, folder.Campaign.Measures.Count)
            .Where(m => worlds[0].Values[m] is not null)];
        DataField[] fields =
        [
            new DataField<long>("cell"), new DataField<int>("path"), new DataField<string>("settings"),
            .. measures.Select(m => new DataField<double>(ResultTable.Column(folder.Campaign.Measures[m].Name, null))),
        ];
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        AtomicFile.Write(path, to => ChecksummedParquet.WriteAsync(to, fields, async group =>
        {
            await group.WriteAsync<long>(fields[0], worlds.SelectMany(w => Enumerable.Repeat(cell, w.Count)).ToArray());
            await group.WriteAsync<int>(fields[1], worlds.SelectMany(w => Enumerable.Range(0, w.Count)).ToArray());
            await group.WriteAsync(
                fields[2], [.. worlds.SelectMany(w => Enumerable.Repeat(Text(w.Settings), w.Count))]);
            foreach (var (field, measure) in fields.Skip(3).Zip(measures))
            {
                await group.WriteAsync<double>(field, worlds.SelectMany(w => w.Values[measure]!).ToArray());
            }
        }, ChecksummedParquet.Compressed).GetAwaiter().GetResult());
    }

    /// <summary>"twap.window=1800 pool.liquidity=4E+07": read by people in queries, and back by us.</summary>
    private string Text(double[] settings) => string.Join(' ', folder.Grid.Axes.Concat(folder.Campaign.StressCases.Axes)
        .Zip(settings, (axis, value) => FormattableString.Invariant($"{axis.Name}={value:R}")));

    private static double[] Settings(string text) => [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(s => double.Parse(s.AsSpan(s.LastIndexOf('=') + 1), CultureInfo.InvariantCulture))];

    /// <summary>The worlds of a file; none where it is missing or damaged, for then they are run again.</summary>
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

    private async Task<IReadOnlyList<StressCasePaths>> ReadFileAsync(string path)
    {
        using var file = new MemoryStream(ChecksummedParquet.Read(path));
        await using var reader = await ParquetReader.CreateAsync(file);
        using var group = reader.OpenRowGroupReader(0);
        var fields = reader.Schema.GetDataFields();
        var rows = (int)group.RowCount;
        var paths = new int[rows];
        var settings = new string?[rows];
        await group.ReadAsync(fields[1], paths.AsMemory());
        await group.ReadAsync(fields[2], settings.AsMemory());
        var columns = new Dictionary<string, double[]>();
        foreach (var field in fields[3..])
        {
            columns[field.Name] = new double[rows];
            await group.ReadAsync(field, columns[field.Name].AsMemory());
        }

        double[]?[] values = [.. folder.Campaign.Measures.Select(
            m => columns.GetValueOrDefault(ResultTable.Column(m.Name, null)))];
        int[] starts = [.. Enumerable.Range(0, rows).Where(row => paths[row] == 0), rows];
        return [.. starts.Zip(starts.Skip(1), (first, end) =>
            new StressCasePaths(Settings(settings[first]!), [.. values.Select(v => v?[first..end])]))];
    }
}
