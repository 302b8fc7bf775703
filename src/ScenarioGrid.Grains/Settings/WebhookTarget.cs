namespace ScenarioGrid.Grains.Settings;

/// <summary>A receiver of alerts. Its URL and its key are secrets, so it is not a record, which would print them.
/// </summary>
/// <param name="url">The URL to which alerts are posted.</param>
/// <param name="signingKey">The key of the HMAC signature.</param>
public sealed class WebhookTarget(Uri url, ReadOnlyMemory<byte> signingKey)
{
    public Uri Url => url;

    public ReadOnlyMemory<byte> SigningKey => signingKey;
}
