namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>A reader of Thrift's compact protocol that trusts no length, and skips fields that are not wanted.
/// </summary>
/// <remarks>Source: doc/specs/thrift-compact-protocol.md in Apache Thrift.</remarks>
internal sealed class ThriftReader(BinaryReader input, DecodingBudget budget)
{
    private const string Subject = "a header";
    private const int MaxDepth = 16;
    private const int BytesPerValue = 192;
    private const int BytesPerCharacter = 8;
    private const int LowBits = 0x0F;

    /// <summary>Reads a signed integer of variable length.</summary>
    public static long ReadZigzag(BinaryReader from)
    {
        var number = from.Read7BitEncodedInt64();
        return (number >>> 1) ^ -(number & 1);
    }

    /// <summary>Reads a value at the position of the input.</summary>
    public ThriftValue Read(ThriftShape shape) => Read(shape, shape.Type);

    private ThriftValue Read(ThriftShape shape, ThriftType type)
    {
        DecodingBudget.Require(shape.Type == (type == ThriftType.False ? ThriftType.True : type), Subject);
        budget.Reserve(1, BytesPerValue);
        switch (type)
        {
            case ThriftType.Byte:
                return new(type, input.ReadByte());
            case ThriftType.Int32:
                return new(type, checked((int)ReadZigzag(input)));
            case ThriftType.Int64:
                return new(type, ReadZigzag(input));
            case ThriftType.Binary:
                return new(type) { Bytes = input.ReadBytes(budget.Reserve(ReadLength(), BytesPerCharacter)) };
            case ThriftType.List:
                return new(type) { Children = [.. ReadItems().Select(item => Read(shape.Item!, item))] };
            case ThriftType.Struct:
                return new(type) { Children = ReadStruct(shape, depth: 0) };
            default:
                return new(type);
        }
    }

    private List<ThriftValue> ReadStruct(ThriftShape shape, int depth)
    {
        var fields = new List<ThriftValue>();
        var id = 0L;
        for (var header = input.ReadByte(); header != 0; header = input.ReadByte())
        {
            var type = (ThriftType)(header & LowBits);
            id = header > LowBits ? id + (header >> 4) : ReadZigzag(input);
            if (shape.Fields.TryGetValue(id, out var wanted))
            {
                DecodingBudget.Require(!fields.Exists(field => field.Id == id), Subject);
                fields.Add(Read(wanted, type) with { Id = id });
            }
            else if (type is not (ThriftType.True or ThriftType.False))
            {
                Skip(type, depth + 1);
            }
        }

        return fields;
    }

    private void Skip(ThriftType type, int depth)
    {
        DecodingBudget.Require(depth <= MaxDepth, Subject);

        // Many columns can point to one long header. The charge bounds the time that is spent on it.
        budget.Reserve(1, sizeof(long));
        switch (type)
        {
            case ThriftType.True or ThriftType.False or ThriftType.Byte:
                input.ReadByte();
                break;
            case ThriftType.Int16 or ThriftType.Int32 or ThriftType.Int64:
                input.Read7BitEncodedInt64();
                break;
            case ThriftType.Double:
                input.ReadDouble();
                break;
            case ThriftType.Binary:
                input.BaseStream.Seek(ReadLength(), SeekOrigin.Current);
                break;
            case ThriftType.List or ThriftType.Set:
                foreach (var item in ReadItems())
                {
                    Skip(item, depth + 1);
                }

                break;
            default:
                DecodingBudget.Require(type == ThriftType.Struct, Subject);
                ReadStruct(ThriftShape.Struct, depth);
                break;
        }
    }

    /// <summary>Reads the header of a list, and returns the type once for each item.</summary>
    private IEnumerable<ThriftType> ReadItems()
    {
        var header = input.ReadByte();
        var count = header >> 4;
        return Enumerable.Repeat((ThriftType)(header & LowBits), count == LowBits ? ReadLength() : count);
    }

    private int ReadLength()
    {
        var length = input.Read7BitEncodedInt();
        DecodingBudget.Require(length >= 0 && length <= input.BaseStream.Length - input.BaseStream.Position, Subject);
        return length;
    }
}
