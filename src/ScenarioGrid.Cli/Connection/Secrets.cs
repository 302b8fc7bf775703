using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Cli.Connection;

/// <summary>
/// Reads secrets from files or environment variables. Arguments are visible to every process, so they never carry
/// secrets.
/// </summary>
internal static class Secrets
{
    /// <summary>The variable that contains the URL of a JSON-RPC node.</summary>
    public const string RpcUrlVariable = "SCENARIOGRID_RPC_URL";

    /// <summary>The variable that names a file with that URL.</summary>
    public const string RpcUrlFileVariable = RpcUrlVariable + "_FILE";

    /// <summary>The variable that contains the token for the HTTP API.</summary>
    public const string TokenVariable = "SCENARIOGRID_TOKEN";

    /// <summary>The variable that names a file with that token.</summary>
    public const string TokenFileVariable = TokenVariable + "_FILE";

    /// <summary>Returns the endpoint of the node from which to import.</summary>
    /// <exception cref="CommandException">Neither or both variables are set, or the file cannot be used.</exception>
    /// <exception cref="ImportException">The text is not a URL.</exception>
    public static RpcEndpoint ReadRpcEndpoint()
    {
        var url = Environment.GetEnvironmentVariable(RpcUrlVariable);
        var path = Environment.GetEnvironmentVariable(RpcUrlFileVariable);
        if (string.IsNullOrEmpty(url) == string.IsNullOrEmpty(path))
        {
            throw new CommandException(ExitCode.Usage, $"set either {RpcUrlVariable} to the URL of a JSON-RPC node, "
                + $"or {RpcUrlFileVariable} to the path of a file that contains the URL");
        }

        return GetSecretPath(RpcUrlFileVariable) is { } file
            ? RpcEndpoint.Parse(SecretFile.Read(file)!, file)
            : RpcEndpoint.Parse(url!, RpcUrlVariable);
    }

    /// <summary>Returns the token for the HTTP API, or null if none is set.</summary>
    /// <exception cref="CommandException">The token file is missing, empty or readable by other users.</exception>
    public static string? ReadToken()
    {
        var file = GetSecretPath(TokenFileVariable);
        var text = file is null ? Environment.GetEnvironmentVariable(TokenVariable) : SecretFile.Read(file);
        var token = string.IsNullOrEmpty(text) ? null : text.Trim();
        return token is null || token.All(character => char.IsBetween(character, ' ', '~'))
            ? token
            : throw new CommandException(ExitCode.Usage, $"{file ?? TokenVariable} must hold one token on one line");
    }

    /// <summary>Returns the path of the Redis password file, or null if none is set.</summary>
    /// <exception cref="CommandException">The file is missing, empty or readable by other users.</exception>
    public static string? GetRedisPasswordFile() => GetSecretPath(Setting.RedisPasswordFile.Environment);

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
            throw new CommandException(ExitCode.Usage, $"{variable} must be the path of an existing file");
        }

        var problem = SecretFile.CheckPrivate(file)
            ?? (string.IsNullOrWhiteSpace(SecretFile.Read(file)) ? $"{file} is empty" : null);
        return problem is null ? file : throw new CommandException(ExitCode.Usage, $"{variable}: {problem}");
    }
}
