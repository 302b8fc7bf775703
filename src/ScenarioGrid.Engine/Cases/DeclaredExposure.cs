using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Engine.Cases;

/// <summary>The amounts in USD that the instances of a case hold, lend or insure at its start.</summary>
/// <remarks>Checks and reports ask for one instance after another, and one start of the scenario answers for all.
/// </remarks>
public static class DeclaredExposure
{
    private static readonly CaseMemo<double?[]> Amounts = new();

    /// <summary>Returns the largest amount of some instances, or 0 if none declares any.</summary>
    public static double GetLargest(Campaign campaign, double[] settings, IEnumerable<int> instances)
    {
        double?[] ReadAll() => Array.ConvertAll(
            CaseExposure.Start(campaign, settings),
            instance => instance.Component.GetExposure(loss: null, campaign.Grid.Horizon));

        var amounts = Amounts.GetOrAdd(campaign, new CaseRequest(settings, campaign.Paths), ReadAll);
        return instances.Max(instance => amounts[instance]) ?? 0;
    }
}
