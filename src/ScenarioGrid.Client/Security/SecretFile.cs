using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Client.Security;

/// <summary>Reads files that contain secrets or grant access, and checks their permissions.</summary>
public static class SecretFile
{
    private const UnixFileMode Others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.GroupExecute
        | UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;

    private const UnixFileMode Writers = UnixFileMode.GroupWrite | UnixFileMode.OtherWrite;

    // Container engines mount secrets in these folders, with permissions that the silo cannot change.
    private static readonly string[] SecretMounts = ["/run/secrets/", "/var/run/secrets/"];

    /// <summary>Checks a file that only its owner may read. Returns a description of the problem, or null.</summary>
    public static string? CheckPrivate(string file) => CheckPermissions(file, Others, "read", "600");

    /// <summary>Checks a file that only its owner may change. Returns a description of the problem, or null.</summary>
    public static string? CheckWriteProtected(string file) => CheckPermissions(file, Writers, "change", "go-w");

    /// <summary>Returns the secret in a file, or null if the file is empty or cannot be read.</summary>
    public static string? Read(string file)
    {
        try
        {
            return BoundedFile.ReadAllText(file).TrimEnd('\r', '\n') is { Length: > 0 } secret ? secret : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string? CheckPermissions(string file, UnixFileMode forbiddenModes, string verb, string fixMode)
    {
        var path = Path.GetFullPath(file);
        if (!File.Exists(path))
        {
            return $"{file} does not exist";
        }

        try
        {
            BoundedFile.ReadAllBytes(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"{file} cannot be read: {e.Message}";
        }

        var isMounted = SecretMounts.Any(m => path.StartsWith(m, StringComparison.Ordinal));
        return !OperatingSystem.IsWindows() && !isMounted && (GetMode(path) & forbiddenModes) != 0
            ? $"other users can {verb} {file}; run: chmod {fixMode} {file}"
            : null;
    }

    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    private static UnixFileMode GetMode(string path) =>
        File.GetUnixFileMode(File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path);
}
