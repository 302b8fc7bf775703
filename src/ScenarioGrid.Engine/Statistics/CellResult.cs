using System.Buffers.Binary;
using System.Text;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>The result of one cell: its estimates or its error. Equal results serialise to equal bytes.</summary>
/// <param name="Cell">The cell number.</param>
/// <param name="Estimates">
/// The base case estimates, ordered by measure and then by statistic. Empty if the cell could not be computed.
/// </param>
/// <param name="Error">The error with its code, instance, path, tick and values, or null on success.</param>
public sealed record CellResult(long Cell, Estimate[] Estimates, string? Error)
{
    private const byte FormatVersion = 2;

    /// <summary>The bit of the version byte that stores <see cref="IsStopped"/>.</summary>
    private const byte StoppedFlag = 0x80;

    /// <summary>The bit of the version byte that is set if <see cref="PathValues"/> follow the error.</summary>
    private const byte PathValuesFlag = 0x40;

    // The header is the format version (1 byte), the cell number (8 bytes) and the length of the error (4 bytes).
    private const int CellOffset = 1;
    private const int ErrorLengthOffset = CellOffset + sizeof(long);
    private const int HeaderBytes = ErrorLengthOffset + sizeof(int);

    // An estimate is its value, its two bounds, its standard error and its number of paths.
    private const int EstimateBytes = 4 * sizeof(double) + sizeof(int);

    /// <summary>
    /// Batch residuals for paired comparisons with other cells (see <see cref="BatchResiduals"/>). There is one entry
    /// per objective and limit in the base case.
    /// </summary>
    public IReadOnlyList<float[]> Residuals { get; init; } = [];

    /// <summary>
    /// The estimates of the objectives and limits in each stress case, in the order of evaluation. A skipped case has
    /// an empty array.
    /// </summary>
    public IReadOnlyList<Estimate[]> StressCases { get; init; } = [];

    /// <summary>
    /// True if racing ended the evaluation because the cell fails. Its cases may then have fewer paths than the
    /// campaign asks for, and its last stress cases may be missing.
    /// </summary>
    public bool IsStopped { get; init; }

    /// <summary>
    /// The value of each limit's measure on every path. It is empty unless a single case has asked for it. A request
    /// for one block chooses its own columns.
    /// </summary>
    public IReadOnlyList<double[]> PathValues { get; init; } = [];

    /// <summary>Number of paths that were run, or 0 if the cell could not be computed.</summary>
    public int Paths => Estimate.CountPaths(Estimates);

    /// <summary>Returns the estimate of one statistic of one measure.</summary>
    /// <param name="measure">Position of the measure.</param>
    /// <param name="statistic">Position of the statistic.</param>
    /// <param name="statistics">Number of statistics.</param>
    public Estimate At(int measure, int statistic, int statistics) => Estimates[measure * statistics + statistic];

    /// <summary>Returns the serialised size in bytes of a result without an error.</summary>
    /// <param name="estimates">The number of estimates in the base case.</param>
    /// <param name="stressCases">The number of stress cases.</param>
    /// <param name="estimatesPerCase">The number of estimates per stress case.</param>
    /// <param name="residuals">The number of estimates that have batch residuals.</param>
    public static int GetByteCount(int estimates, int stressCases = 0, int estimatesPerCase = 0, int residuals = 0) =>
        HeaderBytes + sizeof(int) + residuals * BatchResiduals.BatchCount * sizeof(float) + GetListByteCount(estimates)
        + stressCases * GetListByteCount(estimatesPerCase);

