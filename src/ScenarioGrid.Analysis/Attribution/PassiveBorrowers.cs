using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>The lenders whose borrower behaviour is not calibrated, and is compared with passive borrowers.</summary>
/// <remarks>A lender's behaviour counts as calibrated if the campaign sets or sweeps its <c>responsiveShare</c>.
/// Lenders with calibrated behaviour keep it.</remarks>
public static class PassiveBorrowers
{
    private const string PolicyParameter = "policy";
    private const string PassivePolicy = "passive";
    private const string ShareParameter = "responsiveShare";

    /// <summary>Returns the names of the lenders whose borrowers act in a cell with the default behaviour.</summary>
    public static IReadOnlyList<string> FindUncalibrated(Campaign campaign, double[] settings) =>
        [.. campaign.Instances.Where(spec => IsUncalibrated(campaign, spec, settings)).Select(lender => lender.Name)];

    /// <summary>Returns the overrides that make the uncalibrated borrowers of a cell passive.</summary>
    internal static InputOverride[] GetOverrides(Campaign campaign, double[] settings) =>
    [
        .. campaign.Instances.Where(spec => IsUncalibrated(campaign, spec, settings))
            .Select(lender => new InputOverride(lender.Name, PolicyParameter, FindPassiveChoice(lender.Kind))),
    ];

    private static bool IsUncalibrated(Campaign campaign, InstanceSpec lender, double[] settings)
    {
        var passive = FindPassiveChoice(lender.Kind);
        if (passive < 0 || lender.WrittenParameters.Contains(ShareParameter)
            || campaign.Sweep.Axes.Any(axis => axis.IsSwept && Varies(axis, lender.Name, ShareParameter)))
        {
            return false;
        }

        var policy = campaign.Sweep.Axes.Zip(settings)
            .Where(setting => Varies(setting.First, lender.Name, PolicyParameter))
            .Select(setting => setting.Second)
            .FirstOrDefault(lender.Values[lender.Kind.IndexOf(PolicyParameter)]);
        return policy != passive;
    }

    /// <summary>Returns the value of the passive policy, or -1 if the kind has no borrowers who respond.</summary>
    private static int FindPassiveChoice(ComponentKind kind) =>
        kind.IndexOf(ShareParameter) >= 0 && kind.IndexOf(PolicyParameter) is >= 0 and var policy
            ? kind.Parameters[policy].Choices?.ToList().IndexOf(PassivePolicy) ?? -1
            : -1;

    private static bool Varies(Axis axis, string lender, string parameter) =>
        axis.Target == AxisTarget.Instance && axis.Owner == lender && axis.Field == parameter;
}
