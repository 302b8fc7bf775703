using System.Runtime;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli;

/// <summary>The list of methods that a command compiled the last time, which an idle core compiles ahead.</summary>
/// <remarks>ReadyToRun leaves out the framework's generics over value types, which are thousands in every command. The
/// runtime ignores the parts of a list that belong to another build.</remarks>
internal sealed class StartupProfile
{
    private readonly string _shared;

    /// <summary>The runtime rewrites its file in place, so each process has its own.</summary>
    private readonly string _own;

    private StartupProfile(string shared)
    {
        _shared = shared;
        _own = $"{shared}.{Environment.ProcessId}";
    }

    /// <summary>Starts to replay and record a command's list. Returns null if it keeps none.</summary>
    public static StartupProfile? Start(string[] args)
    {
        // A silo starts once, and shares its machine with others that start at the same time.
        if (args is not [[not '-', ..] command and not "silo", ..] || !IsWord(command)
            || UserCache.Open("startup") is not { } folder)
        {
            return null;
        }

        var profile = new StartupProfile(Path.Combine(folder, command));
        IgnoreFileErrors(profile.Replay);
        return profile;
    }

    /// <summary>Keeps the list for the next process, unless the command was rejected and so did little.</summary>
    public void Finish(int exitCode)
    {
        ProfileOptimization.StartProfile(null);
        IgnoreFileErrors(exitCode == ExitCode.Usage ? () => File.Delete(_own) : () => File.Move(_own, _shared, true));
    }

    private static bool IsWord(string text) => text.All(letter => letter is '-' or (>= 'a' and <= 'z'));

    private static void IgnoreFileErrors(Action action)
    {
        try
        {
            action();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentOutOfRangeException)
        {
            // The list changes only the speed. A file size limit causes the ArgumentOutOfRangeException.
        }
    }

    private void Replay()
    {
        if (File.Exists(_shared))
        {
            File.Copy(_shared, _own, overwrite: true);
        }

        ProfileOptimization.SetProfileRoot(Path.GetDirectoryName(_own)!);
        ProfileOptimization.StartProfile(Path.GetFileName(_own));
        File.Delete(_own);
    }
}
