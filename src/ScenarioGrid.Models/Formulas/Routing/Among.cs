using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Routing;

/// <summary>What each path finds among its own venues, accounts or tokens, one vector for each of them.</summary>
public static class Among
{
    /// <summary>Their sum, added in their order.</summary>
    public static Vec Total(ReadOnlySpan<Vec> values)
    {
        var total = Vec.Zero;
        foreach (var value in values)
        {
            total += value;
        }

        return total;
    }

    /// <summary>The largest of what it is shown, the first of equals.</summary>
    public struct Largest()
    {
        private Vec _value;

        /// <summary>Whose it is; -1 where none is above 0.</summary>
        public Vec Index { get; private set; } = -1.0;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void See(int index, Vec value)
        {
            var isLarger = value > _value;
            _value = Vec.Select(isLarger, value, _value);
            Index = Vec.Select(isLarger, index, Index);
        }
    }
}
