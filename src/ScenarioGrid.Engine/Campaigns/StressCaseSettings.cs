using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The values of the uncertainties in a stress case of one cell.</summary>
public static class StressCaseSettings
{
    /// <summary>Returns the value of every uncertainty in a stress case.</summary>
    /// <remarks>
    /// In the combined worst case, each uncertainty has the level that was worst for the cell when varied alone. All
    /// levels tie if only an attack is limited and the tactic in the file is harmless. A tie goes to the more adverse
    /// level if that is known, and otherwise to the last.
    /// </remarks>
    /// <param name="campaign">The campaign.</param>
    /// <param name="index">The position of the stress case.</param>
    /// <param name="baseCase">The cell's estimates of the objectives and limits in the base case.</param>
    /// <param name="stressCases">The same estimates in the stress cases, at least those before this one.</param>
    public static double[] Get(Campaign campaign, int index, Estimate[] baseCase, IReadOnlyList<Estimate[]> stressCases)
    {
        var cases = campaign.StressCases;
        if (cases.All[index].Settings is { } settings)
        {
            return settings;
        }

        double GetSmallestMargin(Estimate[] estimates) =>
            StressCaseVerdict.Evaluate(campaign, estimates).Select(limit => limit.Margin).DefaultIfEmpty().Min();

        double[] worst = [.. cases.BaseValues];
        var margins = new double[worst.Length];
        Array.Fill(margins, GetSmallestMargin(baseCase));
        for (var earlier = 0; earlier < index; earlier++)
        {
            var uncertainty = cases.All[earlier].Uncertainty;
            if (uncertainty < 0)
            {
                continue;
            }

            var margin = GetSmallestMargin(stressCases[earlier]);
            var level = cases.All[earlier].Settings![uncertainty];
            var winsTie = !IsMilder(cases.Axes[uncertainty], level, worst[uncertainty]);
            if (margin < margins[uncertainty] || (margin == margins[uncertainty] && winsTie))
            {
                margins[uncertainty] = margin;
                worst[uncertainty] = level;
            }
        }

        // The parameters of an instance have no effect once it is substituted, so only the worse of the two stresses is
        // applied.
        foreach (var (substituteAxis, substitute) in cases.Axes.Index())
        {
            var parameterAxes = cases.Axes.Index().Where(axis => substitute.Target == AxisTarget.Substitute
                && axis.Item.Target == AxisTarget.Instance && axis.Item.Owner == substitute.Owner);
            foreach (var (parameterAxis, _) in parameterAxes)
            {
                var unused = margins[parameterAxis] < margins[substituteAxis] ? substituteAxis : parameterAxis;
                worst[unused] = cases.BaseValues[unused];
            }
        }

        return worst;
    }

    /// <summary>Returns true if every level that differs from its base value is known to be more adverse.</summary>
    internal static bool HasKnownDirections(StressCaseSet cases, double[] levels) => cases.Axes.Index().All(axis =>
        levels[axis.Index] == cases.BaseValues[axis.Index]
        || IsMilder(axis.Item, cases.BaseValues[axis.Index], levels[axis.Index]));

    /// <summary>Returns true if a level is known to be less adverse than another.</summary>
    private static bool IsMilder(Axis axis, double level, double other) => axis switch
    {
        { Setting.Uncertainty.Direction: AdverseDirection.Lower } => level > other,
        { Setting.Uncertainty.Direction: AdverseDirection.Higher } => level < other,
        { Setting.Role: ParameterRole.Resource, Unit: not null } => level < other,
        { Target: AxisTarget.Schedule, Field: "severity" } => level < other,
        _ => false,
    };
}
