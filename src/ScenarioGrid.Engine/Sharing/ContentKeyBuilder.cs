using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace ScenarioGrid.Engine.Sharing;

/// <summary>A builder of a <see cref="ContentKey"/>. Keys are valid only within one process.</summary>
/// <remarks>Every sequence is preceded by its length, so different contents cannot run together.</remarks>
internal sealed class ContentKeyBuilder
{
    private static readonly ConditionalWeakTable<object, StrongBox<long>> Identities = [];
    private static long LastIdentity;

    private readonly List<long> _words = [];

    public ContentKeyBuilder Add(long value)
    {
        _words.Add(value);
        return this;
    }

    public ContentKeyBuilder Add(ContentKey key) =>
        Add((long)(key.High >> 64)).Add((long)key.High).Add((long)(key.Low >> 64)).Add((long)key.Low);

    /// <summary>Adds the bits of some numbers.</summary>
    public ContentKeyBuilder AddNumbers(params ReadOnlySpan<double> values)
    {
        var bits = MemoryMarshal.Cast<double, long>(values);

        // Most rows have one value on all paths when a block starts. A negative length marks the short form.
        var isUniform = bits.Length > 1 && bits[1..].SequenceEqual(bits[..^1]);
        _words.Add(isUniform ? -bits.Length : bits.Length);
        _words.AddRange(isUniform ? bits[..1] : bits);
        return this;
    }

    public ContentKeyBuilder AddText(string text)
    {
        _words.Add(text.Length);
        foreach (var character in text)
        {
            _words.Add(character);
        }

        return this;
    }

    /// <summary>Adds the identity of an immutable object, such as a table of input data, or null.</summary>
    public ContentKeyBuilder AddIdentity(object? item) => Add(item is null
        ? 0
        : Identities.GetValue(item, _ => new StrongBox<long>(Interlocked.Increment(ref LastIdentity))).Value);

    public ContentKey Build()
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_words)), hash);
        return new ContentKey(BitConverter.ToUInt128(hash), BitConverter.ToUInt128(hash[16..]));
    }
}
