using System.Globalization;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Command lines for starting the programs of this build.</summary>
internal static class Programs
{
    /// <summary>Returns the command line that starts this CLI.</summary>
    public static IReadOnlyList<string> GetCliCommand() => GetDotnetCommand(typeof(Programs).Assembly.Location);

    /// <summary>Returns the command line that starts a .NET program on the current runtime.</summary>
    public static IReadOnlyList<string> GetDotnetCommand(string dll)
    {
        // The runtime is in shared/Microsoft.NETCore.App/VERSION below the host, which need not be on the PATH.
        var host = Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory());
        return [File.Exists(host) ? host : "dotnet", "exec", dll];
    }

    public static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
