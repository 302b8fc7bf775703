using System.Buffers.Binary;
using System.Numerics;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The lossless coding of the value, the bounds and the standard error of successive estimates.</summary>
/// <remarks>
/// Each number has a tag, which refers to an equal earlier number or names a prediction. The difference between the
/// bits of the number and those of the prediction follows in another stream, because only the tags compress well.
/// Predictions use basic arithmetic, which has the same result on every processor.
/// </remarks>
/// <param name="resultBytes">The total size of the results.</param>
internal sealed class EstimateCoder(int resultBytes)
{
    /// <summary>The size of the numbers of one estimate, in bytes.</summary>
    public const int Bytes = Fields * sizeof(double);

    private const int Fields = 4;
    private const int LowField = 1;
    private const int HighField = 2;
    private const int ErrorField = 3;
    private const int HashBits = 12;
    private const ulong HashMultiplier = 0x9E3779B97F4A7C15;
    private const int RecentFactors = 4;
    private const int CommonPredictions = 4;

    /// <summary>The number of lengths that a difference can have: 0 to 8 bytes.</summary>
    private const int Lengths = sizeof(long) + 1;

    /// <summary>The longest difference, in bytes, that is attributed to rounding.</summary>
    private const int RoundingBytes = 3;

    /// <summary>The tag of a number that equals the second prediction: that of the previous result.</summary>
    private const byte UnchangedTag = Lengths;

    private const byte RepeatTag = byte.MaxValue;

    /// <summary>The width of a normal 95 % interval, in standard errors.</summary>
    private const double NormalWidth = 2 * 1.959963984540054;

    private readonly List<long> _history = new(resultBytes / sizeof(long));

    /// <summary>The latest position in the history for each hash of a number.</summary>
    private readonly int[] _positions = new int[1 << HashBits];

    private readonly long[] _predictions = new long[CommonPredictions + RecentFactors];

    /// <summary>Recent distances from a value to its lower bound, in standard errors.</summary>
    private readonly double[] _factors = new double[RecentFactors];

    private int _factorCount;
    private int _resultStart;
    private int _previousResultLength;

    /// <summary>Starts a result. Its numbers often resemble those at the same places in the previous one.</summary>
    public void BeginResult()
    {
        _previousResultLength = _history.Count - _resultStart;
        _resultStart = _history.Count;
    }

    /// <summary>Encodes the numbers at the start of a serialised estimate.</summary>
    public void Write(ReadOnlySpan<byte> estimate, BinaryWriter tags, Stream differences)
    {
        Span<byte> buffer = stackalloc byte[sizeof(long)];
        for (var field = 0; field < Fields; field++)
        {
            var bits = BinaryPrimitives.ReadInt64LittleEndian(estimate[(field * sizeof(long))..]);
            if (bits == GetEarlierBits(_previousResultLength))
            {
                tags.Write(UnchangedTag);
                _history.Add(bits);
                continue;
            }

            var (prediction, length) = FindClosest(bits, Predict(field));
            ref var position = ref _positions[unchecked((ulong)bits * HashMultiplier) >> (64 - HashBits)];
            if (length > 0 && position < _history.Count && _history[position] == bits)
            {
                tags.Write(RepeatTag);
                tags.Write7BitEncodedInt(_history.Count - position);
                length = 0;
            }
            else
            {
                tags.Write((byte)(prediction * Lengths + length));
                BinaryPrimitives.WriteInt64LittleEndian(buffer, Subtract(bits, _predictions[prediction]));
                differences.Write(buffer[..length]);
            }

            position = _history.Count;
            Remember(bits, field, length);
        }
    }

