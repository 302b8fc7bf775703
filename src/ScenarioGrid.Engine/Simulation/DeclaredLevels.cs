using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The levels at which the axes of a plan leave the scenario as it is written.</summary>
/// <remarks>A case is simulated without such axes, so its paths stay valid when an axis is added or removed.</remarks>
internal sealed class DeclaredLevels
{
    /// <summary>The number of bits in a set of axes. Later axes are never left out.</summary>
    private const int MaxAxes = 64;

    /// <summary>The members of each axis with their declared values. A value of NaN equals no level.</summary>
    private readonly Member[][] _axes;

    public DeclaredLevels(ScenarioPlan plan)
    {
        var byField = plan.Axes.SelectMany(GetMembers).ToLookup(member => member.Field, StringComparer.Ordinal);
        bool IsSetTwice(Axis member) => byField[member.Field]
            .Count(other => other.Owner == member.Owner || other.Target == AxisTarget.SlotParameter) > 1;
        Member Describe(Axis member) =>
            new(member.Factor, IsSetTwice(member) ? double.NaN : FindDeclared(plan.Campaign, member) ?? double.NaN);

        _axes = [.. plan.Axes.Take(MaxAxes).Select(axis => GetMembers(axis).Select(Describe).ToArray())];
    }

    /// <summary>Returns the axes or their settings without those in a set.</summary>
    public static T[] Omit<T>(IEnumerable<T> items, ulong axes) =>
        [.. items.Where((_, axis) => axis >= MaxAxes || (axes >> axis & 1) == 0)];

    /// <summary>Returns the set of the axes that change nothing in a case, with one bit for each.</summary>
    public ulong Find(double[] settings)
    {
        var found = 0ul;
        for (var axis = 0; axis < Math.Min(settings.Length, _axes.Length); axis++)
        {
            var level = settings[axis];
            found |= Array.TrueForAll(_axes[axis], member => member.IsDeclaredAt(level)) ? 1ul << axis : 0;
        }

        return found;
    }

    private static IReadOnlyList<Axis> GetMembers(Axis axis) => axis.Group ?? [axis];

    private static double? FindDeclared(Campaign campaign, Axis member)
    {
        var instance = campaign.Instances.FirstOrDefault(spec => spec.Name == member.Owner);
        var shock = campaign.Shocks.FirstOrDefault(spec => spec.Name == member.Owner);
        var crisis = campaign.Crises.FirstOrDefault(spec => spec.Name == member.Owner);
        return member.Target switch
        {
            AxisTarget.Instance => instance?.Values[member.Parameter],
            AxisTarget.Shock => shock?.Values[member.Parameter],
            AxisTarget.Schedule => (shock?.Time ?? crisis?.Time ?? instance?.Time)?.Field(member.Parameter),
            AxisTarget.Substitute => member.Parameter,
            _ => null,
        };
    }

    private sealed record Member(double Factor, double Declared)
    {
        /// <remarks>It compares bits, because 0 and -0 can give different results.</remarks>
        public bool IsDeclaredAt(double level) => !double.IsNaN(Declared)
            && BitConverter.DoubleToInt64Bits(Factor * level) == BitConverter.DoubleToInt64Bits(Declared);
    }
}
