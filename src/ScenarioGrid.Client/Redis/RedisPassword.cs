using ScenarioGrid.Client.Security;
using StackExchange.Redis.Configuration;

namespace ScenarioGrid.Client.Redis;

/// <summary>The password of Redis for every connection that is made or comes back: read from its file each time, so
/// that a changed one is used without a restart.</summary>
/// <param name="file">The file. While it is being replaced, the last password counts.</param>
public sealed class RedisPassword(string file) : DefaultOptionsProvider
{
    private string? _last;

    /// <inheritdoc/>
    public override string? Password => _last = SecretFile.Read(file) ?? _last;
}
