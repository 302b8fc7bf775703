using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>The loss of service at one quantile of the paths.</summary>
/// <param name="LowestLevel">The lowest service level during the scenario, from 0 to 1.</param>
/// <param name="DegradedSeconds">The total time below full service.</param>
/// <param name="RecoverySeconds">The duration of the longest outage; infinite if service has not recovered when the
/// scenario ends.</param>
public sealed record ServiceLoss(double LowestLevel, double DegradedSeconds, double RecoverySeconds);

/// <summary>The service level of the whole system over time, in one configuration.</summary>
/// <remarks>
/// A service level says how well a system works, from 0 (not at all) to 1 (fully). A monitor, which is an instance of
/// the kind <c>service-level</c>, derives it from values such as the availability, solvency and liquidity of the
/// instances that it watches.
/// </remarks>
/// <param name="Series">The quantiles of the service level over time.</param>
/// <param name="FullService">The level from which service counts as full, from 0 to 1.</param>
/// <param name="Median">The loss of service at the median.</param>
/// <param name="Tail">
/// The loss of service in a bad case: the 5th percentile of the lowest level, and the 95th percentiles of the times.
/// </param>
/// <param name="WeakestInstance">The instance with the lowest mean level, or null if service is always full.</param>
public sealed record ServiceCurve(
    CellSeries Series, double FullService, ServiceLoss Median, ServiceLoss Tail, string? WeakestInstance)
{
    private const string MonitorKind = WellKnownNames.Kinds.ServiceLevel;
    private const string LevelPort = WellKnownNames.Ports.Level;
    private const string DegradedTimePort = WellKnownNames.Ports.DegradedTime;
    private const string RecoveryTimePort = WellKnownNames.Ports.RecoveryTime;
    private const string InstanceLevelPort = WellKnownNames.Ports.PartLevel;

    /// <summary>Returns the index of the service level among a campaign's measures, or -1 without a monitor.</summary>
    public static int IndexOfLevel(Campaign monitored) => FindMeasures(monitored, LevelPort).FirstOrDefault(-1);

    /// <summary>Summarises the paths of a configuration that was run with a monitor.</summary>
    public static ServiceCurve Create(Campaign monitored, CellSeries series, CellPaths paths)
    {
        ArgumentNullException.ThrowIfNull(monitored);
        ArgumentNullException.ThrowIfNull(paths);
        var monitor = monitored.Instances[monitored.Measures[IndexOfLevel(monitored)].Instance];
        var fullService = monitor.Values[monitor.Kind.IndexOf(WellKnownNames.Parameters.FullService)];

        Sample Read(string port) => new(paths.FinalValues[FindMeasures(monitored, port).First()]);
        var lowestLevel = Read(LevelPort);
        var degradedTime = Read(DegradedTimePort);
        var recoveryTime = Read(RecoveryTimePort);
        ServiceLoss LossAt(double q) =>
            new(lowestLevel.Quantile(1 - q), degradedTime.Quantile(q), recoveryTime.Quantile(q));

        var weakest = FindMeasures(monitored, InstanceLevelPort).MinBy(m => new Sample(paths.FinalValues[m]).Mean);
        var weakestInstance = lowestLevel.Min < fullService ? monitored.Measures[weakest].ListItemName : null;
        return new ServiceCurve(series, fullService, LossAt(0.5), LossAt(0.95), weakestInstance);
    }

    /// <summary>Returns the measures whose final values <see cref="Create"/> reads.</summary>
    internal static IEnumerable<int> GetMeasures(Campaign monitored) =>
        new[] { LevelPort, DegradedTimePort, RecoveryTimePort, InstanceLevelPort }
            .SelectMany(port => FindMeasures(monitored, port));

    private static IEnumerable<int> FindMeasures(Campaign campaign, string port) =>
        from index in Enumerable.Range(0, campaign.Measures.Count)
        let measure = campaign.Measures[index]
        where campaign.Instances[measure.Instance].Kind.Name == MonitorKind && measure.Port.Name == port
        select index;
}
