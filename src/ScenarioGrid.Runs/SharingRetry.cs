namespace ScenarioGrid.Runs;

/// <summary>The repetition of file operations that Windows refuses while another process has the file open.</summary>
/// <remarks>Readers of a run, virus scanners and indexers hold files only briefly.</remarks>
internal static class SharingRetry
{
    private const int MaxAttempts = 40;
    private const int AccessDenied = unchecked((int)0x80070005);
    private const int SharingViolation = unchecked((int)0x80070020);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns whether an error is one of those by which Windows reports a file in use.</summary>
    public static bool IsInUse(Exception error) =>
        error.HResult == SharingViolation || (error.HResult == AccessDenied && OperatingSystem.IsWindows());

    /// <summary>Runs an operation, for up to two seconds on Windows and once on other systems.</summary>
    public static void Run(Action operation) => Run(operation, OperatingSystem.IsWindows() ? MaxAttempts : 1, Interval);

    /// <summary>Runs an operation until the file is free. The error of the last attempt is not caught.</summary>
    public static void Run(Action operation, int attempts, TimeSpan interval)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                operation();
                return;
            }
            catch (Exception e) when (attempt < attempts && IsInUse(e))
            {
                Thread.Sleep(interval);
            }
        }
    }
}
