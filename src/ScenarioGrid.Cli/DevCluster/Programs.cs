using System.Globalization;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Command lines for starting the programs of this build.</summary>
internal static class Programs
{
    /// <summary>Whether the runtime is in the CLI's own folder, as it is in a release archive.</summary>
    /// <remarks>Such a runtime has no <c>dotnet</c> host, and cannot start any other program.</remarks>
    private static bool IsSelfContained =>
        Path.GetDirectoryName(typeof(object).Assembly.Location) == Path.GetDirectoryName(CliAssembly);

    private static string CliAssembly => typeof(Programs).Assembly.Location;

    /// <summary>Returns the command line that starts this CLI.</summary>
    public static IReadOnlyList<string> GetCliCommand() =>
        IsSelfContained && Environment.ProcessPath is { } executable ? [executable] : GetDotnetCommand(CliAssembly);

    /// <summary>Returns the command line that starts a .NET program, on the current runtime if possible.</summary>
    public static IReadOnlyList<string> GetDotnetCommand(string dll)
    {
        if (IsSelfContained)
        {
            return ["dotnet", "exec", dll];
        }

        // The runtime is in shared/Microsoft.NETCore.App/VERSION below the host, which need not be on the PATH.
        var host = Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory());
        return [File.Exists(host) ? host : "dotnet", "exec", dll];
    }

    public static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
