namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>The expected type of a Thrift value. The shape of a struct lists the fields that are kept.</summary>
/// <param name="Type">The type, which is <see cref="ThriftType.True"/> for a Boolean.</param>
/// <param name="Item">The shape of the items of a list.</param>
internal sealed record ThriftShape(ThriftType Type, ThriftShape? Item = null)
{
    public static ThriftShape Flag { get; } = new(ThriftType.True);

    public static ThriftShape Integer { get; } = new(ThriftType.Int32);

    public static ThriftShape LongInteger { get; } = new(ThriftType.Int64);

    public static ThriftShape Text { get; } = new(ThriftType.Binary);

    /// <summary>A struct without fields, to which <see cref="With"/> adds some.</summary>
    public static ThriftShape Struct { get; } = new(ThriftType.Struct);

    /// <summary>The fields of a struct by their ids.</summary>
    public IReadOnlyDictionary<long, ThriftShape> Fields { get; private init; } = new Dictionary<long, ThriftShape>();

    public static ThriftShape ListOf(ThriftShape item) => new(ThriftType.List, item);

    /// <summary>Returns a struct with further fields of one shape.</summary>
    public ThriftShape With(ThriftShape field, params long[] ids) =>
        this with { Fields = Fields.Concat(ids.Select(id => KeyValuePair.Create(id, field))).ToDictionary() };
}
