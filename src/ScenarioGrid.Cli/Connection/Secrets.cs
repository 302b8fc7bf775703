using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Silo.Settings;

namespace ScenarioGrid.Cli.Connection;

/// <summary>
/// Reads secrets from files or environment variables. Arguments are visible to every process, so they never carry
/// secrets.
/// </summary>
internal static class Secrets
{
    /// <summary>Returns the token for the HTTP API, or null if none is set.</summary>
    /// <exception cref="CommandException">The token file is missing, empty or readable by other users.</exception>
    public static string? ReadToken()
    {
        if (GetSecretPath("SCENARIOGRID_TOKEN_FILE") is { } file)
        {
            return SecretFile.Read(file)!.Trim();
        }

        return Environment.GetEnvironmentVariable("SCENARIOGRID_TOKEN") is { Length: > 0 } text ? text.Trim() : null;
    }

    /// <summary>Returns the path of the Redis password file, or null if none is set.</summary>
    /// <exception cref="CommandException">The file is missing, empty or readable by other users.</exception>
    public static string? GetRedisPasswordFile() => GetSecretPath(Setting.RedisPasswordFile.Environment);

    /// <summary>
    /// Returns the path in an environment variable after checking that only the file's owner can read it.
    /// </summary>
    private static string? GetSecretPath(string variable)
    {
        if (Environment.GetEnvironmentVariable(variable) is not { Length: > 0 } file)
        {
            return null;
        }

        var problem = SecretFile.CheckPrivate(file)
            ?? (string.IsNullOrWhiteSpace(SecretFile.Read(file)) ? $"{file} is empty" : null);
        return problem is null ? file : throw new CommandException(ExitCode.Usage, $"{variable}: {problem}");
    }
}
