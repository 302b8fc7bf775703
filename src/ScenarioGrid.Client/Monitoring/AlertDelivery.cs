namespace ScenarioGrid.Client.Monitoring;

/// <summary>The delivery of the alert of a history entry to one webhook.</summary>
/// <param name="Webhook">The name of the webhook.</param>
/// <param name="Id">The idempotency key, which is the same in every attempt.</param>
/// <param name="State">The progress of the delivery.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.AlertDelivery")]
[Immutable]
public sealed record AlertDelivery(
    [property: Id(0)] string Webhook,
    [property: Id(1)] string Id,
    [property: Id(2)] AlertDeliveryState State)
{
    /// <summary>The number of attempts that have been recorded.</summary>
    [Id(3)]
    public int Attempts { get; init; }

    /// <summary>The time at which the webhook accepted the alert, or null.</summary>
    [Id(4)]
    public DateTimeOffset? DeliveredAt { get; init; }

    /// <summary>The reason why the latest attempt failed, or null. It never contains the URL.</summary>
    [Id(5)]
    public string? Error { get; init; }
}
