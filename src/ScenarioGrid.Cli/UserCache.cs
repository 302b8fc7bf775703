using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Cli;

/// <summary>The user's folder for files that only save work, and that may be deleted at any moment.</summary>
internal static class UserCache
{
    /// <summary>The environment variable whose value 0 keeps runs from sharing simulated paths.</summary>
    public const string ReuseVariable = "SCENARIOGRID_REUSE";

    /// <summary>Opens the paths that the user's runs have simulated.</summary>
    public static SimulationStore OpenSimulations() =>
        Environment.GetEnvironmentVariable(ReuseVariable) != "0" && Open("simulations") is { } folder
            ? new SimulationStore(folder)
            : SimulationStore.None;

    /// <summary>Returns the path of the folder for one purpose.</summary>
    public static string GetPath(string purpose)
    {
        var root = OperatingSystem.IsWindows()
            ? Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData)
            : Environment.GetEnvironmentVariable("XDG_CACHE_HOME");
        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        return Path.Combine(string.IsNullOrEmpty(root) ? Path.Combine(home, ".cache") : root, "scenariogrid", purpose);
    }

    /// <summary>Returns that folder, closed to other users, or null if this user cannot have one.</summary>
    public static string? Open(string purpose)
    {
        // Without a home folder the path is relative, and would be among the user's work.
        var path = GetPath(purpose);
        if (!Path.IsPathFullyQualified(path))
        {
            return null;
        }

        try
        {
            SecretFile.CreatePrivateFolder(path);
            return path;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
