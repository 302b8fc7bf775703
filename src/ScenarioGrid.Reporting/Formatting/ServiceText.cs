using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The sentences that describe a <see cref="ServiceCurve"/>.</summary>
/// <remarks>Service is the level at which the system works for its users, from 0 (not at all) to 1 (fully).</remarks>
internal static class ServiceText
{
    /// <summary>Returns the title, which names the case: service is measured only in the first.</summary>
    public static string GetTitle(Campaign campaign) =>
        campaign.NamedCases is [{ Name: [_, ..] name }, ..] ? $"Service level ({name})" : "Service";

    /// <summary>Describes how far service falls, for how long, and whether it recovers.</summary>
    public static string Describe(ServiceCurve curve)
    {
        var median = Describe(curve.Median, curve.FullService);
        var tail = Describe(curve.Tail, curve.FullService);
        var weakest = curve.WeakestInstance is { } name ? $" The instance with the lowest service is {name}." : "";
        return $"On the median path, service {median}. At the 95th percentile it {tail}.{weakest} "
            + "Service measures how well the system works for its users, from 0 % to 100 %.";
    }

    private static string Describe(ServiceLoss loss, double fullService)
    {
        if (loss.LowestLevel >= 1)
        {
            return "is never degraded";
        }

        var lowest = Figures.Format(loss.LowestLevel, Fraction.Info, fullService);
        if (loss.LowestLevel >= fullService)
        {
            return $"is {lowest} at its lowest";
        }

        var recovery = double.IsInfinity(loss.RecoverySeconds)
            ? "It has not recovered when the scenario ends"
            : $"The longest recovery takes {Duration(loss.RecoverySeconds)}";
        var time = double.IsFinite(loss.DegradedSeconds)
            ? $"for {Duration(loss.DegradedSeconds)} in total"
            : "indefinitely";
        return $"falls to {lowest} and is below {Figures.FormatExact(fullService, Fraction.Info)} {time}. {recovery}";
    }

    private static string Duration(double seconds) => Figures.Format(seconds, Second.Info);
}
