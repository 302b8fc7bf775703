using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.Components;

/// <summary>One row for each path of a vector, such as the server that handles the path's next request.</summary>
/// <remarks>
/// <see cref="Lane.Choose"/> creates it. It serves every lane of the block that has at least as many rows. To gather
/// and scatter takes the same time however many rows a lane has.
/// </remarks>
public readonly struct ChosenRows
{
    private readonly Vector<long> _rows;

    /// <summary>Position of each path's value in a lane, counted in doubles.</summary>
    private readonly Vector<long> _offsets;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal ChosenRows(Vec rows, int paths, int i)
    {
        _rows = Vector.ConvertToInt64Native(rows.Value);
        _offsets = Vector.ConvertToInt64Native((rows * paths + i * Vec.Width).Value) + Vector<long>.Indices;
    }

    /// <summary>Returns each path's entry of a table that has one value for each row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public unsafe Vec LookUp(ReadOnlySpan<double> table)
    {
        if (Vector.GreaterThanOrEqualAny(_rows, Vector.Create<long>(table.Length)))
        {
            throw new ArgumentException("the table has no value for a chosen row", nameof(table));
        }

        fixed (double* first = table)
        {
            return Gather(first, _rows);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal unsafe Vec Gather(double* first) => Gather(first, _offsets);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal unsafe void Scatter(double* first, Vec values)
    {
        ref var offsets = ref Unsafe.As<Vector<long>, long>(ref Unsafe.AsRef(in _offsets));
        var source = (double*)&values;
        for (var path = 0; path < Vec.Width; path += 2)
        {
            first[Unsafe.Add(ref offsets, path)] = source[path];
            first[Unsafe.Add(ref offsets, path + 1)] = source[path + 1];
        }
    }

    /// <summary>Builds the vector in registers, because a load of values that were just stored singly stalls.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe Vec Gather(double* first, in Vector<long> offsets)
    {
        ref var at = ref Unsafe.As<Vector<long>, long>(ref Unsafe.AsRef(in offsets));
        if (Vec.Width == Vector128<double>.Count)
        {
            return GatherPair(first, ref at, 0).AsVector();
        }

        var lower = Vector256.Create(GatherPair(first, ref at, 0), GatherPair(first, ref at, 2));
        if (Vec.Width == Vector256<double>.Count)
        {
            return lower.AsVector();
        }

        var upper = Vector256.Create(GatherPair(first, ref at, 4), GatherPair(first, ref at, 6));
        return Vector512.Create(lower, upper).AsVector();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static unsafe Vector128<double> GatherPair(double* first, ref long offsets, int path) =>
        Vector128.Create(first[Unsafe.Add(ref offsets, path)], first[Unsafe.Add(ref offsets, path + 1)]);
}
