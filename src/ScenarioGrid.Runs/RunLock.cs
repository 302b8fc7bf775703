namespace ScenarioGrid.Runs;

/// <summary>The lock file of a run, which ensures that only one process at a time computes the run.</summary>
/// <remarks>The operating system releases the lock when the process that holds it ends.</remarks>
internal sealed class RunLock : IDisposable
{
    private readonly CancellationTokenSource _release = new();
    private FileStream? _file;
    private string _runPath;

    private RunLock(string runPath)
    {
        _runPath = runPath;
        Open();
    }

    /// <summary>Is cancelled just before the lock is released.</summary>
    public CancellationToken Release => _release.Token;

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

    /// <summary>Moves the run's folder. The lock is held afterwards, even if the move fails.</summary>
    public void MoveFolder(string destination) => MoveFolder(destination, mustReopen: OperatingSystem.IsWindows());

    /// <summary>Moves the run's folder.</summary>
    /// <param name="destination">The new path.</param>
    /// <param name="mustReopen">True to release the lock during the move. Windows cannot move a folder that contains
    /// an open file.</param>
    public void MoveFolder(string destination, bool mustReopen)
    {
        if (mustReopen)
        {
            Close();
        }

        try
        {
            SharingRetry.Run(() => Directory.Move(_runPath, destination));
            _runPath = destination;
        }
        finally
        {
            if (mustReopen)
            {
                Open();
            }
        }
    }

    /// <summary>Deletes the lock file and releases the lock.</summary>
    public void Dispose()
    {
        if (_file is not null)
        {
            _release.Cancel();
            File.Delete(GetLockPath(_runPath));
            Close();
        }

        _release.Dispose();
    }

    private void Open()
    {
        // Windows deletes an open file only with FileShare.Delete. On Unix, only FileShare.None is exclusive.
        var share = OperatingSystem.IsWindows() ? FileShare.Delete : FileShare.None;
        SharingRetry.Run(
            () => _file = new FileStream(GetLockPath(_runPath), FileMode.OpenOrCreate, FileAccess.ReadWrite, share));
    }

    private void Close()
    {
        _file?.Dispose();
        _file = null;
    }

    private static string GetLockPath(string runPath) => Path.Combine(runPath, "lock");
}