    /// <summary>Decodes the numbers of the next estimate.</summary>
    /// <exception cref="InvalidDataException">A tag is invalid.</exception>
    public void Read(Span<byte> estimate, BinaryReader tags, Stream differences)
    {
        for (var field = 0; field < Fields; field++)
        {
            var tag = tags.ReadByte();
            var length = tag == RepeatTag ? 0 : tag % Lengths;
            var bits = tag switch
            {
                UnchangedTag => GetEarlierBits(_previousResultLength),
                RepeatTag => ReadRepeat(tags),
                _ => ReadPredicted(tag, Predict(field), differences),
            };
            BinaryPrimitives.WriteInt64LittleEndian(estimate[(field * sizeof(long))..], bits);
            Remember(bits, field, length);
        }
    }

    /// <summary>Returns a difference with its sign in the lowest bit, so that a small one has leading zeros.</summary>
    private static long Subtract(long bits, long prediction)
    {
        var difference = unchecked(bits - prediction);
        return (difference << 1) ^ (difference >> 63);
    }

    private static (int Prediction, int Length) FindClosest(long bits, ReadOnlySpan<long> predictions)
    {
        var best = (Prediction: 0, Length: sizeof(long));
        for (var i = 0; i < predictions.Length && best.Length > 0; i++)
        {
            var zeros = BitOperations.LeadingZeroCount(unchecked((ulong)Subtract(bits, predictions[i])));
            var length = sizeof(long) - zeros / 8;
            best = length < best.Length ? (i, length) : best;
        }

        return best;
    }

    private static long ReadPredicted(byte tag, ReadOnlySpan<long> predictions, Stream differences)
    {
        if (tag / Lengths >= predictions.Length)
        {
            throw new InvalidDataException($"the result entry contains the unknown tag {tag}");
        }

        Span<byte> buffer = stackalloc byte[sizeof(long)];
        buffer.Clear();
        differences.ReadExactly(buffer[..(tag % Lengths)]);
        var difference = BinaryPrimitives.ReadInt64LittleEndian(buffer);
        return unchecked(predictions[tag / Lengths] + ((difference >>> 1) ^ -(difference & 1)));
    }

    /// <summary>Returns the bits of a prediction. Those of a computed NaN depend on the processor.</summary>
    private static long ToBits(double value) => BitConverter.DoubleToInt64Bits(double.IsNaN(value) ? 0 : value);

    private long ReadRepeat(BinaryReader tags) =>
        tags.Read7BitEncodedInt() is > 0 and var distance && distance <= _history.Count
            ? _history[^distance]
            : throw new InvalidDataException("the result entry repeats a number that it does not contain");

    private long GetEarlierBits(int distance) => distance > 0 && distance <= _history.Count ? _history[^distance] : 0;

    /// <summary>Returns a known field of the current estimate.</summary>
    private double GetField(int field) =>
        BitConverter.Int64BitsToDouble(_history[_history.Count / Fields * Fields + field]);

    /// <summary>Returns the predictions of the next number. The first is always zero.</summary>
    private ReadOnlySpan<long> Predict(int field)
    {
        _predictions[1] = GetEarlierBits(_previousResultLength);
        _predictions[2] = GetEarlierBits(Fields);
        if (field == ErrorField)
        {
            _predictions[3] = ToBits((GetField(HighField) - GetField(LowField)) / NormalWidth);
            var margin = GetField(0) - GetField(LowField);
            for (var i = 0; i < RecentFactors; i++)
            {
                _predictions[CommonPredictions + i] = ToBits(margin / _factors[i]);
            }

            return _predictions;
        }

        // A bound is near its value, and a value is near the upper bound of the previous statistic.
        _predictions[3] = GetEarlierBits(field == 0 ? Fields - HighField : field);
        _predictions[CommonPredictions] = field == HighField ? ToBits(2 * GetField(0) - GetField(LowField)) : 0;
        return _predictions.AsSpan(0, CommonPredictions + 1);
    }

    private void Remember(long bits, int field, int length)
    {
        if (field == ErrorField && length > RoundingBytes)
        {
            var margin = GetField(0) - GetField(LowField);
            _factors[_factorCount++ % RecentFactors] = margin / BitConverter.Int64BitsToDouble(bits);
        }

        _history.Add(bits);
    }
}
