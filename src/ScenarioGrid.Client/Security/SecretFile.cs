using System.Security.AccessControl;
using System.Security.Principal;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Client.Security;

/// <summary>Reads and writes files that contain secrets or grant access, and checks their permissions.</summary>
public static class SecretFile
{
    private const UnixFileMode Others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.GroupExecute
        | UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;

    private const UnixFileMode Writers = UnixFileMode.GroupWrite | UnixFileMode.OtherWrite;

    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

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

    /// <summary>Replaces a file with a line of text that only its owner can read.</summary>
    public static void Write(string file, string line) => Write(file, Encoding.UTF8.GetBytes(line + "\n"));

    /// <summary>Replaces a file with one that only its owner can read. On Windows, its folder decides that.</summary>
    public static void Write(string file, byte[] content)
    {
        // The permissions are set at creation, because a later change does not affect a reader that has the file open.
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }

        var partial = file + ".partial";
        File.Delete(partial);
        using (var stream = new FileStream(partial, options))
        {
            stream.Write(content);
        }

        File.Move(partial, file, overwrite: true);
    }

    /// <summary>Creates a folder if necessary, and closes it to all other users.</summary>
    /// <exception cref="UnauthorizedAccessException">The folder belongs to another user.</exception>
    public static void CreatePrivateFolder(string path)
    {
        var folder = Directory.CreateDirectory(path);
        if (!OperatingSystem.IsWindows())
        {
            folder.UnixFileMode = OwnerOnly | UnixFileMode.UserExecute;
            return;
        }

        using var user = WindowsIdentity.GetCurrent();
        var security = new DirectorySecurity();
        security.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        security.AddAccessRule(new FileSystemAccessRule(
            user.User!, FileSystemRights.FullControl,
            InheritanceFlags.ContainerInherit | InheritanceFlags.ObjectInherit, PropagationFlags.None,
            AccessControlType.Allow));
        folder.SetAccessControl(security);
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
