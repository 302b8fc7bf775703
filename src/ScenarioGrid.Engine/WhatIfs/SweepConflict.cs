using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>A swept value that its instance rejects. Binding does not look for one in a large sweep.</summary>
/// <param name="Setting">The name of the swept setting.</param>
/// <param name="Message">The violated constraint.</param>
public sealed record SweepConflict(string Setting, string Message)
{
    /// <summary>Returns the first conflict at an end of one axis, with the others at their first levels, or null.
    /// </summary>
    public static SweepConflict? Find(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        var axes = campaign.Sweep.Axes.Where(axis => axis is { Target: AxisTarget.Instance, IsGroup: false }).ToList();
        IEnumerable<SweepConflict> Check(Axis varied, int level)
        {
            var instance = campaign.Instances.First(owner => owner.Name == varied.Owner);
            double[] values = [.. instance.Values];
            foreach (var axis in axes.Where(axis => axis.Owner == varied.Owner))
            {
                values[axis.Parameter] = axis.Value(axis.Name == varied.Name ? level : 0);
            }

            return instance.Kind.Check(values).Select(error => new SweepConflict(varied.Name, error.Message));
        }

        return axes.SelectMany(axis => Check(axis, 0).Concat(Check(axis, axis.Levels - 1))).FirstOrDefault();
    }
}
