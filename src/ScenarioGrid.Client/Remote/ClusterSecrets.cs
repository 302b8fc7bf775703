using ScenarioGrid.Client.Redis;
using ScenarioGrid.Client.Security;

namespace ScenarioGrid.Client.Remote;

/// <summary>The secrets for a cluster, from environment variables or the files that those name.</summary>
/// <remarks>Arguments are visible to every process, so they never carry secrets.</remarks>
public static class ClusterSecrets
{
    /// <summary>The variable that contains the token for the HTTP API.</summary>
    public const string TokenVariable = "SCENARIOGRID_TOKEN";

    /// <summary>The variable that names a file with that token.</summary>
    public const string TokenFileVariable = TokenVariable + "_FILE";

    /// <summary>Returns the token for the HTTP API, or null if none is set.</summary>
    /// <exception cref="ClusterConnectionException">The file is missing, empty or readable by others.</exception>
    public static string? ReadToken()
    {
        var file = GetSecretPath(TokenFileVariable);
        var text = file is null ? Environment.GetEnvironmentVariable(TokenVariable) : SecretFile.Read(file);
        var token = string.IsNullOrEmpty(text) ? null : text.Trim();
        return token is null || token.All(character => char.IsBetween(character, ' ', '~'))
            ? token
            : throw Reject($"{file ?? TokenVariable} must hold one token on one line");
    }

    /// <summary>Returns the path of the Redis password file, or null if none is set.</summary>
    /// <exception cref="ClusterConnectionException">The file is missing, empty or readable by others.</exception>
    public static string? GetRedisPasswordFile() => GetSecretPath(RedisOptions.PasswordFileVariable);

    /// <summary>
    /// Returns the path in an environment variable after checking that only the file's owner can read it.
    /// </summary>
    public static string? GetSecretPath(string variable)
    {
        if (Environment.GetEnvironmentVariable(variable) is not { Length: > 0 } file)
        {
            return null;
        }

        // The message must not repeat the value, which may be the secret itself.
        if (!File.Exists(file))
        {
            throw Reject($"{variable} must be the path of an existing file");
        }

        var problem = SecretFile.CheckPrivate(file)
            ?? (string.IsNullOrWhiteSpace(SecretFile.Read(file)) ? $"{file} is empty" : null);
        return problem is null ? file : throw Reject($"{variable}: {problem}");
    }

    private static ClusterConnectionException Reject(string message) => new(ConnectionFailure.InvalidSecret, message);
}
