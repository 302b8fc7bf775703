using System.Buffers.Binary;
using System.Text;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>What one cell came to: its estimates, or why it failed. Equal cells have equal bytes.</summary>
/// <param name="Cell">Number of the cell.</param>
/// <param name="Estimates">Measure after measure, statistic after statistic; empty when the cell failed.</param>
/// <param name="Error">Null, or what broke: code, instance, path, tick and numbers.</param>
public sealed record CellResult(long Cell, Estimate[] Estimates, string? Error)
{
    private const byte FormatVersion = 2;

    /// <summary>What the noise of the cell has in common with that of others (<see cref="SharedNoise"/>): of each
    /// estimate that is judged, then, where the campaign names worlds, of each objective's mean over them.</summary>
    public IReadOnlyList<float[]> Noise { get; init; } = [];

    /// <summary>What the cell came to in other worlds than the expected one, in the order in which it met them: the
    /// estimates that are judged, or none where the cell cannot be in that world.</summary>
    public IReadOnlyList<Estimate[]> Worlds { get; init; } = [];

    /// <summary>Paths that were run; 0 where the cell failed.</summary>
    public int Paths => Estimates.Length == 0 ? 0 : Estimates.Max(e => e.Paths);

    /// <summary>Estimate of a statistic of a measure.</summary>
    /// <param name="measure">Position of the measure.</param>
    /// <param name="statistic">Position of the statistic.</param>
    /// <param name="statistics">Number of statistics.</param>
    public Estimate At(int measure, int statistic, int statistics) => Estimates[measure * statistics + statistic];

    /// <summary>Canonical bytes of a result without error.</summary>
    /// <param name="estimates">Estimates of the expected world.</param>
    /// <param name="worlds">Other worlds.</param>
    /// <param name="judged">Estimates of each of these.</param>
    /// <param name="noise">Estimates whose noise is kept.</param>
    public static int BytesOf(int estimates, int worlds = 0, int judged = 0, int noise = 0) =>
        1 + 8 + 4 + 4 + noise * SharedNoise.Groups * 4 + BytesOfList(estimates) + worlds * BytesOfList(judged);

    /// <summary>Canonical bytes, little-endian: version, cell, error, noise, estimates, then those of each other world.
    /// </summary>
    public byte[] ToBytes()
    {
        var error = Encoding.UTF8.GetBytes(Error ?? "");
        var bytes = new byte[BytesOf(Estimates.Length, noise: Noise.Count) + error.Length
            + Worlds.Sum(w => BytesOfList(w.Length))];
        var rest = bytes.AsSpan();
        rest[0] = FormatVersion;
        BinaryPrimitives.WriteInt64LittleEndian(rest[1..], Cell);
        BinaryPrimitives.WriteInt32LittleEndian(rest[9..], Error is null ? -1 : error.Length);
        error.CopyTo(rest[13..]);
        rest = rest[(13 + error.Length)..];
        BinaryPrimitives.WriteInt32LittleEndian(rest, Noise.Count);
        rest = rest[4..];
        foreach (var part in Noise.SelectMany(n => n))
        {
            BinaryPrimitives.WriteSingleLittleEndian(rest, part);
            rest = rest[4..];
        }

        foreach (var estimates in Worlds.Prepend(Estimates))
        {
            Write(estimates, ref rest);
        }

        return bytes;
    }

    /// <summary>The bytes that must be equal however the cell was run. Where a cell first broke depends on the order in
    /// which its paths were looked at, that it broke does not: the text of an error is left out.</summary>
    public byte[] CanonicalBytes() => (Error is null ? this : this with { Error = "failed" }).ToBytes();

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    /// <exception cref="InvalidDataException">The bytes are cut short or of another version.</exception>
    public static CellResult Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < 21 || bytes[0] != FormatVersion)
        {
            throw new InvalidDataException("not a cell result of this version");
        }

        var cell = BinaryPrimitives.ReadInt64LittleEndian(bytes[1..]);
        var errorLength = BinaryPrimitives.ReadInt32LittleEndian(bytes[9..]);
        var rest = bytes[13..];
        string? error = null;
        if (errorLength > rest.Length - 8)
        {
            throw new InvalidDataException($"the result of cell {cell} is cut short");
        }

        if (errorLength >= 0)
        {
            error = Encoding.UTF8.GetString(rest[..errorLength]);
            rest = rest[errorLength..];
        }

        var noise = ReadNoise(cell, ref rest);
        var estimates = ReadList(cell, ref rest);
        var worlds = new List<Estimate[]>();
        while (rest.Length > 0)
        {
            worlds.Add(ReadList(cell, ref rest));
        }

        return new CellResult(cell, estimates, error) { Noise = noise, Worlds = worlds };
    }

    /// <summary>
    /// SHA-256 over the canonical bytes of results given in cell order: one hash for a whole campaign.
    /// </summary>
    public static string Hash(IEnumerable<CellResult> results)
    {
        using var hash = new ResultHash();
        foreach (var result in results)
        {
            hash.Add(result);
        }

        return hash.ToString();
    }

    private static int BytesOfList(int estimates) => 4 + estimates * 36;

    private static void Write(Estimate[] estimates, ref Span<byte> to)
    {
        BinaryPrimitives.WriteInt32LittleEndian(to, estimates.Length);
        to = to[4..];
        foreach (var estimate in estimates)
        {
            BinaryPrimitives.WriteDoubleLittleEndian(to, estimate.Value);
            BinaryPrimitives.WriteDoubleLittleEndian(to[8..], estimate.Low);
            BinaryPrimitives.WriteDoubleLittleEndian(to[16..], estimate.High);
            BinaryPrimitives.WriteDoubleLittleEndian(to[24..], estimate.StandardError);
            BinaryPrimitives.WriteInt32LittleEndian(to[32..], estimate.Paths);
            to = to[36..];
        }
    }

    private static float[][] ReadNoise(long cell, ref ReadOnlySpan<byte> from)
    {
        var count = BinaryPrimitives.ReadInt32LittleEndian(from);
        if (count < 0 || from.Length - 4 < count * 4L * SharedNoise.Groups)
        {
            throw new InvalidDataException($"the result of cell {cell} is cut short");
        }

        from = from[4..];
        var noise = new float[count][];
        for (var i = 0; i < count; i++)
        {
            noise[i] = new float[SharedNoise.Groups];
            for (var g = 0; g < SharedNoise.Groups; g++, from = from[4..])
            {
                noise[i][g] = BinaryPrimitives.ReadSingleLittleEndian(from);
            }
        }

        return noise;
    }

    private static Estimate[] ReadList(long cell, ref ReadOnlySpan<byte> from)
    {
        var count = from.Length < 4 ? -1 : BinaryPrimitives.ReadInt32LittleEndian(from);
        if (count < 0 || from.Length < 4 + count * 36L)
        {
            throw new InvalidDataException($"the result of cell {cell} is cut short");
        }

        from = from[4..];
        var estimates = new Estimate[count];
        for (var i = 0; i < count; i++, from = from[36..])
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
