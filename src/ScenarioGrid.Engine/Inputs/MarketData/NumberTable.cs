using System.Buffers.Binary;
using System.Text;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The encoding of a list of numbers as a table: a line that names the type, then little-endian doubles.
/// </summary>
/// <param name="type">The name and version of the type of data.</param>
/// <param name="maxCount">The largest number of values that a table of this type can have.</param>
internal sealed class NumberTable(string type, int maxCount)
{
    private readonly byte[] _header = Encoding.ASCII.GetBytes(type + "\n");

    public Table Encode(ReadOnlySpan<double> values)
    {
        var bytes = new byte[_header.Length + values.Length * sizeof(double)];
        _header.CopyTo(bytes, 0);
        for (var index = 0; index < values.Length; index++)
        {
            BinaryPrimitives.WriteDoubleLittleEndian(bytes.AsSpan(OffsetOf(index)), values[index]);
        }

        return new Table(bytes);
    }

    /// <summary>Decodes the values and converts them to data.</summary>
    /// <param name="table">The table.</param>
    /// <param name="convert">The conversion, which throws <see cref="ArgumentException"/> for invalid values.</param>
    /// <exception cref="TableException">The table has another type, or its values are invalid.</exception>
    public T Decode<T>(Table table, Func<double[], T> convert)
    {
        var bytes = table.Bytes.Span;
        var count = (bytes.Length - _header.Length) / sizeof(double);
        if (!bytes.StartsWith(_header) || bytes.Length != OffsetOf(count) || count == 0 || count > maxCount)
        {
            throw new TableException($"table {table.Hash} does not have the format '{type}'");
        }

        var values = new double[count];
        for (var index = 0; index < count; index++)
        {
            values[index] = BinaryPrimitives.ReadDoubleLittleEndian(bytes[OffsetOf(index)..]);
        }

        try
        {
            return convert(values);
        }
        catch (ArgumentException e)
        {
            throw new TableException($"table {table.Hash} is invalid: {e.Message}");
        }
    }

    private int OffsetOf(int index) => _header.Length + index * sizeof(double);
}
