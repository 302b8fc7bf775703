namespace ScenarioGrid.Grains.Alerts;

/// <summary>The transport of alerts.</summary>
internal interface IAlertSender
{
    /// <summary>Makes one attempt to deliver an alert.</summary>
    /// <param name="webhook">The name that the operator gave to the target.</param>
    /// <param name="id">The idempotency key.</param>
    /// <param name="body">The JSON message.</param>
    /// <returns>Null if the target has accepted the alert, and otherwise the failure.</returns>
    Task<AlertFailure?> SendAsync(string webhook, string id, byte[] body);
}
