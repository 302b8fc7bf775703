using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>Per-path reductions over a list of vectors, such as one vector per venue, account or token.</summary>
internal static class VecReduce
{
    /// <summary>Returns the sum of the values, added in list order.</summary>
    public static Vec Sum(ReadOnlySpan<Vec> values)
    {
        var total = Vec.Zero;
        foreach (var value in values)
        {
            total += value;
        }

        return total;
    }

    /// <summary>
    /// A running per-path search for the index of the largest positive value. The first index wins a tie.
    /// </summary>
    public struct ArgMax()
    {
        private Vec _value;

        /// <summary>Index of the largest value so far, or -1 on paths where no value is above 0.</summary>
        public Vec Index { get; private set; } = -1.0;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(int index, Vec value)
        {
            var isLarger = value > _value;
            _value = Vec.Select(isLarger, value, _value);
            Index = Vec.Select(isLarger, index, Index);
        }
    }
}
