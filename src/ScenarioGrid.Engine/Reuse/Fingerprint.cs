using System.Buffers;
using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Kernel.Units;
using ParameterInfo = ScenarioGrid.Kernel.Components.ParameterInfo;

namespace ScenarioGrid.Engine.Reuse;

/// <summary>The hash of everything that can be reached from an object, including its private fields.</summary>
/// <remarks>
/// No type lists its fields, so a new field cannot be forgotten. Only a field that is computed from the others may opt
/// out, with <see cref="NonSerializedAttribute"/>. Code is identified by its name, and a catalog by its
/// <see cref="EngineVersion"/>. Equal objects have the same fingerprint in every process.
/// </remarks>
internal sealed class Fingerprint
{
    /// <summary>The depth from which references are taken to form a cycle.</summary>
    private const int MaxDepth = 64;

    private const int BufferBytes = 1 << 16;

    private static readonly ConcurrentDictionary<Type, Layout> Layouts = [];
    private static readonly ConditionalWeakTable<object, StrongBox<UInt128>> Known = [];

    private readonly ArrayBufferWriter<byte> _bytes = new();
    private int _depth;

    private Fingerprint(int depth) => _depth = depth;

    /// <summary>Returns the fingerprint of an object.</summary>
    /// <exception cref="NotSupportedException">It contains a delegate, a pointer or a cycle.</exception>
    public static UInt128 Compute(object value) => new Fingerprint(depth: 0).Complete(value);

    /// <summary>Returns the fields that are hashed in an object of a type.</summary>
    internal static IEnumerable<FieldInfo> ListFields(Type type)
    {
        const BindingFlags Own =
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        var fields = type.GetFields(Own).Where(field => !field.IsDefined(typeof(NonSerializedAttribute)))
            .OrderBy(field => field.Name, StringComparer.Ordinal);
        return type.BaseType is { } parent ? fields.Concat(ListFields(parent)) : fields;
    }

    /// <summary>Returns true for the immutable objects that many simulations share. Each is hashed once.</summary>
    private static bool IsShared(object value) =>
        value is ComponentKind or PortInfo or ParameterInfo or UnitInfo or IInputData or PriceSeries;

    private static UInt128 Hash(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        return MemoryMarshal.Read<UInt128>(hash);
    }

    private static Layout Describe(Type type)
    {
        if (type.IsAssignableTo(typeof(Delegate)) || type == typeof(Pointer) || type == typeof(nint)
            || type is { IsArray: true, IsSZArray: false } || type.IsDefined(typeof(InlineArrayAttribute)))
        {
            throw new NotSupportedException($"A {type} has no fingerprint.");
        }

        // The fields of the framework's collections contain capacities and hash codes, which differ between processes.
        var isForeign = type.IsArray || type.Namespace?.StartsWith("System", StringComparison.Ordinal) == true
            || type.Name.StartsWith('<');
        if (isForeign && !type.IsValueType && type.IsAssignableTo(typeof(IEnumerable)))
        {
            return new Layout(Tag: (long)Mark.Sequence, [], type.GetProperty(nameof(IGrouping<,>.Key)));
        }

        var tag = (long)Hash(MemoryMarshal.AsBytes(type.ToString().AsSpan()));
        return type.IsGenericType && type.GetGenericTypeDefinition() == typeof(Lazy<>)
            ? new Layout(tag, [], type.GetProperty(nameof(Lazy<>.Value)))
            : new Layout(tag, [.. ListFields(type)], Content: null);
    }

    private UInt128 Complete(object value)
    {
        AddContent(value);
        return Hash(_bytes.WrittenSpan);
    }

    private void Add(object? value)
    {
        switch (value)
        {
            case null:
                Write(Mark.Null, 0L);
                break;
            case double number:
                Write(Mark.Double, number);
                break;
            case int number:
                Write(Mark.Integer, number);
                break;
            case bool flag:
                Write(Mark.Flag, flag);
                break;
            case string text:
                Write(Mark.Text, text.AsSpan());
                break;
            case double[] numbers:
                Write<double>(Mark.Doubles, numbers.AsSpan());
                break;
            case MemberInfo member:
                Write(Mark.Code, $"{member.ReflectedType} {member.DeclaringType} {member}".AsSpan());
                break;
            case ComponentCatalog catalog:
                Write(Mark.Code, EngineVersion.Compute(catalog).AsSpan());
                break;
            case var _ when IsShared(value):
                Write(Mark.Shared, (Known.TryGetValue(value, out var known) ? known : Remember(value)).Value);
                break;
            default:
                AddContent(value);
                break;
        }
    }

    private StrongBox<UInt128> Remember(object value) =>
        Known.GetOrAdd(value, new StrongBox<UInt128>(new Fingerprint(_depth).Complete(value)));

    private void AddContent(object value)
    {
        var type = value.GetType();
        if (++_depth > MaxDepth)
        {
            throw new NotSupportedException($"A {type} refers to itself.");
        }

        var layout = Layouts.GetOrAdd(type, Describe);
        Write(Mark.Object, layout.Tag);
        if (type.IsPrimitive)
        {
            Write<byte>(Mark.Primitive, GetBytes(value).AsSpan());
        }
        else if (layout.Tag == (long)Mark.Sequence)
        {
            foreach (var item in (IEnumerable)value)
            {
                Add(item);
            }
        }
        else
        {
            foreach (var field in layout.Fields)
            {
                Add(field.GetValue(value));
            }
        }

        Add(layout.Content?.GetValue(value));
        Write(Mark.End, 0L);
        _depth--;
    }

    private static byte[] GetBytes(object primitive) => primitive switch
    {
        float number => BitConverter.GetBytes(number),
        ulong number => BitConverter.GetBytes(number),
        IConvertible number => BitConverter.GetBytes(number.ToInt64(provider: null)),
        _ => throw new NotSupportedException($"A {primitive.GetType()} has no fingerprint."),
    };

    private void Write<T>(Mark mark, T value)
        where T : unmanaged => Write(mark, new ReadOnlySpan<T>(in value));

    /// <summary>Appends values with their kind and number, so that different objects give different bytes.</summary>
    private void Write<T>(Mark mark, ReadOnlySpan<T> values)
        where T : unmanaged
    {
        const int HeaderBytes = 1 + sizeof(int);
        var bytes = MemoryMarshal.AsBytes(values);
        var to = _bytes.GetSpan(HeaderBytes + bytes.Length);
        to[0] = (byte)mark;
        MemoryMarshal.Write(to[1..], bytes.Length);
        bytes.CopyTo(to[HeaderBytes..]);
        _bytes.Advance(HeaderBytes + bytes.Length);
        if (_bytes.WrittenCount > BufferBytes)
        {
            var earlier = Hash(_bytes.WrittenSpan);
            _bytes.ResetWrittenCount();
            Write(Mark.Earlier, earlier);
        }
    }

    private enum Mark : byte
    {
        Null,
        Double,
        Integer,
        Flag,
        Primitive,
        Text,
        Doubles,
        Code,
        Shared,
        Object,
        Sequence,
        End,
        Earlier,
    }

    /// <param name="Tag">The hash of the type's name. All sequences have the same tag.</param>
    /// <param name="Fields">The fields.</param>
    /// <param name="Content">The value of a lazy object or the key of a group, or null.</param>
    private sealed record Layout(long Tag, FieldInfo[] Fields, PropertyInfo? Content);
}
