using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The values of the uncertainties in a stress case of one cell.</summary>
public static class StressCaseSettings
{
    /// <summary>Returns the value of every uncertainty in a stress case.</summary>
    /// <remarks>
    /// In the combined worst case, each uncertainty has the level that was worst for the cell when varied alone. If
    /// two levels differ only within sampling error, the more adverse one is taken if that is known. Otherwise noise
    /// could remove a stress that is harmless alone but harmful in combination. Any other exact tie goes to the last.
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

        var rows = FindTellingLimits(campaign, baseCase, [.. stressCases.Take(index)]);
        double GetSmallestMargin(Estimate[] estimates) =>
            rows.Select(row => GetMargin(campaign, row, estimates)).DefaultIfEmpty().Min();

        double[] worst = [.. cases.BaseValues];
        var margins = new double[worst.Length];
        Array.Fill(margins, GetSmallestMargin(baseCase));
        var worstEstimates = Array.ConvertAll(worst, _ => baseCase);
        for (var earlier = 0; earlier < index; earlier++)
        {
            var uncertainty = cases.All[earlier].Uncertainty;
            if (uncertainty < 0)
            {
                continue;
            }

            var margin = GetSmallestMargin(stressCases[earlier]);
            var level = cases.All[earlier].Settings![uncertainty];
            var isMilder = IsMilder(campaign, uncertainty, level, worst[uncertainty]);
            var isHarsher = IsMilder(campaign, uncertainty, worst[uncertainty], level);
            var isTied = margin == margins[uncertainty]
                || IsWithinSamplingError(campaign, rows, stressCases[earlier], worstEstimates[uncertainty]);
            var isWorse = isTied && (isMilder || isHarsher) ? isHarsher : margin <= margins[uncertainty];
            if (isWorse)
            {
                worstEstimates[uncertainty] = stressCases[earlier];
                margins[uncertainty] = margin;
                worst[uncertainty] = level;
            }
        }

        // The parameters of an instance have no effect once it is substituted, so only the worse of the two stresses is
        // applied.
        foreach (var (substituteAxis, substitute) in cases.Axes.Index())
        {
            var parameterAxes = cases.Axes.Index().Where(axis => substitute.Target == AxisTarget.Substitute
                && axis.Item.Target == AxisTarget.Instance && axis.Item.HasOwner(substitute.Owner));
            // A group still stresses its other members.
            foreach (var (parameterAxis, _) in parameterAxes.Where(axis => axis.Item.Members.Count() == 1))
            {
                var unused = margins[parameterAxis] < margins[substituteAxis] ? substituteAxis : parameterAxis;
                worst[unused] = cases.BaseValues[unused];
            }
        }

        return worst;
    }

    /// <summary>Returns the values in the combined worst case of a cell, or null if it was not evaluated.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="getBaseCase">Returns the cell's estimates of the objectives and limits in the base case.</param>
    /// <param name="stressCases">The same estimates in the stress cases.</param>
    public static double[]? FindCombined(
        Campaign campaign, Func<Estimate[]> getBaseCase, IReadOnlyList<Estimate[]> stressCases)
    {
        for (var index = 0; index < stressCases.Count; index++)
        {
            if (campaign.StressCases.All[index].Settings is null && stressCases[index].Length > 0)
            {
                return Get(campaign, index, getBaseCase(), stressCases);
            }
        }

        return null;
    }

    /// <summary>Returns true if every level that differs from its base value is known to be more adverse.</summary>
    public static bool HasKnownDirections(StressCaseSet cases, double[] levels) => cases.Axes.Index().All(axis =>
        levels[axis.Index] == cases.BaseValues[axis.Index]
        || IsMilder(axis.Item, cases.BaseValues[axis.Index], levels[axis.Index]));

    /// <summary>Returns the indices of the limits, without the exact ones that are equal in all cases.</summary>
    private static int[] FindTellingLimits(Campaign campaign, Estimate[] baseCase, Estimate[][] stressCases)
    {
        bool IsConstant(int limit) => campaign.Limits[limit].IsExact && Array.TrueForAll(
            stressCases, other => GetMargin(campaign, limit, other) == GetMargin(campaign, limit, baseCase));
        return [.. Enumerable.Range(0, campaign.Limits.Count).Where(limit => !IsConstant(limit))];
    }

    /// <remarks>A waiver is ignored, because it must not change the case to which stored results belong.</remarks>
    private static double GetMargin(Campaign campaign, int index, Estimate[] estimates)
    {
        var limit = campaign.Limits[index];
        var estimate = estimates[campaign.Objectives.Count + index];
        return LimitVerdict.Evaluate(limit.Text, estimate, limit.Comparison, limit.Limit).Margin;
    }

    /// <summary>Returns true if two cases have overlapping confidence intervals for their tightest limit.</summary>
    private static bool IsWithinSamplingError(Campaign campaign, int[] limits, Estimate[] first, Estimate[] second)
    {
        if (limits.Length == 0)
        {
            return true;
        }

        var tightest = limits.MinBy(i => Math.Min(GetMargin(campaign, i, first), GetMargin(campaign, i, second)));
        var a = first[campaign.Objectives.Count + tightest];
        var b = second[campaign.Objectives.Count + tightest];

        // An allowance for unobserved paths is common to both cases, so it is no part of their sampling error.
        var test = campaign.Limits[tightest].Estimator.LimitTest;
        return test is LimitTest.UnobservedLoss or LimitTest.HighestPath or LimitTest.LowestPath
            ? !(Math.Abs(a.Value - b.Value) > Estimate.Z * (a.StandardError + b.StandardError))
            : a.Low <= b.High && b.Low <= a.High;
    }

    /// <summary>Returns true if a level is declared to be less adverse than another, or gives a weaker shock.</summary>
    /// <remarks>
    /// A shock of which the campaign lists no stronger form may be helpful, like a rebound. Its levels have no order.
    /// </remarks>
    private static bool IsMilder(Campaign campaign, int uncertainty, double level, double other)
    {
        var axis = campaign.StressCases.Axes[uncertainty];
        bool IsWeaker(double first, double second) => ShockComparison.IsWeaker(campaign, axis, first, second);
        var baseValue = campaign.StressCases.BaseValues[uncertainty];
        var levels = Enumerable.Range(0, axis.Levels).Select(axis.Value);
        return IsMilder(axis, level, other)
            || (IsWeaker(level, other) && levels.Any(listed => IsWeaker(baseValue, listed)));
    }

    /// <summary>Returns true if a level is declared to be less adverse than another.</summary>
    private static bool IsMilder(Axis axis, double level, double other) => axis switch
    {
        { Setting.Uncertainty.Direction: AdverseDirection.Lower } => level > other,
        { Setting.Uncertainty.Direction: AdverseDirection.Higher } => level < other,
        { Setting.Role: ParameterRole.Resource, Unit: not null } => level < other,
        { Target: AxisTarget.Schedule, Field: "severity" } => level < other,
        _ => false,
    };
}
