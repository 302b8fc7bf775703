namespace ScenarioGrid.Storage;

/// <content>The lock file, which ensures that only one process at a time computes a run.</content>
public sealed partial class RunFolder
{
    /// <summary>
    /// Returns true if a process is computing the run. The operating system releases the lock when that process ends.
    /// </summary>
    public static bool IsLocked(string path)
    {
        try
        {
            if (File.Exists(GetLockPath(path)))
            {
                using var probe = new FileStream(
                    GetLockPath(path), FileMode.Open, FileAccess.ReadWrite, FileShare.None);
            }

            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    /// <summary>True if this instance holds the lock and may write the run.</summary>
    public bool HasLock => _lock is not null;

    private static string GetLockPath(string path) => Path.Combine(path, "lock");

    private void Lock()
    {
        try
        {
            _lock = new FileStream(GetLockPath(FullPath), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException) when (IsLocked(FullPath))
        {
            throw new RunFolderException($"{Id} is being computed by another process right now");
        }
    }
}