    /// <summary>
    /// Serialises the result in little-endian order: version, cell, error, any path values, batch residuals, base case
    /// estimates and stress case estimates.
    /// </summary>
    public byte[] ToBytes()
    {
        var error = Encoding.UTF8.GetBytes(Error ?? "");
        var valueBytes = PathValues.Count == 0 ? 0 : 8 + PathValues.Count * PathValues[0].Length * sizeof(double);
        var bytes = new byte[GetByteCount(Estimates.Length, residuals: Residuals.Count) + error.Length
            + valueBytes + StressCases.Sum(w => GetListByteCount(w.Length))];
        var rest = bytes.AsSpan();
        rest[0] = (byte)(FormatVersion | (IsStopped ? StoppedFlag : 0) | (PathValues.Count > 0 ? PathValuesFlag : 0));
        BinaryPrimitives.WriteInt64LittleEndian(rest[CellOffset..], Cell);
        BinaryPrimitives.WriteInt32LittleEndian(rest[ErrorLengthOffset..], Error is null ? -1 : error.Length);
        error.CopyTo(rest[HeaderBytes..]);
        WritePathValues(rest.Slice(HeaderBytes + error.Length, valueBytes));
        rest = rest[(HeaderBytes + error.Length + valueBytes)..];
        BinaryPrimitives.WriteInt32LittleEndian(rest, Residuals.Count);
        rest = rest[4..];
        foreach (var residual in Residuals.SelectMany(n => n))
        {
            BinaryPrimitives.WriteSingleLittleEndian(rest, float.IsNaN(residual) ? float.NaN : residual);
            rest = rest[4..];
        }

        foreach (var estimates in StressCases.Prepend(Estimates))
        {
            Write(estimates, ref rest);
        }

        return bytes;
    }

    /// <summary>
    /// Returns the bytes that must be identical regardless of how the cell was run. The error text is excluded, because
    /// the first failing path depends on the order in which paths are checked.
    /// </summary>
    public byte[] ToCanonicalBytes() => (Error is null ? this : this with { Error = "failed" }).ToBytes();

    /// <summary>Deserialises the output of <see cref="ToBytes"/>.</summary>
    /// <exception cref="InvalidDataException">The data is truncated or has a different version.</exception>
    public static CellResult Read(ReadOnlySpan<byte> bytes)
    {
        // Every result also has the number of residuals and the number of estimates.
        const int CountBytes = 2 * sizeof(int);
        if (bytes.Length < HeaderBytes + CountBytes || (bytes[0] & ~(StoppedFlag | PathValuesFlag)) != FormatVersion)
        {
            throw new InvalidDataException("not a cell result of this version");
        }

        var cell = BinaryPrimitives.ReadInt64LittleEndian(bytes[CellOffset..]);
        var errorLength = BinaryPrimitives.ReadInt32LittleEndian(bytes[ErrorLengthOffset..]);
        var rest = bytes[HeaderBytes..];
        string? error = null;
        if (errorLength > rest.Length - CountBytes)
        {
            throw new InvalidDataException($"the result of cell {cell} is truncated");
        }

        if (errorLength >= 0)
        {
            error = Encoding.UTF8.GetString(rest[..errorLength]);
            rest = rest[errorLength..];
        }

        var pathValues = (bytes[0] & PathValuesFlag) != 0 ? ReadPathValues(cell, ref rest) : [];
        var residuals = ReadResiduals(cell, ref rest);
        var estimates = ReadList(cell, ref rest);
        var stressCases = new List<Estimate[]>();
        while (rest.Length > 0)
        {
            stressCases.Add(ReadList(cell, ref rest));
        }

        return new CellResult(cell, estimates, error)
        {
            PathValues = pathValues,
            Residuals = residuals,
            StressCases = stressCases,
            IsStopped = (bytes[0] & StoppedFlag) != 0,
        };
    }

    /// <summary>Computes the hash of a campaign's results: SHA-256 over their canonical bytes, in cell order.</summary>
    public static string Hash(IEnumerable<CellResult> results)
    {
        using var hash = new ResultHash();
        foreach (var result in results)
        {
            hash.Add(result);
        }

        return hash.ToString();
    }

    private static int GetListByteCount(int estimates) => sizeof(int) + estimates * EstimateBytes;

    /// <summary>Gives every NaN the same bits. The sign of a computed NaN differs between x64 and Arm.</summary>
    private static double NormaliseNaN(double value) => double.IsNaN(value) ? double.NaN : value;

