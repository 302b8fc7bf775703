using ScenarioGrid.Client.Security;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Local;

/// <summary>The folder that holds the registered instances and monitors of one machine, locked by this process.
/// </summary>
/// <remarks>The operating system releases the lock when the process ends, even if it is killed.</remarks>
public sealed class StateFolder : IDisposable
{
    private const string LockFile = "lock";
    private const string AccessFile = "access";
    private const string TokensFileName = "tokens";

    private readonly FileStream _lock;

    private StateFolder(string fullPath, FileStream lockFile)
    {
        FullPath = fullPath;
        _lock = lockFile;
    }

    public string FullPath { get; }

    /// <summary>The file from which the HTTP API reads the hash of its token.</summary>
    internal string TokensFile => Path.Combine(FullPath, TokensFileName);

    /// <summary>Returns true if a folder has been used for state.</summary>
    public static bool Exists(string path) => File.Exists(Path.Combine(path, LockFile));

    /// <summary>Locks a folder, and creates it for its owner alone if necessary.</summary>
    /// <returns>The folder, or null if another process has locked it.</returns>
    /// <exception cref="IOException">The folder cannot be written, or a file of its user would be lost.</exception>
    public static StateFolder? TryLock(string path)
    {
        var fullPath = Path.GetFullPath(path);
        if (!Directory.Exists(fullPath))
        {
            SecretFile.CreatePrivateFolder(fullPath);
        }

        RejectForeignFiles(fullPath);
        FileStream lockFile;
        try
        {
            lockFile = new FileStream(
                Path.Combine(fullPath, LockFile), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException) when (Exists(fullPath))
        {
            return null;
        }

        // A process that was killed has left its address behind.
        var folder = new StateFolder(fullPath, lockFile);
        folder.WithdrawAccess();
        return folder;
    }

    /// <summary>Returns the address and token of the process that serves a locked folder, or null if it serves none.
    /// </summary>
    public static (Uri Url, string Token)? ReadAccess(string path) =>
        SecretFile.Read(Path.Combine(path, AccessFile))?.Split(' ') is [var address, var token]
        && Uri.TryCreate(address, UriKind.Absolute, out var url) && url.IsLoopback
            ? (url, token)
            : null;

    public void Dispose() => _lock.Dispose();

    /// <summary>Creates the token of the local user, which replaces any earlier one.</summary>
    internal string CreateToken() => TokenFile.CreateForLocalUser(TokensFile);

    /// <summary>Stores the address and token with which the owner's other processes can reach this one.</summary>
    internal void PublishAccess(string url, string token) =>
        SecretFile.Write(Path.Combine(FullPath, AccessFile), $"{url} {token}");

    internal void WithdrawAccess() => File.Delete(Path.Combine(FullPath, AccessFile));

    /// <summary>Rejects a folder that has not been used for state, and has a file that its use would replace.</summary>
    private static void RejectForeignFiles(string path)
    {
        string[] replaced = [Path.Combine(path, TokensFileName), Path.Combine(path, AccessFile)];
        if (Array.Find(replaced, File.Exists) is { } file && !Exists(path))
        {
            throw new IOException($"{file} would be replaced; move it away, or name another folder with --state");
        }
    }
}
