namespace ScenarioGrid.Storage;

/// <summary>The lock file of a run, which ensures that only one process at a time computes the run.</summary>
/// <remarks>The operating system releases the lock when the process that holds it ends.</remarks>
internal sealed class RunLock : IDisposable
{
    private readonly FileStream _file;
    private string _runPath;

    private RunLock(string runPath)
    {
        _runPath = runPath;
        _file = new FileStream(GetLockPath(runPath), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
    }

    /// <summary>Locks a run.</summary>
    /// <param name="runPath">The run's folder.</param>
    /// <param name="id">The run's ID, for the error message.</param>
    /// <exception cref="RunFolderException">The run is already locked.</exception>
    public static RunLock Acquire(string runPath, string id)
    {
        try
        {
            return new RunLock(runPath);
        }
        catch (IOException) when (IsHeld(runPath))
        {
            throw new RunFolderException($"{id} is being computed by another process right now");
        }
    }

    /// <summary>Returns true if any process holds the lock of the run in a folder.</summary>
    public static bool IsHeld(string runPath)
    {
        var path = GetLockPath(runPath);
        try
        {
            if (File.Exists(path))
            {
                using var probe = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None);
            }

            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    /// <summary>Moves the run's folder without releasing the lock.</summary>
    public void MoveFolder(string destination)
    {
        Directory.Move(_runPath, destination);
        _runPath = destination;
    }

    /// <summary>Deletes the lock file and releases the lock.</summary>
    public void Dispose()
    {
        File.Delete(GetLockPath(_runPath));
        _file.Dispose();
    }

    private static string GetLockPath(string runPath) => Path.Combine(runPath, "lock");
}
