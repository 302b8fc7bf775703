using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The order of two values of a shock's parameter by the strength of the resulting shock.</summary>
/// <remarks>
/// One shock is weaker than another if its value always lies between the neutral value and the other's. This orders
/// sizes and durations of any kind of shock, and leaves a fall and a rise unordered.
/// </remarks>
internal static class ShockComparison
{
    private const int Samples = 64;

    /// <summary>Returns true if one level of a shock's parameter gives a weaker shock than another.</summary>
    /// <remarks>It returns false for an axis that is not a shock's parameter.</remarks>
    public static bool IsWeaker(Campaign campaign, Axis axis, double level, double other)
    {
        if (axis.Target != AxisTarget.Shock)
        {
            return false;
        }

        if (axis.Group is { } members)
        {
            return members.All(member => IsWeaker(campaign, member, member.Factor * level, member.Factor * other));
        }

        var spec = campaign.Shocks.First(shock => shock.Name == axis.Owner);
        if (Create(spec, axis, level) is not { } first || Create(spec, axis, other) is not { } second)
        {
            return false;
        }

        var neutral = first.ValueAt(seconds: 0, severity: 0);
        double[] times =
        [
            .. Enumerable.Range(0, Samples).Select(sample => campaign.Grid.Horizon * sample / Samples),
            .. first.GetBreakpoints(severity: 1) ?? [], .. second.GetBreakpoints(severity: 1) ?? [],
        ];
        var differs = false;
        foreach (var time in times.Where(time => time < campaign.Grid.Horizon))
        {
            var value = first.ValueAt(time, severity: 1);
            var otherValue = second.ValueAt(time, severity: 1);
            if (value < Math.Min(neutral, otherValue) || value > Math.Max(neutral, otherValue))
            {
                return false;
            }

            differs |= value != otherValue;
        }

        return differs;
    }

    /// <summary>Creates the shock with one level, or returns null if its parameters contradict each other.</summary>
    private static Shock? Create(ShockSpec spec, Axis axis, double level)
    {
        double[] values = [.. spec.Values];
        values[axis.Parameter] = level;
        return spec.Kind.Check(values).Any() ? null : spec.Kind.CreateShock(values);
    }
}
