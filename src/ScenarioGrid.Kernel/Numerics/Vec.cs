using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>
/// A SIMD vector with one double per path. It has the operators of a scalar, so code that uses it reads like the
/// equation it implements.
/// </summary>
/// <remarks>
/// Every operation is an element-wise IEEE 754 operation, so results are bit-for-bit reproducible on every processor.
/// No operation adds, multiplies or compares across paths. The vector has the machine's own width, because .NET
/// emulates a wider one through calls that exceed the inlining budget of a component's step.
/// </remarks>
public readonly struct Vec
{
    /// <summary>
    /// Number of paths in the widest vector on any machine. Block sizes are multiples of it, so that all silos divide
    /// paths into the same blocks and use the same memory layout.
    /// </summary>
    public const int MaxWidth = 8;

    /// <summary>The hardware vector.</summary>
    public readonly Vector<double> Value;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec(Vector<double> value) => Value = value;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec(double scalar) => Value = Vector.Create(scalar);

    /// <summary>
    /// Number of paths in one <see cref="Vec"/> on this machine, which is 2, 4 or 8. Results must not depend on it.
    /// </summary>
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

    /// <summary>
    /// Returns the value of one path. It is intended for tests and traces, not for the equations of a step.
    /// </summary>
    public double this[int path] => Value.GetElement(path);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static implicit operator Vec(double scalar) => new(scalar);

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

    /// <summary>Returns the paths on which the two values are equal.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask Equal(Vec a, Vec b) => new(Vector.Equals<double>(a.Value, b.Value));

    /// <summary>
    /// Returns a * b + c with a single rounding. Processors without fused multiply-add compute the same bits in
    /// software.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Fma(Vec a, Vec b, Vec c) => new(Vector.FusedMultiplyAdd(a.Value, b.Value, c.Value));

    /// <summary>Returns the correctly rounded square root.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Sqrt(Vec a) => new(Vector.SquareRoot(a.Value));

    /// <summary>Returns the absolute value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Abs(Vec a) => new(Vector.Abs(a.Value));

    /// <summary>Returns the largest integer that does not exceed <paramref name="a"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Floor(Vec a) => new(Vector.Floor(a.Value));

    /// <summary>Returns a where a &lt; b, and b elsewhere.</summary>
    /// <remarks>
    /// The x86 minimum instruction follows this definition even for NaN and signed zeros. The Arm instruction does not,
    /// so Arm uses a comparison.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Min(Vec a, Vec b) =>
        Sse2.IsSupported ? new(Vector.MinNative(a.Value, b.Value)) : Select(a < b, a, b);

    /// <summary>Returns a where a &gt; b, and b elsewhere.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Max(Vec a, Vec b) =>
        Sse2.IsSupported ? new(Vector.MaxNative(a.Value, b.Value)) : Select(a > b, a, b);

    /// <summary>Clamps a to [low, high].</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Clamp(Vec a, Vec low, Vec high) => Min(Max(a, low), high);

    /// <summary>
    /// Returns <paramref name="ifTrue"/> where the mask is set, and <paramref name="ifFalse"/> elsewhere.
    /// Both arguments are always evaluated.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Select(Mask mask, Vec ifTrue, Vec ifFalse) =>
        new(Vector.ConditionalSelect(mask.Bits, ifTrue.Value, ifFalse.Value));

    /// <summary>Returns <paramref name="ifTrue"/> where the mask is set, and 0 elsewhere.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Where(Mask mask, Vec ifTrue) => new(Vector.BitwiseAnd(mask.Bits, ifTrue.Value));

    /// <summary>Reads the paths of vector <paramref name="i"/> from a plain array.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Load(ReadOnlySpan<double> values, int i) => new(Vector.Create(values.Slice(i * Width, Width)));

    /// <summary>Writes the paths of vector <paramref name="i"/> to a plain array.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Store(Span<double> values, int i) => Value.CopyTo(values.Slice(i * Width, Width));

    public override string ToString() => Value.ToString();
}
