namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>A value in the footer or in a page header of a Parquet file.</summary>
/// <param name="Type">The type, which also holds the value of a Boolean.</param>
/// <param name="Number">The value of an integer.</param>
internal sealed record ThriftValue(ThriftType Type, long Number = 0)
{
    /// <summary>The id of the field that has this value.</summary>
    public long Id { get; init; }

    /// <summary>The content of a text.</summary>
    public byte[] Bytes { get; init; } = [];

    /// <summary>The fields of a struct, or the items of a list.</summary>
    public IReadOnlyList<ThriftValue> Children { get; init; } = [];

    /// <summary>Returns a field, or null if it is absent.</summary>
    public ThriftValue? Find(long id) => Children.FirstOrDefault(child => child.Id == id);

    /// <summary>Returns a required field.</summary>
    public ThriftValue Get(long id) => Find(id) ?? throw new InvalidDataException("a header is incomplete");

    /// <summary>Returns a struct in which one field is replaced.</summary>
    public ThriftValue With(ThriftValue field) =>
        this with { Children = [.. Children.Select(child => child.Id == field.Id ? field : child)] };

    /// <summary>Returns a struct in which one integer is replaced.</summary>
    public ThriftValue With(long id, long number) => With(Get(id) with { Number = number });

    /// <summary>Writes the value in the compact protocol, with the long forms of field and list headers.</summary>
    public void Write(BinaryWriter to)
    {
        const int LongListHeader = 0xF0;
        switch (Type)
        {
            case ThriftType.Byte:
                to.Write((byte)Number);
                break;
            case ThriftType.Int32 or ThriftType.Int64:
                WriteZigzag(to, Number);
                break;
            case ThriftType.Binary:
                to.Write7BitEncodedInt(Bytes.Length);
                to.Write(Bytes);
                break;
            case ThriftType.List:
                to.Write((byte)(LongListHeader | (int)(Children.Count > 0 ? Children[0].Type : ThriftType.Struct)));
                to.Write7BitEncodedInt(Children.Count);
                foreach (var item in Children)
                {
                    item.Write(to);
                }

                break;
            case ThriftType.Struct:
                foreach (var field in Children)
                {
                    to.Write((byte)field.Type);
                    WriteZigzag(to, field.Id);
                    field.Write(to);
                }

                to.Write((byte)ThriftType.Stop);
                break;
        }
    }

    private static void WriteZigzag(BinaryWriter to, long number) =>
        to.Write7BitEncodedInt64((number << 1) ^ (number >> 63));
}
