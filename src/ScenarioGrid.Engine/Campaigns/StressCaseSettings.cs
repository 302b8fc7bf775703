using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The values of the uncertainties in a stress case of one cell.</summary>
public static class StressCaseSettings
{
    /// <summary>Returns the value of every uncertainty in a stress case.</summary>
    /// <remarks>
    /// In the combined worst case, each uncertainty has the level that was worst for the cell when varied alone. The
    /// last level wins a tie.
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
            var margin = GetSmallestMargin(stressCases[earlier]);
            if (uncertainty >= 0 && margin <= margins[uncertainty])
            {
                margins[uncertainty] = margin;
                worst[uncertainty] = cases.All[earlier].Settings![uncertainty];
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
}