    private static void Write(Estimate[] estimates, ref Span<byte> to)
    {
        BinaryPrimitives.WriteInt32LittleEndian(to, estimates.Length);
        to = to[4..];
        foreach (var estimate in estimates)
        {
            BinaryPrimitives.WriteDoubleLittleEndian(to, NormaliseNaN(estimate.Value));
            BinaryPrimitives.WriteDoubleLittleEndian(to[8..], NormaliseNaN(estimate.Low));
            BinaryPrimitives.WriteDoubleLittleEndian(to[16..], NormaliseNaN(estimate.High));
            BinaryPrimitives.WriteDoubleLittleEndian(to[24..], NormaliseNaN(estimate.StandardError));
            BinaryPrimitives.WriteInt32LittleEndian(to[32..], estimate.Paths);
            to = to[EstimateBytes..];
        }
    }

    /// <summary>Writes the number of columns, the number of paths and the values, or nothing without any.</summary>
    private void WritePathValues(Span<byte> to)
    {
        if (PathValues.Count == 0)
        {
            return;
        }

        BinaryPrimitives.WriteInt32LittleEndian(to, PathValues.Count);
        BinaryPrimitives.WriteInt32LittleEndian(to[4..], PathValues[0].Length);
        var offset = 8;
        foreach (var column in PathValues)
        {
            foreach (var value in column)
            {
                BinaryPrimitives.WriteDoubleLittleEndian(to[offset..], NormaliseNaN(value));
                offset += sizeof(double);
            }
        }
    }

    private static double[][] ReadPathValues(long cell, ref ReadOnlySpan<byte> from)
    {
        var columns = BinaryPrimitives.ReadInt32LittleEndian(from);
        var paths = BinaryPrimitives.ReadInt32LittleEndian(from[4..]);
        from = from[8..];
        if (columns <= 0 || paths <= 0 || from.Length / sizeof(double) <= (long)columns * paths)
        {
            throw new InvalidDataException($"the result of cell {cell} is truncated");
        }

        var values = new double[columns][];
        for (var column = 0; column < columns; column++)
        {
            values[column] = new double[paths];
            for (var path = 0; path < paths; path++, from = from[sizeof(double)..])
            {
                values[column][path] = BinaryPrimitives.ReadDoubleLittleEndian(from);
            }
        }

        return values;
    }

    private static float[][] ReadResiduals(long cell, ref ReadOnlySpan<byte> from)
    {
        var count = BinaryPrimitives.ReadInt32LittleEndian(from);
        if (count < 0 || from.Length - 4 < count * 4L * BatchResiduals.BatchCount)
        {
            throw new InvalidDataException($"the result of cell {cell} is truncated");
        }

        from = from[4..];
        var residuals = new float[count][];
        for (var i = 0; i < count; i++)
        {
            residuals[i] = new float[BatchResiduals.BatchCount];
            for (var g = 0; g < BatchResiduals.BatchCount; g++, from = from[4..])
            {
                residuals[i][g] = BinaryPrimitives.ReadSingleLittleEndian(from);
            }
        }

        return residuals;
    }

    private static Estimate[] ReadList(long cell, ref ReadOnlySpan<byte> from)
    {
        var count = from.Length < 4 ? -1 : BinaryPrimitives.ReadInt32LittleEndian(from);
        if (count < 0 || from.Length < sizeof(int) + (long)count * EstimateBytes)
        {
            throw new InvalidDataException($"the result of cell {cell} is truncated");
        }

        from = from[4..];
        var estimates = new Estimate[count];
        for (var i = 0; i < count; i++, from = from[EstimateBytes..])
        {
            estimates[i] = new Estimate(
                BinaryPrimitives.ReadDoubleLittleEndian(from), BinaryPrimitives.ReadDoubleLittleEndian(from[8..]),
                BinaryPrimitives.ReadDoubleLittleEndian(from[16..]),
                BinaryPrimitives.ReadDoubleLittleEndian(from[24..]),
                BinaryPrimitives.ReadInt32LittleEndian(from[32..]));
        }

        return estimates;
    }
}
