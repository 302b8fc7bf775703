using Parquet;
using Parquet.Schema;

namespace ScenarioGrid.Runs;

/// <summary>A Parquet column of figures, in which an undefined value is null.</summary>
/// <remarks>DuckDB and Polars skip a null, but take NaN for a number above all others. Infinities are kept.</remarks>
public static class NumberColumn
{
    /// <summary>Creates the field of such a column.</summary>
    public static DataField Create(string name) => new DataField<double?>(name);

    /// <summary>Writes the values of a field from <see cref="Create"/>, with null for NaN.</summary>
    public static async Task WriteAsync(ParquetRowGroupWriter group, DataField field, IEnumerable<double> values)
    {
        ArgumentNullException.ThrowIfNull(group);
        double?[] cells = [.. values.Select(value => double.IsNaN(value) ? (double?)null : value)];
        await group.WriteAsync<double>(field, cells.AsMemory());
    }
}
