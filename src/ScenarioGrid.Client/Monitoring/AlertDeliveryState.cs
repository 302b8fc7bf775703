namespace ScenarioGrid.Client.Monitoring;

/// <summary>The progress of an alert to one webhook.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.AlertDeliveryState")]
public enum AlertDeliveryState
{
    /// <summary>The webhook has not accepted the alert yet. Delivery is attempted again.</summary>
    Pending,

    /// <summary>The webhook has accepted the alert.</summary>
    Delivered,

    /// <summary>
    /// Too many alerts were waiting for the webhook. A later alert reports the number of those left out.
    /// </summary>
    Superseded,
}
