namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>The parts of a Parquet footer that are needed to decode columns.</summary>
/// <remarks>Source of the ids of fields: parquet.thrift in the Apache Parquet format.</remarks>
internal static class ParquetFooter
{
    private const string Subject = "the footer";
    private const int TailBytes = 8;

    /// <summary>The largest number of nested fields. The library reads them recursively.</summary>
    private const int MaxGroups = 256;

    /// <summary>The largest scale and precision of a decimal. The library raises 10 to the scale.</summary>
    private const int MaxDigits = 1000;

    private const int BytesPerPathPart = 32;

    // FileMetaData.
    private const int Schema = 2;

    // SchemaElement.
    private const int PhysicalType = 1;
    private const int Name = 4;
    private const int ChildCount = 5;
    private const int ConvertedType = 6;
    private const int Scale = 7;
    private const int Precision = 8;
    private const int LogicalType = 10;

    // LogicalType.
    private const int MapType = 2;
    private const int ListType = 3;
    private const int DecimalType = 5;
    private const int VariantType = 16;

    private static readonly ThriftShape Shape = CreateShape();

    private static ReadOnlySpan<byte> Magic => "PAR1"u8;

    /// <summary>Checks the footer, and writes a file that consists of its needed parts.</summary>
    public static void Copy(BinaryReader from, BinaryWriter to, DecodingBudget budget)
    {
        var tail = from.BaseStream.Length - TailBytes;
        DecodingBudget.Require(tail > 0, Subject);
        from.BaseStream.Position = tail;
        var length = from.ReadInt32();
        var hasMagic = Magic.SequenceEqual(from.ReadBytes(Magic.Length));
        DecodingBudget.Require(hasMagic && length > 0 && length < tail, Subject);
        from.BaseStream.Position = tail - length;
        var footer = new ThriftReader(from, budget).Read(Shape);

        // Every field has a path, which can contain the names of all groups.
        var schema = footer.Get(Schema).Children;
        var groups = schema.Where(IsGroup).ToList();
        DecodingBudget.Require(groups.Count is > 0 and <= MaxGroups && schema.All(HasValidDigits), "the schema");
        budget.Reserve(schema.Count, groups.Sum(group => BytesPerPathPart + 2L * group.Get(Name).Bytes.Length));

        to.Write(Magic);
        footer.Write(to);
        to.Write((int)to.BaseStream.Length - Magic.Length);
        to.Write(Magic);
    }

    private static bool IsGroup(ThriftValue element)
    {
        var converted = (Parquet.Meta.ConvertedType?)element.Find(ConvertedType)?.Number;
        var logical = element.Find(LogicalType)?.Children ?? [];
        var isCollection = converted is >= Parquet.Meta.ConvertedType.MAP and <= Parquet.Meta.ConvertedType.LIST
            || logical.Any(type => type.Id is MapType or ListType or VariantType);
        return isCollection || element.Find(PhysicalType) is null || element.Find(ChildCount)?.Number > 0;
    }

    private static bool HasValidDigits(ThriftValue element) => element.Children
        .Where(field => field.Id is Scale or Precision)
        .Concat(element.Find(LogicalType)?.Find(DecimalType)?.Children ?? [])
        .All(field => Math.Abs(field.Number) <= MaxDigits);

    private static ThriftShape CreateShape()
    {
        var empty = ThriftShape.Struct;
        var timeUnit = empty.With(empty, 1, 2, 3);
        var timeType = empty.With(ThriftShape.Flag, 1).With(timeUnit, 2);
        var integerType = empty.With(new ThriftShape(ThriftType.Byte), 1).With(ThriftShape.Flag, 2);
        var plainTypes = empty.With(empty, 1, MapType, ListType, 4, 6, 11, 12, 13, 14, 15, VariantType, 17, 18);
        var logicalType = plainTypes.With(empty.With(ThriftShape.Integer, 1, 2), DecimalType)
            .With(timeType, 7, 8).With(integerType, 10);
        var element = empty.With(ThriftShape.Integer, PhysicalType, 2, 3, ChildCount, ConvertedType, Scale, Precision)
            .With(ThriftShape.Text, Name).With(logicalType, LogicalType);

        // The type, the codec, the path, the number of values, and the offsets of the data and of the dictionary.
        var column = empty.With(ThriftShape.Integer, 1, 4).With(ThriftShape.ListOf(ThriftShape.Text), 3)
            .With(ThriftShape.LongInteger, 5, 9, 11);

        // The columns and the number of rows.
        var rowGroup = empty.With(ThriftShape.ListOf(empty.With(column, 3)), 1).With(ThriftShape.LongInteger, 3);
        return empty.With(ThriftShape.ListOf(element), Schema).With(ThriftShape.ListOf(rowGroup), 4);
    }
}
