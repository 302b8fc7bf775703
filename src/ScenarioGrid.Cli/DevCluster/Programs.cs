using System.Globalization;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Command lines for starting the programs of this build.</summary>
internal static class Programs
{
    /// <summary>The <c>dotnet</c> host of the current runtime, which need not be on the PATH.</summary>
    public static string DotnetHost
    {
        get
        {
            // The runtime is in shared/Microsoft.NETCore.App/VERSION below the host.
            var name = OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet";
            var host = Path.GetFullPath($"../../../{name}", RuntimeEnvironment.GetRuntimeDirectory());
            return File.Exists(host) ? host : name;
        }
    }

    /// <summary>Whether the runtime is in the CLI's own folder, as it is in a release archive.</summary>
    private static bool IsSelfContained =>
        Path.GetDirectoryName(typeof(object).Assembly.Location) == Path.GetDirectoryName(CliAssembly);

    private static string CliAssembly => typeof(Programs).Assembly.Location;

    /// <summary>Returns the command line that starts this CLI.</summary>
    public static IReadOnlyList<string> GetCliCommand() =>
        IsSelfContained && Environment.ProcessPath is { } executable ? [executable] : [DotnetHost, "exec", CliAssembly];

    public static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
