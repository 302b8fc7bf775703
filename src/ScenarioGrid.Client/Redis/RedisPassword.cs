using ScenarioGrid.Client.Security;
using StackExchange.Redis.Configuration;

namespace ScenarioGrid.Client.Redis;

/// <summary>
/// The source of the Redis password. It reads the file for every new connection, so the password can be rotated without
/// a restart.
/// </summary>
/// <param name="file">The password file. While it cannot be read, the previous password is used.</param>
internal sealed class RedisPassword(string file) : DefaultOptionsProvider
{
    private string? _last;

    /// <inheritdoc/>
    public override string? Password => _last = SecretFile.Read(file) ?? _last;
}
