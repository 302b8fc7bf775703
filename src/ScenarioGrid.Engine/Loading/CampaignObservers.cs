using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Loading;

/// <summary>Adds instances that only observe to a campaign that has already been loaded.</summary>
public static class CampaignObservers
{
    /// <summary>
    /// Returns the campaign with one more instance, which runs last, and with that instance's measures.
    /// </summary>
    public static Campaign WithObserver(this Campaign campaign, InstanceSpec observer) => campaign with
    {
        Instances = [.. campaign.Instances, observer],
        Measures = [.. campaign.Measures, .. MeasureBinder.GetMeasures(observer, campaign.Instances.Count)],
    };
}
