using System.Security.Cryptography;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>The private folder and the secrets that keep other users out of a development cluster.</summary>
/// <remarks>Every user of the machine can connect to a loopback port, so each port needs a secret.</remarks>
internal static class ClusterSecretFiles
{
    /// <summary>The name of the file that one command at a time holds. It is the first file of a cluster.</summary>
    public const string LockFile = "lock";

    /// <summary>The highest rate that a silo accepts. The owner and any invited users need no limit.</summary>
    private const string NoRateLimit = "100000";

    /// <summary>Creates the folder or closes it to other users, unless it has another purpose.</summary>
    public static void PrepareFolder(ClusterFolder folder)
    {
        var isUnused = !Directory.Exists(folder.Path) || !Directory.EnumerateFileSystemEntries(folder.Path).Any();
        CommonOptions.Require(isUnused || folder == ClusterFolder.Default || File.Exists(folder.GetFile(LockFile)),
            $"{folder.Path} contains other files, and a cluster needs a private folder; name a new one with --dir");
        SecretFile.CreatePrivateFolder(folder.Path);
    }

    /// <summary>Creates the secrets that are missing. The others stay valid.</summary>
    public static void CreateMissing(ClusterFolder folder)
    {
        if (string.IsNullOrWhiteSpace(SecretFile.Read(folder.PasswordFile)))
        {
            SecretFile.Write(folder.PasswordFile, Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32)));
        }

        if (SecretFile.Read(folder.TokenFile) is null || SecretFile.Read(folder.AcceptedTokensFile) is null)
        {
            SecretFile.Write(folder.TokenFile, TokenFile.CreateForLocalUser(folder.AcceptedTokensFile));
        }

        if (new FileInfo(folder.CertificateFile) is not { Exists: true, Length: > 0 })
        {
            SecretFile.Write(folder.CertificateFile, ClusterCertificate.Create(DateTimeOffset.UtcNow));
        }
    }

    /// <summary>Returns the arguments that give a silo the secrets.</summary>
    /// <remarks>They name no tokens file, so that one in the environment or the settings file applies too.</remarks>
    public static IReadOnlyList<string> GetSiloArguments(ClusterFolder folder) =>
    [
        $"--{Setting.RedisPasswordFile.Flag}", folder.PasswordFile,
        $"--{Setting.LocalFolder.Flag}", Path.GetFullPath(folder.Path),
        $"--{Setting.CertificateFile.Flag}", folder.CertificateFile,
        $"--{Setting.RequestsPerSecond.Flag}", NoRateLimit,
        $"--{Setting.SubmitsPerMinute.Flag}", NoRateLimit,
    ];
}
