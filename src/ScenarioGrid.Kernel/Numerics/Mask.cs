using System.Numerics;
using System.Runtime.CompilerServices;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>A vector with one Boolean value per path.</summary>
public readonly struct Mask
{
    /// <summary>The hardware vector. The bits of each element are either all set or all clear.</summary>
    public readonly Vector<double> Bits;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Mask(Vector<double> bits) => Bits = bits;

    /// <summary>
    /// True if at least one path is set. Use it only to skip work, because the result on one path must not depend on
    /// another.
    /// </summary>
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

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask operator ^(Mask a, Mask b) => new(Vector.Xor(a.Bits, b.Bits));

    /// <summary>Converts a Boolean value to a mask that has this value on every path.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static implicit operator Mask(bool value) => new(value ? Vector<double>.AllBitsSet : Vector<double>.Zero);

    /// <summary>
    /// Returns <paramref name="ifTrue"/> where the condition is set, and <paramref name="ifFalse"/> elsewhere.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Mask Select(Mask condition, Mask ifTrue, Mask ifFalse) =>
        new(Vector.ConditionalSelect(condition.Bits, ifTrue.Bits, ifFalse.Bits));

    /// <summary>Returns 1 where the mask is set, and 0 elsewhere.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec ToIndicator() => Vec.Where(this, 1.0);
}
