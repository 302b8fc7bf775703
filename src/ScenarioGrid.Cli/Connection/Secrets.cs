using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Silo.Settings;

namespace ScenarioGrid.Cli.Connection;

/// <summary>Secrets come from a file or the environment, never from flags, which every process can see.</summary>
public static class Secrets
{
    /// <summary>The token for HTTP, or null.</summary>
    /// <exception cref="CommandException">Its file is missing, empty, or others can read it.</exception>
    public static string? Token() => File("SCENARIOGRID_TOKEN_FILE") is { } file ? SecretFile.Read(file)!.Trim()
        : Environment.GetEnvironmentVariable("SCENARIOGRID_TOKEN") is { Length: > 0 } text ? text.Trim()
        : null;

    /// <summary>The file with the password of Redis, or null.</summary>
    /// <exception cref="CommandException">It is missing, empty, or others can read it.</exception>
    public static string? RedisPasswordFile() => File(Setting.RedisPasswordFile.Environment);

    /// <summary>The file that a variable names, which its owner alone may read.</summary>
    private static string? File(string variable)
    {
        if (Environment.GetEnvironmentVariable(variable) is not { Length: > 0 } file)
        {
            return null;
        }

        var problem = SecretFile.Problem(file)
            ?? (string.IsNullOrWhiteSpace(SecretFile.Read(file)) ? $"{file} is empty" : null);
        return problem is null ? file : throw new CommandException(ExitCode.Usage, $"{variable}: {problem}");
    }
}
