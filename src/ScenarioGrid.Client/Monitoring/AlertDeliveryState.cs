namespace ScenarioGrid.Client.Monitoring;

/// <summary>The progress of an alert to one webhook.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.AlertDeliveryState")]
public enum AlertDeliveryState
{
    /// <summary>The webhook has not accepted the alert yet. Delivery is attempted again.</summary>
    Pending = 0,

    /// <summary>The webhook has accepted the alert.</summary>
    Delivered = 1,

    /// <summary>
    /// The webhook refused the alert repeatedly and accepted a later one, or too many alerts were waiting. A later
    /// alert reports the number of those left out.
    /// </summary>
    Superseded = 2,
}
