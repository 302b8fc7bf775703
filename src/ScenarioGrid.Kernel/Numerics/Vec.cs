using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>A vector of doubles, one per path, with the operators of a scalar: a loop body over <see cref="Vec"/> reads
/// like the equation.</summary>
/// <remarks>
/// Every operation is an IEEE 754 operation on each path by itself, so the bits do not depend on the processor.
/// Nothing here adds, multiplies or compares across paths.
/// </remarks>
public readonly struct Vec
{
    /// <summary>Paths in the widest vector of any machine. Blocks are multiples of it, so that all silos cut a cell
    /// alike and lay out its lanes alike.</summary>
    public const int Widest = 8;

    /// <summary>The hardware vector.</summary>
    public readonly Vector<double> Value;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec(Vector<double> value) => Value = value;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec(double all) => Value = Vector.Create(all);

    /// <summary>Paths in one <see cref="Vec"/> on this machine: 2, 4 or 8. No result may depend on it.</summary>
    public static int Width
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Vector<double>.Count;
    }

    public static Vec Zero
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => new(Vector<double>.Zero);
    }

    /// <summary>The value of one path, for tests and traces; never used inside a step.</summary>
    public double this[int path] => Value.GetElement(path);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static implicit operator Vec(double all) => new(all);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static implicit operator Vec(Vector<double> value) => new(value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec operator +(Vec a, Vec b) => new(a.Value + b.Value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec operator -(Vec a, Vec b) => new(a.Value - b.Value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec operator *(Vec a, Vec b) => new(a.Value * b.Value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec operator /(Vec a, Vec b) => new(a.Value / b.Value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec operator -(Vec a) => new(-a.Value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator <(Vec a, Vec b) => new(Vector.LessThan<double>(a.Value, b.Value));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator >(Vec a, Vec b) => new(Vector.GreaterThan<double>(a.Value, b.Value));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator <=(Vec a, Vec b) => new(Vector.LessThanOrEqual<double>(a.Value, b.Value));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator >=(Vec a, Vec b) => new(Vector.GreaterThanOrEqual<double>(a.Value, b.Value));

    /// <summary>Paths on which the two are equal.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask Equal(Vec a, Vec b) => new(Vector.Equals<double>(a.Value, b.Value));

    /// <summary>a * b + c, rounded once (software where the processor has no fused multiply-add: same bits).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Fma(Vec a, Vec b, Vec c) => new(Vector.FusedMultiplyAdd(a.Value, b.Value, c.Value));

    /// <summary>Square root, rounded correctly.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Sqrt(Vec a) => new(Vector.SquareRoot(a.Value));

    /// <summary>Absolute value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Abs(Vec a) => new(Vector.Abs(a.Value));

    /// <summary>Largest whole number not above <paramref name="a"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Floor(Vec a) => new(Vector.Floor(a.Value));

    /// <summary>a where a &lt; b, else b.</summary>
    /// <remarks>The one instruction of x86 does just that, with NaN and both zeros too; that of Arm does not.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Min(Vec a, Vec b) =>
        Sse2.IsSupported ? new(Vector.MinNative(a.Value, b.Value)) : Select(a < b, a, b);

    /// <summary>a where a &gt; b, else b.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Max(Vec a, Vec b) =>
        Sse2.IsSupported ? new(Vector.MaxNative(a.Value, b.Value)) : Select(a > b, a, b);

    /// <summary>a limited to [low, high].</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Clamp(Vec a, Vec low, Vec high) => Min(Max(a, low), high);

    /// <summary>yes where the mask is set, else no. Both are computed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Select(Mask mask, Vec yes, Vec no) =>
        new(Vector.ConditionalSelect(mask.Bits, yes.Value, no.Value));

    /// <summary>yes where the mask is set, else 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Where(Mask mask, Vec yes) => new(Vector.BitwiseAnd(mask.Bits, yes.Value));

    /// <summary>Reads the paths of vector <paramref name="i"/> from a plain array.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Load(ReadOnlySpan<double> values, int i) => new(Vector.Create(values.Slice(i * Width, Width)));

    /// <summary>Writes the paths of vector <paramref name="i"/> to a plain array.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Store(Span<double> values, int i) => Value.CopyTo(values.Slice(i * Width, Width));

    public override string ToString() => Value.ToString();
}

/// <summary>A yes or no per path.</summary>
public readonly struct Mask
{
    /// <summary>All bits of a path set, or none.</summary>
    public readonly Vector<double> Bits;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Mask(Vector<double> bits) => Bits = bits;

    /// <summary>True when at least one path is set. A shortcut only: never let it change a value.</summary>
    public bool Any
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Bits.As<double, long>() != Vector<long>.Zero;
    }

    /// <summary>True when no path is set.</summary>
    public bool None
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Bits.As<double, long>() == Vector<long>.Zero;
    }

    /// <summary>True when every path is set.</summary>
    public bool All
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Bits.As<double, long>() == Vector<long>.AllBitsSet;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator &(Mask a, Mask b) => new(Vector.BitwiseAnd(a.Bits, b.Bits));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator |(Mask a, Mask b) => new(Vector.BitwiseOr(a.Bits, b.Bits));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator !(Mask a) => new(Vector.OnesComplement(a.Bits));

    /// <summary>1 where set, else 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec AsOne() => Vec.Where(this, 1.0);
}
